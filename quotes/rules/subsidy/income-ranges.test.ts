import { expect, test } from 'bun:test';
import { county, makeMarket, makePlan } from '../market.fixture.ts';
import { listIncomeRanges, toAssess } from './income-ranges.ts';
import { law } from './law.ts';

test('finds a narrow income range between two ranges with the same program', () => {
  // She keeps her plan only while she has a credit, and has Medicaid on both sides of that.
  const states = { ...law[2027].states, basicHealth: { DC: [{ limit: 390 }] } };
  const request = { people: [{ age: 30, isPregnant: true }], currentPlan: 'example.com:A:2026' };
  const market = makeMarket([makePlan('A', 900)]);
  const assess = toAssess(request, market, { county }, 'DC', { 2027: { ...law[2027], states } });
  expect(listIncomeRanges(assess).map(({ from }) => [from, ...assess(from).programs])).toEqual([
    [0, 'medicaid'],
    [62_245, 'none'],
    [63_841, 'medicaid'],
    [70_114, 'none'],
  ]);
});

test('the coverage gap of a parent starts above the limit for parents', () => {
  const request = { people: [{ age: 34 }, { age: 8 }, { age: 5 }] };
  const assess = toAssess(request, makeMarket([makePlan('A', 900)]), { county }, 'SC', law);
  const ranges = listIncomeRanges(assess).slice(0, 3);
  expect(ranges.map(({ from }) => [from, assess(from).programs[0], assess(from).credit.status])).toEqual([
    [0, 'medicaid', 'other-program'],
    [18_305, 'none', 'income-too-low'],
    [27_320, 'none', 'estimated'],
  ]);
});
