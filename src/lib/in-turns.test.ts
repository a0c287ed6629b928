import { expect, test } from 'bun:test';
import { inTurns } from './in-turns.ts';

function* workUntil(isDone) {
  while (!isDone()) yield;
  return 'done';
}

test('lets other work run before a calculation ends', async () => {
  let hasRun = false;
  setTimeout(() => {
    hasRun = true;
  }, 10);
  expect(await inTurns(workUntil(() => hasRun))).toBe('done');
});

test('stops a calculation that is no longer wanted', async () => {
  const endless = workUntil(() => false);
  await expect(inTurns(endless, AbortSignal.timeout(10))).rejects.toThrow('disconnected');
});
