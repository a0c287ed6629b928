# The suite `containers` adds this to compose.yaml in the root. As in override.yml, the nodes of Elasticsearch share one
# network namespace, so all three names lead to the first node's port 9200.
x-node: &node
  ulimits: { nofile: { soft: 16384, hard: 16384 } }
  stop_grace_period: 2s

x-settings: &settings
  discovery.seed_hosts: 127.0.0.1:9300,127.0.0.1:9301,127.0.0.1:9302
  http.host: 0.0.0.0
  transport.host: 127.0.0.1
  # Three nodes start much sooner on a few cores this way.
  ES_JAVA_OPTS: -Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1

services:
  es01:
    <<: *node
    environment: { <<: *settings, http.port: '9200', transport.port: '9300' }
    networks:
      default: { aliases: [es02, es03] }
  es02:
    <<: *node
    network_mode: service:es01
    environment: { <<: *settings, http.port: '9201', transport.port: '9301' }
  es03:
    <<: *node
    network_mode: service:es01
    environment: { <<: *settings, http.port: '9202', transport.port: '9302' }
