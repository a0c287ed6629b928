#!/bin/sh
# Starts a Redis with replicas, or a Sentinel: start.sh server|sentinel [primary]. The configuration is in the volume,
# because Sentinels store there which server is the primary. Names instead of addresses survive a new container.
# Each start brings that file up to date with the password and REDIS_MEMORY, and keeps the rest of it.
set -eu
role=$1
primary=${2:-}
file=/data/$role.conf
draft=$file.new
password=$(cat /run/secrets/redis_password)
umask 077

print_first_settings() {
  echo 'dir /data'
  if [ "$role" = sentinel ]; then
    cat <<END
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $(hostname)
sentinel monitor planbase $primary 6379 2
sentinel down-after-milliseconds planbase 1500
sentinel failover-timeout planbase 5000
END
  else
    cat <<END
replica-announce-ip $(hostname)
appendonly yes
appendfsync always
save ""
maxmemory-policy noeviction
maxmemory ${REDIS_MEMORY:-0}
repl-backlog-size 256mb
${primary:+replicaof $primary 6379}
END
  fi
}

# put NAME VALUE: replaces the draft's lines for a setting.
put() {
  sed -i "/^[[:space:]]*$1[[:space:]]/d" "$draft"
  printf '%s %s\n' "$1" "$2" >> "$draft"
}

# get NAME: prints a setting of the draft. Its last line counts.
get() { sed -n "s/^[[:space:]]*$1[[:space:]]//Ip" "$draft" | tail -n 1 | tr -d "\"'[:space:]"; }

# to_bytes SIZE: prints a size such as 5gb in bytes, or nothing if Redis would refuse it.
to_bytes() {
  printf '%s\n' "$1" | awk 'tolower($0) ~ /^[0-9]+[kmg]?b?$/ {
    size = tolower($0)
    base = size ~ /b/ ? 1024 : 1000
    power = size ~ /g/ ? 3 : size ~ /m/ ? 2 : size ~ /k/ ? 1 : 0
    sub(/[a-z]+/, "", size)
    printf "%.0f", size * base ^ power
  }'
}

# is_larger BYTES BYTES: compares two limits, of which 0 is unlimited.
is_larger() { [ "$2" != 0 ] && { [ "$1" = 0 ] || [ "$1" -gt "$2" ]; }; }

apply_password() {
  put requirepass "$password"
  if [ "$role" = sentinel ]; then
    put 'sentinel sentinel-pass' "$password"
    put 'sentinel auth-pass planbase' "$password"
  else
    # Valkey rewrites masterauth under this name.
    sed -i '/^primaryauth /d' "$draft"
    put masterauth "$password"
  fi
  # When Redis rewrites the file, it adds this line with the password's hash, which overrides requirepass.
  hash=$(printf %s "$password" | sha256sum | cut -d ' ' -f 1)
  sed -i "/^user default /{/#$hash/!d}" "$draft"
}

# An operator may have raised the limit with CONFIG REWRITE, and a lower one would stop writes. So REDIS_MEMORY is
# applied only when it has changed, as a comment in the file records. Without that record, the larger limit wins.
apply_memory() {
  record='# Last applied REDIS_MEMORY:'
  applied_bytes=$(to_bytes "$(get "$record")")
  wanted=${REDIS_MEMORY:-0}
  wanted_bytes=$(to_bytes "$wanted")
  current=$(get maxmemory)
  current=${current:-0}
  current_bytes=$(to_bytes "$current")
  if [ -z "$wanted_bytes" ]; then
    echo "REDIS_MEMORY=$wanted cannot be applied. Write a whole number and its unit, such as 1500mb or 5gb." >&2
    [ -n "$current_bytes" ] || exit 1
    echo "Redis keeps its limit of $current." >&2
    return
  fi
  if [ -z "$current_bytes" ] || [ "$current_bytes" = "$wanted_bytes" ]; then
    put maxmemory "$wanted"
  elif [ "$applied_bytes" = "$wanted_bytes" ] ||
    { [ -z "$applied_bytes" ] && is_larger "$current_bytes" "$wanted_bytes"; }; then
    echo "Redis keeps its limit of $current until REDIS_MEMORY changes." >&2
  else
    put maxmemory "$wanted"
  fi
  put "$record" "$wanted"
}

# The start script of Planbase 1.7.2 gave a server the priority 0 until it had caught up, and kept the real one in a file.
restore_priority() {
  if [ -s "$file.priority" ] && [ "$(get replica-priority)" = 0 ]; then put replica-priority "$(cat "$file.priority")"; fi
}

# The changes are made in a draft, so that a crash never leaves a file without a password or a limit.
if [ -e "$file" ]; then
  # The image's entry point adds its modules to the command line. In a failover, Redis writes them to this file, too,
  # and it refuses to load one twice.
  awk '!/^loadmodule /' "$file" > "$draft"
else
  print_first_settings > "$draft"
fi
apply_password
if [ "$role" = server ]; then
  apply_memory
  restore_priority
  # While a replica gets its copy, the primary keeps the new writes for it, and starts over if they exceed this limit.
  grep -Eq '^client-output-buffer-limit (replica|slave) ' "$draft" || put 'client-output-buffer-limit replica' '1gb 0 0'
fi
# A saved file may have 1000, with which the Sentinels can take a new primary for dead before they have connected to it.
sed -i 's/^\(sentinel down-after-milliseconds planbase\) 1000$/\1 1500/' "$draft"
sync "$draft"
mv "$draft" "$file"
rm -f "$file.priority"
# The entry point runs Redis without root, but hands over the file only in an otherwise empty volume.
chown redis:redis /data "$file"
set -- docker-entrypoint.sh redis-server "$file"
if [ "$role" = sentinel ]; then exec "$@" --sentinel; fi
# The Sentinels need this time to replace a primary. Otherwise, writes would pause until it has loaded and copied its data.
sleep 3
# A server gives no full copy until Planbase allows it (src/store/PROTOCOL.md). These arguments override the file, in
# which a failover may have saved such a permission.
exec "$@" --repl-diskless-sync-delay 2147483647 --repl-diskless-sync yes --repl-diskless-sync-max-replicas 0 \
  --min-replicas-to-write 1 --replica-serve-stale-data yes
