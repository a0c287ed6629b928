# The suite `containers` adds this to the compose files. It uses local replacements for all images. The machine may not
# allow the open files that Elasticsearch requires when it listens on other addresses, so its nodes
# share one network namespace. Elasticsearch is 7.17 from Maven Central, without security and without Kibana.
x-node: &node
  pull_policy: never
  entrypoint: !override [docker-entrypoint.sh]
  ulimits: { nofile: { soft: 16384, hard: 16384 } }
  stop_grace_period: 2s
  healthcheck:
    test: [CMD-SHELL, 'curl --silent --fail "http://127.0.0.1:9200/_cluster/health?wait_for_nodes=3&timeout=2s"']
    interval: 2s

x-settings: &settings
  discovery.seed_hosts: 127.0.0.1:9300,127.0.0.1:9301,127.0.0.1:9302
  http.host: 0.0.0.0
  transport.host: 127.0.0.1
  cluster.routing.allocation.disk.threshold_enabled: 'false'
  ES_JAVA_OPTS: -Xms${ES_HEAP} -Xmx${ES_HEAP} -XX:+UseSerialGC

services:
  es01:
    <<: *node
    environment: { <<: *settings, http.port: '9200', transport.port: '9300' }
    volumes: !override [es01:/usr/share/elasticsearch/data]
    networks:
      default: { aliases: [es02, es03] }
    ports: ['127.0.0.1:17491:9201', '127.0.0.1:17492:9202']
  es02:
    <<: *node
    network_mode: service:es01
    ports: !reset []
    environment: { <<: *settings, http.port: '9201', transport.port: '9301' }
    volumes: !override [es02:/usr/share/elasticsearch/data]
  es03:
    <<: *node
    network_mode: service:es01
    ports: !reset []
    environment: { <<: *settings, http.port: '9202', transport.port: '9302' }
    volumes: !override [es03:/usr/share/elasticsearch/data]
  certificates: { pull_policy: never, entrypoint: !override ['true'] }
  elasticsearch-users: { pull_policy: never, entrypoint: !override ['true'] }

  api: { pull_policy: never, environment: { NODE_EXTRA_CA_CERTS: '' } }
  relay: { pull_policy: never, environment: { NODE_EXTRA_CA_CERTS: '' } }
  search-consumer: { pull_policy: never, environment: { NODE_EXTRA_CA_CERTS: '' } }
  history-consumer: { pull_policy: never, environment: { NODE_EXTRA_CA_CERTS: '' } }
  cli: { pull_policy: never, environment: { NODE_EXTRA_CA_CERTS: '' } }
  issuer: { pull_policy: never }
  redis: { pull_policy: never }
  rabbitmq: { pull_policy: never }
  proxy: { pull_policy: never }
  prometheus: { pull_policy: never }
  jaeger: { pull_policy: never, command: !override [] }
