import { labelHistory } from '../../es/history-index.ts';
import { type Indices, listIndices } from '../../es/indices.ts';
import { recreateHistory } from '../../es/recreate-history.ts';
import { failpoint } from '../../lib/failpoint.ts';
import {
  type Known,
  noteHistory,
  recordHistoryLoss,
  restoreHistory,
} from '../../store/indexing/index-loss.ts';
import type { IndexDeps } from './external-writes.ts';

/**
 * Restores the index of the history, for the store with this id. Takes one step, and returns whether another may
 * follow.
 */
export async function reconcileHistory(
  { store, search, logger }: IndexDeps,
  known: Known,
  id: string,
  indices: Indices,
): Promise<boolean> {
  const index = indices.get(search.names.history);
  const uuid = index?.uuid;
  if (known.historyUuid !== undefined && uuid !== known.historyUuid) {
    const first = await failpoint('indices.replaceHistory', () => recordHistoryLoss(store, known));
    if (first === undefined) return false;
    const before = new Date(Number(first) / 1_000).toISOString();
    logger.error({ before }, 'history index deleted, older revisions lost');
    return true;
  }
  if (known.historyUuid === undefined) {
    await failpoint('indices.createHistory', () =>
      recreateHistory(search, id, index !== undefined && uuid === undefined),
    );
    const now = await failpoint('indices.list', () => listIndices(search));
    const made = now.get(search.names.history)?.uuid;
    if (made !== undefined) await failpoint('indices.noteHistory', () => noteHistory(store, known, made));
    return true;
  }
  if (index?.store === undefined) {
    await failpoint('indices.createHistory', () => labelHistory(search, id));
  }
  if (known.restores) while ((await failpoint('indices.restoreHistory', () => restoreHistory(store))) > 0);
  return false;
}
