import { expect, test } from 'bun:test';
import { findToday, toLongDay } from './days.ts';

test('writes a day in words, and leaves what is no day as it is', () => {
  expect([toLongDay('2027-01-15'), toLongDay('2027-01-15', 'es'), toLongDay('soon')]).toEqual([
    'January 15, 2027',
    '15 de enero de 2027',
    'soon',
  ]);
});

test('an evening in Houston is not yet the next day', () => {
  const evening = Object.assign(new Date('2027-01-16T03:00:00Z'), { getTimezoneOffset: () => 360 });
  expect(findToday(evening)).toBe('2027-01-15');
});
