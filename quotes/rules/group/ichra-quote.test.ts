import { expect, test } from 'bun:test';
import { county, makeMarket, makePlan } from '../market.fixture.ts';
import { testEmployee } from './ichra-quote.ts';

const toHome = (market, name = 'Harris County, TX') => ({ market, name, state: 'TX', isAssumed: false });
const market = makeMarket(
  [
    makePlan('Lowest', 586.21, { ehbShare: 0.9, rates: { tobaccoPrices: { 0: 900 } } }),
    makePlan('Lowest EHB premium', 590, { ehbShare: 0.5 }),
    makePlan('No EHB share', 600, { ehbShare: undefined }),
    makePlan('Off-exchange', 100, { variant: '00' }),
    makePlan('Bronze', 100, { metalLevel: 'Bronze' }),
    makePlan('Group', 100, { market: 'SHOP (Small Group)' }),
  ],
  2026,
);
const check = (row, homes = [toHome(market)]) =>
  testEmployee({ allowance: 283.33 }, { income: 40_000, ...row }, { age: 40, usesTobacco: true }, homes);

test('tests the full premium of the lowest silver plan on the exchange, without tobacco', () => {
  expect(check({})).toMatchObject({
    lowestSilver: 586.21,
    plan: { planName: 'Lowest' },
    employeeCost: 302.88,
    affordableCost: 332,
    isAffordable: true,
    minimumAllowance: 254.21,
  });
  expect(check({ income: 31_200 })).toMatchObject({ affordableCost: 258.96, isAffordable: false });
  expect(check({ allowance: 254.2 }).isAffordable).toBe(false);
});

test.each([
  ['undeclared-market', { declared: undefined }],
  ['missing-plan', { declared: { ...market.declared, missing: { silver: ['gone'], dental: [] } } }],
  ['unknown-year', { planYear: 2040 }],
  [
    'needs-zip-code',
    makeMarket([makePlan('Local', 1, { rates: { counties: [], zipCodes: { [county]: ['77004'] } } })]),
  ],
])('gives no verdict: %s', (code, changes) => {
  const result = check({}, [toHome({ ...market, ...changes })]);
  expect([result.error.code, result.isAffordable]).toEqual([code, undefined]);
});

test('gives the premium, but no verdict, without an income', () => {
  expect(check({ income: undefined })).toMatchObject({ lowestSilver: 586.21, error: { code: 'no-income' } });
});

test('asks for the county only if the counties of a ZIP code differ in their premium', () => {
  const inBoth = (price) =>
    check({}, [toHome(market), toHome(makeMarket([makePlan('A', price)], 2026), 'Other')]);
  expect(inBoth(586.21)).toMatchObject({ countyName: 'Harris County, TX or Other', isAffordable: true });
  expect(inBoth(500).error.code).toBe('needs-county');
});
