import { expect, test } from 'bun:test';
import { findInForce, findInForceOrFirst } from './dated.ts';

test('figures stay in force until they are replaced, and only estimates reach back before the first', () => {
  const dated = { 2028: 'new', 2026: 'old' };
  const years = [2025, 2026, 2027, 2028, 2029];
  expect(years.map((year) => findInForce(dated, year))).toEqual([undefined, 'old', 'old', 'new', 'new']);
  expect(years.map((year) => findInForceOrFirst(dated, year))).toEqual(['old', 'old', 'old', 'new', 'new']);
});
