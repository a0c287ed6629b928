import { expect, test } from 'bun:test';
import { ask } from '../market.fixture.ts';
import { facesWorkRequirement } from './work-requirement.ts';

const adult = { age: 40 };

test.each([
  ['AZ', '2026-12-31', {}, false],
  ['AZ', '2027-01-01', {}, true],
  ['NE', '2026-12-31', {}, true],
  ['AZ', '2027-01-01', { income: 12 * 580 - 1 }, true],
  ['AZ', '2027-01-01', { income: 12 * 580 }, false],
  ['AZ', '2027-07-01', { income: 30_000, monthlyIncome: 0 }, true],
  ['AZ', '2027-01-01', { people: [adult, { age: 13 }] }, false],
  ['AZ', '2027-01-01', { people: [adult, { age: 14 }] }, true],
  ['AZ', '2027-01-01', { people: [{ ...adult, isPregnant: true }] }, false],
  ['AZ', '2027-01-01', { people: [{ ...adult, isTribalMember: true }] }, false],
  ['AZ', '2027-01-01', { people: [{ age: 65 }] }, false],
  // A parent's Medicaid is not the expansion.
  ['TX', '2027-01-01', { people: [adult, { age: 14 }] }, false],
])("in %s on %s, the household %j faces Medicaid's work requirement: %p", (state, today, given, expected) => {
  const request = { people: [adult], income: 0, ...given };
  expect(facesWorkRequirement(request, ask([], request, { state }), today)).toBe(expected);
});
