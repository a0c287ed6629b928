import { expect, test } from 'bun:test';
import { fromKey, isDate, listEntries, readDateMs, readNumber, toKey } from './entries.ts';

const greatest = Number.MAX_SAFE_INTEGER;

test.each([
  '0815',
  '1e3',
  ' 1',
  '1,000',
  '.5',
  '1234567890123456',
  '2026-02-30',
  '2026-08-14T00:00:00Z',
  true,
])('%j is neither a number nor a date', (value) =>
  expect({ number: readNumber(value), isDate: isDate(value) }).toEqual({ number: undefined, isDate: false }),
);

test('keys keep their types, and sort numbers, then texts, then booleans', () => {
  const values = [
    -greatest,
    '-2',
    -0.5,
    0,
    1e-7,
    2,
    '2',
    '2.0',
    2.5,
    '9',
    10,
    '! "',
    '0815',
    'true',
    false,
    true,
  ];
  expect(values.map(toKey).reverse().sort().map(fromKey)).toEqual(values);
});

test('a magnitude tells the earliest and the latest date from the greatest number', () => {
  const dates = ['0001-01-01', '9999-12-31'];
  const [{ magnitude }] = listEntries('custom', { name: [greatest, ...dates] });
  expect(magnitude.map(readDateMs)).toEqual([undefined, ...dates.map(Date.parse)]);
});
