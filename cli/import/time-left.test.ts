import { expect, test } from 'bun:test';
import { TimeLeft } from './time-left.ts';

test('the time left is estimated from the pace since the first call', () => {
  const left = new TimeLeft();
  expect(left.describe(100, 1_000, 30_000)).toBeUndefined();
  expect(left.describe(110, 1_000, 40_000)).toBe('15 min left');
  expect(left.describe(400, 1_000, 60_000)).toBe('60 s left');
  expect(left.describe(400, undefined, 60_000)).toBeUndefined();
  expect(left.describe(1_000, 1_000, 90_000)).toBeUndefined();
});
