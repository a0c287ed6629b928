import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { toCents } from '../../../src/plan/money.ts';
import { familyTiers } from '../../../src/plan/rating/household.ts';
import { county, makeMarket, makePlan } from '../market.fixture.ts';
import { quote } from '../quote/quote.ts';
import { quoteSmallGroup } from './small-group.ts';

const harris = { name: 'Harris County, TX', state: 'TX', isAssumed: false };
const makeGroupPlan = (name, prices, more = {}) =>
  makePlan(name, prices, { market: 'SHOP (Small Group)', ...more });
const toRow = (...ages) => ({ people: ages.map((age) => ({ age })) });

function quoteGroup(plans, more) {
  const request = { kind: 'small-group', effectiveDate: '2027-01-01', include: ['shares'], ...more };
  const steps = quoteSmallGroup(request, makeMarket(plans), harris);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}

const byAge = { 0: 200, 21: 400, 40: 500.01 };

test("a group's premium is the sum of its households' quotes", () => {
  const price = fc.integer({ min: 1, max: 200_000 }).map((cents) => cents / 100);
  const prices = fc.record({ 0: price, 18: price, 21: price, 45: price, 64: price });
  const tiers = fc.record(Object.fromEntries(familyTiers.map((tier) => [tier, price])));
  const rates = fc.oneof(
    fc.record({ prices, tobaccoPrices: prices }),
    fc.record({ prices: fc.constant({}), familyPrices: tiers }),
  );
  const halves = fc.tuple(rates, rates, fc.constantFrom('00', '01'));
  const person = (min, max) => fc.record({ age: fc.integer({ min, max }), usesTobacco: fc.boolean() });
  const family = fc
    .tuple(
      person(21, 70),
      fc.array(person(21, 70), { maxLength: 1 }),
      fc.array(person(0, 25), { maxLength: 5 }),
    )
    .map(([employee, spouses, children]) => ({ people: [employee, ...spouses, ...children] }));
  const part = fc.oneof(
    fc.record({ percent: fc.integer({ min: 0, max: 100 }) }),
    fc.record({ amount: price }),
  );
  const requests = fc.record({
    employees: fc.array(family, { minLength: 1, maxLength: 12 }),
    effectiveDate: fc.constantFrom('2027-01-01', '2027-06-30', '2027-07-01'),
    contribution: fc.record({ employee: part, dependents: part }),
  });
  const sum = (amounts) => amounts.reduce((total, each) => total + toCents(each), 0);
  const property = fc.property(
    fc.array(halves, { minLength: 1, maxLength: 4 }),
    requests,
    (drafts, request) => {
      const area = { ratingArea: 1, counties: [county] };
      const plans = drafts.map(([early, late, variant], at) =>
        makeGroupPlan(`P${at}`, 0, {
          variant,
          premiums: [
            { ...area, ...early, validTo: '2027-06-30' },
            { ...area, ...late, validFrom: '2027-07-01' },
          ],
        }),
      );
      const { effectiveDate } = request;
      const quotes = request.employees.map(({ people }) =>
        quote({ people, effectiveDate, market: 'small-group', exchange: 'any' }, makeMarket(plans), harris),
      );
      const { items } = quoteGroup(plans, request);
      expect(items).toHaveLength(plans.length);
      for (const { objectId, premium, employerCost, employeeCost, shares } of items) {
        const own = quotes.map((each) => each.items.find((item) => item.objectId === objectId).premium);
        expect(shares.map((share) => share.premium)).toEqual(own);
        expect(toCents(premium)).toBe(sum(own));
        expect(sum([employerCost, employeeCost])).toBe(sum(own));
        expect(toCents(employerCost)).toBe(sum(shares.map((share) => share.employerCost)));
        expect(Math.min(...shares.map((share) => share.employeeCost))).toBeGreaterThanOrEqual(0);
      }
    },
  );
  fc.assert(property, { seed: 2027, numRuns: 100 });
});

test.each([
  [{}, 0],
  [{ employee: { percent: 50 } }, 250.01],
  [{ employee: { percent: 100 }, dependents: { percent: 25 } }, 650.01],
  [{ employee: { amount: 300 }, dependents: { amount: 100 } }, 400],
  [{ employee: { amount: 900 } }, 500.01],
  [{ dependents: { amount: 900 } }, 600],
])('of a family premium of 1,100.01, the contribution %j pays %d', (contribution, employerCost) => {
  const people = [{ age: 30, relationship: 'spouse' }, { age: 40 }, { age: 5 }];
  const { items } = quoteGroup([makeGroupPlan('A', byAge)], { contribution, employees: [{ people }] });
  expect(items).toMatchObject([{ premium: 1100.01, employerCost }]);
});

test('an employee and a spouse under 21 do not count toward the three children who pay', () => {
  const people = [
    { age: 20, relationship: 'self' },
    { age: 20, relationship: 'spouse' },
    { age: 1 },
    { age: 0 },
  ];
  expect(quoteGroup([makeGroupPlan('A', byAge)], { employees: [{ people }] }).items[0].premium).toBe(800);
});

test('lists only small-group plans, lowest premium first, and filters them', () => {
  const gold = makeGroupPlan('Gold', 600, { metalLevel: 'Gold' });
  const plans = [gold, makePlan('Individual', 100), makeGroupPlan('Silver', 500)];
  const list = (filter) =>
    quoteGroup(plans, { employees: [toRow(30)], filter }).items.map((each) => each.planName);
  expect([list({}), list({ metalLevel: ['gold'] })]).toEqual([['Silver', 'Gold'], ['Gold']]);
});

test('a bad row fails alone, and the answer says so', () => {
  const spouse = { age: 30, relationship: 'spouse' };
  const bad = [
    {},
    toRow(-1),
    toRow(30.5),
    { people: [{}] },
    { people: [spouse] },
    toRow(...Array(21).fill(5)),
  ];
  const answer = quoteGroup([makeGroupPlan('A', byAge)], { employees: [...bad, toRow(30)] });
  expect(answer.employees.map(({ error }) => error?.code)).toEqual([
    ...bad.map(() => 'invalid-row'),
    undefined,
  ]);
  expect(answer.items).toMatchObject([{ premium: 400, shares: [{ employee: 6 }] }]);
  expect(answer.assumptions[0].text).toContain('6 of 7 employees');
});

test('names the plans in which one family has no premium', () => {
  const plans = [
    makeGroupPlan('Gap', byAge, { rates: { unknownAges: [50] } }),
    makeGroupPlan('Young', byAge, { rates: { lastAge: 45 } }),
  ];
  expect(quoteGroup(plans, { employees: [toRow(30), toRow(50)] })).toMatchObject({
    items: [],
    leftOut: [{ reason: 'unknown-rate' }, { reason: 'not-for-everyone' }],
  });
});

test('bounds the shares of a large census, and says so', () => {
  const plans = [1, 2, 3, 4, 5, 6].map((price) => makeGroupPlan(`P${price}`, price));
  const { items, assumptions } = quoteGroup(plans, { employees: Array(5_000).fill(toRow(30)) });
  expect(items.map(({ shares }) => shares?.length)).toEqual([...Array(5).fill(5_000), undefined]);
  expect(assumptions.map(({ code }) => code)).toContain('some-shares');
});

test('an employee under 21 gets plans for adults, and none for children only', () => {
  const plans = ['adults', 'children'].map((offeredTo) => makeGroupPlan(offeredTo, byAge, { offeredTo }));
  expect(quoteGroup(plans, { employees: [toRow(19, 3, 2, 1)] }).items).toMatchObject([
    { planName: 'adults', premium: 800 },
  ]);
});

test('without small-group plans, it says what the federal files lack', () => {
  const isNoted = (plan) =>
    quoteGroup([plan], { employees: [toRow(30)] }).assumptions.some(
      ({ code }) => code === 'no-small-group-plans',
    );
  expect([makePlan('individual', 400), makeGroupPlan('group', 400)].map(isNoted)).toEqual([true, false]);
});

test('shows the cost sharing of the services that are asked for', () => {
  const plan = makeGroupPlan('A', byAge, { benefits: [{ code: 'specialist', covered: true, copay: 60 }] });
  const { items } = quoteGroup([plan], { employees: [toRow(40)], services: ['specialist', 'acupuncture'] });
  expect(items[0].services).toEqual([
    { service: 'specialist', covered: true, copay: 60 },
    { service: 'acupuncture' },
  ]);
});
