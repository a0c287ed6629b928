import { refresh } from '../../es/refresh.ts';
import { failpoint } from '../../failpoint.ts';
import type { SearchMeter } from '../../metrics/search.ts';
import { ShutdownError } from '../../retry.ts';
import { mark, targetGenerations, type WrittenPlan } from '../../store/indexing/projection.ts';
import { recordSpans } from '../../tracing/trace.ts';
import type { DeliveryGroup } from '../batch-buffer.ts';
import { BatchLoop, type BatchLoopDeps, type BatchSteps } from '../batch-loop.ts';
import { logEntry } from '../entries.ts';
import { type SubscribeDeps, subscribe } from '../queues/subscribe.ts';
import { type Lane, lanes } from '../queues/topology.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';
import type { Claims } from './claims.ts';
import type { BatchDeps } from './prepare-batch.ts';
import { type Written, writeBatch } from './write-batch.ts';

/** Maximum time at shutdown for forwarding rejected changes. */
const forwardMs = 1_000;

/** Dependencies of every loop that writes plans. */
interface WriteDeps extends BatchDeps {
  readonly searching: SearchMeter;
  readonly claims: Claims;
}

/** Writes the current state of every announced plan to the search index, in all lanes, until the signal is aborted. */
export async function consume(
  deps: WriteDeps & BatchLoopDeps & SubscribeDeps,
  signal: AbortSignal,
): Promise<void> {
  await Promise.all(lanes.map((lane) => runLoop(deps, lane, signal, subscribe(deps, lane, signal))));
}

/**
 * Writes claimed plans in the same way, without the broker. They are treated like the bulk lane: while small changes are
 * announced, these get half of the time.
 */
export async function consumeClaims(
  deps: WriteDeps & StallDeps & Omit<BatchLoopDeps, 'lanePauses'>,
  signal: AbortSignal,
): Promise<void> {
  const { claims } = deps;
  const pause = new StallReporter(deps, 'backfill');
  const buffers = { ...deps.buffers, bulk: claims };
  const lanePauses = { quick: pause, bulk: pause };
  await runLoop({ ...deps, buffers, lanePauses }, 'bulk', signal);
  // Otherwise, the claims expire.
  await claims.giveBack().catch(() => {});
}

/**
 * Runs the loop of one lane until the signal is aborted; then finishes the batch in flight, and requeues waiting messages.
 * If an engine fails at that time, those in flight are requeued, too.
 *
 * @param feeding ends when the lane gets no more changes
 */
async function runLoop(
  deps: WriteDeps & BatchLoopDeps,
  lane: Lane,
  signal: AbortSignal,
  feeding?: Promise<void>,
) {
  const steps: BatchSteps = {
    write: (groups, maxBytes, isRefreshing) => write(deps, groups, maxBytes, isRefreshing),
    mark: (written) => refreshAndMark(deps, written),
  };
  const loop = new BatchLoop(deps, steps, lane, signal);
  try {
    await loop.run();
  } catch (error) {
    if (!(error instanceof ShutdownError)) throw error;
    deps.logger.info({ lane, reason: error.message }, 'requeued unacknowledged messages');
  } finally {
    // The lane retries nothing any more, so its pause is over.
    await deps.lanePauses[lane].end();
  }
  loop.requeue();
  await Promise.race([Promise.all([feeding, loop.untilForwarded()]), Bun.sleep(forwardMs)]);
  // Messages may have arrived until the broker processed the cancellation.
  loop.requeue();
}

async function write(
  deps: WriteDeps,
  groups: readonly DeliveryGroup[],
  maxBytes: number,
  isRefreshing: boolean,
): Promise<Written> {
  const startedMs = performance.now();
  const requests = groups.map(({ key, mayRepeat, deliveries }) => ({
    ...{ plan: key, redelivered: mayRepeat },
    claim: deliveries.at(-1)?.claim,
  }));
  const batch = await writeBatch(deps, requests, maxBytes, isRefreshing);
  const indexedMs = performance.now();
  const deliveriesByPlan = new Map(groups.map(({ key, deliveries }) => [key, deliveries]));
  const entries = batch.written.map(({ plan, revision, trace }) => {
    const traces = deliveriesByPlan.get(plan)?.map((delivery) => delivery.trace);
    return logEntry(plan, revision, trace, traces);
  });
  if (entries.length > 0) deps.logger.info({ entries }, 'plans indexed');
  const written = batch.written.map((snapshot) => {
    const deliveries = deliveriesByPlan.get(snapshot.plan) ?? [];
    const own = deliveries.find(({ revision }) => revision === snapshot.revision) ?? deliveries[0];
    const deliveredMs = own?.deliveredMs ?? indexedMs;
    recordSpans('search.deliver', [snapshot], Math.min(deliveredMs, startedMs), startedMs);
    return { ...snapshot, timings: { deliveredMs, indexedMs } };
  });
  return { ...batch, written };
}

/**
 * Steps 4 and 5 of the search projection: refreshes the generations of all plans that are not visible yet, and marks
 * the plans. Throws `IndexNotFoundError`.
 */
async function refreshAndMark(
  { store, search, searching, claims }: WriteDeps,
  written: readonly WrittenPlan[],
): Promise<void> {
  const hidden = written.filter(({ isVisible }) => !isVisible);
  const startedMs = performance.now();
  for (const index of new Set(hidden.flatMap(targetGenerations))) {
    await failpoint('consumer.refresh', () => refresh(search, index));
  }
  const refreshedMs = performance.now();
  const results = await failpoint('consumer.mark', () => mark(store, written));
  recordSpans('search.refresh', hidden, startedMs, refreshedMs);
  recordSpans('search.mark', written, refreshedMs);
  searching.recordMarks(results);
  searching.recordBackfilled(written.filter(({ claim }) => claim !== undefined).length);
  if (results.includes('repair')) claims.expectRepair();
}
