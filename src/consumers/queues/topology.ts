import type { Names } from '../../names.ts';

/*
 * The queues by the names that Planbase uses internally. Their names in RabbitMQ begin with the prefix of the
 * installation (`Names.queue`).
 */

/**
 * Changes reach the search consumers in two lanes, each with its own work queue. Large plans, and plans of an
 * organization with a backlog, use the bulk lane, so that they do not delay others.
 */
export const lanes = ['quick', 'bulk'] as const;
export type Lane = (typeof lanes)[number];

/** Maximum size of a body in the quick lane. */
export const maxQuickBytes = 65_536;

/** Lane → routing key of its announcements. */
export const routingKeys: Readonly<Record<Lane, string>> = {
  quick: 'plan.changed',
  bulk: 'plan.changed.bulk',
};

/** Returns the work queue of a lane; also the name of its publication and of its subscription. */
export const workQueue = (lane: Lane): string => (lane === 'quick' ? 'search' : `search.${lane}`);

/** All work queues. */
export const workQueues: readonly { readonly name: string; readonly lane: Lane }[] = lanes.map((lane) => ({
  name: workQueue(lane),
  lane,
}));

/** Returns the retry queue for a delay; also the name of its publication. */
export const retryQueue = (delayMs: number): string => `search.retry.${delayMs}`;
/** The queue of dead letters; also the name of its publication. */
export const deadQueue = 'search.dead';

/** A queue as it is declared. */
export interface QueueDeclaration {
  readonly name: string;
  /** Its name in RabbitMQ. */
  readonly wireName: string;
  readonly arguments: Readonly<Record<string, string | number>>;
}

/**
 * Number of redeliveries after which a message becomes a dead letter. Each killed consumer counts as one for every
 * message that it held, so the limit is high, but it stops messages that crash every consumer.
 */
export const deliveryLimit = 100;

/**
 * Stands for "unlimited", because a dead letter is redelivered whenever Redis has no room for it. RabbitMQ 4 drops
 * messages after 20 redeliveries unless a queue sets its own limit, and RabbitMQ 3 does not support -1.
 */
const noDeliveryLimit = 1_000_000_000;

const deadLetterInto = (wireName: string) => ({
  'x-dead-letter-exchange': '',
  'x-dead-letter-routing-key': wireName,
  // At-least-once requires that a full source queue rejects new messages, rather than dropping old ones.
  'x-dead-letter-strategy': 'at-least-once',
  'x-overflow': 'reject-publish',
});

/**
 * Returns the declarations of all queues. Retry queues return their messages through the default exchange: in the topic
 * exchange their routing keys would match no binding, and the messages would be lost.
 *
 * @param retryDelaysMs delays of the retry queues; after the last one a message becomes a dead letter
 */
export function declarations(names: Names, retryDelaysMs: readonly number[]): QueueDeclaration[] {
  const quorum = (name: string, more: QueueDeclaration['arguments'] = {}): QueueDeclaration => ({
    name,
    wireName: names.queue(name),
    arguments: { 'x-queue-type': 'quorum', ...more },
  });
  return [
    ...lanes.map((lane) =>
      quorum(workQueue(lane), {
        'x-delivery-limit': deliveryLimit,
        ...deadLetterInto(names.queue(deadQueue)),
      }),
    ),
    ...[...new Set(retryDelaysMs)].map((delayMs) =>
      quorum(retryQueue(delayMs), {
        'x-message-ttl': delayMs,
        ...deadLetterInto(names.queue(workQueue('quick'))),
      }),
    ),
    quorum(deadQueue, { 'x-delivery-limit': noDeliveryLimit }),
  ];
}

/** Returns the binding of each work queue to the exchange, in Rascal's format. */
export function listBindings(names: Names): {
  readonly source: string;
  readonly destination: string;
  readonly bindingKey: string;
}[] {
  return workQueues.map(({ name, lane }) => {
    return { source: names.exchange, destination: names.queue(name), bindingKey: routingKeys[lane] };
  });
}
