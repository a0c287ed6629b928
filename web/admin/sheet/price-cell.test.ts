import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { describeChanges } from '../../../src/plan/rates/describe.ts';
import { describeVariants } from './describe.ts';
import { parseCellPrice, showPrice } from './price-cell.ts';
import { edit, findCell, silver } from './sheet.fixture.ts';
import { storedPrices, typedPrices } from './typed-prices.fixture.ts';

const row = 'Specialist visit';
const others = { otherTiers: [{ tier: 'out-of-network', coinsurance: 0.5 }], notes: 'Needs a referral' };

function withPrice(price) {
  const [{ _org, objectId, objectType, code, name }, ...rest] = silver[1].benefits.toSorted((a, b) =>
    b.name.localeCompare(a.name),
  );
  return {
    ...silver[1],
    benefits: [{ _org, objectId, objectType, code, name, covered: true, ...others, ...price }, ...rest],
  };
}

const read = (plan) => findCell([plan], row).field.read(plan);

test.each([
  ['$50', '$55', '$55'],
  ['$50', '55', '$55'],
  ['$50', '$50 no deductible', '$50, no deductible'],
  ['$50, no deductible', '$1,500', '$1,500, no deductible'],
  ['$50, no deductible', 'No charge', 'No charge, no deductible'],
  ['20% after deductible', '$50', '$50 after deductible'],
  ['20% after deductible', 'No charge', 'No charge'],
  ['20% after deductible', 'Covered 100%', 'No charge'],
  ['20% after deductible', 'Covered', 'No price given'],
  ['20%', '33.3333%', '33.3333%'],
  ['$50', '$0.20', '$0.20'],
  ['Not covered', '30', '$30'],
])('over "%s", typing "%s" shows "%s"', (stored, typed, shown) => {
  expect(showPrice(parseCellPrice(typed, parseCellPrice(stored).value).value)).toBe(shown);
});

test.each([
  ['$50', '0.2', 'would be a copay of $0.20, but may mean 20% coinsurance'],
  ['$50', '0.2 after ded', 'would be a copay of $0.20, but may mean 20% coinsurance'],
  ['20%', '30', 'Enter 30% for coinsurance, or $30 for a copay.'],
  ['$5 and 20%', '30 after deductible', 'Enter 30% for coinsurance'],
  ['$50', '$70,50', 'Enter $25'],
  ['$50', '$4,5000', 'Enter $25'],
  ['$50', '$45.0050', 'Enter $25'],
  ['$50', '', 'Enter $25'],
])('over "%s", typing "%s" is refused', (stored, typed, error) => {
  expect(parseCellPrice(typed, parseCellPrice(stored).value).error).toContain(error);
});

test('a cell shows a text that reads as the same price', () => {
  const readsBack = fc.property(storedPrices, (price) => {
    expect(parseCellPrice(showPrice(price)).value).toEqual({ covered: true, ...price });
  });
  fc.assert(readsBack, { seed: 1, numRuns: 200 });
});

test('an edit changes only the price and its text, and invents no term', () => {
  const changesOnlyPrice = fc.property(storedPrices, typedPrices, (stored, typed) => {
    const [plan] = edit([withPrice(stored)], { [row]: typed.text });
    const { text, ...benefit } = plan.benefits[0];
    expect({ ...plan, benefits: plan.benefits.with(0, benefit) }).toEqual(withPrice(typed.over(stored)));
  });
  fc.assert(changesOnlyPrice, { seed: 1, numRuns: 100 });
});

test('"Not covered" keeps the prices of other networks', () => {
  const [plan] = edit([withPrice({ copay: 50 })], { [row]: 'Not covered' });
  expect(plan).toEqual(withPrice({ covered: false }));
  expect(read(plan)).toEqual({ covered: false });
});

test('the history and a review show a deductible term that was stated', () => {
  const [before, after] = [withPrice({ copay: 50 }), withPrice({ copay: 55, deductibleApplies: 'no' })];
  expect(describeVariants([{ before, after }])).toMatchObject([{ from: '$50', to: '$55, no deductible' }]);
  expect(describeChanges(before, after)).toMatchObject([
    { from: '$50 copay', to: '$55 copay, no deductible' },
  ]);
});
