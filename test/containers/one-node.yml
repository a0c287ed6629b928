# Added after override.yml, for a test that needs only one Elasticsearch node. The others exist, but do nothing.
x-idle: &idle
  entrypoint: !override [sleep, infinity]
  command: !override []
  network_mode: none
  stop_grace_period: 0s
  healthcheck: { test: [CMD, 'true'] }

services:
  es01:
    environment:
      cluster.initial_master_nodes: es01
      discovery.seed_hosts: 127.0.0.1:9300
      ES_JAVA_OPTS: -Xms${ES_HEAP} -Xmx${ES_HEAP} -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    healthcheck:
      test: [CMD-SHELL, 'curl --silent --fail "http://127.0.0.1:9200/_cluster/health?wait_for_status=yellow&timeout=2s"']
  es02: *idle
  es03: *idle
