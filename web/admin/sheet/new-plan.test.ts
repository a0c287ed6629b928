import { expect, test } from 'bun:test';
import sample from '../../../examples/plan.json' with { type: 'json' };
import { findDifference } from '../../../src/plan/document/difference.ts';
import { copyPlan, makeEmptyPlan } from './new-plan.ts';
import { silver } from './sheet.fixture.ts';

const today = '2026-12-01';
const listIds = (plan) => JSON.stringify(plan).match(/(?<="objectId":")[^"]+/g);

test('a copy keeps its variant, moves its dates, and no longer claims to come from CMS', () => {
  const plan = {
    ...silver[6],
    premiums: [{ ratingArea: 1, validFrom: '2027-01-01', validTo: '2027-02-28' }],
  };
  const copy = copyPlan(plan, { id: '98101TX0010009', planYear: 2028 }, today);
  expect(copy).toMatchObject({
    planYear: 2028,
    validTo: '2028-12-31',
    premiums: [{ validTo: '2028-02-29' }],
  });
  expect(copy.attributes).toEqual({ variant: '06', hiosPlanId: '98101TX0010009-06' });
  for (const id of listIds(copy)) expect(id).toStartWith('example.com:98101TX0010009-06:2028');
});

test('a copy of the sample plan differs only in its IDs', () => {
  const copy = copyPlan(sample, { id: 'copy', planYear: undefined }, sample.creationDate);
  expect(findDifference(sample, copy).changes).toEqual([]);
  expect(new Set([...listIds(copy), ...listIds(sample)]).size).toBe(16);
});

test('an empty plan with a year has the ID that an import would give it', () => {
  const given = { id: 'GOLD', planName: '', planType: 'HMO', deductible: 500, today };
  const ids = [2027, undefined].map(
    (planYear) => makeEmptyPlan('example.com', { ...given, planYear }).objectId,
  );
  expect(ids).toEqual(['example.com:GOLD:2027', 'GOLD']);
});
