import { withDefaultConfig } from 'rascal';
import type { Names } from '../../names.ts';
import {
  declarations,
  lanes,
  listBindings,
  type QueueDeclaration,
  routingKeys,
  workQueues,
} from './topology.ts';

/** Maximum time until the broker confirms a message. */
const confirmTimeoutMs = 10_000;
const connectTimeoutMs = 5_000;
const vhost = '/';
/**
 * This process's consumer priority in the quick lane, the work queue for small writes. The broker delivers to the
 * consumer with the highest priority until that one has `prefetch` messages. One process with all messages needs fewer
 * bulk requests and refreshes than several with a part each.
 */
const priority = Math.floor(Math.random() * 1_000_000);

/** Dependencies of a Rascal configuration. */
export interface RascalDeps {
  readonly names: Names;
  readonly rabbitmqUrl: string;
  readonly retryDelaysMs: readonly number[];
  /** Maximum number of unacknowledged messages per lane. */
  readonly prefetch: number;
  /** Seconds between heartbeats. */
  readonly brokerHeartbeatS: number;
}

/** The parts that RabbitMQ lacks. */
export interface Missing {
  readonly exchange: boolean;
  readonly queues: readonly QueueDeclaration[];
}

/**
 * Returns the Rascal configuration of a process: publications, subscriptions, and the topology to validate them. Rascal
 * must not assert (declare) queues here, since it would do so at every reconnect. That would bypass
 * `topology-reconciler.ts`, which first takes a lease and records the queue's loss. Rascal must not assert bindings
 * either, since it could not reconnect while a queue is missing.
 */
export function sessionConfig(deps: RascalDeps): object {
  const { names, retryDelaysMs, prefetch, brokerHeartbeatS } = deps;
  const publication = { vhost, confirm: true, timeout: confirmTimeoutMs };
  const queues = declarations(names, retryDelaysMs);
  return withDefaultConfig({
    // Rascal ignores the `retry` of a single connection, so set it in the defaults.
    defaults: {
      vhosts: { connection: { retry: { min: 200, max: 2_000, factor: 2, strategy: 'exponential' } } },
    },
    vhosts: {
      [vhost]: {
        connection: {
          url: deps.rabbitmqUrl,
          options: { heartbeat: brokerHeartbeatS },
          socketOptions: { timeout: connectTimeoutMs },
        },
        ...topology(deps, () => false),
      },
    },
    publications: Object.fromEntries([
      ...lanes.map((lane) => [
        routingKeys[lane],
        { ...publication, exchange: names.exchange, routingKey: routingKeys[lane] },
      ]),
      ...queues.map(({ name, wireName }) => [name, { ...publication, queue: wireName }]),
    ]),
    // `subscribe` resubscribes by itself: Rascal would retry forever if a queue is missing.
    subscriptions: Object.fromEntries(
      workQueues.map(({ name, lane }) => {
        const options = lane === 'quick' ? { priority } : {};
        return [name, { vhost, queue: names.queue(name), prefetch, retry: false, options }];
      }),
    ),
  });
}

/**
 * Returns the configuration of a short-lived connection by which Rascal asserts the missing parts and all bindings. It
 * asserts no existing queue: one that is deleted after the check must stay missing until its loss is recorded.
 *
 * @param signal closes the connection when it is aborted
 */
export function assertingConfig(deps: RascalDeps, missing: Missing, signal: AbortSignal): object {
  const { names, rabbitmqUrl } = deps;
  const missingNames = new Set(missing.queues.map(({ wireName }) => wireName));
  if (missing.exchange) missingNames.add(names.exchange);
  return withDefaultConfig({
    // After a reconnect, Rascal would assert again, when another process may have the lease.
    defaults: { vhosts: { connection: { retry: false } } },
    vhosts: {
      [vhost]: {
        connection: {
          url: rabbitmqUrl,
          options: { heartbeat: 10 },
          socketOptions: { timeout: connectTimeoutMs, signal },
        },
        ...topology(deps, (wireName) => missingNames.has(wireName)),
        bindings: Object.fromEntries(listBindings(names).map((each) => [each.destination, each])),
      },
    },
  });
}

function topology({ names, retryDelaysMs }: RascalDeps, isAsserted: (wireName: string) => boolean): object {
  return {
    exchanges: {
      [names.exchange]: { type: 'topic', assert: isAsserted(names.exchange), options: { durable: true } },
    },
    queues: Object.fromEntries(
      declarations(names, retryDelaysMs).map(({ wireName, arguments: details }) => [
        wireName,
        { assert: isAsserted(wireName), options: { durable: true, arguments: details } },
      ]),
    ),
  };
}
