# Three RabbitMQ nodes, so that quorum queues have three copies. Add this file to COMPOSE_FILE before the first start.
x-node: &node
  image: rabbitmq:${RABBITMQ_VERSION}-management
  restart: unless-stopped
  logging: { driver: local }
  mem_limit: 512m
  stop_grace_period: 30s
  # After a stop, the first node becomes healthy only once a second one runs, so these must not wait for its health.
  depends_on:
    rabbitmq: { condition: service_started }
  networks:
    default: { aliases: [broker] }
  healthcheck:
    test: [CMD, gosu, rabbitmq, rabbitmq-diagnostics, --quiet, check_port_connectivity]
    interval: 5s
    timeout: 20s
    retries: 30
  entrypoint: [sh, /start.sh]
  command: [rabbitmq-server]
  secrets: &secrets
    - { source: rabbitmq.conf, target: /etc/rabbitmq/conf.d/20-user.conf }
    - rabbitmq_cookie

services:
  rabbitmq:
    secrets: *secrets
    volumes: [./rabbitmq/cluster.conf:/etc/rabbitmq/conf.d/30-cluster.conf:ro]

  rabbitmq2:
    <<: *node
    hostname: rabbitmq2
    volumes:
      - rabbitmq2:/var/lib/rabbitmq
      - ./rabbitmq/start.sh:/start.sh:ro
      - ./rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/10-planbase.conf:ro
      - ./rabbitmq/cluster.conf:/etc/rabbitmq/conf.d/30-cluster.conf:ro
      - ./rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro

  rabbitmq3:
    <<: *node
    hostname: rabbitmq3
    volumes:
      - rabbitmq3:/var/lib/rabbitmq
      - ./rabbitmq/start.sh:/start.sh:ro
      - ./rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/10-planbase.conf:ro
      - ./rabbitmq/cluster.conf:/etc/rabbitmq/conf.d/30-cluster.conf:ro
      - ./rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro

secrets:
  rabbitmq_cookie: { file: secrets/rabbitmq_cookie }

volumes:
  rabbitmq2:
  rabbitmq3:
