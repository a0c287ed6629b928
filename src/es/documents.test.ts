import { expect, test } from 'bun:test';
import example from '../../examples/plan.json';
import { planDocuments } from './documents.ts';

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const toCounty = (number: number) => `${48_000 + number}`;

test.each([
  [
    'many rating areas',
    numbers(200).map((ratingArea) => ({
      ratingArea,
      counties: [toCounty(ratingArea)],
      prices: { 0: 1 },
      tobaccoPrices: { 0: 2 },
    })),
  ],
  ['many counties', [{ ratingArea: 1, counties: numbers(400).map(toCounty), prices: { 0: 1 } }]],
  [
    'many short ZIP codes',
    [
      {
        ratingArea: 1,
        zipCodes: Object.fromEntries(numbers(400).map((each) => [toCounty(each), numbers(99).map(String)])),
      },
    ],
  ],
])('the document of a plan with %s is at most twice as large as the plan', (_, premiums) => {
  const body = JSON.stringify({ ...example, premiums });
  const [document] = planDocuments({ plan: example.objectId, revision: '1', body, bucket: 0, checksum: 0 });
  expect(document.source.premiums.places.length).toBeGreaterThanOrEqual(200);
  expect(JSON.stringify(document.source).length).toBeLessThanOrEqual(2 * body.length);
});
