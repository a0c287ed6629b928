import { delay } from '../../lib/delay.ts';
import { blame } from '../../lib/engine-reason.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { backoffMs } from '../../lib/retry.ts';
import { withLease } from '../../lib/with-lease.ts';
import type { AdminChannel } from './admin-channel.ts';
import { assertTopology } from './assert-topology.ts';
import type { Missing, RascalDeps } from './rascal-config.ts';
import { declarations, listBindings, type QueueDeclaration } from './topology.ts';

/*
 * The reconciler makes sure that exchange, queues and bindings exist. Every process that uses the broker has one, and
 * no other part declares anything.
 *
 *   waiting ── interval over, or check requested ──► checking ── something is missing ──► creating it ──► waiting
 *                                                       └────── an engine fails ──► backing off ──► checking
 *
 * Parts of the process request a check at any sign of loss: a message that was returned or could not be published, a
 * cancelled consumer, a new connection. Rascal creates what is missing. It asserts only when it connects, and stops at
 * the first missing queue, so the checks use amqplib. AMQP cannot check bindings, so each check binds all queues again,
 * which does nothing if they are bound.
 *
 * Before a missing queue is created, its loss is recorded in Redis. If the queue held retries or dead letters, Redis
 * then queues the rejected plans for indexing again. On SIGKILL after that, the queue is still missing, and the next
 * check finds it.
 *
 * The record also tells other processes to subscribe again. RabbitMQ does not always cancel the consumers of a deleted
 * quorum queue (seen: 3.10): such a consumer gets no messages from the new queue, and blocks those that it has. Only
 * one process at a time creates queues, because after concurrent declarations of a quorum queue its consumers received
 * the first messages and no more.
 */
const minPauseMs = 500;
/** Duration of the lease for creating queues: how long a process that dies meanwhile blocks the others. */
const leaseMs = 2_000;

/** Dependencies of the reconciler. */
export interface ReconcilerDeps extends RascalDeps {
  /** Interval of periodic checks. */
  readonly topologyCheckMs: number;
  readonly logger: Logger;
  readonly losses: Losses;
}

/** A record of lost queues that all processes share. */
interface Losses {
  /** Takes or renews the lease for creating queues. Returns false if another process has it. */
  takeLease(ms: number): Promise<boolean>;
  /** Records that a queue was lost with its messages. */
  note(queue: string): Promise<void>;
  /** Returns queue → time of its last loss. */
  read(): Promise<Readonly<Record<string, string>>>;
}

export class TopologyReconciler {
  readonly #deps: ReconcilerDeps;
  readonly #queues: readonly QueueDeclaration[];
  readonly #admin: AdminChannel;
  readonly #listeners = new Map<string, Set<() => void>>();
  #knownLosses: Readonly<Record<string, string>> | undefined;
  #checkRequested = Promise.withResolvers<void>();

  constructor(deps: ReconcilerDeps, admin: AdminChannel) {
    this.#deps = deps;
    this.#queues = declarations(deps.names, deps.retryDelaysMs);
    this.#admin = admin;
  }

  /** Requests a check soon; checks are at least half a second apart. */
  requestCheck(): void {
    this.#checkRequested.resolve();
  }

  /** Checks once, and creates what is missing. Rejects if Redis or the broker fails. */
  async reconcile(): Promise<void> {
    const { losses } = this.#deps;
    const seen = await this.#findMissing();
    if (seen.exchange || seen.queues.length > 0) {
      const take = (ms: number) =>
        failpoint('topology.claim', () => losses.takeLease(ms)).catch(blame('Redis'));
      const never = new AbortController().signal;
      if (!(await withLease({ take, leaseMs }, never, () => this.#createMissing()))) {
        throw new Error('another process is repairing the topology');
      }
    } else {
      await failpoint('topology.bind', () => this.#bind());
    }
    this.#notifyListeners(await failpoint('topology.losses', () => losses.read()).catch(blame('Redis')));
  }

  /** Calls the listener when any process has recorded a loss of the queue. Returns a function that removes it. */
  onLoss(queue: string, listener: () => void): () => void {
    const listeners = this.#listeners.get(queue) ?? new Set();
    this.#listeners.set(queue, listeners.add(listener));
    return () => listeners.delete(listener);
  }

  /** Returns queue → number of ready messages, without missing queues. Rejects if the broker is unreachable. */
  async readDepths(): Promise<Readonly<Record<string, number>>> {
    const depths: Record<string, number> = {};
    for (const { name, wireName } of this.#queues) {
      const found = await failpoint('topology.check', () =>
        this.#admin.run((channel) => channel.checkQueue(wireName)),
      );
      if (found !== undefined) depths[name] = found.messageCount;
    }
    return depths;
  }

  /** Counts the search consumers by their subscriptions to the queue `search`. Rejects if the broker is unreachable. */
  async countConsumers(): Promise<number> {
    const found = await failpoint('topology.check', () =>
      this.#admin.run((channel) => channel.checkQueue(this.#deps.names.queue('search'))),
    );
    return found?.consumerCount ?? 0;
  }

  /** Reconciles periodically and on request until the signal is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    const { topologyCheckMs, logger } = this.#deps;
    const pauseMs = Math.min(minPauseMs, topologyCheckMs);
    for (let failures = 0; ;) {
      await delay(failures === 0 ? pauseMs : Math.max(backoffMs(failures), pauseMs), signal);
      if (failures === 0)
        await Promise.race([this.#checkRequested.promise, delay(topologyCheckMs - pauseMs, signal)]);
      if (signal.aborted) return;
      this.#checkRequested = Promise.withResolvers();
      try {
        await this.reconcile();
        failures = 0;
      } catch (error) {
        if (failures === 0) logger.warn({ reason: toReason(error) }, 'topology check failed, retrying');
        failures++;
      }
    }
  }

  async #createMissing(): Promise<void> {
    const { losses, logger } = this.#deps;
    // Check again, because another process may have created some parts before this one got the lease.
    const missing = await this.#findMissing();
    const names = missing.queues.map(({ name }) => name);
    for (const queue of names)
      await failpoint('topology.lost', () => losses.note(queue)).catch(blame('Redis'));
    await failpoint('topology.assert', () => assertTopology(this.#deps, missing));
    // If everything was missing, the broker is new, which deserves no warning.
    const isNew = missing.exchange && names.length === this.#queues.length;
    if (missing.exchange || names.length > 0)
      logger[isNew ? 'info' : 'warn']({ exchange: missing.exchange, queues: names }, 'topology repaired');
  }

  #notifyListeners(losses: Readonly<Record<string, string>>): void {
    const before = this.#knownLosses ?? losses;
    this.#knownLosses = losses;
    for (const [queue, listeners] of this.#listeners) {
      if (losses[queue] !== before[queue]) for (const listener of [...listeners]) listener();
    }
  }

  async #findMissing(): Promise<Missing> {
    const exchange = await failpoint('topology.check', () =>
      this.#admin.run((channel) => channel.checkExchange(this.#deps.names.exchange)),
    );
    const depths = await this.readDepths();
    return { exchange: exchange === undefined, queues: this.#queues.filter(({ name }) => !(name in depths)) };
  }

  async #bind(): Promise<void> {
    const bindings = listBindings(this.#deps.names);
    const bound = await this.#admin.run((channel) =>
      Promise.all(
        bindings.map(({ source, destination, bindingKey }) =>
          channel.bindQueue(destination, source, bindingKey),
        ),
      ),
    );
    if (bound === undefined) throw new Error('the exchange or a queue was deleted during the check');
  }
}
