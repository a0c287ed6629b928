import { expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';

test("a dental plan with no pediatric share is not ranked for children's dental care", () => {
  const dental = (name, rate, ehbShare) => makePlan(name, rate, { metalLevel: 'Low', ehbShare });
  const plans = [makePlan('silver', 300), dental('none', 10, 0), dental('low', 20, 1), dental('high', 30, 1)];
  // Two silver premiums, and the child's premium in the second-lowest of the other dental plans.
  expect(ask(plans, { income: 70_000, people: [40, 10] }).subsidy.benchmark).toBe(630);
});
