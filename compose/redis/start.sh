#!/bin/sh
# Starts a Redis with replicas, or a Sentinel: start.sh server|sentinel [primary]. The configuration is in the volume,
# because Sentinels store there which server is the primary. Names instead of addresses survive a new container.
set -eu
role=$1
primary=${2:-}
file=/data/$role.conf
password=$(cat /run/secrets/redis_password)
options=
umask 077
if [ "$role" = sentinel ]; then
  options=--sentinel
  [ -e "$file" ] || cat > "$file" <<END
dir /data
requirepass $password
sentinel sentinel-pass $password
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $(hostname)
sentinel monitor planbase $primary 6379 2
sentinel auth-pass planbase $password
sentinel down-after-milliseconds planbase 1000
sentinel failover-timeout planbase 5000
END
elif [ ! -e "$file" ]; then
  cat > "$file" <<END
dir /data
requirepass $password
masterauth $password
replica-announce-ip $(hostname)
appendonly yes
appendfsync always
save ""
maxmemory-policy noeviction
maxmemory ${REDIS_MEMORY:-0}
repl-backlog-size 256mb
${primary:+replicaof $primary 6379}
END
else
  # Docker restarts a crashed server at once. The Sentinels would then keep it as the primary, and writes would wait until
  # it has loaded its data and copied it to the replicas. Replicas wait as long, so that none gets ahead when all start.
  trap 'exit 0' TERM
  sleep 3
fi
# The image's entry point adds its modules to the command line. In a failover, Redis writes them to this file, too, and
# it refuses to load one twice.
sed -i '/^loadmodule /d' "$file"
# The entry point runs Redis without root, but hands over the file only in an otherwise empty volume.
chown redis:redis /data "$file"
exec docker-entrypoint.sh redis-server "$file" $options
