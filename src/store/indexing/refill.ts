import { Failure } from '../../lib/failure.ts';
import type { Store } from '../connection.ts';
import { readOldestPending } from '../reads.ts';

/*
 * A lost search index is replaced by an empty one, which has the alias while it is refilled. Elasticsearch answers from
 * it without any sign that plans are missing, so whoever presents its results as complete must ask Redis.
 */

/** The last replacement of the search index. */
interface Replacement {
  /** Identifies the replacement; null if the index was never replaced. */
  readonly id: string | null;
  readonly isRefilling: boolean;
}

const incomplete = (): Failure =>
  new Failure('unavailable', 'The search index is being refilled and is still missing plans. Retry later.', {
    retryAfterS: 5,
    reason: 'index is being refilled',
  });

/** Keeps an API process from answering from an index that is being refilled. */
export class RefillGuard {
  readonly #store: Store;
  #lastKnown: Replacement | undefined;
  #settledEpoch: string | undefined;
  #generations: readonly string[] = [];
  #readAtMs = Number.NEGATIVE_INFINITY;

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * The index's epoch, a number that identifies the physical indices in use, as of the last look at Redis; undefined
   * during a rebuild. It changes when a rebuild ends or the index is replaced, so within one epoch, only one version of
   * Planbase writes to the index.
   */
  get settledEpoch(): string | undefined {
    return this.#settledEpoch;
  }

  /**
   * The physical indices that a search may read, as of the last look at Redis: the live one, and that of a rebuild as
   * soon as the alias may move to it.
   */
  get generations(): readonly string[] {
    return this.#generations;
  }

  /**
   * Call this before reading the index, and the function that it returns afterward, because the index may be replaced
   * in between. Both throw `Failure('unavailable')` if the results could lack plans of the organization.
   *
   * @param org undefined for all organizations
   * @param maxAgeMs how old the last answer from Redis may be to stand in for the first check. The second always asks.
   */
  async requireComplete(org: string | undefined, maxAgeMs = 0): Promise<() => Promise<void>> {
    const isRecent = this.#lastKnown?.isRefilling === false && performance.now() < this.#readAtMs + maxAgeMs;
    const before = isRecent ? this.#lastKnown : await this.#read();
    if (before?.isRefilling) {
      const [oldest] = await readOldestPending(this.#store, [JSON.stringify(['search', org ?? ''])]);
      if (oldest === 0) throw incomplete();
    }
    return async () => {
      if ((await this.#read())?.id !== before?.id) throw incomplete();
    };
  }

  async #read(): Promise<Replacement | undefined> {
    const { redis, names } = this.#store;
    try {
      const fields = ['replacement', 'refilling', 'epoch', 'rebuild', 'live', 'next', 'closed'];
      const state = await redis.hmget(names.state, ...fields);
      const [id = null, refilling, epoch, rebuild, live, next, closed] = state;
      const readable = closed === null ? [live] : [live, next];
      this.#generations = readable.filter((name) => typeof name === 'string');
      this.#settledEpoch = rebuild === null ? (epoch ?? '') : undefined;
      this.#lastKnown = { id, isRefilling: refilling !== null };
      this.#readAtMs = performance.now();
    } catch {
      // Keep the last known state, so that searches work while Redis is unreachable. No refill can begin or end then.
    }
    return this.#lastKnown;
  }
}
