import type { Channel, GetMessage } from 'amqplib';
import { delay, untilNext } from '../../lib/delay.ts';
import { toEngineReason } from '../../lib/engine-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { redisNowMs } from '../../store/connection.ts';
import { type DeadLetterBounds, storeDeadLetter } from '../../store/dead-letters.ts';
import type { Broker } from '../queues/broker.ts';
import { deadQueue } from '../queues/topology.ts';
import { type StallDeps, StallReporter } from '../stall-reporter.ts';
import { type Letter, toLetters } from './letter.ts';

/*
 * The drain moves dead letters from RabbitMQ, which can neither list nor address them, to Redis.
 *
 *   reading ── a message ──► storing ──► acknowledging ──► reading
 *     ▲ │ none                ▲ │ no room, or Redis is unreachable
 *     └─┘ after a delay       └─┘ after a delay
 *
 * Every process with the role `relay` runs the drain, one message at a time. While Redis has no room, dead letters stay
 * in RabbitMQ, and none is lost. On SIGKILL between storing and acknowledging, RabbitMQ redelivers the message. It is
 * still stored only once, because the id of a letter follows from its queue and its message.
 */

interface DrainDeps extends DeadLetterBounds, StallDeps {
  readonly broker: Broker;
  /** Delay while there is no message, or no room. */
  readonly deadLetterEveryMs: number;
}

/** Runs until the signal is aborted. */
export async function drain(deps: DrainDeps, signal: AbortSignal): Promise<void> {
  const { broker, deadLetterEveryMs } = deps;
  const pause = new StallReporter(deps, 'dead-letters');
  while (!signal.aborted) {
    let isEmpty = true;
    try {
      const held = await failpoint('dead-letter.read', () => takeOne(broker));
      if (held) {
        isEmpty = false;
        const { channel, message } = held;
        const isStored = await storeAll(deps, pause, message, signal);
        await failpoint('dead-letter.acknowledge', async () =>
          isStored ? channel.ack(message) : channel.nack(message),
        );
      }
      pause.end();
    } catch (error) {
      pause.begin(toEngineReason('RabbitMQ', error));
    }
    if (isEmpty) await untilNext(deadLetterEveryMs, signal);
  }
  await pause.end();
}

interface Held {
  readonly message: GetMessage;
  /** The only channel on which the message can be acknowledged. */
  readonly channel: Channel;
}

/** Returns a message of the dead-letter queue; null if it is empty, undefined if it does not exist. */
async function takeOne(broker: Broker): Promise<Held | null | undefined> {
  const queue = broker.names.queue(deadQueue);
  const held = await broker.admin.run(async (channel) => {
    // Check the count first, because a quorum queue writes each `get` to disk, even if there is no message.
    const { messageCount } = await channel.checkQueue(queue);
    const message = messageCount > 0 && (await channel.get(queue));
    return message ? { channel, message } : null;
  });
  if (held === undefined) broker.reconciler.requestCheck();
  return held;
}

/** Stores the dead letters of a message. Returns false if the process shuts down first. */
async function storeAll(
  deps: DrainDeps,
  pause: StallReporter,
  message: GetMessage,
  signal: AbortSignal,
): Promise<boolean> {
  const { store } = deps;
  for (const letter of toLetters(store.names, 'search', message, redisNowMs(store))) {
    if (!(await storeWhenRoom(deps, pause, letter, signal))) return false;
  }
  return true;
}

/** Stores a dead letter as soon as there is room. Returns false if the process shuts down first. */
async function storeWhenRoom(
  deps: DrainDeps,
  pause: StallReporter,
  letter: Letter,
  signal: AbortSignal,
): Promise<boolean> {
  const { store, deadLetters, deadLetterBytes, deadLetterEveryMs, logger } = deps;
  while (!signal.aborted) {
    try {
      const outcome = await failpoint('dead-letter.store', () =>
        storeDeadLetter(store, letter.summary, letter.message, { deadLetters, deadLetterBytes }),
      );
      if (outcome !== 'full') {
        const { id, queue, plan, revision, reason, attempts } = letter.summary;
        logger.error(
          { deadLetter: id, queue, plan, revision, reason, attempts, outcome },
          'dead letter stored',
        );
        return true;
      }
      pause.begin(
        `The dead letter store is full (${deadLetters} letters or ${deadLetterBytes} bytes). Redrive or drop some.`,
      );
    } catch (error) {
      pause.begin(toEngineReason('Redis', error));
    }
    await delay(deadLetterEveryMs, signal);
  }
  return false;
}
