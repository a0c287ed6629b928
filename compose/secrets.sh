#!/usr/bin/env bash
# Creates missing secrets for the compose files. Only the owner can access the folder. The files in it are readable by
# all, because each container reads its secrets as another user. To change a password, delete its files and run this
# again: ../docs/operate/maintain.md#change-a-password
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
umask 022
mkdir -p -m 700 secrets

# Prometheus and the API never run as root, so they could not read these in a checkout that was made with umask 027.
for path in observability/prometheus.yml observability/alerts.yml site; do
  if [ -w "$path" ]; then chmod a+rX "$path"; fi
done

# create NAME TEXT: writes a secret, unless it exists.
create() { [ -e "secrets/$1" ] || printf '%s\n' "$2" > "secrets/$1"; }
random() { head -c 24 /dev/urandom | base64 | tr '+/' '-_'; }
read_secret() { cat "secrets/$1"; }

create redis_password "$(random)"
create rabbitmq_password "$(random)"
create rabbitmq_cookie "$(random)"
create elastic_password "$(random)"
create kibana_password "$(random)"
create issuer_client_secret "$(random)"

# derive NAME PASSWORD_NAME TEXT: creates a configuration file or a URL that contains a password. An existing one may
# have been edited, so it is only reported if it has another password.
derive() {
  create "$1" "$3"
  if [[ $(read_secret "$1") != *"$(read_secret "$2")"* ]]; then
    echo "secrets/$1 lacks the password in secrets/$2. Unless you intend that, correct the file," \
      'or delete it and run this script again.' >&2
  fi
}

derive redis.conf redis_password "requirepass $(read_secret redis_password)"
derive rabbitmq.conf rabbitmq_password "default_user = planbase
default_pass = $(read_secret rabbitmq_password)"
sentinel=":$(read_secret redis_password)@sentinel"
derive redis_sentinels redis_password "${sentinel}1:26379,${sentinel}2:26379,${sentinel}3:26379"
derive redis_url redis_password "redis://:$(read_secret redis_password)@redis:6379"
derive rabbitmq_url rabbitmq_password "amqp://planbase:$(read_secret rabbitmq_password)@broker:5672"

# The service elasticsearch-users creates the user planbase with this password.
user="planbase:$(random)"
create elasticsearch_urls "https://$user@es01:9200,https://$user@es02:9200,https://$user@es03:9200"
