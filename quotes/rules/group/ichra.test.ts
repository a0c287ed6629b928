import { expect, test } from 'bun:test';
import { law } from '../subsidy/law.ts';
import { checkIchra } from './ichra.ts';

test('gives the results of 26 CFR 1.36B-2(c)(5)(ix), examples 1 and 2', () => {
  const check = (allowance) =>
    checkIchra({ affordability: 978 }, { income: 28000_00, lowestSilver: 500_00, allowance });
  expect(check(200_00)).toMatchObject({ employeeShare: 300_00, limit: 228_20, isAffordable: false });
  expect(check(300_00)).toMatchObject({ employeeShare: 200_00, isAffordable: true });
});

test('the minimum allowance is affordable, and a cent less is not', () => {
  const check = (income, allowance) => checkIchra(law[2026], { income, lowestSilver: 586_21, allowance });
  expect(check(40000_00, 254_21)).toMatchObject({
    limit: 332_00,
    minimumAllowance: 254_21,
    isAffordable: true,
  });
  expect(check(40000_00, 254_20).isAffordable).toBe(false);
  expect(check(31200_00, 283_33)).toMatchObject({ limit: 258_96, isAffordable: false });
});
