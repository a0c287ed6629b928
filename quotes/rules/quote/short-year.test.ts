import { expect, test } from 'bun:test';
import { makeDrugData, statin } from '../drugs/drugs.fixture.ts';
import { findQuoteCalendar } from '../enrollment/quote-calendar.ts';
import { toYearCosts } from '../expected/year-costs.ts';
import { ask, makePlan } from '../market.fixture.ts';
import { conclude } from '../renewal/conclusion.ts';
import { describeConclusion } from '../renewal/conclusion-words.ts';
import { askRenewal, plan } from '../renewal/renewal.fixture.ts';

const id = '11111TX0010001';
const benefits = [
  ...['preventive-care', 'primary-care', 'laboratory', 'x-ray', 'generic-drugs'].map((code) => ({
    code,
    covered: true,
    deductibleApplies: 'no',
    copay: 10,
  })),
  ...['hospital-stay', 'childbirth'].map((code) => ({
    code,
    covered: true,
    deductibleApplies: 'first',
    coinsurance: 0.2,
  })),
];
const drugs = makeDrugData({ [id]: [[statin, 'GENERIC']] });
const quoteFrom = (day, person = {}, more = {}) =>
  ask(
    [makePlan(id, 400, { benefits })],
    {
      income: undefined,
      effectiveDate: `2027-${day}`,
      people: [{ age: 40, ...person }],
      include: ['expectedCost'],
      ...more,
    },
    { drugs },
  );

test.each([
  ['01-01', 12, undefined],
  ['02-01', 11, 11],
  ['07-15', 6, 6],
  ['12-31', 1, 1],
])('coverage from %s has %d premiums, and the whole out-of-pocket maximum', (day, months, ofItem) => {
  const quote = quoteFrom(day);
  const [item] = quote.items;
  expect([quote.months, item.months]).toEqual([months, ofItem]);
  expect(item).toMatchObject({
    yearlyCost: months * 400,
    worstCase: months * 400 + 9000,
    expectedYearlyCost: months * 400 + item.expectedCareCost,
  });
  expect(toYearCosts(item).premiums).toBe(months * 400);
  expect(Math.abs(toYearCosts(item).expected - item.expectedYearlyCost)).toBeLessThanOrEqual(5);
});

test('a small-group plan lasts 12 months from any start', () => {
  expect(quoteFrom('07-01', {}, { market: 'small-group' }).months).toBe(12);
});

test.each([
  ['half of the visits', { care: [{ service: 'primary-care', count: 5 }] }, 25],
  ['half of the fills', { drugs: [{ rxcui: statin }] }, 60],
  ['half of a preset year', { careYear: 'low' }, 15],
  ['a named stay, with the whole deductible', { care: [{ service: 'hospital-stay', price: 7000 }] }, 3000],
  ['no care that has a count of 0', { care: [{ service: 'primary-care', count: 0 }] }, 0],
  ['all of a birth', { careYear: 'birth' }, 230 + 2000 + 0.2 * 9070],
])('the cost of care for six months of coverage includes %s', (_, person, careCost) => {
  expect(quoteFrom('07-01', person).items[0]).toMatchObject({ careCost, yearlyCost: 2400 + careCost });
});

test('the cost of a prorated visit is rounded to whole cents', () => {
  const { careCostParts } = quoteFrom('06-01', {
    care: [{ service: 'hospital-stay', count: 2, price: 333.33 }],
  }).items[0];
  expect(careCostParts.deductible).toBe(388.89);
});

test('the expected care shrinks with the months, but its chances stay', () => {
  const free = makePlan(id, 400, {
    benefits: [],
    planCostShares: { deductible: 1e6, outOfPocketLimit: 1e6 },
  });
  const care = [{ service: 'primary-care', count: 24 }];
  for (const person of [{ age: 30 }, { age: 30, care }]) {
    const [whole, half] = ['01', '07'].map(
      (month) =>
        ask([free], { effectiveDate: `2027-${month}-01`, people: [person], include: ['expectedCost'] })
          .items[0].expectedCareCost,
    );
    expect(Math.abs(half - whole / 2)).toBeLessThan(1);
  }
});

test('a late start favors the plan with the lower deductible', () => {
  const plans = [
    makePlan('low premium', 300, { planCostShares: { deductible: 2000, outOfPocketLimit: 5000 } }),
    makePlan('low deductible', 600, { planCostShares: { deductible: 0, outOfPocketLimit: 2000 } }),
  ];
  const findFirst = (effectiveDate, sort) =>
    ask(plans, { income: undefined, effectiveDate, sort, limit: 1, people: [{ age: 40, isPregnant: true }] })
      .items[0].planName;
  for (const sort of ['expectedYearlyCost', 'worstCase'])
    expect(['2027-01-01', '2027-10-01'].map((day) => findFirst(day, sort))).toEqual([
      'low premium',
      'low deductible',
    ]);
});

test('a renewal compares both plans over the same months', () => {
  const renewFrom = (effectiveDate) => {
    const { request, quote } = askRenewal([plan('A1', 560), plan('B1', 520)], { effectiveDate });
    return [quote.renewal.alternatives[0].yearlySaving, conclude(request, quote).kind];
  };
  expect(renewFrom('2027-02-01')).toEqual([440, 'switch']);
  expect(renewFrom('2027-10-01')).toEqual([120, 'stay']);
});

test('a saving in care names the months', () => {
  const better = { planCostShares: { deductible: 0, outOfPocketLimit: 500 } };
  const { request, quote } = askRenewal([plan('A1', 560), plan('B1', 560, better)], {
    effectiveDate: '2027-02-01',
  });
  expect(
    describeConclusion(conclude(request, quote), quote, findQuoteCalendar('2026-12-27', request, quote))
      .title,
  ).toMatch(/^Switching saves about \$[\d,]+ for February to December, counting care\.$/);
});
