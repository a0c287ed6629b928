#!/bin/bash
# Runs RabbitMQ without root, like the official image.
set -euo pipefail
chown rabbitmq:rabbitmq /var/lib/rabbitmq
exec gosu rabbitmq "/usr/lib/rabbitmq/bin/$1"
