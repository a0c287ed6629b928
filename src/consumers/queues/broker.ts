import { BrokerAsPromised, type PublicationOptions } from 'rascal';
import type { Names } from '../../names.ts';
import type { Announcement } from '../generated/messages.ts';
import { AdminChannel } from './admin-channel.ts';
import { toMessageContent } from './announcements.ts';
import { reportClosedConnections } from './closed-connection.ts';
import { sessionConfig } from './rascal-config.ts';
import { type Lane, routingKeys } from './topology.ts';
import { type ReconcilerDeps, TopologyReconciler } from './topology-reconciler.ts';

reportClosedConnections();

/** Limits the wait for a close, to which a broker does not respond if it is frozen or has a memory or disk alarm. */
const closeTimeoutMs = 2_000;

/** The broker accepts no messages while it has an alarm (memory or disk). */
class BrokerBlockedError extends Error {
  override readonly name = 'BrokerBlockedError';
}

/** A process's connection to RabbitMQ. It reconnects, and re-creates a missing exchange, queue or binding. */
export class Broker {
  readonly names: Names;
  readonly rascal: BrokerAsPromised;
  /** For commands that Rascal lacks. */
  readonly admin: AdminChannel;
  readonly reconciler: TopologyReconciler;
  readonly retryDelaysMs: readonly number[];
  readonly #closing = new AbortController();
  readonly #reconciling: Promise<void>;
  /** For each message without a confirm, a function that rejects its publish. */
  readonly #unconfirmed = new Set<(error: Error) => void>();
  /** Why the broker accepts no messages; undefined if it does. */
  #alarm: string | undefined;

  private constructor(
    rascal: BrokerAsPromised,
    admin: AdminChannel,
    reconciler: TopologyReconciler,
    { names, logger, retryDelaysMs }: ReconcilerDeps,
  ) {
    this.names = names;
    this.rascal = rascal;
    this.admin = admin;
    this.reconciler = reconciler;
    this.retryDelaysMs = retryDelaysMs;
    this.#reconciling = reconciler.run(this.#closing.signal);
    rascal.on('error', (error: Error) => logger.warn({ reason: error.message }, 'broker connection failed'));
    // After a reconnect the broker may be another one, without our queues.
    rascal.on('connect', () => reconciler.requestCheck());
    rascal.on('blocked', (reason: string) => this.#block(`RabbitMQ blocks publishing: ${reason}`));
    rascal.on('unblocked', () => this.#unblock());
    rascal.on('disconnect', () => this.#unblock());
  }

  /** Creates what is missing of the topology, then connects. Rejects if the broker is unreachable. */
  static async open(deps: ReconcilerDeps): Promise<Broker> {
    const admin = new AdminChannel(deps.rabbitmqUrl);
    const reconciler = new TopologyReconciler(deps, admin);
    try {
      await reconciler.reconcile();
      return new Broker(await BrokerAsPromised.create(sessionConfig(deps)), admin, reconciler, deps);
    } catch (error) {
      await admin.close();
      throw error;
    }
  }

  /**
   * Publishes a message, and resolves when the broker has confirmed it. Rejects if the message was refused, was not
   * routed to a queue, or was not confirmed in time; in the last case it may have arrived nevertheless. Rejects with
   * `BrokerBlockedError` while the broker has an alarm.
   */
  async publish(publication: string, content: object, options: PublicationOptions = {}): Promise<void> {
    if (this.#alarm !== undefined) throw new BrokerBlockedError(this.#alarm);
    const session = await this.rascal.publish(publication, content, { options });
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    // The broker returns an unroutable message before it confirms it. Only the first event counts.
    session.on('return', () => reject(new Error('the message reached no queue')));
    session.on('error', (error: Error) => reject(error));
    session.on('close', () => reject(new Error('the channel was closed before the confirm')));
    // Rascal would keep the message until it has reconnected. Drop it, because every publisher retries.
    const abort = (error: Error) => {
      session.abort();
      reject(error);
    };
    session.on('paused', () => abort(new Error('the broker is unreachable')));
    session.on('success', () => resolve());
    this.#unconfirmed.add(abort);
    try {
      await promise;
    } catch (error) {
      if (!(error instanceof BrokerBlockedError)) this.reconciler.requestCheck();
      throw error;
    } finally {
      this.#unconfirmed.delete(abort);
    }
  }

  async close(): Promise<void> {
    this.#closing.abort();
    const closed = this.#reconciling.then(() => Promise.all([this.admin.close(), this.rascal.shutdown()]));
    await Promise.race([closed, Bun.sleep(closeTimeoutMs)]);
  }

  #block(reason: string): void {
    this.#alarm = reason;
    for (const abort of this.#unconfirmed) abort(new BrokerBlockedError(reason));
  }

  #unblock(): void {
    this.#alarm = undefined;
  }
}

/** Publishes announcements of changed plans as one message to a lane (work queue). Rejects as `Broker.publish` does. */
export function announce(broker: Broker, announcements: readonly Announcement[], lane: Lane): Promise<void> {
  return broker.publish(routingKeys[lane], toMessageContent(announcements));
}
