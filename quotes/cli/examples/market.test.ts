import { expect, test } from 'bun:test';
import { checkPlan } from '../../../files/checks/check-plan.ts';
import { toPlanKey } from '../../../files/checks/variants.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { makeExampleMarket } from './market.ts';
import { isUnchanged } from './recognize.ts';

test('the example plans pass the checks of their year', () => {
  const plans = [...groupBy(makeExampleMarket('example.com'), toPlanKey).values()];
  expect(plans.flatMap((variants) => checkPlan(variants))).toEqual([]);
});

test('a catastrophic plan that is stored with the limit of 2026 is still an unchanged example', () => {
  const example = makeExampleMarket('example.com').findLast(
    ({ metalLevel }) => metalLevel === 'Catastrophic',
  );
  const withLimit = (limit) => ({
    ...example,
    planCostShares: {
      ...example.planCostShares,
      deductible: limit,
      outOfPocketLimit: limit,
      familyDeductible: 2 * limit,
      familyOutOfPocketLimit: 2 * limit,
    },
  });
  expect([12_000, 10_600, 11_000].map((limit) => isUnchanged(withLimit(limit), example))).toEqual([
    true,
    true,
    false,
  ]);
});
