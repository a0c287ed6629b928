# Lets Elasticsearch map its indices into memory, which makes large ones faster. Add this file to COMPOSE_FILE after
# raising the host's limit, or no node starts: sysctl --write vm.max_map_count=1048576
services:
  es01: &node
    environment: { node.store.allow_mmap: 'true' }
  es02: *node
  es03: *node
