import { expect, test } from 'bun:test';
import { ask } from '../market.fixture.ts';
import { plans } from '../quote/by-income.fixture.ts';
import { canIncomeHaveChanged, findChangedIncome } from './changed-income.ts';

test.each([
  ['2027-07-01', 35_400],
  ['2027-07-15', 35_400],
  ['2027-07-16', 34_500],
  ['2027-12-31', 30_000],
])('on %s, $30,000 so far and $900 a month come to %d', (day, income) => {
  expect(findChangedIncome(30_000, 900, new Date(`${day}T12:00`))).toEqual({ income, monthlyIncome: 900 });
});

test('an income can have changed from February to December of the plan year', () => {
  const days = ['2026-12-27', '2027-01-31', '2027-02-01', '2027-12-31', '2028-02-01'];
  const answers = days.map((day) => canIncomeHaveChanged(2027, new Date(`${day}T12:00`)));
  expect(answers).toEqual([false, false, true, true, false]);
});

test.each([
  ['OH', 35_400, 900, 'medicaid', 'other-program'],
  ['OH', 35_400, 1836, 'none', 'estimated'],
  ['OH', 18_000, 3000, 'none', 'estimated'],
  ['OH', 15_000, 3000, 'medicaid', 'other-program'],
  ['TX', 35_400, 0, 'none', 'estimated'],
  ['TX', 15_000, 3000, 'none', 'income-too-low'],
  // A Basic Health Program follows the year.
  ['MN', 50_000, 2200, 'none', 'estimated'],
])('in %s, %d a year and %d a month give the program %s', (state, income, monthlyIncome, program, status) => {
  expect(ask(plans, { income, monthlyIncome }, { state })).toMatchObject({
    people: [{ program }],
    subsidy: { status },
  });
});
