import { expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';
import { plans } from './by-income.fixture.ts';

const findValues = (code, request, where) =>
  ask(plans, request, where).assumptions.find((note) => note.code === code)?.values;

// The limit is $63,840 for one person and $86,560 for two.
test.each([
  [[40], 63_840, undefined],
  [[40], 68_340, { deposit: 4500, credit: 122, total: 1464 }],
  [[40], 68_341, undefined],
  // The bronze plan costs less than the credit of $618.
  [[55], 69_340, { deposit: 5500, credit: 588, total: 7056 }],
  [[55, 55], 97_560, { deposit: 11_000, credit: 1176, total: 14_112 }],
  [[55, 70], 92_061, undefined],
  // There is no credit at the limit, either.
  [[25], 64_000, undefined],
])('ages %j with %d: an HSA deposit brings back %j', (people, income, values) => {
  expect(findValues('hsa-deposit', { people, income })).toEqual(values);
});

test('half a year allows half a deposit, and brings back six credits', () => {
  const from = (income) => findValues('hsa-deposit', { income, effectiveDate: '2027-07-01' });
  expect([from(66_090), from(66_091)]).toEqual([{ deposit: 2250, credit: 122, total: 732 }, undefined]);
});

test('a credit says that its EHB share is an estimate, until someone corrects the share', () => {
  const isNoted = (ehbShare) =>
    ask([makePlan('a', 500, { ehbShare, attributes: { estimatedEhbShare: '0.995' } })], {}).assumptions.some(
      ({ code }) => code === 'estimated-ehb-share',
    );
  expect([0.995, 0.9987].map(isNoted)).toEqual([true, false]);
});

const member = { age: 40, isTribalMember: true };

test.each([
  [[member, 40], 50_000, { variant: '02' }],
  [[member, 40], 70_000, { variant: '03' }],
  [[member, member], 50_000, undefined],
  [[member, 70], 50_000, undefined],
])('%j with %d: on a separate policy, the tribal member gets %j', (people, income, values) => {
  expect(findValues('separate-tribal-policy', { people, income })).toEqual(values);
});
