/** Follows quotes/docs/develop/yearly-update.md for a made-up 2028, in the real tables. */
import { afterEach, expect, test } from 'bun:test';
import { ownCurves } from '../../files/checks/age-curve.ts';
import { checkPlan } from '../../files/checks/check-plan.ts';
import { designLaw } from '../../files/checks/design-law.ts';
import { makeVariants } from '../../files/checks/variants.fixture.ts';
import { toPlanCard } from '../../src/plan/rating/rate-card.ts';
import { careExamples } from './care/care-years.ts';
import { toCatalog } from './drugs/catalog.ts';
import { makeLists } from './drugs/drugs.fixture.ts';
import { insulinCaps } from './drugs/insulin-law.ts';
import { openLists } from './drugs/lists.ts';
import { typicalPrices } from './drugs/typical-price.ts';
import { findPeriod, periods } from './enrollment/periods.ts';
import { findActuarialValue } from './expected/actuarial-value.ts';
import { costTables, kindCount } from './expected/table.ts';
import { ask, makePlan } from './market.fixture.ts';
import { law } from './subsidy/law.ts';

/** 2028, until that year has real figures. */
const madeUpYear =
  Math.max(
    ...[law, designLaw, periods, costTables, typicalPrices, careExamples, ownCurves, insulinCaps.TX].flatMap(
      Object.keys,
    ),
  ) + 1;
const earlierYears = [2023, 2025, 2026, 2027];

const planIds = ['11111TX0010001', '22222TX0010001'];
const benefits = ['primary-care', 'generic-drugs', 'preferred-brand-drugs'].map((code) => ({
  code,
  covered: true,
  coinsurance: 0.3,
  deductibleApplies: 'first',
}));
const plans = planIds.map((id, at) => makePlan(id, 500 + at, { benefits }));
const [insulin, brand] = ['1', '2'];
const rows = [insulin, brand].map((rxcui) => [rxcui, 'PREFERRED-BRAND']);
const drugs = {
  lists: openLists(makeLists(Object.fromEntries(planIds.map((id) => [id, rows])))),
  catalog: toCatalog({
    items: [
      { name: 'SLOWLIN (Injectable)', genericName: 'insulin slow', products: [{ rxcui: insulin }] },
      { name: 'FLUXIS (Oral Pill)', genericName: 'fluxaban', products: [{ rxcui: brand }] },
    ],
  }),
};

function answer(planYear) {
  const include = ['expectedCost', 'careYears', 'picks'];
  const quote = (person) =>
    ask(plans, { people: [{ age: 40, ...person }], income: 45_000, include }, { planYear, drugs });
  // The rate at 40 is off the federal age curve.
  const [, checked] = makeVariants();
  checked.premiums[0].prices[40] += 2;
  return {
    plain: quote({}),
    care: quote({ careYear: 'low' }),
    visit: quote({ care: [{ service: 'primary-care' }] }),
    insulin: quote({ drugs: [{ rxcui: insulin, price: 300 }] }),
    brand: quote({ drugs: [{ rxcui: brand }] }),
    actuarialValue: findActuarialValue(toPlanCard(plans[0]), planYear),
    findings: checkPlan([{ ...checked, planYear }]).map(({ code }) => code),
    period: findPeriod('TX', planYear),
  };
}

const { prices, years } = careExamples[2024];
/** Each entry: a table, its made-up figures, and the part of the answer that they must change. */
const additions = {
  'the tax credit': [law, law[2027], ({ plain }) => plain.subsidy.credit],
  'limits on designs': [
    designLaw,
    { ...designLaw[2027], maximums: { ...designLaw[2027].maximums, standard: 1000 } },
    ({ findings }) => findings,
  ],
  'age curves': [ownCurves, { allMarkets: ['TX'], smallGroupOnly: [] }, ({ findings }) => findings],
  'open enrollment': [
    periods,
    { US: { firstDay: '2027-11-01', lastDay: '2027-12-15' } },
    ({ period }) => period,
  ],
  'an insulin cap': [
    insulinCaps.TX,
    [10, 'prescription', 'all', 'Made up'],
    ({ insulin }) => insulin.items[0].careCost,
  ],
  'the repeal of an insulin cap': [insulinCaps.TX, undefined, ({ insulin }) => insulin.items[0].careCost],
  'typical drug prices': [
    typicalPrices,
    { generic: 20_00, brand: 900_00, specialty: 7_000_00 },
    ({ brand }) => brand.items[0].drugs[0].estimatedCost,
  ],
  'prices in the expected cost': [
    costTables,
    { ...costTables[2026], priceYear: madeUpYear },
    ({ plain }) => plain.items[0].expectedCareCost,
  ],
  'chances in the expected cost': [
    costTables,
    { ...costTables[2026], cumulativeShares: costTables[2026].cumulativeShares.map((share) => share / 2) },
    ({ plain }) => plain.items[0].expectedCareCost,
  ],
  'default prices': [
    careExamples,
    { years, prices: { ...prices, 'primary-care': 150 } },
    ({ visit }) => visit.items[0].careCost,
  ],
  'named years of care': [
    careExamples,
    { prices, years: { ...years, low: [{ service: 'primary-care', count: 3 }] } },
    ({ care }) => care.items[0].careCost,
  ],
};

afterEach(() => {
  for (const [table] of Object.values(additions)) delete table[madeUpYear];
});

test.each(Object.entries(additions))(
  'adding %s for a new year changes no earlier answer',
  (_, [table, figures, read]) => {
    const [before, earlier] = [read(answer(madeUpYear)), earlierYears.map(answer)];
    table[madeUpYear] = figures;
    expect(earlierYears.map(answer)).toEqual(earlier);
    expect(read(answer(madeUpYear))).not.toEqual(before);
  },
);

test('every table of the expected cost has a figure for each kind of year', () => {
  for (const { cumulativeShares, careByService } of Object.values(costTables)) {
    const columns = Object.values(careByService).flatMap(({ spending, prices }) => [spending, prices]);
    for (const column of [cumulativeShares, ...columns]) expect(column).toHaveLength(kindCount - 1);
  }
});
