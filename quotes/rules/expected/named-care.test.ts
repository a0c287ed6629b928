import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import { makeDrugData, statin, statinBrand, thinner, unheardOf } from '../drugs/drugs.fixture.ts';
import { ask, makePlan } from '../market.fixture.ts';
import { spreadCare } from './kinds-of-year.ts';
import { priceKinds } from './price-kinds.ts';

const id = '11111TX0010001';
const services = ['primary-care', 'specialist', 'hospital-stay', 'generic-drugs', 'preferred-brand-drugs'];
const drugs = makeDrugData({
  [id]: [
    [statin, 'GENERIC'],
    [statinBrand, 'ACA-PREVENTIVE'],
    [thinner, 'PREFERRED-BRAND'],
  ],
});

const terms = fc.record(
  {
    copay: fc.constantFrom(0, 10, 60, 900),
    coinsurance: fc.constantFrom(0, 0.2, 0.5),
    deductibleApplies: fc.constantFrom('no', 'first', 'also'),
    freeVisits: fc.constant(2),
  },
  { requiredKeys: ['copay', 'deductibleApplies'] },
);
const plans = fc
  .tuple(
    fc.constantFrom(0, 1500, 7500),
    fc.array(terms, { minLength: services.length, maxLength: services.length }),
  )
  .map(([deductible, all]) =>
    makePlan(id, 400, {
      planCostShares: { deductible, outOfPocketLimit: 9000, familyOutOfPocketLimit: 18_000 },
      benefits: services.map((code, at) => ({
        code,
        covered: true,
        ...all[at],
        ...(code === 'hospital-stay' && { per: 'day' }),
        ...(code.endsWith('drugs') && { freeVisits: undefined }),
      })),
    }),
  );

const [count, price] = [fc.constantFrom(1, 2, 3, 12, 20), fc.constantFrom(0, 4, 40, 300, 5000)];
const named = fc.oneof(
  fc.record(
    { rxcui: fc.constantFrom(statin, statinBrand, thinner, unheardOf), fills: count, price },
    { requiredKeys: ['rxcui'] },
  ),
  fc.record(
    { service: fc.constantFrom(...services, 'insulin'), count, price, days: fc.constantFrom(1, 4) },
    { requiredKeys: ['service', 'price'] },
  ),
);
const person = fc.record(
  { age: fc.integer({ min: 0, max: 64 }), pastUse: fc.constantFrom('low', 'high') },
  { requiredKeys: ['age'] },
);

test('naming one more drug or visit never lowers the expected cost or the bad year', () => {
  const cases = fc.record({
    plan: plans,
    people: fc.array(person, { minLength: 1, maxLength: 2 }),
    list: fc.array(named, { minLength: 1, maxLength: 3 }),
    effectiveDate: fc.constantFrom('2027-01-01', '2027-08-01'),
  });
  fc.assert(
    fc.property(cases, ({ plan, people: [first, ...others], list, effectiveDate }) => {
      const [before, after] = [list.slice(0, -1), list].map((each) => {
        const own = {
          ...first,
          drugs: each.filter(({ rxcui }) => rxcui),
          care: each.filter(({ service }) => service),
        };
        const request = {
          income: undefined,
          effectiveDate,
          people: [own, ...others],
          include: ['expectedCost'],
        };
        return ask([plan], request, { drugs }).items[0];
      });
      expect(after.expectedYearlyCost).toBeGreaterThanOrEqual(before.expectedYearlyCost);
      expect(after.badYearCost).toBeGreaterThanOrEqual(before.badYearCost);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

test('a stay of one day does not replace the daily copays of a longer one', () => {
  const stay = { code: 'hospital-stay', covered: true, copay: 900, per: 'day', deductibleApplies: 'no' };
  const plan = makePlan(id, 400, {
    benefits: [stay],
    planCostShares: { deductible: 0, outOfPocketLimit: 1e6 },
  });
  const [table] = spreadCare([], 2027).filter(({ terms }) => terms.service === stay.code);
  const stays = { service: stay.code, count: 0.1, days: 1, price: table.prices.at(-1) };
  const [before, after] = [[], [stays]].map((known) =>
    priceKinds(toPlanCard(plan), spreadCare(known, 2027), 1).at(-1),
  );
  expect(after).toBeCloseTo(before);
});
