import type { Config } from '../config.ts';
import { consumeHistory } from '../consumers/history/consume-history.ts';
import { ensureHistory } from '../es/history-index.ts';
import { watchLosses } from '../maintenance/losses/watch.ts';
import { openBlocking, untilReady } from '../store/connection.ts';
import { type Consumer, type ConsumerDeps, runConsumerRole } from './consumer.ts';
import { reportPresence } from './history-presence.ts';
import type { Telemetry } from './role.ts';

const connectMs = 2_000;

/** Runs the role `history-consumer`. Returns after a clean stop. */
export function runHistoryConsumer(config: Config, telemetry: Telemetry, signal: AbortSignal): Promise<void> {
  return runConsumerRole('history-consumer', historyConsumer, config, telemetry, signal);
}

function historyConsumer(deps: ConsumerDeps): Consumer {
  return {
    ready: () => true,
    prepare: (storeId) => ensureHistory(deps.search, storeId),
    async backgroundTasks(signal) {
      const blocking = openBlocking(deps, deps.logger);
      // A failure to connect is ignored here, because `consumeHistory` reports it and retries.
      await untilReady(blocking, connectMs).catch(() => {});
      await Promise.all([
        consumeHistory({ ...deps, blocking }, signal),
        watchLosses(deps, signal),
        reportPresence(deps.store, signal),
      ]);
    },
  };
}
