import { longSeconds, shortSeconds, sizes } from './buckets.ts';
import type { Metrics } from './metrics.ts';

/** Measures the loop of a consumer, which writes changes of plans to a projection, such as the search index. */
export type ProjectionMeter = ReturnType<typeof measureProjection>;

/**
 * @param nowMs Redis' clock, by which revisions are numbered
 * @param waiting returns how many received changes wait in this process, for each lane (work queue)
 */
export function measureProjection(
  metrics: Metrics,
  nowMs: () => number,
  waiting: () => readonly (readonly [lane: string, changes: number])[],
) {
  metrics.gauge(
    'planbase_consumer_waiting_changes',
    'Announced changes that are waiting in this process, by lane.',
    () => waiting().map(([lane, changes]) => [{ lane }, changes] as const),
  );
  const written = metrics.counter(
    'planbase_consumer_changes_total',
    'Announced changes that were processed, including rejected ones.',
  );
  const size = metrics.histogram('planbase_consumer_batch_changes', 'Announced changes in a batch.', sizes);
  const writing = metrics.histogram(
    'planbase_consumer_write_duration_seconds',
    'Duration of writing a batch, including retries.',
    shortSeconds,
  );
  const refreshing = metrics.histogram(
    'planbase_consumer_refresh_duration_seconds',
    'Duration of refresh and marks, including retries.',
    shortSeconds,
  );
  const lag = metrics.histogram(
    'planbase_projection_lag_seconds',
    'Time from the commit of a change until this projection shows it.',
    longSeconds,
  );
  const rejections = metrics.counter(
    'planbase_consumer_rejected_total',
    'Announced changes that were rejected for their content, by destination: retry or dead.',
    ['to'],
  );
  for (const to of ['retry', 'dead']) rejections.inc({ to }, 0);
  return {
    /** Records that a batch of changes was written. `seconds` includes retries. */
    recordBatch(count: number, seconds: number) {
      written.inc(count);
      size.observe(count);
      writing.observe(seconds);
    },
    /**
     * Records how long it took to mark written changes as done. For the search index, that includes the refresh before
     * it, and any retries.
     */
    recordRefresh: (seconds: number) => refreshing.observe(seconds),
    /** Records the lag of changes that have become visible, given their revisions in decimal digits. */
    recordVisible(revisions: readonly string[]) {
      const now = nowMs();
      for (const revision of revisions) {
        // A revision is its commit time in microseconds, except for `0`, which stands for no particular change.
        if (revision !== '0') lag.observe(Math.max(now - Number(revision) / 1_000, 0) / 1_000);
      }
    },
    /** An announced change was rejected for its content, and goes to a retry queue or to the dead letters. */
    recordRejection: (to: 'retry' | 'dead') => rejections.inc({ to }),
  };
}
