import { expect, spyOn, test } from 'bun:test';
import { clockWarnings, measureClock } from '../../src/store/clock.ts';
import { redisNowMs } from '../../src/store/connection.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store } = await startStore();

test('logs once that the last revision is ahead of the clock', async () => {
  const warn = spyOn(store.logger, 'warn');
  const setRevision = (aheadMs: number) =>
    store.redis.hset('{planbase}:state', 'number', (Date.now() + aheadMs) * 1_000);
  await setRevision(3_600_000);
  for (let i = 0; i < 2; i++) {
    const clock = await measureClock(store);
    expect(clock.aheadMs).toBeWithin(3_590_000, 3_600_001);
    expect(clockWarnings(clock)).toMatchObject([{ text: expect.stringContaining('3600 s ahead') }]);
  }
  expect(warn).toHaveBeenCalledTimes(1);
  // The warning is logged again if the revision is ahead again after the clock has caught up.
  await setRevision(0);
  expect(clockWarnings(await measureClock(store))).toEqual([]);
  await setRevision(60_000);
  await measureClock(store);
  expect(warn).toHaveBeenCalledTimes(2);
});

test('a process that makes no commits measures the clock again, too', async () => {
  // As if the clock of the process had been corrected by an hour since.
  Object.assign(store, { clockOffsetMs: 3_600_000, clockMeasuredMs: performance.now() - 60_001 });
  await until('the difference is known', 5_000, async () => {
    redisNowMs(store);
    return Math.abs(store.clockOffsetMs) < 1_000;
  });
});

test.each([
  [4_999, []],
  [-4_999, []],
  [6_000, ['The Redis clock is 6 s ahead of']],
  [-90_000, ['The Redis clock is 90 s behind']],
])('warns if the clock of Redis differs by more than 5 s: %d ms', (offsetMs, expected) => {
  const found = clockWarnings({ offsetMs, aheadMs: -1 }).map(({ text }) => text);
  expect(found).toEqual(expected.map((text) => expect.stringContaining(text)));
});
