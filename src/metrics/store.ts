import { shortSeconds } from './buckets.ts';
import type { Metrics } from './metrics.ts';

/** Measures the commits of this process. */
export type CommitMeter = ReturnType<typeof measureCommits>;

export function measureCommits(metrics: Metrics) {
  const outcomes = metrics.counter('planbase_commits_total', 'Writes sent to Redis, by outcome.', [
    'outcome',
  ]);
  const duration = metrics.histogram(
    'planbase_commit_duration_seconds',
    'Duration of a write in Redis, including retries.',
    shortSeconds,
  );
  return {
    /**
     * @param outcome as the commit function returns it, or `failed` if it returned none
     * @param seconds from the call to its outcome, with all attempts
     */
    recordCommit(outcome: string, seconds: number) {
      duration.observe(seconds);
      outcomes.inc({ outcome });
    },
  };
}

/** Counts malformed entries in the Redis stream of changes that a reader of this process has skipped. */
export type UnreadableMeter = ReturnType<typeof measureRedis>;

/** Measures whether the process is connected to Redis, and counts unreadable entries. */
export function measureRedis(metrics: Metrics, connected: () => boolean) {
  const skipped = metrics.counter(
    'planbase_unreadable_entries_total',
    'Malformed stream entries that were skipped, by reader.',
    ['reader'],
  );
  metrics.gauge('planbase_redis_connected', 'Whether the process is connected to Redis: 1 or 0.', () =>
    Number(connected()),
  );
  return { skipped: (reader: string) => skipped.inc({ reader }) };
}

/** Measures which Redis servers keep writes paused. */
export function measureGroup(metrics: Metrics, listAwaited: () => readonly string[] | undefined): void {
  metrics.gauge(
    'planbase_redis_awaited',
    'With Sentinels, 1 for each Redis server that the group waits for while it confirms no writes.',
    () => (listAwaited() ?? []).map((server) => [{ server }, 1] as const),
  );
}
