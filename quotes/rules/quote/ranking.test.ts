import { expect, test } from 'bun:test';
import { askRenewal, plan } from '../renewal/renewal.fixture.ts';

const bronze = (name, rate, deductible, outOfPocketLimit) =>
  plan(name, rate, { metalLevel: 'Bronze', planCostShares: { deductible, outOfPocketLimit } });
const silvers = [plan('C1', 900), plan('C2', 910)];
const pick = (plans, income, include = ['picks', 'expectedCost']) =>
  askRenewal(plans, {
    currentPlan: undefined,
    income,
    include,
    people: [{ age: 27, pastUse: 'low' }],
  }).quote.picks.map(({ item, lowest, isReducedSilver }) => [
    item.planName,
    item.variant,
    lowest.length,
    isReducedSilver,
  ]);
const bronzes = [bronze('A1', 300, 2000, 9000), bronze('A2', 300, 3000, 8000), bronze('B1', 300, 4000, 9000)];

test('the best Silver 87 takes the place of the third pick', () => {
  expect(pick([...bronzes, ...silvers], 31_000)).toEqual([
    ['A2', '01', 1, undefined],
    ['A1', '01', 1, undefined],
    ['C1', '05', 0, true],
  ]);
});

test('a Silver 94 that wins by itself is picked once', () => {
  expect(pick(silvers, 20_000)).toEqual([['C1', '06', 2, true]]);
});

test('no pick is reserved for a Silver 73 plan', () => {
  expect(pick([...bronzes, ...silvers], 38_000).map(([name]) => name)).toEqual(['A2', 'A1', 'B1']);
});

test('picks without expected costs have the best Silver 87, too', () => {
  expect(pick([bronze('A1', 300, 0, 1000), ...silvers], 31_000, ['picks'])).toEqual([
    ['A1', '01', 3, undefined],
    ['C1', '05', 0, true],
  ]);
});
