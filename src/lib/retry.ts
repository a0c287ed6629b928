import { toReason } from './error-reason.ts';
import { repeat, TryAgain } from './repeat.ts';

const minBackoffMs = 100;
const maxBackoffMs = 5_000;

/**
 * Returns the delay after `failures` consecutive failures (at least one): exponential, at most `maxMs`, with jitter.
 */
export function backoffMs(failures: number, maxMs = maxBackoffMs): number {
  return Math.min(minBackoffMs * 2 ** (failures - 1), maxMs) * (0.5 + Math.random() / 2);
}

/** Thrown at shutdown while an engine fails. Other processes take over the work. */
export class ShutdownError extends Error {
  override readonly name = 'ShutdownError';
}

/** Reports that a part of the process is stalled, and why. */
export interface Stall {
  begin(reason: string): void;
  end(): unknown;
}

/**
 * Repeats a step with backoff until it succeeds. After `signal` is aborted, a first attempt may still finish, a later
 * one is abandoned, and a failure throws `ShutdownError`.
 */
export async function retry<T>(stall: Stall, signal: AbortSignal, step: () => Promise<T>): Promise<T> {
  let lastError: unknown;
  const attempt = async (attempts: number) => {
    try {
      const result = await (attempts === 1 ? step() : rejectOnAbort(signal, step()));
      stall.end();
      return result;
    } catch (error) {
      lastError = error;
      if (!signal.aborted) stall.begin(toReason(error));
      return new TryAgain(backoffMs(attempts));
    }
  };
  try {
    return await repeat<T>(attempt, signal);
  } catch (error) {
    throw signal.aborted ? new ShutdownError(toReason(lastError), { cause: lastError }) : error;
  }
}

/** Like `retry`, but returns undefined at shutdown. */
export async function retryUntilShutdown<T>(
  stall: Stall,
  signal: AbortSignal,
  step: () => Promise<T>,
): Promise<T | undefined> {
  if (signal.aborted) return undefined;
  try {
    return await retry(stall, signal, step);
  } catch (error) {
    if (!(error instanceof ShutdownError)) throw error;
    await stall.end();
    return undefined;
  }
}

/**
 * Rejects once `signal` is aborted, because an attempt against a failing engine can take long. The attempt can be
 * abandoned, because another process takes over the work.
 */
async function rejectOnAbort<T>(signal: AbortSignal, attempt: Promise<T>): Promise<T> {
  const { promise, reject } = Promise.withResolvers<never>();
  const onAbort = () => reject(new Error('the process shuts down'));
  if (signal.aborted) onAbort();
  signal.addEventListener('abort', onAbort, { once: true });
  try {
    return await Promise.race([attempt, promise]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
