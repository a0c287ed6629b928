import { expect, test } from 'bun:test';
import { RefreshSchedule } from './refresh-schedule.ts';

test('the index is refreshed before its interval if that is cheap, and less often during a backlog', () => {
  const schedule = new RefreshSchedule(1_000);
  expect(schedule.dueMs()).toBeLessThan(0);
  const dueMs = () => [schedule.dueMs(), schedule.dueMs(true)];
  schedule.begin(5_000);
  schedule.end(5_040);
  expect(dueMs()).toEqual([5_200, 6_000]);
  schedule.end(7_000);
  expect(dueMs()).toEqual([6_000, 25_000]);
  schedule.end(15_000);
  expect(dueMs()).toEqual([6_000, 35_000]);
});

test('a longer wait delays neither a lone write nor a backlog', () => {
  let minWaitMs = 5_000;
  const schedule = new RefreshSchedule(1_000, () => minWaitMs);
  expect(schedule.dueMs()).toBeLessThan(0);
  schedule.begin(5_000);
  schedule.end(5_040);
  expect([schedule.dueMs(), schedule.dueMs(true)]).toEqual([10_000, 6_000]);
  minWaitMs = 0;
  expect(schedule.dueMs()).toBe(5_200);
});
