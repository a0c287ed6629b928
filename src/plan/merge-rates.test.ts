import { expect, test } from 'bun:test';
import { mergeRates } from './merge-rates.ts';

const stored = [
  { ratingArea: 10, counties: ['48201'], prices: { 0: 300, 40: 510, 64: 1200 }, tobaccoPrices: { 21: 480 } },
  { ratingArea: 8, counties: ['48113'], prices: { 0: 310 } },
];
const row = { ratingArea: 10, prices: { 40: 520 } };

test('keeps and names the ages and rating areas that a table lacks', () => {
  expect(mergeRates(stored, [row], false)).toEqual({
    premiums: [{ ...stored[0], prices: { 0: 300, 40: 520, 64: 1200 } }, stored[1]],
    missing: ['rating area 10 (age 0, age 64)', 'rating area 10 (tobacco 21)', 'rating area 8'],
  });
});

test('removes them on request, but keeps the counties', () => {
  expect(mergeRates(stored, [row], true)).toEqual({
    premiums: [{ ...row, counties: ['48201'] }],
    missing: [],
  });
});
