/** Time between two calls. */
const pollMs = 20;
/** Maximum number of keys per call, which takes Redis about a millisecond. */
const maxKeys = 300;

interface Waiter {
  readonly isDone: (value: number) => boolean;
  readonly resolve: (value: number) => void;
  readonly reject: (error: unknown) => void;
  last: number;
}

/**
 * Polls the values of keys for all waiters of this process, with one call per tick. Waiters for the same key share it.
 * If there are too many keys for one call, they take turns. Without waiters there are no calls.
 */
export class SharedPoll {
  readonly #read: (keys: readonly string[]) => Promise<readonly number[]>;
  /** The waiters of each key. The keys that were read longest ago come first. */
  readonly #waiting = new Map<string, Set<Waiter>>();
  #isRunning = false;

  /** @param read returns the value of each key, in their order */
  constructor(read: (keys: readonly string[]) => Promise<readonly number[]>) {
    this.#read = read;
  }

  /**
   * Reads a key at once, and then again until `isDone`, for up to `timeoutMs` or until one of `signals` is aborted.
   * Returns the last value. Throws whatever `read` throws.
   */
  async until(
    key: string,
    isDone: (value: number) => boolean,
    timeoutMs: number,
    signals: readonly AbortSignal[],
  ): Promise<number> {
    const endsMs = performance.now() + timeoutMs;
    const [first] = await this.#read([key]);
    if (first === undefined) throw new Error('a key was not read');
    const leftMs = endsMs - performance.now();
    if (isDone(first) || leftMs <= 0 || signals.some(({ aborted }) => aborted)) return first;
    const { promise, resolve, reject } = Promise.withResolvers<number>();
    const waiter: Waiter = { isDone, resolve, reject, last: first };
    const stopWaiting = () => resolve(waiter.last);
    const timer = setTimeout(stopWaiting, leftMs);
    for (const signal of signals) signal.addEventListener('abort', stopWaiting, { once: true });
    this.#add(key, waiter);
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      for (const signal of signals) signal.removeEventListener('abort', stopWaiting);
      this.#remove(key, waiter);
    }
  }

  #add(key: string, waiter: Waiter): void {
    const waiters = this.#waiting.get(key) ?? new Set();
    this.#waiting.set(key, waiters.add(waiter));
    if (!this.#isRunning) void this.#run();
  }

  #remove(key: string, waiter: Waiter): void {
    const waiters = this.#waiting.get(key);
    waiters?.delete(waiter);
    if (waiters?.size === 0) this.#waiting.delete(key);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    for (;;) {
      await Bun.sleep(pollMs);
      if (this.#waiting.size === 0) break;
      await this.#tick();
    }
    this.#isRunning = false;
  }

  async #tick(): Promise<void> {
    const keys = [...this.#waiting.keys()].slice(0, maxKeys);
    try {
      const values = await this.#read(keys);
      for (const [index, key] of keys.entries()) {
        const value = values[index];
        if (value !== undefined) this.#update(key, value);
      }
    } catch (error) {
      for (const key of keys) for (const { reject } of this.#waiting.get(key) ?? []) reject(error);
    }
  }

  #update(key: string, value: number): void {
    const waiters = this.#waiting.get(key);
    if (waiters === undefined) return;
    for (const waiter of waiters) {
      waiter.last = value;
      if (waiter.isDone(value)) waiter.resolve(value);
    }
    // Move the key to the end of the map, so that the keys left out of this tick come first in the next.
    this.#waiting.delete(key);
    this.#waiting.set(key, waiters);
  }
}
