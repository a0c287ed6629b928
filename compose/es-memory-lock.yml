# Keeps Elasticsearch's heap from being swapped out. Add this file to COMPOSE_FILE. Rootless Docker refuses its limit.
services:
  es01: &node
    environment: { bootstrap.memory_lock: 'true' }
    ulimits:
      memlock: { soft: -1, hard: -1 }
  es02: *node
  es03: *node
