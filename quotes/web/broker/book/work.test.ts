import { expect, test } from 'bun:test';
import { findNext, findNumber, formatPhone, isFound } from './work.ts';

test.each([
  ['pena', true],
  ['PEÑ mar', true],
  ['ria', false],
  ['555-01', true],
  ['+1 (713) 555-0100', true],
  ['0199', false],
])('"%s" finds María Peña: %p', (search, isMatch) => {
  expect(isFound({ key: 1, name: 'María Peña', phone: '713.555.0100' }, search)).toBe(isMatch);
});

test.each([
  ['17135550100', '713-555-0100', '17135550100'],
  ['(713) 555-0100 x12', '(713) 555-0100 x12', '(713) 555-0100'],
  ['713-555-0100 / 713-555-0101', '713-555-0100 / 713-555-0101', '713-555-0100'],
  ['+52 55 5555 0100', '+52 55 5555 0100', '+52 55 5555 0100'],
  ['555-0100', '555-0100', undefined],
])('the phone "%s" is shown as "%s", and dials %p', (phone, shown, dialed) => {
  expect([formatPhone(phone), findNumber(phone)]).toEqual([shown, dialed]);
});

test('the next client is not done, and those who were skipped come last', () => {
  const calls = [false, false, true, false].map((isDone, key) => ({ client: { key }, isDone }));
  expect([undefined, 1, 3].map((key) => findNext(calls, key).client.key)).toEqual([0, 3, 0]);
  expect(findNext(calls.slice(2), 3)).toBeUndefined();
});
