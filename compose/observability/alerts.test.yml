# For `promtool test rules`: each alert fires alone when it should, and none fires in a healthy system.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_info{role="relay"}', values: 1x20 }
      - { series: 'planbase_info{role="api"}', values: 1 1 stale }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseNoApi", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'up{job="planbase",instance="a"}', values: 1 0x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 8m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseProcessDown", alertstate="firing", instance="a", job="planbase", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: planbase_lost_plans, values: 2x15 0x5 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseWritesLost", alertstate="firing", severity="page"}', value: 1 }]
      - expr: ALERTS{alertstate="firing"}
        eval_time: 18m
        exp_samples: []
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: planbase_redis_losses_total, values: 0x5 1x15 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseWritesLost", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_commits_total{outcome="failed"}', values: 0+1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseWritesFail", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_http_requests_total{operation="getPlan",status="503"}', values: 0+1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseErrors", alertstate="firing", operation="getPlan", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_pending_oldest_age_seconds{projection="search"}', values: 61x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseNotSearchable", alertstate="firing", projection="search", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: 'planbase_sweeper_leading', values: 0x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseNoRelay", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_paused{part="bulk"}', values: 1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbasePaused", alertstate="firing", part="bulk", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_failed{projection="history"}', values: 1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseChangesFailed", alertstate="firing", projection="history", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_issuer_keys_age_seconds', values: 3601x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseIssuerUnreachable", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_unreadable_entries_total{reader="relay"}', values: 0 0 1x18 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseStreamDamaged", alertstate="firing", reader="relay", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_redis_memory_bytes', values: 81x20 }
      - { series: 'planbase_redis_memory_limit_bytes', values: 100x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseRedisMemory", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_redis_awaited{instance="a",server="redis2:6379"}', values: 1x20 }
      - { series: 'planbase_redis_awaited{instance="b",server="redis2:6379"}', values: 1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseRedisPaused", alertstate="firing", server="redis2:6379", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_stream_bytes', values: 81x20 }
      - { series: 'planbase_stream_limit_bytes', values: 100x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseStreamNearlyFull", alertstate="firing", severity="page"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_tail_age_seconds{instance="a"}', values: 2x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseCacheStale", alertstate="firing", instance="a", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_rebuild_left', values: 7x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 15m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseRebuildStalled", alertstate="firing", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_drift_plans', values: 1x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseDrift", alertstate="firing", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_drift_seen_age_seconds', values: 301x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseDriftUnchecked", alertstate="firing", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_http_contract_violations_total', values: 0 0 1x18 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseContractViolated", alertstate="firing", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_event_loop_delay_seconds_bucket{instance="a",le="0.25"}', values: 0x20 }
      - { series: 'planbase_event_loop_delay_seconds_bucket{instance="a",le="1"}', values: 0+9x20 }
      - { series: 'planbase_event_loop_delay_seconds_bucket{instance="a",le="+Inf"}', values: 0+9x20 }
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: [{ labels: 'ALERTS{alertname="PlanbaseOverloaded", alertstate="firing", instance="a", severity="ticket"}', value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'planbase_info{role="api"}', values: 1x20 }
      - { series: planbase_sweeper_leading, values: 1x20 }
      - { series: 'planbase_commits_total{outcome="committed"}', values: 0+9x20 }
      - { series: 'planbase_http_requests_total{operation="getPlan",status="200"}', values: 0+9x20 }
      - { series: 'planbase_pending_oldest_age_seconds{projection="search"}', values: 1x20 }
      - { series: 'planbase_paused{part="bulk"}', values: 0x20 }
      - { series: planbase_dead_letters, values: 0x20 }
      - { series: 'up{job="planbase"}', values: 1x20 }
      - { series: planbase_drift_plans, values: 0x20 }
      - { series: planbase_rebuild_left, values: 900-9x20 }
    promql_expr_test:
      - expr: ALERTS
        eval_time: 15m
        exp_samples: []
