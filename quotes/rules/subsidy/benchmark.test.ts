import { expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';

test("a dental plan with no pediatric share is not ranked for children's dental care", () => {
  const dental = (name, rate, ehbShare) => makePlan(name, rate, { metalLevel: 'Low', ehbShare });
  const plans = [makePlan('silver', 300), dental('none', 10, 0), dental('low', 20, 1), dental('high', 30, 1)];
  // Two silver premiums, and the child's premium in the second-lowest of the other dental plans.
  expect(ask(plans, { income: 70_000, people: [40, 10] }).subsidy.benchmark).toBe(630);
});

test.each([
  ['rate', { rates: { prices: { 21: 300 } } }],
  ['share of essential benefits', { ehbShare: undefined }],
  ["children's dental coverage", { benefits: undefined }],
])('of several plans with an unknown %s, the same one is named in any order', (_, lacking) => {
  const plans = ['b', 'a', 'c'].map((name) => makePlan(name, 300, lacking));
  const { detail } = ask(plans, { income: 70_000, people: [40, 10] }).subsidy;
  expect(detail).toContain('(plan a-01)');
});
