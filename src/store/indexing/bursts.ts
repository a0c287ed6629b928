import type { Store } from '../connection.ts';
import { BurstAllowance } from './burst-allowance.ts';

/** The shortest time over which the rate of writes is measured. */
export const burstSampleMs = 1_000;

/** Tells whether plans are being stored so fast that backlogs should wait, and leave the CPU to the API and Redis. */
export class WriteBursts {
  readonly #store: Pick<Store, 'redis' | 'names'>;
  readonly #minBytesPerS: number;
  readonly #allowance = new BurstAllowance();
  #askedMs = Number.NEGATIVE_INFINITY;
  #last: { readonly bytes: number; readonly atMs: number } | undefined;
  #isOn = false;

  /** @param minBytesPerS 0 if nothing counts as a burst */
  constructor(store: Pick<Store, 'redis' | 'names'>, minBytesPerS: number) {
    this.#store = store;
    this.#minBytesPerS = minBytesPerS;
  }

  /** Returns the last result, and measures again in the background. */
  isOn(): boolean {
    if (this.#minBytesPerS > 0 && performance.now() - this.#askedMs >= burstSampleMs) void this.#measure();
    return this.#isOn;
  }

  async #measure(): Promise<void> {
    const { redis, names } = this.#store;
    const atMs = performance.now();
    this.#askedMs = atMs;
    try {
      const bytes = Number(await redis.hget(names.state, 'bytes'));
      const last = this.#last;
      this.#last = { bytes, atMs };
      if (last === undefined) return;
      const elapsedMs = atMs - last.atMs;
      const isFast = (1_000 * (bytes - last.bytes)) / elapsedMs >= this.#minBytesPerS;
      this.#isOn = this.#allowance.allows(isFast, elapsedMs);
    } catch {
      // The consumer's own calls report what is wrong with Redis.
      this.#isOn = false;
    }
  }
}
