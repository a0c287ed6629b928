import { expect, test } from 'bun:test';
import { careAmounts, listYearlyCosts } from './care-growth.ts';
import { careYears } from './care-years.ts';

const terms = { covered: true, coinsurance: 0.5, deductibleApplies: 'first' } as const;
const codes = [...careYears.medium.care, ...careYears.high.care].map(({ service }) => service);
const benefits = Object.fromEntries(codes.map((code) => [code, terms]));
const limits = { deductible: 2_000, outOfPocketLimit: 9_000 };

test('the cost is the premiums, then the deductible, then coinsurance up to the maximum', () => {
  const toCareCost = (amount: number) => Math.min(amount, 200_000 + (amount - 200_000) / 2, 900_000);
  expect(listYearlyCosts({ limits, benefits }, 10_000, 1)).toEqual(
    careAmounts.map((amount) => 120_000 + toCareCost(amount)),
  );
});

test("in a family, that person's own limits apply", () => {
  const family = { ...limits, familyOutOfPocketLimit: 18_000, familyOutOfPocketLimitPerPerson: 8_000 };
  expect(listYearlyCosts({ limits: family, benefits }, 0, 3)?.at(-1)).toBe(800_000);
});

test('there are no costs if a price is missing', () => {
  const { 'hospital-stay': _, ...others } = benefits;
  expect(listYearlyCosts({ limits, benefits: others }, 0, 1)).toBeUndefined();
});
