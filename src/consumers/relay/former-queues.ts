import { blame } from '../../lib/engine-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { redisNowMs, type Store } from '../../store/connection.ts';
import { storeDeadLetter } from '../../store/dead-letters.ts';
import { lossesIn } from '../../store/indexing/pipeline.ts';
import { forgetFormerQueues, hasFormerQueues } from '../../store/upgrade.ts';
import { toLetters } from '../dead-letters/letter.ts';
import { AdminChannel } from '../queues/admin-channel.ts';
import type { Broker } from '../queues/broker.ts';
import type { RascalDeps } from '../queues/rascal-config.ts';
import { declarations } from '../queues/topology.ts';

/**
 * The history's queues in earlier versions. `history` must be deleted last, because `deleteHistoryQueues` takes its
 * absence to mean that all are gone.
 */
const listHistoryQueues = (retryDelaysMs: readonly number[]): string[] => [
  ...retryDelaysMs.map((delayMs) => `history.retry.${delayMs}`),
  'history.bulk',
  'history.dead',
  'history',
];

interface BrokerDeps {
  readonly store: Store;
  readonly broker: Broker;
}

/**
 * Deletes the queues of a store that was upgraded from the first data format. Their names had no prefix. Nobody
 * consumes them, but the exchange would fill them. Their messages are not needed: Redis still lists every change that
 * they announce as unindexed or rejected, and the creation of the new queues starts new attempts.
 */
export async function deleteFormerQueues({
  store,
  rabbitmqUrl,
  retryDelaysMs,
}: Pick<RascalDeps, 'rabbitmqUrl' | 'retryDelaysMs'> & { readonly store: Store }): Promise<void> {
  if (!(await failpoint('relay.formerQueues', () => hasFormerQueues(store)))) return;
  const admin = new AdminChannel(rabbitmqUrl);
  const names = declarations(store.names, retryDelaysMs).map(({ name }) => name);
  try {
    for (const name of [...names, ...listHistoryQueues(retryDelaysMs)]) {
      // RabbitMQ ignores names of missing queues.
      await failpoint('relay.formerQueues', () => admin.run((channel) => channel.deleteQueue(name))).catch(
        blame('RabbitMQ'),
      );
    }
  } finally {
    await admin.close();
  }
  await failpoint('relay.formerQueues', () => forgetFormerQueues(store));
}

/**
 * Deletes the queues from which the history consumers of earlier versions get their work, unless such a consumer still
 * runs. Their dead letters are moved to Redis before. Other messages are not needed, because their revisions are
 * pending in Redis; rejected ones, which may have waited for a retry, become pending again. Processes of earlier
 * versions create the queues again, so call this repeatedly. Returns whether they were there.
 */
export async function deleteHistoryQueues(deps: BrokerDeps): Promise<boolean> {
  const { store, broker } = deps;
  const { admin, names, retryDelaysMs } = broker;
  const consumed = await failpoint('relay.formerQueues', () =>
    admin.run((channel) => channel.checkQueue(names.queue('history'))),
  ).catch(blame('RabbitMQ'));
  if (consumed === undefined || consumed.consumerCount > 0) return consumed !== undefined;
  await moveDeadLetters(deps);
  await failpoint('relay.formerQueues', () => lossesIn(store).note('history.retry'));
  for (const name of listHistoryQueues(retryDelaysMs)) {
    await failpoint('relay.formerQueues', () =>
      admin.run((channel) => channel.deleteQueue(names.queue(name))),
    ).catch(blame('RabbitMQ'));
  }
  return true;
}

/** Moves the dead letters of the history to Redis, however many there are. */
async function moveDeadLetters({ store, broker }: BrokerDeps): Promise<void> {
  const { admin, names } = broker;
  const unlimited = { deadLetters: Number.MAX_SAFE_INTEGER, deadLetterBytes: Number.MAX_SAFE_INTEGER };
  for (;;) {
    const held = await failpoint('relay.formerQueues', () =>
      admin.run(async (channel) => ({ channel, message: await channel.get(names.queue('history.dead')) })),
    ).catch(blame('RabbitMQ'));
    if (!held?.message) return;
    for (const letter of toLetters(names, 'history', held.message, redisNowMs(store))) {
      await failpoint('relay.formerQueues', () =>
        storeDeadLetter(store, letter.summary, letter.message, unlimited),
      );
    }
    const { channel, message } = held;
    await failpoint('relay.formerQueues', async () => channel.ack(message)).catch(blame('RabbitMQ'));
  }
}
