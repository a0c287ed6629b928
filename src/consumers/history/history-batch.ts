import { type BulkDeps, encodeSteps, sendBulk } from '../../es/bulk.ts';
import { ensureHistory, toHistoryStep } from '../../es/history-index.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import type { ProjectionMeter } from '../../metrics/projection.ts';
import type { Store } from '../../store/connection.ts';
import type { Revision } from '../../store/feed/stream.ts';
import { readStoreId } from '../../store/identity.ts';
import {
  type Claimed,
  failRevision,
  markHistory,
  type RejectedRevision,
} from '../../store/indexing/history.ts';
import { recordSpans } from '../../tracing/trace.ts';
import { logEntry } from '../entries.ts';

/** Dependencies of `storeRevisions`. */
export interface BatchDeps extends BulkDeps {
  readonly store: Store;
  readonly projecting: ProjectionMeter;
  readonly logger: Logger;
}

/**
 * Writes the revisions that this consumer has claimed (leased) to the history index in one bulk request. Then marks
 * them as stored in Redis, and ends the claim. Each revision succeeds or fails independently. Throws if an engine
 * fails. Revisions that were neither marked nor rejected are claimed again later.
 */
export async function storeRevisions(deps: BatchDeps, claimed: Claimed): Promise<void> {
  const { store, projecting, logger } = deps;
  const startedMs = performance.now();
  const { stored, rejected, failure } = await write(deps, claimed);
  const writtenMs = performance.now();
  recordSpans('history.bulk', stored, startedMs, writtenMs);
  for (const each of rejected) await fail(deps, each);
  const revisions = stored.map(({ revision, org }) => ({ revision: `${revision}`, org }));
  await failpoint('history.mark', () => markHistory(store, revisions, claimed.epoch, claimed.claim));
  recordSpans('history.mark', stored, writtenMs);
  if (stored.length > 0) {
    const entries = stored.map(({ plan, revision, trace }) => logEntry(plan, `${revision}`, trace));
    logger.info({ entries }, 'revisions stored');
    projecting.recordBatch(stored.length, (writtenMs - startedMs) / 1_000);
    projecting.recordRefresh((performance.now() - writtenMs) / 1_000);
    projecting.recordVisible(revisions.map(({ revision }) => revision));
  }
  if (failure === undefined) return;
  // If the index was deleted, create it again. The Redis stream keeps each change until the history has it, and would
  // otherwise keep growing.
  await failpoint('history.index', () => restoreIndex(deps)).catch(() => {});
  throw failure;
}

/** Sends the bulk. Returns which revisions the history has now, which it rejects, and why others were not written. */
async function write(deps: BatchDeps, { found, unreadable }: Claimed) {
  const steps = encodeSteps(found.map((each) => toHistoryStep(deps.store.names.history, each)));
  const results = await failpoint('history.create', () => sendBulk(deps, [steps]));
  const stored: Revision[] = [];
  const rejected: RejectedRevision[] = unreadable.map(({ revision, message }) => {
    return { revision, plan: '', trace: '', reason: message };
  });
  let failure: Error | undefined;
  for (const [position, each] of found.entries()) {
    const outcome = results[position];
    if (outcome?.result === 'unfinished') failure = outcome.error;
    else if (outcome?.result === 'rejected')
      rejected.push({ ...each, revision: `${each.revision}`, reason: outcome.reason });
    else stored.push(each);
  }
  return { stored, rejected, failure };
}

async function fail({ store, projecting, logger }: BatchDeps, rejected: RejectedRevision): Promise<void> {
  if (!(await failpoint('history.fail', () => failRevision(store, rejected)))) return;
  const { plan, revision, trace, reason } = rejected;
  projecting.recordRejection('dead');
  logger.error({ ...logEntry(plan, revision, trace), reason }, 'revision rejected by history');
}

async function restoreIndex({ store, search }: BatchDeps): Promise<void> {
  const id = await readStoreId(store);
  if (id !== undefined) await ensureHistory(search, id);
}
