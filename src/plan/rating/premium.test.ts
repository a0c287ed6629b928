import { expect, test } from 'bun:test';
import { toHousehold } from './household.ts';
import { monthlyPremium, toRates } from './premium.ts';
import { listRatesIn } from './rate-card.ts';

const county = '36001';
const byAge = { prices: { 0: 300.1, 15: 310, 21: 500, 40: 650.25, 64: 1500 } };
const byTier = {
  familyPrices: {
    adult: 800,
    couple: 1600,
    adultAndOneChild: 1360,
    adultAndTwoChildren: 1370,
    coupleAndOneChild: 2280,
  },
};

function price(premiums, people, { market, ...place } = {}) {
  const rates = toRates([premiums].flat().map((each) => ({ ratingArea: 1, counties: [county], ...each })));
  const household = toHousehold(
    people.map((each) => (typeof each === 'number' ? { age: each } : each)),
    market,
  );
  return monthlyPremium(listRatesIn(rates, place.county ?? county), { county, ...place }, household);
}

test.each([
  [[14], 30010],
  [[15], 31000],
  [[63], 65025],
  [[110], 150000],
  [[2, 41, 14, 21, 20, 16], 65025 + 50000 + 31000 + 31000 + 30010],
])('ages %j pay %d: everyone 21 or older, plus the three oldest children', (ages, cents) => {
  expect(price(byAge, ages)).toBe(cents);
});

test('tobacco users pay the usual rate at ages without a tobacco rate', () => {
  const people = [18, 40].map((age) => ({ age, usesTobacco: true }));
  expect(price({ ...byAge, tobaccoPrices: { 21: 600 } }, people)).toBe(31000 + 60000);
});

test('an unknown rate is never replaced by that of a younger age', () => {
  const gaps = { ...byAge, tobaccoPrices: { 21: 600 }, unknownAges: [0, 41], unknownTobaccoAges: [64] };
  expect([[41], [40, 9], [42], [70]].map((ages) => price(gaps, ages))).toEqual([
    'unknown-rate',
    'unknown-rate',
    65025,
    150000,
  ]);
  expect(price(gaps, [{ age: 70, usesTobacco: true }])).toBe('unknown-rate');
  expect(price([byAge, gaps], [41])).toBe('unknown-rate');
});

test.each([
  [{ ...byAge, lastAge: 64 }, 70],
  [{ ...byAge, lastAge: 5 }, 14],
  [{ ...byTier, lastAge: 29 }, 50],
  [{ prices: { 21: 500 } }, 20],
])('a plan with the rates %j is not sold at age %d', (premium, age) => {
  expect(price(premium, [age])).toBe('not-sold');
});

test('family tiers take the two oldest adults for a couple, unless relationships say otherwise', () => {
  expect(price(byTier, [50, 48, 23])).toBe(228000);
  expect(price(byTier, [50, 23, 17])).toBe(228000);
  expect(price(byTier, [50, { age: 23, relationship: 'dependent' }, 17])).toBe(137000);
  expect(price(byTier, [22, { age: 20, relationship: 'spouse' }])).toBe(160000);
});

const self = (age) => ({ age, relationship: 'self' });
const dependent = (age) => ({ age, relationship: 'dependent' });

test.each([
  [[10], 800],
  [[10, 8], 1360],
  [[dependent(10), dependent(8), dependent(5)], 1370],
  [[self(12), 10, 8, 5], 1370],
  [[dependent(23), dependent(17)], 1360],
])('among children alone, the oldest is the subscriber, and at most three count: %j', (people, dollars) => {
  expect(price(byTier, people)).toBe(100 * dollars);
});

test.each([
  [[50, 48, 26], 1600 + 800],
  [[50, 48, 30, 28, 9], 2280 + 2 * 800],
  [[self(55), dependent(26)], 800 + 800],
  [[self(55), dependent(27), dependent(25)], 1360 + 800],
])('a third adult, or a dependent of 26, adds a single policy: %j', (people, dollars) => {
  expect(price(byTier, people)).toBe(100 * dollars);
});

test('an employee is an adult at any age', () => {
  const both = { ...byTier, prices: { 0: 329.6 }, lastAge: 20 };
  const market = 'small-group';
  expect([[self(19)], [19], [self(19), 1]].map((people) => price(both, people, { market }))).toEqual([
    80000, 80000, 136000,
  ]);
  expect(price(byAge, [self(20), 3, 2, 1], { market })).toBe(31000 + 3 * 30010);
});

test('a parent under 21 is not one of the three children who pay, but the oldest sibling is', () => {
  expect(price(byAge, [self(20), ...[4, 3, 2, 1].map(dependent)])).toBe(31000 + 3 * 30010);
  expect(price(byAge, [self(20), 4, 3, 2, 1])).toBe(31000 + 2 * 30010);
});

test('with tiers and rates by age, tiers apply unless only children enroll', () => {
  const both = { ...byTier, prices: { 0: 329.6 }, lastAge: 20 };
  expect([[40, 8], [8], [8, 5]].map((ages) => price(both, ages))).toEqual([136000, 32960, 65920]);
});

test("adults whose tier is missing never pay a child's rate", () => {
  const adults = [50, 48, 25, 24];
  expect(price({ ...byTier, prices: { 0: 329.6 } }, adults)).toBe('no-family-tier');
  expect(price({ ...byTier, prices: { 0: 329.6, 21: 800 } }, adults)).toBe(320000);
});

test('rates for part of a county need a ZIP code in that part', () => {
  const part = { ...byAge, counties: [], zipCodes: { [county]: ['12007', '122'] } };
  const premiums = ['12007', '12299', '12008', undefined].map((zipCode) => price(part, [21], { zipCode }));
  expect(premiums).toEqual([50000, 50000, 'not-sold', 'not-sold']);
});

test('the day selects the quarter; without one, the first rates apply', () => {
  const quarters = [
    { prices: { 0: 440 }, validFrom: '2026-04-01', validTo: '2026-06-30' },
    { prices: { 0: 400 }, validFrom: '2026-01-01', validTo: '2026-03-31' },
  ];
  const days = [undefined, '2026-03-31', '2026-04-01', '2026-07-01'];
  expect(days.map((day) => price(quarters, [21], { day }))).toEqual([40000, 40000, 44000, 'not-sold']);
});

test('the higher rate applies if a plan has two for one place', () => {
  const premiums = [
    { ratingArea: 1, prices: { 0: 800 } },
    { ratingArea: 2, prices: { 0: 1 } },
  ];
  expect(price(premiums, [21])).toBe(80000);
});
