#!/bin/sh
# The entry point of RabbitMQ's containers. It runs as root, and gives RabbitMQ's user its own copy of the settings,
# because that user cannot read the mounted files of a checkout that was made with umask 027.
set -eu
copy=/tmp/rabbitmq-settings
rm -rf "$copy"
cp -RL /etc/rabbitmq "$copy"
chown -R rabbitmq "$copy"
export RABBITMQ_CONFIG_FILES="${RABBITMQ_CONFIG_FILES:-$copy/conf.d}"
export RABBITMQ_ENABLED_PLUGINS_FILE="${RABBITMQ_ENABLED_PLUGINS_FILE:-$copy/enabled_plugins}"

# The nodes of a cluster share a cookie, which Erlang refuses if other users can read it.
if [ -e /run/secrets/rabbitmq_cookie ]; then
  install -m 400 -o rabbitmq -g rabbitmq /run/secrets/rabbitmq_cookie /var/lib/rabbitmq/.erlang.cookie
fi
exec docker-entrypoint.sh "$@"
