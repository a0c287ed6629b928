import { untilNext } from '../../lib/delay.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { redisNowMs, type Store } from '../../store/connection.ts';
import { reportBacklog } from '../../store/indexing/claims.ts';
import type { DeliveryGroup } from '../batch-buffer.ts';

/*
 * A plan is pending from its commit until it is searchable. It stays pending if its message is lost, and consumers then
 * claim (lease) it from Redis (`claims.ts`). But it also stays pending if Elasticsearch is slow, and a claim would then
 * write it twice, and slow the cluster further. So a lane (work queue) that has fallen behind keeps reporting its
 * oldest change to Redis, and claims take only plans that are older than all reported changes.
 *
 * If the process dies or freezes, its last report expires before `SWEEP_AFTER_MS` has passed.
 */
/** The time between two reports, and the time for which one is valid, as multiples of `SWEEP_AFTER_MS`. */
const intervalFactor = 0.25;
const validFactor = 0.75;
/**
 * Work that has been failing for this multiple of `SWEEP_AFTER_MS` is no longer reported, so that other consumers claim
 * it. By default, a bulk request times out earlier.
 */
const patienceFactor = 4;

/** The part of a lane's `BatchLoop` that reports need. */
export interface WorkingLane {
  /**
   * Returns the changes that the lane is about to write or mark, without work that has been failing for `patienceMs`.
   */
  listUpcoming(patienceMs: number): readonly DeliveryGroup[];
}

/** Reports the lane's backlog, whenever it has one, until the signal is aborted. */
export async function keepReportingBacklog(
  { store, sweepAfterMs }: { readonly store: Store; readonly sweepAfterMs: number },
  lane: WorkingLane,
  signal: AbortSignal,
): Promise<void> {
  const intervalMs = intervalFactor * sweepAfterMs;
  while (!signal.aborted) {
    const oldest = findOldestRevision(lane.listUpcoming(patienceFactor * sweepAfterMs));
    // A revision is the time of its commit in microseconds. It lies in the future if Redis' clock was set back.
    if (oldest !== undefined && Math.abs(redisNowMs(store) - oldest / 1_000) >= intervalMs) {
      const validMs = validFactor * sweepAfterMs;
      // A lost report only causes repeated work, and the lane itself logs that Redis is failing.
      await failpoint('consumer.backlog', () => reportBacklog(store, oldest, validMs)).catch(() => {});
    }
    await untilNext(intervalMs, signal);
  }
}

/** Ignores messages that the broker has taken back, and those that name no revision. */
function findOldestRevision(groups: readonly DeliveryGroup[]): number | undefined {
  const revisions = groups
    .flatMap(({ deliveries }) => deliveries)
    .filter((delivery) => delivery.revision !== '0' && !delivery.lost())
    .map(({ revision }) => Number(revision));
  return revisions.length === 0 ? undefined : revisions.reduce((oldest, each) => Math.min(oldest, each));
}
