import { expect, test } from 'bun:test';
import type { Premium } from '../../../src/plan/types.ts';
import { findLowestRate, toListedId, toShortTime } from './figures.ts';

const houston: Premium = { ratingArea: 10, counties: ['48201'], prices: { 21: 400, 40: 511.2, 41: 520 } };
const dallas: Premium = { ratingArea: 8, counties: ['48113'], prices: { 21: 380, 39: 480.5 } };

test('the rate at 40 is that of the cheapest area, or of the county', () => {
  expect(findLowestRate([houston, dallas])).toBe(480.5);
  expect(findLowestRate([houston, dallas], '48201')).toBe(511.2);
});

test('a later quarter does not count, and a plan with family tiers has its rate for one adult', () => {
  expect(findLowestRate([houston, { ...houston, validFrom: '2027-04-01', prices: { 21: 1 } }])).toBe(511.2);
  expect(findLowestRate([{ ratingArea: 1, familyPrices: { adult: 28.5, couple: 57 } }])).toBe(28.5);
});

test('there is no rate if the plan has none, or the cheapest area is unknown', () => {
  expect(findLowestRate(undefined)).toBeUndefined();
  expect(findLowestRate([houston, { ...dallas, unknownAges: [40] }])).toBeUndefined();
});

test.each([
  ['2027-01-01T10:42', '10:42 AM'],
  ['2026-12-31T23:59', 'Yesterday'],
  ['2026-12-14T08:00', 'Dec 14, 2026'],
])('on January 1, 2027, the time %s is shown as "%s"', (time, text) => {
  expect(toShortTime(new Date(time), new Date('2027-01-01T11:00')).replace(/\s/g, ' ')).toBe(text);
});

test.each([
  ['example.com:gold', 'gold'],
  ['example.com:gold:2027', 'gold'],
  ['example.com:gold:2000', 'gold:2000'],
  ['example.com:GOLD-02:2027', 'GOLD-02'],
  ['example.com:98101TX0010003-01:2027', '98101TX0010003'],
  ['urn:plan:2027', 'urn:plan:2027'],
  ['example.com:', 'example.com:'],
])('the plan %s of example.com for 2027 is listed as %s', (objectId, listed) => {
  expect(toListedId({ objectId, _org: 'example.com', planYear: 2027 }, false)).toBe(listed);
});
