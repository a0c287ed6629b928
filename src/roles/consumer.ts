import { type Config, sharedSettings } from '../config.ts';
import { BatchBuffer } from '../consumers/batch-buffer.ts';
import { Broker } from '../consumers/queues/broker.ts';
import { type Lane, lanes } from '../consumers/queues/topology.ts';
import { StallReporter } from '../consumers/stall-reporter.ts';
import { openSearch, type Search } from '../es/client.ts';
import { checkEveryMs } from '../lib/delay.ts';
import { serveHealth } from '../lib/health.ts';
import type { Logger } from '../lib/log.ts';
import { retryUntilShutdown } from '../lib/retry.ts';
import { IdentityGate } from '../maintenance/identity/identity-gate.ts';
import { StoreIdentity } from '../maintenance/identity/store-identity.ts';
import { type BulkMeter, measureBulks } from '../metrics/bulk.ts';
import { measurePauses, type PauseMeter } from '../metrics/pauses.ts';
import { measureProjection, type ProjectionMeter } from '../metrics/projection.ts';
import { measureGroup, measureRedis } from '../metrics/store.ts';
import { Names } from '../names.ts';
import {
  closeStore,
  isConnected,
  openStore,
  redisNowMs,
  type Store,
  untilReady,
} from '../store/connection.ts';
import { requireIndexable, watchDurability } from '../store/durability.ts';
import { lossesIn } from '../store/indexing/pipeline.ts';
import { Guard } from '../store/sentinels/guard.ts';
import { watchSharedSettings } from '../store/shared-settings.ts';
import { reportReady, type Telemetry, toState } from './role.ts';

const bulkTimeoutMs = 20_000;
/**
 * This many waiting changes in the quick lane (the work queue for small writes) count as a backlog. A few are normal
 * under steady writes.
 */
const minBacklog = 100;
/** If connecting to Redis takes longer than this at startup, the process reports a stall and keeps trying. */
const connectMs = 2_000;

/** Dependencies of a consumer, without the broker. */
export interface ConsumerDeps extends Config {
  readonly store: Store;
  readonly search: Search;
  readonly bulks: BulkMeter;
  readonly pauses: PauseMeter;
  readonly logger: Logger;
  /** The waiting changes of each lane (work queue). */
  readonly buffers: Readonly<Record<Lane, BatchBuffer>>;
  readonly projecting: ProjectionMeter;
  /** Whether this consumer has so many messages waiting that other consumers may have a backlog, too. */
  hasBacklog(): boolean;
}

/** The parts in which the search consumer and the history consumer differ. */
export interface Consumer {
  /** Whether the consumer can work, for the readiness check. */
  ready(): boolean;
  /** Creates its index if necessary, for the store with this id. */
  prepare(storeId: string): Promise<void>;
  /** Runs the tasks that need no broker, until `signal` is aborted. */
  backgroundTasks(signal: AbortSignal): Promise<void>;
  /** Consumes messages until `signal` is aborted. Absent if it needs no broker. */
  readonly consume?: (
    deps: { readonly broker: Broker; readonly lanePauses: Readonly<Record<Lane, StallReporter>> },
    signal: AbortSignal,
  ) => Promise<void>;
}

/** Runs the role of a search or history consumer. Returns after a clean stop. */
export async function runConsumerRole(
  name: string,
  makeConsumer: (deps: ConsumerDeps) => Consumer,
  config: Config,
  { logger, metrics }: Telemetry,
  signal: AbortSignal,
): Promise<void> {
  const names = new Names(config.namePrefix);
  const store = openStore(config, logger, names);
  const guard = new Guard(store);
  measureGroup(metrics, () => guard.pause?.awaited);
  watchDurability(store);
  watchSharedSettings(store, name, sharedSettings(config));
  store.unreadable.meter = measureRedis(metrics, () => isConnected(store));
  const search = openSearch(config.elasticsearchUrls, bulkTimeoutMs, names, config.elasticsearchApiKey);
  const buffers = { quick: new BatchBuffer(), bulk: new BatchBuffer() };
  const deps: ConsumerDeps = {
    ...config,
    store,
    search,
    logger,
    buffers,
    // Any recent batch of the bulk lane (the work queue for large plans and backlogs) counts as a backlog. Its buffer's
    // size would mislead, because the loop takes out more large plans than fit into one request, and puts the rest back
    // only afterward.
    hasBacklog: () =>
      performance.now() < buffers.bulk.lastTakenMs + config.sweepAfterMs || buffers.quick.size >= minBacklog,
    bulks: measureBulks(metrics),
    pauses: measurePauses(metrics),
    projecting: measureProjection(
      metrics,
      () => redisNowMs(store),
      () => lanes.map((lane) => [lane, buffers[lane].size] as const),
    ),
  };
  const consumer = makeConsumer(deps);
  const gate = new IdentityGate(new StoreIdentity(store, search), logger);
  let isConsuming = false;
  const pause = new StallReporter(deps, name);
  const findReason = () => pause.reason ?? gate.refusal;
  const state = () => toState(isConsuming && gate.refusal === undefined && consumer.ready(), signal);
  const stopHealth = serveHealth(config.apiHost, config.healthPort, state, metrics, findReason);
  const prepared = await retryUntilShutdown(pause, signal, async () => {
    await untilReady(store.redis, connectMs);
    await requireIndexable(store);
    const id = await gate.check(true);
    if (id !== undefined) await consumer.prepare(id);
    return true;
  });
  const checking = prepared && gate.run(checkEveryMs(config), signal);
  const backgroundTasks = prepared && gate.runWhileOpen(signal, (own) => consumer.backgroundTasks(own));
  const { consume } = consumer;
  const broker =
    consume &&
    (await retryUntilShutdown(pause, signal, () =>
      Broker.open({ ...config, names, logger, losses: lossesIn(store) }),
    ));
  if (prepared && (consume === undefined || broker !== undefined)) {
    isConsuming = true;
    reportReady(logger, config.healthPort);
  }
  if (consume !== undefined && broker !== undefined) {
    const lanePauses = { quick: pause, bulk: new StallReporter(deps, `${name}.bulk`) };
    await gate.runWhileOpen(signal, (own) => consume({ broker, lanePauses }, own));
    await broker.close();
  }
  await backgroundTasks;
  await checking;
  await search.close();
  await guard.stop();
  closeStore(store);
  await stopHealth();
}
