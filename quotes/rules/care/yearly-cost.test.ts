import { expect, test } from 'bun:test';
import { toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import { makePlan } from '../market.fixture.ts';
import { findWorstCase, toListedCosts } from './yearly-cost.ts';

const card = (planCostShares, diabetesCost) =>
  toPlanCard(makePlan('A', 500, { planCostShares, diabetesCost }));

test("the worst case of a family has the family's maximum, never that of one person", () => {
  const both = card({ outOfPocketLimit: 9000, familyOutOfPocketLimit: 18000 });
  expect([1, 2].map((size) => findWorstCase(both, 500_00, size))).toEqual([15000_00, 24000_00]);
  expect(findWorstCase(card({ outOfPocketLimit: 9000 }), 500_00, 2)).toBeUndefined();
});

test('an amount too large to count in cents gives no cost, rather than an infinite one', () => {
  expect(toListedCosts(card({ outOfPocketLimit: 1e308 }, 1e308), 500_00, 1)).toEqual({
    premium: 500_00,
    yearWithoutCare: 6000_00,
  });
});
