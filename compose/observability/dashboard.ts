/** `bun compose/observability/dashboard.ts`: writes dashboard.json, the Grafana dashboard of the pipeline. */

interface Panel {
  readonly title: string;
  readonly description: string;
  /** Of the values, by its id in Grafana. */
  readonly unit: string;
  /** Name of each line → its query. Names may contain labels. */
  readonly lines: Readonly<Record<string, string>>;
}

const panel = (title: string, description: string, unit: string, lines: Panel['lines']): Panel => {
  return { title, description, unit, lines };
};
const rate = (counter: string, label: string) => `sum by (${label}) (rate(${counter}[$__rate_interval]))`;
const percentile99 = (histogram: string, labels = 'le') =>
  `histogram_quantile(0.99, sum by (${labels}) (rate(${histogram}_bucket[$__rate_interval])))`;

const sections: Readonly<Record<string, readonly Panel[]>> = {
  API: [
    panel('Requests', 'Responses by status.', 'reqps', {
      '{{status}}': rate('planbase_http_requests_total', 'status'),
    }),
    panel(
      'Duration, 99th percentile',
      'Time from receiving the request headers to sending the response.',
      's',
      {
        '{{operation}}': percentile99('planbase_http_request_duration_seconds', 'le, operation'),
      },
    ),
    panel('Writes', 'Writes by outcome. `failed` means a 503 response.', 'wps', {
      '{{outcome}}': rate('planbase_commits_total', 'outcome'),
    }),
    panel('Reads', 'Plans read from the cache, or from Redis by reason.', 'reqps', {
      '{{result}}': rate('planbase_cache_reads_total', 'result'),
    }),
    panel('Commit, 99th percentile', 'Duration of a write in Redis.', 's', {
      commit: percentile99('planbase_commit_duration_seconds'),
    }),
    panel('Limited requests', 'Exports, imports, waits, and searches in flight.', 'short', {
      '{{limit}}': 'sum by (limit) (planbase_limited_requests)',
    }),
  ],
  'From commit to searchable': [
    panel(
      'Pending',
      'Plans that are not searchable yet, and revisions that are not in the history yet.',
      'short',
      { '{{projection}}': 'max by (projection) (planbase_pending)' },
    ),
    panel('Oldest pending', 'Time since the oldest pending change was committed.', 's', {
      '{{projection}}': 'max by (projection) (planbase_pending_oldest_age_seconds)',
    }),
    panel('Lag, 99th percentile', 'Time from commit until a change is visible in the projection.', 's', {
      shown: percentile99('planbase_projection_lag_seconds', 'le, job'),
      announced: percentile99('planbase_relay_lag_seconds'),
    }),
    panel('Queues', 'Messages that are ready in RabbitMQ. Each has up to 100 changes.', 'short', {
      '{{queue}}': 'max by (queue) (planbase_queue_messages)',
    }),
    panel('Bulk items', 'Bulk request items, by result.', 'ops', {
      '{{result}}': rate('planbase_bulk_items_total', 'result'),
    }),
    panel('Bulk, 99th percentile', 'Duration of a bulk request.', 's', {
      bulk: percentile99('planbase_bulk_duration_seconds'),
    }),
  ],
  Problems: [
    panel('Paused', '1 while a part of a process is paused because a dependency is failing.', 'short', {
      '{{part}}': 'max by (part) (planbase_paused)',
    }),
    panel('Failed', 'Dead letters, and changes that a projection rejected.', 'short', {
      'dead letters': 'max(planbase_dead_letters)',
      '{{projection}}': 'max by (projection) (planbase_failed)',
    }),
    panel('Drift', 'Plans that differed in the index, and documents that were written externally.', 'short', {
      plans: 'max(planbase_drift_plans)',
      documents: 'max(planbase_drift_documents)',
    }),
    panel('Stream', 'Change stream size and its limit.', 'bytes', {
      stream: 'max(planbase_stream_bytes)',
      limit: 'max(planbase_stream_limit_bytes)',
    }),
    panel('Redis memory', 'Redis memory usage and its limit.', 'bytes', {
      used: 'max(planbase_redis_memory_bytes)',
      limit: 'max(planbase_redis_memory_limit_bytes)',
    }),
    panel('Rebuild', 'Plans that the rebuild has yet to write.', 'short', {
      left: 'max(planbase_rebuild_left)',
    }),
  ],
  Processes: [
    panel('CPU', 'Cores in use.', 'short', {
      '{{instance}}': 'rate(process_cpu_seconds_total{job="planbase"}[$__rate_interval])',
    }),
    panel('Memory', 'Resident memory.', 'bytes', {
      '{{instance}}': 'process_resident_memory_bytes{job="planbase"}',
    }),
    panel('Event loop delay, 99th percentile', 'Above 0.25 s, a process needs more than one core.', 's', {
      '{{instance}}': percentile99('planbase_event_loop_delay_seconds', 'le, instance'),
    }),
  ],
};

const size = { h: 8, w: 8 };
/** Grafana's grid has 24 columns. */
const panelsPerLine = 3;

/** Returns each section as a heading and its panels, from left to right and from top to bottom. */
function layOut() {
  const placed: object[] = [];
  let y = 0;
  for (const [title, panels] of Object.entries(sections)) {
    const gridPos = { h: 1, w: 24, x: 0, y };
    placed.push({ id: placed.length + 1, type: 'row', title, collapsed: false, gridPos, panels: [] });
    y += 1;
    for (const [index, { title, description, unit, lines }] of panels.entries()) {
      const x = (index % panelsPerLine) * size.w;
      placed.push({
        id: placed.length + 1,
        type: 'timeseries',
        title,
        description,
        // biome-ignore lint/suspicious/noTemplateCurlyInString: this is a variable of Grafana
        datasource: { type: 'prometheus', uid: '${datasource}' },
        gridPos: { ...size, x, y: y + Math.floor(index / panelsPerLine) * size.h },
        fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
        // The ids are A, B and so on.
        targets: Object.entries(lines).map(([legendFormat, expr], line) => {
          return { refId: String.fromCharCode(65 + line), expr, legendFormat };
        }),
      });
    }
    y += Math.ceil(panels.length / panelsPerLine) * size.h;
  }
  return placed;
}

export const dashboard = {
  title: 'Planbase pipeline',
  uid: 'planbase-pipeline',
  tags: ['planbase'],
  schemaVersion: 39,
  version: 1,
  editable: true,
  refresh: '30s',
  time: { from: 'now-1h', to: 'now' },
  timezone: 'browser',
  graphTooltip: 1,
  templating: {
    list: [{ name: 'datasource', type: 'datasource', query: 'prometheus', label: 'Prometheus' }],
  },
  annotations: { list: [] },
  panels: layOut(),
};

if (import.meta.main)
  await Bun.write(`${import.meta.dir}/dashboard.json`, `${JSON.stringify(dashboard, null, 2)}\n`);
