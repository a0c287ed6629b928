import { Failure } from '../lib/failure.ts';
import { repeat, TryAgain } from '../lib/repeat.ts';
import { type Store, untilReady } from './connection.ts';
import { asFailure } from './errors.ts';

const retryDelayMs = 100;

/** Repeats a read while Redis is unreachable, for up to `timeoutMs`. Then throws `Failure('unavailable')`. */
export async function readWithRetries<Answer>(
  store: Store,
  timeoutMs: number,
  read: () => Promise<Answer>,
): Promise<Answer> {
  const endsMs = performance.now() + timeoutMs;
  return await repeat(async () => {
    try {
      await untilReady(store.redis, Math.max(endsMs - performance.now(), 1));
      return await read();
    } catch (error) {
      const failure = asFailure(error);
      if (!(failure instanceof Failure) || performance.now() >= endsMs) throw failure;
      return new TryAgain(retryDelayMs);
    }
  });
}
