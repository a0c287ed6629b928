/** The loop behind the retries of the service and the commands. Each caller decides what to repeat, and when. */
import { delay } from './delay.ts';

/** What an attempt returns to ask for another one. */
export class TryAgain {
  readonly afterMs: number;

  constructor(afterMs: number) {
    this.afterMs = afterMs;
  }
}

/**
 * Calls `attempt` until it throws, or returns anything but `TryAgain`.
 *
 * @param attempt gets its number, beginning with 1
 * @param signal ends a wait, and then its reason is thrown. An attempt that is running still gets to return its result.
 */
export async function repeat<T>(
  attempt: (attempts: number) => Promise<T | TryAgain>,
  signal?: AbortSignal,
): Promise<T> {
  for (let attempts = 1; ; attempts++) {
    const outcome = await attempt(attempts);
    if (!(outcome instanceof TryAgain)) return outcome;
    await delay(outcome.afterMs, signal);
    signal?.throwIfAborted();
  }
}
