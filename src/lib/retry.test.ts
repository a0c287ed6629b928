import { expect, test } from 'bun:test';
import { backoffMs, retry, retryUntilShutdown, ShutdownError } from './retry.ts';

function recordStall() {
  const seen: string[] = [];
  return {
    seen,
    stall: { begin: (reason: string) => void seen.push(reason), end: () => void seen.push('end') },
  };
}

const failing = (reason: string) => Promise.reject(new Error(reason));

test('doubles the backoff up to its limit, with up to 50 % jitter', () => {
  for (const [failures, fullMs] of [
    [1, 100],
    [2, 200],
    [6, 3_200],
    [7, 5_000],
    [1_000, 5_000],
  ] as const) {
    const waits = Array.from({ length: 50 }, () => backoffMs(failures));
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(fullMs / 2);
    expect(Math.max(...waits)).toBeLessThanOrEqual(fullMs);
  }
  expect(backoffMs(20, 300)).toBeLessThanOrEqual(300);
});

test('retries a step until it succeeds, then ends the stall', async () => {
  const { seen, stall } = recordStall();
  let attempts = 0;
  const step = () => (++attempts < 3 ? failing(`attempt ${attempts}`) : Promise.resolve('done'));
  expect(await retry(stall, new AbortController().signal, step)).toBe('done');
  expect(seen).toEqual(['attempt 1', 'attempt 2', 'end']);
});

test('stops retrying at shutdown, even while an attempt hangs', async () => {
  const { stall } = recordStall();
  const stop = new AbortController();
  let attempts = 0;
  const step = () => {
    if (++attempts === 1) return failing('unreachable');
    stop.abort();
    return new Promise<never>(() => {});
  };
  const error = await retry(stall, stop.signal, step).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(ShutdownError);
  expect(attempts).toBe(2);
});

test('returns undefined and ends the stall if shutdown interrupts a start', async () => {
  const { seen, stall } = recordStall();
  const stop = new AbortController();
  const step = () => {
    stop.abort();
    return failing('unreachable');
  };
  expect(await retryUntilShutdown(stall, stop.signal, step)).toBeUndefined();
  expect(seen).toEqual(['end']);
  expect(await retryUntilShutdown(stall, stop.signal, step)).toBeUndefined();
});
