import { type Config, sharedSettings } from '../config.ts';
import { drain } from '../consumers/dead-letters/drain.ts';
import { Broker } from '../consumers/queues/broker.ts';
import { deleteFormerQueues } from '../consumers/relay/former-queues.ts';
import { measurePipeline } from '../consumers/relay/queue-gauges.ts';
import { relay } from '../consumers/relay/relay.ts';
import { sweep } from '../consumers/relay/sweeper.ts';
import { StallReporter } from '../consumers/stall-reporter.ts';
import { openSearch } from '../es/client.ts';
import { checkEveryMs } from '../lib/delay.ts';
import { blame } from '../lib/engine-reason.ts';
import { serveHealth } from '../lib/health.ts';
import { retryUntilShutdown } from '../lib/retry.ts';
import { IdentityGate } from '../maintenance/identity/identity-gate.ts';
import { StoreIdentity } from '../maintenance/identity/store-identity.ts';
import { measurePauses } from '../metrics/pauses.ts';
import { measureRelay, measureSweeper } from '../metrics/relay.ts';
import { measureGroup, measureRedis } from '../metrics/store.ts';
import { Names } from '../names.ts';
import {
  closeStore,
  isConnected,
  openBlocking,
  openStore,
  redisNowMs,
  untilReady,
} from '../store/connection.ts';
import { requireIndexable, watchDurability } from '../store/durability.ts';
import { lossesIn } from '../store/indexing/pipeline.ts';
import { Guard } from '../store/sentinels/guard.ts';
import { watchSharedSettings } from '../store/shared-settings.ts';
import { reportReady, type Telemetry, toState } from './role.ts';

/** If connecting to Redis takes longer than this at startup, the process reports a stall and keeps trying. */
const connectMs = 2_000;
/** This role only reads the store id from Elasticsearch. */
const searchTimeoutMs = 5_000;

/**
 * Runs the role `relay`: publishes changes from Redis to RabbitMQ, and moves dead letters to Redis. One relay at a time
 * also runs the sweeper, which removes outdated data. Returns after a clean stop.
 */
export async function runRelay(
  config: Config,
  { logger, metrics }: Telemetry,
  signal: AbortSignal,
): Promise<void> {
  let isReady = false;
  const names = new Names(config.namePrefix);
  const store = openStore(config, logger, names);
  const search = openSearch(config.elasticsearchUrls, searchTimeoutMs, names, config.elasticsearchApiKey);
  const gate = new IdentityGate(new StoreIdentity(store, search), logger);
  const pauses = measurePauses(metrics);
  const pause = new StallReporter({ store, logger, pauses }, 'start');
  const findReason = () => pause.reason ?? gate.refusal;
  const state = () => toState(isReady && gate.refusal === undefined, signal);
  const stopHealth = serveHealth(config.apiHost, config.healthPort, state, metrics, findReason);
  const guard = new Guard(store);
  measureGroup(metrics, () => guard.pause?.awaited);
  watchDurability(store);
  watchSharedSettings(store, 'relay', sharedSettings(config));
  const blocking = openBlocking(config, logger);
  store.unreadable.meter = measureRedis(metrics, () => isConnected(store));
  const relaying = measureRelay(metrics, () => redisNowMs(store));
  const sweeping = measureSweeper(metrics);
  measurePipeline(metrics, store, sweeping.leading, config.streamBytes);
  const name = `relay-${crypto.randomUUID()}`;
  const broker = await retryUntilShutdown(pause, signal, async () => {
    await untilReady(store.redis, connectMs).catch(blame('Redis'));
    await requireIndexable(store).catch(blame('Redis'));
    await gate.checkIfReachable();
    await deleteFormerQueues({ ...config, store }).catch(blame('Redis'));
    return Broker.open({ ...config, names, logger, losses: lossesIn(store) }).catch(blame('RabbitMQ'));
  });
  if (broker !== undefined) {
    isReady = true;
    reportReady(logger, config.healthPort);
    const deps = {
      ...config,
      store,
      blocking,
      broker,
      name,
      logger,
      pauses,
      relaying,
      sweeping,
    };
    const checking = gate.run(checkEveryMs(config), signal);
    await gate.runWhileOpen(signal, (own) =>
      Promise.all([relay(deps, own), sweep(deps, own), drain(deps, own)]),
    );
    await checking;
    await broker.close();
  }
  await search.close();
  blocking.disconnect();
  await guard.stop();
  closeStore(store);
  await stopHealth();
}
