import type { Store } from '../../store/connection.ts';
import type { Finding } from './finding.ts';
import type { IndexReader } from './index-reader.ts';

/** Maximum number of flagged items in memory, which take a few megabytes. */
const maxFlagged = 10_000;
/** How often a flagged item is checked again. With their pauses, the checks outlast any write in progress. */
const rechecks = 3;

/** An item that a recheck has found to be still wrong. */
export interface RecheckResult<Flagged> {
  readonly flagged: Flagged;
  readonly findings: readonly Finding[];
}

/** Checks items again, and yields only those that are still wrong. */
type Recheck<Flagged> = (
  store: Store,
  reader: IndexReader,
  flagged: readonly Flagged[],
) => AsyncIterable<RecheckResult<Flagged>>;

/** Dependencies of a recheck. */
export interface RecheckDeps {
  readonly store: Store;
  readonly reader: IndexReader;
  /** Time between two checks. */
  readonly pauseMs: number;
  report(finding: Finding): Promise<void>;
}

/**
 * Collects flagged items, and rechecks them whenever `maxFlagged` are waiting. Returns a function that rechecks the
 * items that are left at the end.
 */
export async function collect<Flagged>(
  deps: RecheckDeps,
  flagged: AsyncIterable<Flagged>,
  recheck: Recheck<Flagged>,
): Promise<() => Promise<void>> {
  const waiting: Flagged[] = [];
  for await (const each of flagged) {
    waiting.push(each);
    if (waiting.length >= maxFlagged) await confirm(deps, waiting.splice(0), recheck);
  }
  return () => confirm(deps, waiting, recheck);
}

/**
 * Confirms differences. One difference proves nothing, because a write may have been in flight. So each flagged item is
 * checked several more times, with a pause before each check, and reported if it was wrong every time.
 */
async function confirm<Flagged>(
  { store, reader, pauseMs, report }: RecheckDeps,
  all: readonly Flagged[],
  recheck: Recheck<Flagged>,
): Promise<void> {
  for (let left = rechecks, waiting = all; left > 0 && waiting.length > 0; left--) {
    await Bun.sleep(pauseMs);
    await reader.refresh();
    const still: Flagged[] = [];
    for await (const { flagged, findings } of recheck(store, reader, waiting)) {
      if (left > 1) still.push(flagged);
      else for (const finding of findings) await report(finding);
    }
    waiting = still;
  }
}
