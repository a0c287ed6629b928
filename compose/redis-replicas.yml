# Redis with two replicas and three Sentinels, so that writes survive the loss of any of them. Add this file to
# COMPOSE_FILE. To survive the loss of a machine, run each pair of server and Sentinel on a machine of its own.

# Redis and Sentinel do nothing else while they look up a name. Docker passes the name of a stopped container on to the
# host's name server, and if that is slow, no failover ever happens. With ndots set, Docker answers a name without dots
# by itself. The host's search domains would add dots, so they are removed.
x-lookups: &lookups
  dns_opt: ['ndots:1']
  dns_search: ['.']

x-server: &server
  <<: *lookups
  image: redis:${REDIS_VERSION}
  restart: unless-stopped
  logging: { driver: local }
  # Without it, the start script would ignore the signal to stop.
  init: true
  entrypoint: [sh, /start.sh]
  environment: { REDIS_MEMORY: '${REDIS_MEMORY:-0}' }
  secrets: [redis_password]
  stop_grace_period: 30s
  healthcheck: &healthcheck
    # Waits for as long as Redis is loading its data, so that only a Redis that does not answer becomes unhealthy.
    test:
      - CMD-SHELL
      - |
        export REDISCLI_AUTH=$$(cat /run/secrets/redis_password)
        while reply=$$(timeout 5 redis-cli ping); [ "$${reply%% *}" = LOADING ]; do sleep 1; done
        [ "$$reply" = PONG ]
    interval: 3s
    timeout: 1h
    retries: 40

x-sentinel: &sentinel
  <<: *server
  command: [sentinel, redis]
  depends_on:
    redis: { condition: service_healthy }
    redis2: { condition: service_healthy }
    redis3: { condition: service_healthy }
  # It replaces no primary before it knows the replicas.
  healthcheck:
    <<: *healthcheck
    timeout: 5s
    test:
      - CMD-SHELL
      - REDISCLI_AUTH=$$(cat /run/secrets/redis_password) redis-cli -p 26379 sentinel master planbase
        | grep -A 1 num-slaves | grep -q '[2-9]'

x-role: &role
  environment: { REDIS_SENTINELS_FILE: /run/secrets/redis_sentinels }
  secrets: [redis_sentinels]
  depends_on:
    sentinel1: { condition: service_healthy }
    sentinel2: { condition: service_healthy }
    sentinel3: { condition: service_healthy }

services:
  redis:
    <<: *lookups
    hostname: redis
    init: true
    healthcheck: *healthcheck
    entrypoint: [sh, /start.sh]
    command: [server]
    environment: { REDIS_MEMORY: '${REDIS_MEMORY:-0}' }
    volumes: [./redis/start.sh:/start.sh:ro]

  redis2:
    <<: *server
    hostname: redis2
    command: [server, redis]
    volumes: [redis2:/data, ./redis/start.sh:/start.sh:ro]

  redis3:
    <<: *server
    hostname: redis3
    command: [server, redis]
    volumes: [redis3:/data, ./redis/start.sh:/start.sh:ro]

  sentinel1:
    <<: *sentinel
    hostname: sentinel1
    volumes: [sentinel1:/data, ./redis/start.sh:/start.sh:ro]

  sentinel2:
    <<: *sentinel
    hostname: sentinel2
    volumes: [sentinel2:/data, ./redis/start.sh:/start.sh:ro]

  sentinel3:
    <<: *sentinel
    hostname: sentinel3
    volumes: [sentinel3:/data, ./redis/start.sh:/start.sh:ro]

  api: *role
  relay: *role
  search-consumer: *role
  history-consumer: *role
  cli:
    <<: *role
    depends_on: {}

secrets:
  redis_sentinels: { file: secrets/redis_sentinels }

volumes:
  redis2:
  redis3:
  sentinel1:
  sentinel2:
  sentinel3:
