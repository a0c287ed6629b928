#!/usr/bin/env bash
# Sends the eight queries to the Elasticsearch at $1, without an index name, as Kibana's console does.
# Elasticsearch answers with 200 even if shards fail, as those of an index without the join field would.
set -euo pipefail
cd "$(dirname "$0")/.."
jq --compact-output '.[].body' examples/seed-queries.json | while read -r query; do
  answer=$(curl --silent --show-error --fail --json "$query" "$1/_search")
  jq --compact-output '{hits: .hits.total.value, _shards}' <<<"$answer"
  jq --exit-status '.hits.total.value > 0 and ._shards.failed == 0' <<<"$answer" >/dev/null
done
