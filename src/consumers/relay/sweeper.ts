import { untilNext } from '../../lib/delay.ts';
import { blame, toEngineReason } from '../../lib/engine-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { keepLease, releaseLease } from '../../lib/with-lease.ts';
import type { SweeperMeter } from '../../metrics/relay.ts';
import { forgetRemoved, takeLease } from '../../store/indexing/changes.ts';
import { forgetPauses } from '../../store/indexing/pauses.ts';
import { writeConsumers, writeGauges } from '../../store/indexing/pipeline.ts';
import type { Broker } from '../queues/broker.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';
import { deleteHistoryQueues, type FormerQueuesDeps } from './former-queues.ts';

/*
 * The sweeper removes what is no longer needed: data about old deletions, the stall reports of dead processes, and the
 * queues of store format 2. It also stores the depths of all queues, and the number of consumers. Only the relay that
 * holds the lease sweeps. On SIGKILL the lease expires, and another relay continues.
 */
/** Plans that one call of `forgetRemoved` checks. */
const maxForgotten = 500;
/** Maximum number of calls of `forgetRemoved` in one round. */
const maxForgets = 100;

export interface SweeperDeps extends StallDeps, FormerQueuesDeps {
  readonly broker: Broker;
  readonly name: string;
  readonly sweepEveryMs: number;
  readonly forgetAfterMs: number;
  /** How long the lease lasts after its last renewal. */
  readonly leaseMs: number;
  readonly sweeping: SweeperMeter;
}

/** Runs until the signal is aborted. */
export async function sweep(deps: SweeperDeps, signal: AbortSignal): Promise<void> {
  const { store, broker, name, sweeping } = deps;
  const pause = new StallReporter(deps, 'sweeper');
  const take = (ms: number) => failpoint('sweep.lease', () => takeLease(store, 'sweeper', name, ms));
  const sweepLease = { take, leaseMs: deps.leaseMs };
  const round = async () => {
    sweeping.setSweeping(true);
    await forgetOld(deps, signal);
    await failpoint('sweep.forgetPauses', () => forgetPauses(store));
    const depths = await failpoint('sweep.depths', () => broker.reconciler.readDepths()).catch(
      blame('RabbitMQ'),
    );
    await failpoint('sweep.gauges', () => writeGauges(store, depths));
    const consumers = await failpoint('sweep.depths', () => broker.reconciler.countConsumers()).catch(
      blame('RabbitMQ'),
    );
    await failpoint('sweep.gauges', () => writeConsumers(store, consumers));
    await deleteHistoryQueues(deps);
  };
  while (!signal.aborted) {
    await untilNext(deps.sweepEveryMs, signal);
    try {
      if (!(await keepLease(sweepLease, signal, round))) sweeping.setSweeping(false);
      pause.end();
    } catch (error) {
      pause.begin(toEngineReason('Redis', error));
    }
  }
  await pause.end();
  sweeping.setSweeping(false);
  await releaseLease(sweepLease);
}

async function forgetOld({ store, forgetAfterMs }: SweeperDeps, signal: AbortSignal): Promise<void> {
  for (let call = 0; call < maxForgets && !signal.aborted; call++) {
    if ((await failpoint('sweep.forget', () => forgetRemoved(store, maxForgotten, forgetAfterMs))) === 0)
      return;
  }
}
