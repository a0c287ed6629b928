import { blame } from '../../lib/engine-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { redisNowMs, type Store } from '../../store/connection.ts';
import { storeDeadLetter } from '../../store/dead-letters.ts';
import { hasQueueMark, removeQueueMark } from '../../store/upgrade.ts';
import { toLetters } from '../dead-letters/letter.ts';
import { AdminChannel } from '../queues/admin-channel.ts';
import type { RascalDeps } from '../queues/rascal-config.ts';
import { declarations } from '../queues/topology.ts';

/*
 * Deletes the queues that a store had in formats 1 and 2. Nobody consumes them, but the exchange would fill them.
 * RabbitMQ is asked for them only while the store has the mark that its conversion has left (`src/store/upgrade.ts`).
 * The mark is removed last, and every step can be repeated, so another relay continues after a SIGKILL.
 */

export interface FormerQueuesDeps extends Pick<RascalDeps, 'rabbitmqUrl' | 'retryDelaysMs'> {
  readonly store: Store;
}

const listHistoryQueues = (retryDelaysMs: readonly number[]): string[] => [
  ...retryDelaysMs.map((delayMs) => `history.retry.${delayMs}`),
  'history.bulk',
  'history.dead',
  'history',
];

/**
 * Deletes the queues of format 1, whose names had no prefix. Their messages are not needed: Redis still lists every
 * change that they announce as unindexed or rejected, and the creation of the new queues starts new attempts.
 */
export async function deleteFormerQueues(deps: FormerQueuesDeps): Promise<void> {
  const { store, rabbitmqUrl, retryDelaysMs } = deps;
  if (!(await failpoint('relay.formerQueues', () => hasQueueMark(store, 'formerQueues')))) return;
  const admin = new AdminChannel(rabbitmqUrl);
  const names = declarations(store.names, retryDelaysMs).map(({ name }) => name);
  try {
    for (const queue of [...names, ...listHistoryQueues(retryDelaysMs)])
      await failpoint('relay.formerQueues', () => deleteQueue(admin, queue));
  } finally {
    await admin.close();
  }
  await failpoint('relay.formerQueues', () => removeQueueMark(store, 'formerQueues'));
}

/**
 * Deletes the queues from which the history got its work in format 2, after moving their dead letters to Redis. Other
 * messages are not needed, because their revisions are pending in Redis. Only one relay at a time may call this.
 */
export async function deleteHistoryQueues(deps: FormerQueuesDeps): Promise<void> {
  const { store, rabbitmqUrl, retryDelaysMs } = deps;
  if (!(await failpoint('relay.formerQueues', () => hasQueueMark(store, 'historyQueues')))) return;
  // Closing this connection returns a letter that Redis has refused to its queue, where the next call finds it.
  const admin = new AdminChannel(rabbitmqUrl);
  const queues = listHistoryQueues(retryDelaysMs).map((name) => store.names.queue(name));
  try {
    await moveDeadLetters(store, admin);
    for (const queue of queues) await failpoint('historyQueues.delete', () => deleteQueue(admin, queue));
  } finally {
    await admin.close();
  }
  await failpoint('historyQueues.delete', () => removeQueueMark(store, 'historyQueues'));
}

/** RabbitMQ ignores the name of a missing queue. */
async function deleteQueue(admin: AdminChannel, queue: string): Promise<void> {
  await admin.run((channel) => channel.deleteQueue(queue)).catch(blame('RabbitMQ'));
}

/** Moves the dead letters of the history to Redis, however many there are. */
async function moveDeadLetters(store: Store, admin: AdminChannel): Promise<void> {
  const { names } = store;
  const unlimited = { deadLetters: Number.MAX_SAFE_INTEGER, deadLetterBytes: Number.MAX_SAFE_INTEGER };
  for (;;) {
    const held = await failpoint('historyQueues.get', () =>
      admin.run(async (channel) => ({ channel, message: await channel.get(names.queue('history.dead')) })),
    ).catch(blame('RabbitMQ'));
    if (!held?.message) return;
    const { channel, message } = held;
    for (const letter of toLetters(names, 'history', message, redisNowMs(store)))
      await failpoint('historyQueues.store', () =>
        storeDeadLetter(store, letter.summary, letter.message, unlimited),
      );
    await failpoint('historyQueues.ack', async () => channel.ack(message)).catch(blame('RabbitMQ'));
  }
}
