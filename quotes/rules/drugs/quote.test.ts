import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { ask, makeMarket, makePlan } from '../market.fixture.ts';
import { findQuoteFaults } from '../quote/quote-faults.ts';
import { toCrosswalk } from '../renewal/crosswalk.ts';
import { renew } from '../renewal/renewal.ts';
import { makeDrugData, retired, statin, statinBrand, thinner, unheardOf } from './drugs.fixture.ts';

const [first, second, third] = ['11111TX0010001', '11111TX0010002', '11111TX0010003'];
const benefit = (code, deductibleApplies, more) => ({ code, covered: true, deductibleApplies, ...more });
const benefits = [
  benefit('generic-drugs', 'no', { copay: 15 }),
  benefit('preferred-brand-drugs', 'first', { copay: 60 }),
  benefit('specialty-drugs', 'no', { coinsurance: 0.5 }),
  benefit('hospital-stay', 'first', { coinsurance: 0.2 }),
];
const toPlan = (id, rate = 400, more = {}) => makePlan(id, rate, { benefits, ...more });

/** Quotes one plan with these rows, or without a list. */
function askOne(rows, person, { plan = toPlan(first), ...more } = {}) {
  const drugs = makeDrugData(rows ? { [first]: rows } : {}, more);
  return ask([plan], { income: undefined, people: [{ age: 40, ...person }] }, { drugs }).items[0];
}
const codes = ({ notes = [] }) => notes.map(({ code }) => code);

test('a listed drug has its tier, its restrictions and the date of the list; a plain copay needs no price', () => {
  const item = askOne([[statin, 'GENERIC', { needsStepTherapy: false, hasQuantityLimit: true }]], {
    drugs: [{ rxcui: statin }],
  });
  expect(item).toMatchObject({ careCost: 180, yearlyCost: 4980, drugListDate: '2026-11-01' });
  expect(item.drugs).toEqual([
    {
      person: 0,
      rxcui: statin,
      name: 'Velostatin (Oral Pill) 20 mg',
      coverage: 'listed',
      tier: 'GENERIC',
      service: 'generic-drugs',
      needsStepTherapy: false,
      hasQuantityLimit: true,
      cost: 180,
      estimatedCost: 180,
      estimate: { price: 15, priceSource: 'typical', service: 'generic-drugs', isServiceAssumed: false },
    },
  ]);
});

test("a listed drug costs what as many uses of its service cost after the person's other care", () => {
  const tiers = { [statin]: 'GENERIC', [thinner]: 'PREFERRED-BRAND', [unheardOf]: 'SPECIALTY' };
  const drugs = makeDrugData({ [first]: Object.entries(tiers) });
  const drug = fc.record({
    rxcui: fc.constantFrom(...Object.keys(tiers)),
    fills: fc.nat(13),
    price: fc.nat(3000),
  });
  const stay = fc.record({ service: fc.constant('hospital-stay'), price: fc.nat(9000) });
  const person = fc.record({
    age: fc.constant(40),
    care: fc.array(stay, { maxLength: 1 }),
    drugs: fc.array(drug, { minLength: 1, maxLength: 3 }),
  });
  const property = fc.property(
    fc.array(person, { minLength: 1, maxLength: 3 }),
    fc.boolean(),
    (people, isSeparate) => {
      const planCostShares = {
        deductible: 2000,
        familyDeductible: 3000,
        outOfPocketLimit: 6000,
        familyOutOfPocketLimit: 9000,
        ...(isSeparate && { drugDeductible: 300 }),
      };
      const price = (asked) =>
        ask([toPlan(first, 400, { planCostShares })], { income: undefined, people: asked }, { drugs })
          .items[0];
      const asCare = people.map(({ age, care, drugs: own }) => ({
        age,
        care: [
          ...care,
          ...own.map(({ rxcui, fills, price }) => ({
            service: `${tiers[rxcui].toLowerCase()}-drugs`,
            count: fills,
            price,
          })),
        ],
      }));
      const { careCost, careCostParts, yearlyCost } = price(asCare);
      expect(careCost).toBeNumber();
      expect(price(people)).toMatchObject({ careCost, careCostParts, yearlyCost });
    },
  );
  fc.assert(property, { seed: 69, numRuns: 150 });
});

test('a brand whose generic is listed costs what the generic does, without the price of the brand', () => {
  const person = { drugs: [{ rxcui: statinBrand, price: 5 }] };
  const item = askOne([[statin, 'GENERIC']], person);
  expect(item.drugs).toMatchObject([
    { coverage: 'generic-listed', alternative: { rxcui: statin }, cost: 180 },
  ]);
  expect(codes(item)).toEqual(['drug-generic-listed']);
  expect(askOne([[statin, 'SPECIALTY']], person).drugs[0].costUnknownReason).toBe('needs-generic-price');
});

test('a generic that the list excludes does not cover its brand', () => {
  const item = askOne([[statin, 'NON-FORMULARY']], { drugs: [{ rxcui: statinBrand, price: 100 }] });
  expect(item.drugs).toMatchObject([{ coverage: 'not-listed', cost: 1200 }]);
});

test('a drug that is not listed costs its full price beyond the maximum', () => {
  const item = askOne([[statin, 'GENERIC']], { drugs: [{ rxcui: thinner, price: 1000 }] });
  expect(item).toMatchObject({
    careCost: 12_000,
    careCostParts: { notCovered: 12_000 },
    uncoveredCost: 12_000,
  });
  expect(item.drugs).toMatchObject([{ coverage: 'not-listed', estimatedCost: 12_000 }]);
});

test.each([
  ['the plan has no list', undefined, statin, {}],
  ['RxTerms lacks the code', [[statin, 'GENERIC']], unheardOf, {}],
  ['the code is retired', [[statin, 'GENERIC']], retired, {}],
  ['the list is partial', [[statin, 'GENERIC']], thinner, { isPartial: true }],
  ['the tier is an exclusion', [[statin, 'NON-FORMULARY']], statin, {}],
])('coverage is unknown if %s', (_, rows, rxcui, more) => {
  const item = askOne(rows, { drugs: [{ rxcui, price: 100 }] }, more);
  expect(item.drugs).toMatchObject([{ coverage: 'unknown', costUnknownReason: 'unknown-coverage' }]);
  expect(item.yearlyCost).toBeUndefined();
});

test.each([
  ['needs-price', [[thinner, 'PREFERRED-BRAND']], undefined],
  ['needs-price', [[thinner, 'SPECIALTY']], undefined],
  ['needs-price', [], undefined],
  ['unknown-tier', [[thinner, 'TIER-TWO']], 500],
  [
    'unknown-tier',
    [
      [thinner, 'SPECIALTY'],
      [thinner, 'PREFERRED-BRAND'],
    ],
    500,
  ],
  ['unknown-cost-sharing', [[thinner, 'NON-PREFERRED-BRAND']], 500],
])('with %s in %j, only the known part of the cost is given', (costUnknownReason, rows, price) => {
  const item = askOne([[statin, 'GENERIC'], ...rows], {
    drugs: [{ rxcui: thinner, price }, { rxcui: statin }],
  });
  expect(item).toMatchObject({
    careCost: undefined,
    yearlyCost: undefined,
    careCostAtLeast: 180,
    yearlyCostAtLeast: 4980,
    drugs: [{ cost: undefined, costUnknownReason }, { cost: 180 }],
  });
  expect(codes(item)).toContain('drug-cost-unknown');
});

test('no price is needed for a preventive tier, without a deductible left, or at the maximum', () => {
  const drugs = [{ rxcui: thinner }];
  const after = (price) => ({ care: [{ service: 'hospital-stay', price }], drugs });
  const plan = toPlan(first, 400, { planCostShares: { deductible: 0, outOfPocketLimit: 500 } });
  expect(askOne([[thinner, 'ACA-PREVENTIVE']], { drugs }).careCost).toBe(0);
  expect(askOne([[thinner, 'PREFERRED-BRAND']], { drugs }, { plan }).careCost).toBe(500);
  expect(askOne([[thinner, 'PREFERRED-BRAND']], after(2000)).drugs[0].cost).toBe(720);
  expect(askOne([[thinner, 'PREFERRED-BRAND']], after(1999)).drugs[0].cost).toBeUndefined();
  expect(askOne([[thinner, 'SPECIALTY']], after(100_000)).drugs[0].cost).toBe(0);
});

test.each([
  ['a typical price', 'SPECIALTY', undefined],
  ['the stated price, and a tier that does not say which benefit pays', 'TIER-FOUR', 700],
  ['the stated price, and a benefit without a price', 'NON-PREFERRED-BRAND', 700],
])('a plan neither looks cheaper nor ranks higher for lacking a drug, with %s', (_, tier, price) => {
  const drugs = makeDrugData({ [first]: [[statin, 'GENERIC']], [second]: [[thinner, tier]] });
  const people = [{ age: 40, drugs: [{ rxcui: thinner, price }] }];
  const request = { income: undefined, people, sort: 'yearlyCost' };
  const [covering, lacking] = ask([toPlan(first), toPlan(second)], request, { drugs }).items;
  expect([covering.planName, lacking.planName]).toEqual([second, first]);
  expect(lacking.yearlyCost ?? lacking.estimatedYearlyCost).toBe(4800 + lacking.drugs[0].estimatedCost);
  expect(covering.estimatedYearlyCost).toBe(4800 + covering.drugs[0].estimatedCost);
  expect([covering.yearlyCost, covering.yearlyCostAtLeast]).toEqual([undefined, 4800]);
});

test('an unknown cost ranks by its estimate, and the filter keeps the plans that cover every drug', () => {
  const plans = [toPlan(first, 100), toPlan(second, 200), toPlan(third, 900)];
  const drugs = makeDrugData({ [second]: [[thinner, 'GENERIC']], [third]: [[statin, 'GENERIC']] });
  const people = [{ age: 40, drugs: [{ rxcui: statinBrand, price: 10 }] }];
  const list = (request) => ask(plans, { income: undefined, people, ...request }, { drugs });
  const names = ({ items }) => items.map(({ planName }) => planName);
  expect(names(list({ sort: 'yearlyCost' }))).toEqual([first, second, third]);
  const { picks } = ask([plans[0]], { income: undefined, people, include: ['picks'] }, { drugs });
  expect(picks).toMatchObject([{ lowest: ['netPremium', 'worstCase'] }]);
  const covering = list({ filter: { coversDrugs: true }, include: ['facets'] });
  expect(names(covering)).toEqual([third]);
  expect(covering.facets.features).toEqual([{ value: 'coversDrugs', count: 1 }]);
});

test('only the drugs of people who are quoted count, and a household has at most 30', () => {
  const people = [
    { age: 40, needsCoverage: false, drugs: [{ rxcui: thinner }] },
    { age: 40, drugs: [{ rxcui: statin }] },
  ];
  const drugs = makeDrugData({ [first]: [[statin, 'GENERIC']] });
  const { items } = ask([toPlan(first)], { income: undefined, people }, { drugs });
  expect(items).toMatchObject([{ careCost: 180, drugs: [{ person: 1, rxcui: statin }] }]);
  const many = { age: 40, drugs: Array(16).fill({ rxcui: statin }) };
  expect(findQuoteFaults({ people: [many, many] })).toEqual([
    { pointer: '/people', detail: 'must have at most 30 drugs in all' },
  ]);
});

const other = [unheardOf, 'GENERIC'];
const brand = (tier, more) => [statinBrand, tier, more];

test.each([
  ['loses-coverage', brand('BRAND'), other, 'is no longer covered in 2027.'],
  ['loses-coverage', brand('BRAND'), [statin, 'GENERIC'], 'is no longer covered in 2027. Its generic is.'],
  ['gains-coverage', other, brand('BRAND'), 'is newly covered in 2027.'],
  [
    'other-tier',
    brand('TIER-TWO'),
    brand('TIER-THREE'),
    'moves from the tier TIER-TWO to TIER-THREE in 2027.',
  ],
  [
    'new-restriction',
    brand('BRAND', { needsStepTherapy: false }),
    brand('BRAND', { needsStepTherapy: true }),
    'new restriction: step therapy.',
  ],
  // The earlier list did not say, so the restriction may not be new.
  ['none', brand('BRAND'), brand('BRAND', { needsStepTherapy: true }), undefined],
  ['unknown', undefined, other, 'is not on the 2027 drug list.'],
  ['unknown', brand('BRAND'), undefined, "Check the insurer's drug list."],
  ['none', brand('SPECIALTY-DRUGS'), brand('FIVE-SPECIALTY'), undefined],
])(
  'a renewal reports the drug change %s when its listing goes from %j to %j',
  (change, before, now, ending) => {
    const toMarket = (year) =>
      makeMarket([toPlan(first, 400, { objectId: `example.com:${first}-01:${year}` })], year);
    const toData = (row) => makeDrugData(row ? { [first]: [row] } : {});
    const renewal = renew(
      { people: [{ age: 40, drugs: [{ rxcui: statinBrand }] }] },
      `example.com:${first}:2026`,
      {
        state: 'TX',
        before: toMarket(2026),
        now: toMarket(2027),
        crosswalk: toCrosswalk(),
        drugsBefore: toData(before),
        drugsNow: toData(now),
      },
    );
    expect(renewal.drugs).toMatchObject([{ change }]);
    const note = renewal.notes.find(({ code }) => code.startsWith('drug-'));
    expect(note?.text.slice(-ending?.length)).toBe(ending);
  },
);

test('a list without a date is not a missing list', () => {
  const person = { drugs: [{ rxcui: statin }] };
  const undated = askOne([[statin, 'GENERIC']], person, { isUndated: true });
  expect(undated).toMatchObject({ hasDrugList: true, drugListDate: undefined });
  expect([askOne(undefined, person).hasDrugList, askOne(undefined, {}).hasDrugList]).toEqual([
    false,
    undefined,
  ]);
});

test.each([
  ['a deductible that is met in a few fills', 'PREFERRED-BRAND', { price: 900 }, 900],
  ['a deductible that one fill meets', 'PREFERRED-BRAND', { price: 5000 }, 2036],
  ['a deductible that lasts all year', 'PREFERRED-BRAND', { price: 150 }, undefined],
  ['a single fill', 'PREFERRED-BRAND', { price: 900, fills: 1 }, undefined],
  ['no deductible', 'SPECIALTY', { price: 9000 }, undefined],
])('calculates firstMonthCost for a drug with %s', (_, tier, more, firstMonthCost) => {
  const [drug] = askOne([[thinner, tier]], { drugs: [{ rxcui: thinner, ...more }] }).drugs;
  expect(drug.firstMonthCost).toBe(firstMonthCost);
});
