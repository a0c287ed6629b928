import { expect, test } from 'bun:test';
import { findToday, toLongDay, toMonthAndDay } from './days.ts';

test('writes a date in words, and leaves other text unchanged', () => {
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

test('English days are written as `Intl` writes them', () => {
  for (let month = 0; month < 12; month++) {
    const date = new Date(Date.UTC(2027, month, 1 + 2 * month));
    const write = (options) => date.toLocaleDateString('en-US', { ...options, timeZone: 'UTC' });
    expect(toLongDay(date.toISOString().slice(0, 10))).toBe(write({ dateStyle: 'long' }));
    expect(toMonthAndDay(date, 'en', 'short')).toBe(write({ month: 'short', day: 'numeric' }));
  }
});
