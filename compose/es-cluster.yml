# Three Elasticsearch nodes with authentication and TLS. The profile kibana adds Kibana.

# compose.yml gives the reason.
x-logging: &logging { driver: local }

x-node: &node
  image: docker.elastic.co/elasticsearch/elasticsearch:${ELASTIC_VERSION}
  restart: unless-stopped
  logging: *logging
  # The image rejects a password file that others can read, so pass the password by the environment.
  entrypoint: [/bin/tini, --, bash, -c]
  command:
    - export ELASTIC_PASSWORD=$$(cat /run/secrets/elastic_password);
      exec /usr/local/bin/docker-entrypoint.sh eswrapper
  secrets: [elastic_password]
  depends_on:
    certificates: { condition: service_completed_successfully }
  mem_limit: ${ES_MEMORY}
  ulimits:
    nofile: { soft: 65536, hard: 65536 }
  stop_grace_period: 30s
  healthcheck:
    test:
      - CMD-SHELL
      - curl --silent --fail --cacert config/certificates/ca/ca.crt
        --user "elastic:$$(cat /run/secrets/elastic_password)"
        'https://localhost:9200/_cluster/health?wait_for_nodes=3&timeout=5s'
    interval: 5s
    timeout: 10s
    retries: 120

x-settings: &settings
  cluster.name: es-docker-cluster
  discovery.seed_hosts: es01,es02,es03
  cluster.initial_master_nodes: es01,es02,es03
  # Memory maps need a change to the host's kernel: see es-memory-maps.yml.
  node.store.allow_mmap: 'false'
  # A late write must not re-create a deleted index without its mapping.
  action.auto_create_index: '-${NAME_PREFIX:-planbase}-*,+*'
  # The cache counts each query as a kilobyte, and ours may have two hundred.
  indices.queries.cache.count: '200'
  ES_JAVA_OPTS: -Xms${ES_HEAP} -Xmx${ES_HEAP}
  xpack.license.self_generated.type: basic
  xpack.security.enabled: 'true'
  xpack.security.http.ssl.enabled: 'true'
  xpack.security.http.ssl.certificate_authorities: certificates/ca/ca.crt
  xpack.security.transport.ssl.enabled: 'true'
  xpack.security.transport.ssl.verification_mode: certificate
  xpack.security.transport.ssl.certificate_authorities: certificates/ca/ca.crt

services:
  es01:
    <<: *node
    environment:
      <<: *settings
      node.name: es01
      xpack.security.http.ssl.certificate: certificates/es01/es01.crt
      xpack.security.http.ssl.key: certificates/es01/es01.key
      xpack.security.transport.ssl.certificate: certificates/es01/es01.crt
      xpack.security.transport.ssl.key: certificates/es01/es01.key
    volumes: [es01:/usr/share/elasticsearch/data, certificates:/usr/share/elasticsearch/config/certificates:ro]
    ports: ['127.0.0.1:9200:9200']

  es02:
    <<: *node
    environment:
      <<: *settings
      node.name: es02
      xpack.security.http.ssl.certificate: certificates/es02/es02.crt
      xpack.security.http.ssl.key: certificates/es02/es02.key
      xpack.security.transport.ssl.certificate: certificates/es02/es02.crt
      xpack.security.transport.ssl.key: certificates/es02/es02.key
    volumes: [es02:/usr/share/elasticsearch/data, certificates:/usr/share/elasticsearch/config/certificates:ro]

  es03:
    <<: *node
    environment:
      <<: *settings
      node.name: es03
      xpack.security.http.ssl.certificate: certificates/es03/es03.crt
      xpack.security.http.ssl.key: certificates/es03/es03.key
      xpack.security.transport.ssl.certificate: certificates/es03/es03.crt
      xpack.security.transport.ssl.key: certificates/es03/es03.key
    volumes: [es03:/usr/share/elasticsearch/data, certificates:/usr/share/elasticsearch/config/certificates:ro]

  # Creates the certificates, then exits.
  certificates:
    image: docker.elastic.co/elasticsearch/elasticsearch:${ELASTIC_VERSION}
    logging: *logging
    user: '0'
    entrypoint: [bash, /certificates.sh]
    volumes:
      - certificates:/certificates
      - ./elasticsearch/certificates.sh:/certificates.sh:ro
      - ./elasticsearch/instances.yml:/instances.yml:ro

  # Sets up the users of Planbase and Kibana, then exits.
  elasticsearch-users:
    image: docker.elastic.co/elasticsearch/elasticsearch:${ELASTIC_VERSION}
    logging: *logging
    # The image's own user cannot read the files of a checkout that was made with umask 027.
    user: '0'
    entrypoint: [bash, /users.sh]
    environment:
      NAME_PREFIX: ${NAME_PREFIX:-planbase}
    depends_on:
      es01: { condition: service_healthy }
    secrets: [elastic_password, kibana_password, elasticsearch_urls]
    volumes:
      - certificates:/certificates:ro
      - ./elasticsearch/users.sh:/users.sh:ro
      - ../src/es/role.json:/role.json:ro

  kibana:
    profiles: [kibana]
    image: docker.elastic.co/kibana/kibana:${ELASTIC_VERSION}
    restart: unless-stopped
    logging: *logging
    depends_on:
      elasticsearch-users: { condition: service_completed_successfully }
    entrypoint: [/bin/tini, --, bash, -c]
    command:
      - export ELASTICSEARCH_PASSWORD=$$(cat /run/secrets/kibana_password);
        exec /usr/local/bin/kibana-docker
    environment:
      SERVER_NAME: kibana
      ELASTICSEARCH_HOSTS: '["https://es01:9200","https://es02:9200","https://es03:9200"]'
      ELASTICSEARCH_USERNAME: kibana_system
      ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES: /usr/share/kibana/config/certificates/ca/ca.crt
      TELEMETRY_OPTIN: 'false'
    secrets: [kibana_password]
    volumes: [certificates:/usr/share/kibana/config/certificates:ro]
    ports: ['127.0.0.1:5601:5601']
    mem_limit: 2g
    healthcheck:
      test: [CMD-SHELL, "curl --silent --head http://localhost:5601 | grep -q 'HTTP/1.1 302'"]
      interval: 10s
      timeout: 10s
      retries: 120

secrets:
  elastic_password: { file: secrets/elastic_password }
  kibana_password: { file: secrets/kibana_password }
  elasticsearch_urls: { file: secrets/elasticsearch_urls }

volumes:
  certificates:
  es01:
  es02:
  es03:
