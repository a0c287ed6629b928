import { BatchBuffer } from '../../src/consumers/batch-buffer.ts';
import { BatchLoop } from '../../src/consumers/batch-loop.ts';
import { Claims } from '../../src/consumers/search/claims.ts';
import { consumeClaims } from '../../src/consumers/search/consume-search.ts';
import { Mappings } from '../../src/es/mappings.ts';
import { ShutdownError } from '../../src/lib/retry.ts';
import { reconcileIndices } from '../../src/maintenance/drift/index-reconciler.ts';
import { Metrics } from '../../src/metrics/metrics.ts';
import { measurePauses } from '../../src/metrics/pauses.ts';
import { measureSearch } from '../../src/metrics/search.ts';
import { readIndexing } from '../../src/store/reads.ts';
import { everyone } from '../store/own-store.ts';
import { atEnd } from './at-end.ts';
import type { OwnEngines } from './own-engines.ts';
import { until } from './until.ts';

/** Creates the search index, and returns the parts of a search consumer, which run in this process on request. */
export async function openConsumer(engines: OwnEngines, indexShards = 1) {
  const { store, search } = engines;
  const metrics = new Metrics();
  const shared = {
    ...engines,
    indexShards,
    dropReplicasAt: 0,
    searching: measureSearch(metrics),
    pauses: measurePauses(metrics),
    mappings: new Mappings(search),
    batchPlans: 100,
    batchBytes: 1_000_000,
    batchLingerMs: 0,
    refreshMs: 1,
    idleRefreshMs: 0,
    leaseMs: 600_000,
    // No plan is ever overdue, so only a message or a request gets it indexed.
    sweepAfterMs: 1e12,
    sweepEveryMs: 20,
    hasBacklog: () => false,
  };
  await reconcileIndices(shared);
  const makeDeps = () => {
    const buffers = { quick: new BatchBuffer(), bulk: new BatchBuffer() };
    return { ...shared, buffers, claims: new Claims(shared) };
  };
  const readState = async (plan: string) => (await readIndexing(store, everyone, plan))?.state;

  /** Starts the loop of a lane, in which a message about each plan waits. It is stopped `atEnd`. */
  function deliver(plans: readonly string[], limits = {}) {
    const deps = { ...makeDeps(), ...limits };
    const answers = new Map<string, Promise<string>>();
    for (const key of plans) {
      // Redis runs the commands of a connection in order, so this reads the state at the moment of the answer.
      const answer = (how: string) => {
        if (!answers.has(key))
          answers.set(
            key,
            readState(key).then((state) => `${how} when ${state}`),
          );
      };
      deps.buffers.quick.add({
        key,
        revision: '0',
        trace: '',
        isUrgent: true,
        mayRepeat: false,
        deliveredMs: performance.now(),
        ack: () => answer('acknowledged'),
        reject: async () => answer('rejected'),
        requeue: () => answer('requeued'),
        lost: () => false,
      });
    }
    const stalls: string[] = [];
    const pause = { begin: (reason: string) => void stalls.push(reason), end() {} };
    const stopping = new AbortController();
    const loop = new BatchLoop(
      { ...deps, lanePauses: { quick: pause, bulk: pause } },
      'quick',
      stopping.signal,
    );
    const running = loop.run().catch((error) => {
      if (!(error instanceof ShutdownError)) throw error;
    });
    const stop = async () => {
      stopping.abort();
      await running;
      loop.requeue();
    };
    atEnd(stop);
    return {
      stop,
      /** Waits until the loop reports a failure with this text, or has nothing left to fail at. */
      untilStalled: (text: string) =>
        until(`the loop stalls: ${text}`, 0, async () => {
          return stalls.some((reason) => reason.includes(text)) || answers.size === plans.length;
        }),
      /** Waits for this many answers. Returns each plan's answer so far, with the state that the plan had then. */
      async untilAnswered(count = plans.length) {
        await until(`${count} messages are answered`, 0, async () => answers.size >= count);
        return Promise.all(plans.map((plan) => answers.get(plan) ?? 'held'));
      },
    };
  }

  return {
    deps: shared,
    deliver,
    readState,
    /** Indexes plans as after a message about each. */
    async index(...plans: readonly string[]): Promise<void> {
      const delivered = deliver(plans);
      await delivered.untilAnswered();
      await delivered.stop();
    },
    /** Indexes the plans of repairs and rebuilds until the condition is true. */
    async claimUntil(what: string, condition: () => Promise<boolean>): Promise<void> {
      const stopping = new AbortController();
      const running = consumeClaims(makeDeps(), stopping.signal);
      await until(what, 0, condition).finally(() => stopping.abort());
      await running;
    },
  };
}
