import type { Metrics } from './metrics.ts';

/** Metrics that only search consumers have. */
export type SearchMeter = ReturnType<typeof measureSearch>;

/** Reports the replicas of the live index, which `count` reads at every scrape. */
export function measureReplicas(metrics: Metrics, count: () => Promise<number | undefined>): void {
  metrics.snapshot(count, [
    {
      name: 'planbase_index_replicas',
      help: 'Replicas that the search index is set to have; 0 while they are dropped for a backlog, or a new index is being filled.',
      of: (replicas) => replicas,
    },
  ]);
}

export function measureSearch(metrics: Metrics) {
  const marks = metrics.counter(
    'planbase_marks_total',
    'Plans marked after they were written, by result: done, kept (a newer revision or repair is waiting), repair (the write may have left the index wrong, so a repair was requested), failed.',
    ['result'],
  );
  for (const result of ['done', 'kept', 'repair', 'failed']) marks.inc({ result }, 0);
  const backfilled = metrics.counter(
    'planbase_backfilled_total',
    'Plans written without a message: for a rebuild, a lost index or a repair, or because they were overdue.',
  );
  const overdue = metrics.counter(
    'planbase_sweeper_announced_total',
    'Plans that a consumer has claimed because they were pending for too long.',
    ['queue'],
  );
  overdue.inc({ queue: 'search' }, 0);
  return {
    /** Counts the results of marking plans as indexed in Redis, one for each plan. */
    recordMarks(results: readonly string[]) {
      for (const result of results) marks.inc({ result });
    },
    /** Counts indexed plans that a consumer claimed directly from Redis, without a message. */
    recordBackfilled: (plans: number) => backfilled.inc(plans),
    /** Counts plans that a consumer claimed from Redis because they had waited too long to be indexed. */
    recordOverdue: (plans: number) => overdue.inc({ queue: 'search' }, plans),
  };
}
