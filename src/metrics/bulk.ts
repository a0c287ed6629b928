import { shortSeconds, sizes } from './buckets.ts';
import type { Metrics } from './metrics.ts';

/** The numbers of items in one Elasticsearch bulk request, by outcome. */
export interface BulkItems {
  /** Written, removed, or already absent. */
  readonly done: number;
  /** The index already had the same or a newer version. */
  readonly conflict: number;
  /** Rejected for their content. */
  readonly rejected: number;
  /** Not done because Elasticsearch failed. These items are sent again. */
  readonly unfinished: number;
}

export type BulkMeter = ReturnType<typeof measureBulks>;

const byteSizes = [4_096, 16_384, 65_536, 262_144, 1_048_576, 4_194_304, 16_777_216, 67_108_864];

export function measureBulks(metrics: Metrics) {
  const items = metrics.counter(
    'planbase_bulk_items_total',
    'Bulk items, by result: done, conflict (the index has the same or a newer version), rejected for their content, or unfinished and retried.',
    ['result'],
  );
  for (const result of ['done', 'conflict', 'rejected', 'unfinished']) items.inc({ result }, 0);
  const size = metrics.histogram('planbase_bulk_items', 'Items per bulk request.', sizes);
  const length = metrics.histogram('planbase_bulk_bytes', 'Bytes per bulk request.', byteSizes);
  const duration = metrics.histogram(
    'planbase_bulk_duration_seconds',
    'Duration of a bulk request, including failed ones.',
    shortSeconds,
  );
  return {
    sent(results: BulkItems, bytes: number, seconds: number) {
      for (const [result, count] of Object.entries(results)) items.inc({ result }, count);
      size.observe(results.done + results.conflict + results.rejected + results.unfinished);
      length.observe(bytes);
      duration.observe(seconds);
    },
  };
}
