# What compose.yaml in the root changes in ../es-cluster.yml: no passwords, no TLS, and Kibana always runs.
x-settings: &settings
  # The health checks must not go to a proxy that Docker's config.json names.
  no_proxy: &direct-hosts localhost,127.0.0.1,es01,es02,es03
  NO_PROXY: *direct-hosts
  # `up` shows the log, so that a failed start has its reason.
  logger.level: WARN
  xpack.security.enabled: 'false'
  xpack.security.http.ssl.enabled: 'false'
  xpack.security.transport.ssl.enabled: 'false'
  # Compose leaves out a variable without a value.
  xpack.security.http.ssl.certificate_authorities:
  xpack.security.http.ssl.certificate:
  xpack.security.http.ssl.key:
  xpack.security.transport.ssl.certificate_authorities:
  xpack.security.transport.ssl.certificate:
  xpack.security.transport.ssl.key:
  # Disks of workstations are often fuller than the default shares allow.
  cluster.routing.allocation.disk.watermark.low: 1gb
  cluster.routing.allocation.disk.watermark.high: 500mb
  cluster.routing.allocation.disk.watermark.flood_stage: 250mb

x-node: &node
  restart: 'no'
  command: [exec /usr/local/bin/docker-entrypoint.sh eswrapper]
  environment: *settings
  healthcheck:
    test: [CMD, curl, --silent, --fail, 'http://127.0.0.1:9200/_cluster/health?wait_for_nodes=3&timeout=5s']

services:
  es01:
    <<: *node
    secrets: !reset []
    depends_on: !reset {}
    ports: !override ['127.0.0.1:${PLANBASE_ELASTICSEARCH_PORT:-9200}:9200']
  es02:
    <<: *node
    secrets: !reset []
    depends_on: !reset {}
  es03:
    <<: *node
    secrets: !reset []
    depends_on: !reset {}

  certificates: !reset null
  elasticsearch-users: !reset null

  kibana:
    profiles: !reset []
    restart: 'no'
    # It starts last, so that its failure stops nothing else. This also makes `up --wait` wait for the end of setup.
    depends_on: !override
      setup: { condition: service_completed_successfully }
    command: [exec /usr/local/bin/kibana-docker]
    environment: !override
      no_proxy: *direct-hosts
      NO_PROXY: *direct-hosts
      # More would push the addresses that setup has printed off the screen.
      LOGGING_ROOT_LEVEL: fatal
      SERVER_NAME: kibana
      ELASTICSEARCH_HOSTS: '["http://es01:9200","http://es02:9200","http://es03:9200"]'
      TELEMETRY_OPTIN: 'false'
    secrets: !reset []
    ports: !override ['127.0.0.1:${PLANBASE_KIBANA_PORT:-5601}:5601']
    # Kibana is healthy once it has the data view of the plans, which this check creates if it is missing. A service of
    # its own could do that too, but `up --wait` takes the exit of a service that nothing depends on for a failure.
    healthcheck:
      test:
        - CMD-SHELL
        - |
          views=http://127.0.0.1:5601/api/data_views/data_view
          curl --silent --fail $$views/plans | grep -q '"data_view"' ||
            curl --silent --show-error --fail $$views --header 'kbn-xsrf: true' --header 'content-type: application/json' \
              --data '{"data_view":{"id":"plans","name":"Plans","title":"planbase-plans","sourceFilters":[{"value":"joinTokens"},{"value":"planHit"},{"value":"benefitCopies*"}]}}' | grep -q '"data_view"'

secrets: !reset {}
