/**
 * A semaphore for memory: the costly searches of all API processes take turns, so that together they stay within
 * `maxBytes`. A search's owner is its caller's organization. A caller who has none, or who may see all plans, is an
 * owner of its own (see `chargedTo`). All anonymous callers together are one owner. A search has two states:
 *
 * waiting   Each owner has one place in a common line, however many of its searches wait. A process asks Redis for its
 *           oldest one, until the owner is first and the search fits. The owner's next search goes to the end.
 * running   The search holds its bytes until it releases them. If its process dies, they are free after `leaseMs`.
 *
 * While Redis is unreachable, each process runs one costly search at a time, and none above a third of `maxBytes`.
 */
import { delay } from '../lib/delay.ts';
import { Failure } from '../lib/failure.ts';
import { disconnected } from '../lib/in-turns.ts';
import { anonymous } from '../limits/shared-limit.ts';
import { Turns } from '../limits/turns.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { call } from './library.ts';

const defaultTimes = {
  /** How long a turn lasts unless it is renewed. A process renews its turns several times within this period. */
  leaseMs: 10_000,
  /** An owner that has not polled Redis for this long loses its place in line. */
  patienceMs: 1_000,
  /** The longest wait for a turn. It is below one minute, after which many proxies time out. */
  maxWaitMs: 45_000,
};
const askEveryMs = 20;

type Release = () => void;

export class SearchTurns {
  readonly maxBytes: number;
  readonly #store: Store;
  readonly #times: typeof defaultTimes;
  readonly #asking = new Turns(1);
  /** Whether this process is running a costly search that began while Redis was unreachable. */
  #isLocalTurnTaken = false;

  constructor(store: Store, maxBytes: number, times: Partial<typeof defaultTimes> = {}) {
    this.#store = store;
    this.maxBytes = maxBytes;
    this.#times = { ...defaultTimes, ...times };
  }

  /** Waits for a turn. A search that needs more than `maxBytes` runs alone. Throws `Failure('unavailable')`. */
  take(caller: string, bytes: number, signal: AbortSignal): Promise<Release> {
    // Anonymous callers share one place in line, because one person could pose as many of them.
    const owner = caller.startsWith(anonymous) ? anonymous : caller;
    const deadlineMs = performance.now() + this.#times.maxWaitMs;
    return this.#asking.run(owner, async () => {
      while (!signal.aborted && performance.now() < deadlineMs) {
        const release = await this.#ask(owner, Math.min(Math.ceil(bytes), this.maxBytes));
        if (release !== undefined) return release;
        await delay(askEveryMs, signal);
      }
      if (signal.aborted) throw disconnected();
      const detail = 'Too many costly searches are waiting for their turn. Retry later, with fewer at once.';
      throw new Failure('unavailable', detail, { retryAfterS: 5 });
    });
  }

  async #ask(owner: string, bytes: number): Promise<Release | undefined> {
    const store = this.#store;
    const { leaseMs, patienceMs } = this.#times;
    const turn = `${bytes} ${crypto.randomUUID()}`;
    try {
      const asking = call(store, 'take_search_turn', owner, turn, this.maxBytes, leaseMs, patienceMs);
      if ((await mapRedisErrors(asking)) === 0) return undefined;
      return this.#hold(turn);
    } catch (error) {
      if (!(error instanceof Failure) || bytes > this.maxBytes / 3) throw error;
      return this.#takeLocalTurn();
    }
  }

  /** Renews the turn until it is released. If a renewal or the release does not reach Redis, the turn expires. */
  #hold(turn: string): Release {
    const { leaseMs } = this.#times;
    const endIn = (ms: number) => void call(this.#store, 'end_search_turn', turn, ms).catch(() => {});
    const renewing = setInterval(() => endIn(leaseMs), leaseMs / 5).unref();
    return () => {
      clearInterval(renewing);
      endIn(0);
    };
  }

  #takeLocalTurn(): Release | undefined {
    if (this.#isLocalTurnTaken) return undefined;
    this.#isLocalTurnTaken = true;
    return () => {
      this.#isLocalTurnTaken = false;
    };
  }
}
