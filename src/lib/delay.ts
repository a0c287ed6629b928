import { setTimeout } from 'node:timers/promises';

/** Resolves after `ms` milliseconds, or as soon as `signal` is aborted. */
export async function delay(ms: number, signal?: AbortSignal): Promise<void> {
  try {
    await setTimeout(ms, undefined, { signal });
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
}

/**
 * Resolves when the clock of this process reaches the next multiple of `ms`, or as soon as `signal` is aborted. So all
 * periodic checks of an idle process wake it at the same time, and ioredis sends their commands together.
 */
export function untilNext(ms: number, signal: AbortSignal): Promise<void> {
  // Add a millisecond, because a timer may fire a moment early.
  return delay(Math.ceil(ms - (performance.now() % ms)) + 1, signal);
}

/**
 * Returns the interval of a process' routine checks, such as whether the indices exist. They cost Elasticsearch some
 * milliseconds, so they run at most every two seconds, even if `SWEEP_EVERY_MS` is lower.
 */
export function checkEveryMs({ sweepEveryMs }: { readonly sweepEveryMs: number }): number {
  return Math.max(sweepEveryMs, 2_000);
}
