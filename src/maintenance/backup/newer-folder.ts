/** Finds out whether a folder has writes that the store has lost. A backup must not replace those. */

import type { Engines } from '../../engines.ts';
import type { HistoryDocument } from '../../es/history-index.ts';
import { inGroups } from '../../lib/groups.ts';
import { hasChange } from '../../store/backup.ts';
import { readManyIndexing } from '../../store/reads.ts';
import { pagePlans, readLosses } from '../losses/find-losses.ts';
import { followChain, readBounds } from '../losses/survey.ts';
import { type Former, readRevisions } from './former.ts';

/**
 * Returns a write that the folder has and the store has lost; undefined if there is none, or an operator has recovered
 * or accepted them all. Throws `Failure`.
 *
 * @param position the revision before the oldest change in the Redis stream. The history has received every commit up
 * to it.
 */
export async function findLostWrite(
  engines: Engines,
  former: Former,
  position: number,
  signal: AbortSignal,
): Promise<HistoryDocument | undefined> {
  const { store } = engines;
  // If the store still has the backup's last commit, it has all earlier ones, too.
  const { last } = former;
  if (last === position || (await hasChange(store, last))) return undefined;
  const bounds = await readBounds(engines);
  const trimmed = await followChain(engines, { ...bounds, head: position, highest: position }, last, signal);
  if (trimmed.reached === last && trimmed.gapCount === 0) return undefined;

  // Elasticsearch may have been rolled back together with Redis. Then only the folder has the lost revisions.
  const isSkipped = trimmed.reached < last;
  const proof = { ...bounds, chain: await followChain(engines, bounds, 0, signal) };
  for await (const page of readLastWrites(former, signal)) {
    const states = await readManyIndexing(
      store,
      page.map(({ plan }) => plan),
    );
    const replaced = page.filter(({ plan, revision }) => states.get(plan)?.committed !== revision);
    for (const writes of inGroups(replaced, pagePlans)) {
      const losses = await readLosses(
        engines,
        proof,
        writes.map(({ plan }) => plan),
        writes,
      );
      const lost = losses
        .filter(({ isProven, document }) => isProven || (isSkipped && document.revision > trimmed.reached))
        .flatMap(({ branch }) => [branch.newest, ...branch.writes.map(({ revision }) => revision)]);
      const found = writes.find(({ revision }) => lost.includes(revision));
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Yields each plan as a restore of the folder would leave it, or its deletion. */
async function* readLastWrites(former: Former, signal: AbortSignal): AsyncGenerator<HistoryDocument[]> {
  const newest = new Map<string, number>();
  for await (const page of readRevisions(former, 'store', signal))
    for (const { plan, revision } of page) newest.set(plan, Math.max(revision, newest.get(plan) ?? 0));
  for await (const page of readRevisions(former, 'store', signal))
    yield page.filter(({ plan, revision }) => newest.get(plan) === revision);
  for await (const page of readRevisions(former, 'history', signal))
    yield page.filter(({ plan, operation }) => operation === 'delete' && !newest.has(plan));
}
