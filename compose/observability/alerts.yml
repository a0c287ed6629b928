# Prometheus alerts, tested by alerts.test.yml. Severity `page` needs somebody now, `ticket` during working hours.
groups:
  - name: planbase
    rules:
      - alert: PlanbaseWritesFail
        expr: sum(rate(planbase_commits_total{outcome="failed"}[5m])) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: Writes are failing with 503
          description: Redis is unreachable, full, or too slow, or the stream has reached STREAM_BYTES.
      - alert: PlanbaseNoApi
        expr: (count(planbase_info{role="api"}) or vector(0)) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: No API process is up
          description: Prometheus cannot reach any API process, so failed requests are not being counted.
      - alert: PlanbaseProcessDown
        expr: up{job="planbase"} == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $labels.instance }} is down'
          description: Other processes with the same role take over its work, if there are any.
      - alert: PlanbaseErrors
        expr: sum by (operation) (rate(planbase_http_requests_total{status=~"5.."}[5m])) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.operation }} is returning server errors'
          description: See the `request` log lines with a 5xx status.
      - alert: PlanbaseNotSearchable
        expr: max by (projection) (planbase_pending_oldest_age_seconds) > 60
        for: 2m
        labels: { severity: page }
        annotations:
          summary: 'The {{ $labels.projection }} is {{ $value | humanizeDuration }} behind'
          description: Check planbase_paused and the queues.
      - alert: PlanbaseNoRelay
        expr: (sum(planbase_sweeper_leading) or vector(0)) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: No relay is working
          description: No relay is running, or none can reach Redis. Writes become searchable later, and pipeline metrics are missing.
      - alert: PlanbasePaused
        expr: max by (part) (planbase_paused) == 1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.part }} is paused because a dependency is failing'
          description: See that process's `paused` log line.
      - alert: PlanbaseChangesFailed
        expr: max(planbase_dead_letters) > 0 or max by (projection) (planbase_failed) > 0
        labels: { severity: ticket }
        annotations:
          summary: Some changes cannot be indexed
          description: The index rejected data that the contract accepts. `./dev dead-letters list` shows the reasons.
      - alert: PlanbaseIssuerUnreachable
        expr: max(planbase_issuer_keys_age_seconds) > 3600
        labels: { severity: page }
        annotations:
          summary: The identity provider is unreachable
          description: Tokens are verified with cached keys. After AUTH_KEYS_KEEP_MS, requests with new tokens fail with 503.
      - alert: PlanbaseStreamDamaged
        expr: sum by (reader) (increase(planbase_unreadable_entries_total[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: A change stream entry is unreadable
          description: The log line `unreadable stream entry, skipped` has its revision.
      - alert: PlanbaseWritesLost
        # Only the counter knows of writes that were lost before they reached the history.
        expr: max(planbase_lost_plans) > 0 or sum(increase(planbase_redis_losses_total[1h])) > 0
        labels: { severity: page }
        annotations:
          summary: Redis has lost confirmed writes
          description: Keep writers out, and run `planbase recover`, which also names the times that it cannot check. If it finds nothing, see the log line `redis has lost confirmed writes`.
      - alert: PlanbaseRedisPaused
        expr: max by (server) (planbase_redis_awaited) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'Redis confirms no writes, and waits for the server {{ $labels.server }}'
          description: Start that server with its data. `planbase doctor` says more, and what to do if its disk is gone.
      - alert: PlanbaseRedisMemory
        expr: max(planbase_redis_memory_bytes) > 0.8 * max(planbase_redis_memory_limit_bytes)
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Redis is running out of memory
          description: Above 90%, creates and updates that make a plan larger fail with 503. Delete plans or raise maxmemory.
      - alert: PlanbaseStreamNearlyFull
        expr: max(planbase_stream_bytes) > 0.8 * max(planbase_stream_limit_bytes)
        labels: { severity: page }
        annotations:
          summary: The change stream is nearly full
          description: The relay or the history is behind. At the limit, writes fail with 503.
      - alert: PlanbaseCacheStale
        expr: planbase_tail_age_seconds > 1
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: 'The API process {{ $labels.instance }} is not keeping up with the change stream'
          description: It cannot use its cache, so all reads go to Redis.
      - alert: PlanbaseRebuildStalled
        expr: max(planbase_rebuild_left) > 0 and max(planbase_rebuild_left) - max(planbase_rebuild_left offset 10m) == 0
        labels: { severity: ticket }
        annotations:
          summary: The search index rebuild is not making progress
          description: No search consumer is running, or it is paused. Check planbase_paused{part="backfill"}.
      - alert: PlanbaseDrift
        expr: max(planbase_drift_plans) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: The search index differs from the store
          description: Something other than Planbase is writing to the index, or repairs are failing.
      - alert: PlanbaseDriftUnchecked
        expr: max(planbase_drift_seen_age_seconds) > 300
        labels: { severity: ticket }
        annotations:
          summary: The search index is not being checked against the store
          description: No search consumer is running, or none can reach Elasticsearch.
      - alert: PlanbaseContractViolated
        expr: sum(increase(planbase_http_contract_violations_total[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: A response violated the contract
          description: This is a bug in Planbase. See the log line `response violates contract`.
      - alert: PlanbaseOverloaded
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(planbase_event_loop_delay_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: 'The process {{ $labels.instance }} needs more than one core'
          description: Start another process with this role.
