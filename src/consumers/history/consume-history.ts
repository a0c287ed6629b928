import { BulkOverloadError } from '../../es/bulk.ts';
import { delay } from '../../lib/delay.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { backoffMs } from '../../lib/retry.ts';
import type { Blocking } from '../../store/connection.ts';
import { pageBytes } from '../../store/feed/stream.ts';
import { type Claimed, claimRevisions, untilAwaited, untilChanged } from '../../store/indexing/history.ts';
import { BatchBudget } from '../batch-budget.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';
import { type BatchDeps, storeRevisions } from './history-batch.ts';

/*
 * The loop of a history consumer: stores every revision in the history index, permanently. A document is created once
 * and never changed.
 *
 *   claiming ── revisions ──► storing ──► gathering ── five seconds are over, or a client waits ──► claiming
 *      ▲ │ none                  └── an engine fails ──► backing off ──► claiming
 *      └─┘ after the next change
 *
 * Redis knows which revisions are pending (not in the history yet), and the loop claims (leases) them there. So it
 * needs no queue, and has nothing to acknowledge. On SIGKILL its claim expires, and another consumer stores the
 * revisions again, which is harmless.
 *
 * A bulk request costs Elasticsearch about as much for one revision as for many. So there is at most one in five
 * seconds, unless a client waits, or there is a backlog. For the same reason, requests start at full size, and shrink
 * only after one was too large or timed out.
 */
const gatherMs = 5_000;
/** Expired claims and retried revisions are found after this time, even if nothing changes. */
const idleMs = 2_000;

export interface HistoryConsumerDeps extends BatchDeps, StallDeps {
  /** A separate connection for blocking reads. */
  readonly blocking: Blocking;
  /** Maximum number of revisions in one bulk request. */
  readonly batchPlans: number;
  /** Maximum total bytes of the bodies in one bulk request. Values above 1 MiB count as 1 MiB. */
  readonly batchBytes: number;
  /** How long claimed revisions are reserved for this consumer. */
  readonly leaseMs: number;
}

/** Runs until the signal is aborted, then finishes the current batch and returns. */
export async function consumeHistory(deps: HistoryConsumerDeps, signal: AbortSignal): Promise<void> {
  const { store, blocking, batchPlans, batchBytes, leaseMs } = deps;
  const maxBytes = Math.min(batchBytes, pageBytes);
  const budget = new BatchBudget({ plans: batchPlans, bytes: maxBytes }, maxBytes);
  const pause = new StallReporter(deps, 'history-consumer');
  // Disconnecting interrupts a blocking read at shutdown.
  signal.addEventListener('abort', () => blocking.disconnect(), { once: true });
  let failures = 0;
  while (!signal.aborted) {
    try {
      const startedMs = performance.now();
      const bounds = { revisions: budget.limits.plans, bytes: budget.limits.bytes, claimMs: leaseMs };
      const claimed = await failpoint('history.claim', () => claimRevisions(store, bounds));
      const isIdle = claimed.found.length + claimed.unreadable.length === 0;
      if (!isIdle) await storeAndAdapt(deps, claimed, budget);
      failures = 0;
      pause.end();
      if (isIdle && !claimed.hasMore) {
        await failpoint('history.wait', () => untilChanged(store, blocking, claimed.head, idleMs));
      } else if (isIdle || !claimed.hasMore) {
        // If the claim left any revisions behind, they are held under another claim.
        const leftMs = startedMs + gatherMs - performance.now();
        await failpoint('history.gather', () => untilAwaited(store, blocking, leftMs));
      }
    } catch (error) {
      if (signal.aborted) break;
      failures++;
      pause.begin(toReason(error));
      await delay(backoffMs(failures), signal);
    }
  }
  await pause.end();
}

/** Stores the revisions, and adapts the size of the next bulk to the outcome. Throws if an engine fails. */
async function storeAndAdapt(
  deps: HistoryConsumerDeps,
  claimed: Claimed,
  budget: BatchBudget,
): Promise<void> {
  const bytes = claimed.found.reduce((sum, { body = '' }) => sum + Buffer.byteLength(body), 0);
  const used = { plans: claimed.found.length, bytes };
  const startedMs = performance.now();
  try {
    await storeRevisions(deps, claimed);
  } catch (error) {
    if (error instanceof BulkOverloadError) budget.shrink(used);
    throw error;
  }
  // After a slow bulk, a larger one could outlast its claim or time out, and would then be sent twice. But if even a
  // small bulk is slow, the cause is probably a delay of every request, which only larger bulks make up for.
  if (budget.isSmall(used) || performance.now() - startedMs < deps.leaseMs / 2) budget.grow(used);
}
