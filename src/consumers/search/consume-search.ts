import { ShutdownError } from '../../lib/retry.ts';
import { BatchLoop, type BatchLoopDeps } from '../batch-loop.ts';
import { type SubscribeDeps, subscribe } from '../queues/subscribe.ts';
import { type Lane, lanes } from '../queues/topology.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';

/** Maximum time at shutdown for forwarding rejected changes. */
const forwardMs = 1_000;

/**
 * Writes the current state of every announced plan to the search index, from all lanes (work queues), until the signal
 * is aborted.
 */
export async function consume(deps: BatchLoopDeps & SubscribeDeps, signal: AbortSignal): Promise<void> {
  await Promise.all(lanes.map((lane) => runLoop(deps, lane, signal, subscribe(deps, lane, signal))));
}

/**
 * Indexes the plans that this consumer claims directly from Redis, without RabbitMQ. They run through the same loop as
 * the bulk lane, the queue for large plans and backlogs. So they take only half of the time while the quick lane is
 * handling small writes.
 */
export async function consumeClaims(
  deps: StallDeps & Omit<BatchLoopDeps, 'lanePauses'>,
  signal: AbortSignal,
): Promise<void> {
  const { claims } = deps;
  const pause = new StallReporter(deps, 'backfill');
  const buffers = { ...deps.buffers, bulk: claims };
  const lanePauses = { quick: pause, bulk: pause };
  await runLoop({ ...deps, buffers, lanePauses }, 'bulk', signal);
  // Giving the claims back lets another consumer take them at once. If that fails, they expire by themselves.
  await claims.giveBack().catch(() => {});
}

/**
 * Runs the loop of one lane until the signal is aborted; then finishes the batch in flight, and requeues waiting
 * messages. If an engine fails at that time, those in flight are requeued, too.
 *
 * @param feeding the lane's subscription, which ends when the lane gets no more changes; absent for claimed plans
 */
async function runLoop(deps: BatchLoopDeps, lane: Lane, signal: AbortSignal, feeding?: Promise<void>) {
  const loop = new BatchLoop(deps, lane, signal);
  if (feeding !== undefined) void deps.claims.protect(loop, signal);
  try {
    await loop.run();
  } catch (error) {
    if (!(error instanceof ShutdownError)) throw error;
    deps.logger.info({ lane, reason: error.message }, 'requeued unacknowledged messages');
  } finally {
    // The lane retries nothing any more, so stop reporting it as stalled.
    await deps.lanePauses[lane].end();
  }
  loop.requeue();
  await Promise.race([Promise.all([feeding, loop.untilForwarded()]), Bun.sleep(forwardMs)]);
  // Messages may have arrived until the broker processed the cancellation.
  loop.requeue();
}
