import { expect, test } from 'bun:test';
import { county, makeMarket, makePlan } from '../../../src/plan/rating/market.fixture.ts';
import { toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import { confirmSource, Fingerprints, settleSources, toFingerprint } from './fingerprint.ts';

const source = { publisher: 'CMS', landscape: 'agrees' };
const edited = { publisher: 'CMS', landscape: 'unchecked', isEdited: true };
const [a, b] = [makePlan('A', { 0: 300, 40: 555.06 }), makePlan('B', 400, { variant: '06' })];

function collect(plans) {
  const fingerprints = new Fingerprints();
  for (const plan of plans) fingerprints.add(toPlanCard(plan));
  return fingerprints;
}

const declared = { source, counties: ['48113', county], fingerprints: [0, collect([a, b]).get(county)] };

test("a county's fingerprint is the same in every version, because declarations store it", () => {
  expect(toFingerprint(county, makeMarket([a, b]).cards)).toBe(620_905_870);
});

test.each([
  ['another order', [b, a], source],
  [
    'a name, a copay, or a tobacco rate',
    [
      { ...a, planName: 'New', benefits: [] },
      makePlan('B', 400, { variant: '06', rates: { tobaccoPrices: { 0: 1 } } }),
    ],
    source,
  ],
  [
    'plans that the file does not list',
    [a, b, makePlan('A', 1, { variant: '02' }), makePlan('D', 1, { metalLevel: 'Low' })],
    source,
  ],
  ['a rate', [makePlan('A', { 0: 300, 40: 5.34 }), b], edited],
  [
    'rates that two plans have swapped',
    [makePlan('A', 400), makePlan('B', { 0: 300, 40: 555.06 }, { variant: '06' })],
    edited,
  ],
  ['a maximum', [a, { ...b, planCostShares: { ...b.planCostShares, outOfPocketLimit: 86_000 } }], edited],
  [
    'a smaller service area',
    [a, makePlan('B', 400, { variant: '06', rates: { counties: [], zipCodes: { [county]: ['77004'] } } })],
    edited,
  ],
  ['an earlier end', [a, { ...b, validTo: '2027-01-31' }], edited],
  ['a deleted plan', [a], edited],
  ['an added plan', [a, b, makePlan('C', 1)], edited],
])(
  'after %s, a server and a folder agree on whether the landscape check still holds',
  (_, plans, expected) => {
    expect(confirmSource(declared, county, makeMarket(plans).cards, () => true)).toEqual(expected);
    const settled = settleSources([declared], collect(plans));
    const findIn = (place) => settled.find(({ counties }) => counties.includes(place)).source;
    expect([findIn(county), findIn('48113')]).toEqual([expected, source]);
  },
);

test('without fingerprints, a later write of a listed plan ends the status "agrees", but not "differs"', () => {
  const { cards } = makeMarket([a, makePlan('A', 1, { variant: '02' })]);
  const confirm = (variant, own = source) =>
    confirmSource({ source: own }, county, cards, ({ kind }) => kind.variant === variant);
  const differs = { landscape: 'differs' };
  expect([confirm('01'), confirm('02'), confirm('01', differs)]).toEqual([edited, source, differs]);
});
