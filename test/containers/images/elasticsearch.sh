#!/bin/bash
# Like the official image, reads settings from environment variables whose names have dots. This build has no x-pack and
# would reject its settings.
set -euo pipefail

# The bootstrap checks that depend on the host. Elasticsearch itself skips them here: see ../override.yml.
refuse() {
  echo "bootstrap check failure: $1" >&2
  exit 78
}
if [ "$(printenv network.host)" != 127.0.0.1 ]; then
  [ "$(printenv node.store.allow_mmap)" = false ] || (($(< /proc/sys/vm/max_map_count) >= 262144)) ||
    refuse 'vm.max_map_count is too low'
  [ "$(printenv bootstrap.memory_lock)" != true ] || [ "$(ulimit -l)" = unlimited ] || refuse 'memory is not locked'
fi

config=$(mktemp -d)
env | grep -E '^[a-z_]+(\.[a-z_]+)+=' | grep -v '^xpack' | sed 's/=/: /' > "$config/elasticsearch.yml"
home=/usr/share/elasticsearch
printf 'path.data: %s\npath.logs: %s\n' "$home/data" "$config" >> "$config/elasticsearch.yml"
cat > "$config/log4j2.properties" <<'END'
status = error
appender.console.type = Console
appender.console.name = console
appender.console.layout.type = PatternLayout
appender.console.layout.pattern = [%d{ISO8601}][%-5p][%c{1.}] %m%n
rootLogger.level = info
rootLogger.appenderRef.console.ref = console
END
export ES_TMPDIR=$config LIBFFI_TMPDIR=$config
# shellcheck disable=SC2086 # Options are separated by blanks.
exec java $ES_JAVA_OPTS -Djava.io.tmpdir="$config" -Djava.security.manager=allow \
  --add-opens=java.base/java.io=ALL-UNNAMED -Dlog4j2.disable.jmx=true -Des.path.home="$home" -Des.path.conf="$config" \
  -Des.distribution.flavor=oss -Des.distribution.type=unknown -Des.bundled_jdk=false \
  -cp "$home/lib/*" org.elasticsearch.bootstrap.Elasticsearch
