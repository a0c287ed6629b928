import type { ChangeEntry } from '../feed/stream.ts';

/**
 * Entries of the Redis stream of changes that the cache and other in-memory readers must apply together, because they
 * may be one transaction.
 */
export interface Run {
  readonly entries: ChangeEntry[];
  /** Bytes of their bodies. */
  size: number;
}

/** Divides consecutive entries of the stream into runs. */
export function toRuns(entries: readonly ChangeEntry[]): Run[] {
  const runs: Run[] = [];
  for (const entry of entries) {
    const run = runs.at(-1);
    if (run !== undefined && continues(run, entry)) {
      run.entries.push(entry);
      run.size += entry.size;
    } else runs.push({ entries: [entry], size: entry.size });
  }
  return runs;
}

/**
 * The entries of a transaction have a change set (an ID that groups related writes), consecutive revisions, and the
 * same time.
 */
function continues({ entries }: Run, { statedByClient, revision, at }: ChangeEntry): boolean {
  const last = entries.at(-1);
  return statedByClient?.changeSet !== undefined && last?.at === at && last.revision + 1 === revision;
}
