import type { Blocking, Store } from '../connection.ts';
import { keepSubscribed } from '../keep-subscribed.ts';

/*
 * Where only the API reads the index, it need not be up to date between searches. So with `IDLE_REFRESH_MS`, search
 * consumers buffer changes for that long, unless an API process notifies them of a "look": a client searches, or asks
 * about the progress of indexing. API processes always send these notices, so that they need not know the consumers'
 * setting. Nothing stores them: if one gets lost, the next one replaces it, and without any, changes become searchable
 * after `IDLE_REFRESH_MS`.
 */

/** Minimum time between two notices from one API process. */
const noticeEveryMs = 1_000;
/** How long after a notice consumers keep indexing without the idle delay. */
const looksForMs = 10_000;

/** Enough time for consumers to index the changes that they buffered while no client was searching. */
export const collectedMs = 500;

const toChannel = ({ names }: Pick<Store, 'names'>) => names.key('looks');

/** Sends the notices of an API process. */
export class LookNotices {
  readonly #store: Store;
  #sentMs = Number.NEGATIVE_INFINITY;
  /** When this process last sent a notice after a pause so long that consumers may have gone idle. */
  #wokenMs = Number.NEGATIVE_INFINITY;

  constructor(store: Store) {
    this.#store = store;
  }

  /** Tells consumers that a client is using the index. Returns whether they may still have buffered changes. */
  send(): boolean {
    const nowMs = performance.now();
    const agoMs = nowMs - this.#sentMs;
    if (agoMs >= noticeEveryMs) {
      this.#sentMs = nowMs;
      // Assume that consumers were idle, although another process's notices may have kept them awake.
      if (agoMs > looksForMs - noticeEveryMs) this.#wokenMs = nowMs;
      // Errors are ignored, because searches must work while Redis is unreachable.
      this.#store.redis.publish(toChannel(this.#store), '').catch(() => {});
    }
    return nowMs < this.#wokenMs + collectedMs;
  }
}

/** Receives the notices in a consumer. */
export class Looks {
  #isSubscribed = false;
  #noticedMs = performance.now();
  readonly #listeners = new Set<() => void>();

  /** @param receiving a connection that is dedicated to this subscription */
  constructor(store: Pick<Store, 'names'>, receiving: Blocking) {
    keepSubscribed(receiving, toChannel(store), (error) => {
      // Subscribing fails if the Redis user lacks the permission for the channel.
      this.#isSubscribed = error === undefined;
    });
    receiving.on('close', () => {
      this.#isSubscribed = false;
    });
    receiving.on('message', () => {
      const wasSeen = this.isSeen;
      this.#noticedMs = performance.now();
      if (!wasSeen) for (const listener of this.#listeners) listener();
    });
  }

  /** Whether a client has used the index recently. Always true without a subscription, since no notice can arrive. */
  get isSeen(): boolean {
    return !this.#isSubscribed || performance.now() < this.#noticedMs + looksForMs;
  }

  /** Calls `listener` on the first notice after each idle period, until the signal is aborted. */
  onLook(listener: () => void, signal: AbortSignal): void {
    this.#listeners.add(listener);
    signal.addEventListener('abort', () => this.#listeners.delete(listener), { once: true });
  }
}
