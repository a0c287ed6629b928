import type { Blocking, Store } from '../connection.ts';
import { keepSubscribed } from '../keep-subscribed.ts';

/*
 * Where only the API reads the index, it need not be up to date between searches. So with `IDLE_REFRESH_MS`, search
 * consumers collect changes for that long, until an API process tells them that a client looks at the index or its
 * progress. API processes always send these notices, so that they need not know the consumers' setting. Nothing stores
 * them: if one gets lost, the next one replaces it, and without any, changes become searchable after that time.
 */

/** Interval of notices while clients look. */
const noticeEveryMs = 1_000;
/** How long clients count as looking after a notice. */
const looksForMs = 10_000;

/** Longer than consumers take for the changes that they have collected while nobody looked. */
export const collectedMs = 500;

const toChannel = ({ names }: Pick<Store, 'names'>) => names.key('looks');

/** Sends the notices of an API process. */
export class LookNotices {
  readonly #store: Store;
  #sentMs = Number.NEGATIVE_INFINITY;
  /** When consumers were told after a pause. */
  #wokenMs = Number.NEGATIVE_INFINITY;

  constructor(store: Store) {
    this.#store = store;
  }

  /** Tells consumers that a client looks. Returns whether they may have collected changes until a moment ago. */
  send(): boolean {
    const nowMs = performance.now();
    const agoMs = nowMs - this.#sentMs;
    if (agoMs >= noticeEveryMs) {
      this.#sentMs = nowMs;
      // Another process may have sent the notice before.
      if (agoMs > looksForMs - noticeEveryMs) this.#wokenMs = nowMs;
      // Searches also work while Redis is unreachable.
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

  /** @param receiving a connection only for this */
  constructor(store: Pick<Store, 'names'>, receiving: Blocking) {
    keepSubscribed(receiving, toChannel(store), (error) => {
      // A user without the permission gets no notices.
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

  /** Whether a client looks at the index, or may do so without a notice. */
  get isSeen(): boolean {
    return !this.#isSubscribed || performance.now() < this.#noticedMs + looksForMs;
  }

  /** Calls `listener` when a client begins to look, until the signal is aborted. */
  onLook(listener: () => void, signal: AbortSignal): void {
    this.#listeners.add(listener);
    signal.addEventListener('abort', () => this.#listeners.delete(listener), { once: true });
  }
}
