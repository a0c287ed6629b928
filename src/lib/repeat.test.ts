import { expect, mock, test } from 'bun:test';
import { repeat, TryAgain } from './repeat.ts';

test('numbers the attempts, and returns the first result', async () => {
  const attempt = mock(async (attempts: number) => (attempts < 3 ? new TryAgain(0) : 'done'));
  expect(await repeat(attempt)).toBe('done');
  expect(attempt.mock.calls).toEqual([[1], [2], [3]]);
});

test('gives up when an attempt throws', async () => {
  const attempt = mock(() => Promise.reject(new Error('refused')));
  await expect(repeat(attempt)).rejects.toThrow('refused');
  expect(attempt).toHaveBeenCalledTimes(1);
});

test('an abort ends the wait with its reason, and no further attempt begins', async () => {
  const stop = new AbortController();
  const attempt = async (attempts: number) => {
    setImmediate(() => stop.abort(new Error('Ctrl-C')));
    return attempts === 1 ? new TryAgain(3_600_000) : 'too late';
  };
  await expect(repeat(attempt, stop.signal)).rejects.toThrow('Ctrl-C');
});

test('returns the result of an attempt that succeeds after an abort', async () => {
  const stop = new AbortController();
  const attempt = async () => {
    stop.abort();
    return 'stored';
  };
  expect(await repeat(attempt, stop.signal)).toBe('stored');
});
