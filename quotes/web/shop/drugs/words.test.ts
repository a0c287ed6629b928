import { expect, test } from 'bun:test';
import { describeDrugList, listDrugTerms, summarizeDrugs } from './words.ts';

const estimate = { service: 'preferred-brand-drugs', priceSource: 'typical-brand' };
const drug = { rxcui: '1', person: 0, coverage: 'listed', estimatedCost: 1800, estimate };

test('the monthly cost of drugs is an average over the months of coverage', () => {
  expect(summarizeDrugs([drug], {})).toBe('1 of 1 covered, about $150 a month');
  expect(summarizeDrugs([drug], { months: 6 })).toBe('1 of 1 covered, about $300 a month');
});

test("a drug's summary mentions a costly first month", () => {
  const first = { ...drug, firstMonthCost: 948 };
  expect(summarizeDrugs([first], {})).toEndWith('a month, more at first');
  expect(listDrugTerms(first)).toContain('About $950 in the first month, because of the deductible');
});

test('a list without a date is not a missing list', () => {
  expect(describeDrugList({ hasDrugList: true })).toBe('The drug list has no date.');
  expect(describeDrugList({ hasDrugList: false })).toBe('We do not have this plan’s drug list.');
});
