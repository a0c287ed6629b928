/** Reads what an ICHRA needs to know about an employee: the place, the income and perhaps an allowance. */
import { groupBy } from '../../lib/group-by.ts';
import { counties } from '../../places/counties.ts';
import { toState } from '../../plan/states.ts';
import type { GroupEmployee } from '../../plan/types.ts';
import { readAmount, readCounty, saysNothing } from '../sheets/cells.ts';
import { squash } from '../sheets/header.ts';
import type { Row } from '../sheets/row.ts';
import { hoursPerYear, readLongZipCode, readPay, readPayUnit } from './values.ts';

/** The header's text for each column. */
type Titles = ReadonlyMap<string, string>;

/** Pay without a unit is hourly below the first, and yearly from the second: hardly a month's pay is so high. */
const unlabeledPay = { maxHourly: 100, minYearly: 15_000 };
const maxHourlyPay = 500;
const minYearlyPay = 1_000;
/** A yearly salary that is taken for a paycheck comes out higher than this. */
const maxConvertedPay = 400_000;

const roundToCent = (dollars: number): number => Math.round(dollars * 100) / 100;

export function readOfferCells(row: Row, titles: Titles): Omit<GroupEmployee, 'people'> {
  const zipCode = row.read('zipCode', readLongZipCode);
  const county = readCountyCell(row, zipCode !== undefined);
  if ((zipCode ?? county) === undefined) row.unreadable(row.has('zipCode') ? 'zipCode' : 'county');
  const income = readIncome(row, titles);
  const allowance = readAllowance(row, titles);
  return {
    ...(zipCode !== undefined && { zipCode }),
    ...(county !== undefined && { county }),
    ...(income !== undefined && { income: roundToCent(income) }),
    ...(allowance !== undefined && { allowance: roundToCent(allowance) }),
  };
}

const toCountyKey = (name: string): string => squash(name.replace(/ (?:county|parish|borough)$/i, ''));

const countiesByName = groupBy(counties.values(), ({ name }) => toCountyKey(name.slice(0, -', TX'.length)));

function readCountyCell(row: Row, hasZipCode: boolean): string | undefined {
  const text = row.text('county');
  if (saysNothing(text) || /\d/.test(text)) return row.read('county', readCounty);
  const [name = '', state = row.text('state')] = text.split(',');
  const named = countiesByName.get(toCountyKey(name)) ?? [];
  const [only, other] = named.filter((each) => state === '' || each.state === toState(state));
  if (only !== undefined && other === undefined) return only.county;
  if (!hasZipCode) row.unreadable('county', 'is not one known county: add the state or a ZIP code');
  return undefined;
}

/** Returns how many of the unit in a title such as `Pay (weekly)` are in a year. Reports a remark that may be a unit. */
function readTitleUnit(row: Row, titles: Titles, column: string): number | undefined {
  const [, remark = ''] = /\(([^()]*)\)/.exec(titles.get(column) ?? '') ?? [];
  const unit = readPayUnit(remark);
  if (unit === undefined && !/^(?:|usd|dollars|gross|base|optional|required|if[a-z]+)$/.test(squash(remark)))
    row.unreadable(column, `may be in another unit: remove "(${remark})" from the header`);
  return unit;
}

function readAllowance(row: Row, titles: Titles): number | undefined {
  const amount = row.read('allowance', readAmount);
  return amount && (amount * (readTitleUnit(row, titles, 'allowance') ?? 12)) / 12;
}

const columnUnits = { income: 1, hourlyPay: hoursPerYear, yearlyPay: 1, monthlyPay: 12, pay: undefined };

function readIncome(row: Row, titles: Titles): number | undefined {
  // Payroll systems also calculate an hourly rate for salaried employees and a yearly pay for hourly ones, or write 0.
  const order =
    readPayUnit(row.text('payType')) === hoursPerYear
      ? (['income', 'hourlyPay', 'pay', 'yearlyPay', 'monthlyPay'] as const)
      : (['income', 'yearlyPay', 'monthlyPay', 'pay', 'hourlyPay'] as const);
  for (const column of order) {
    const { kind, value } = row.cell(column, readPay);
    if (kind === 'unreadable') return undefined;
    if (value === undefined || value.amount === 0) continue;
    const { amount, timesPerYear } = value;
    const times =
      timesPerYear ?? readTitleUnit(row, titles, column) ?? columnUnits[column] ?? findPayUnit(row, amount);
    if (times !== undefined && isPlausible(amount, times)) return amount * times;
    row.unreadable(column, 'could be for an hour, a paycheck or a year: write it as 20/hour or 52000/year');
    return undefined;
  }
  return undefined;
}

function isPlausible(amount: number, timesPerYear: number): boolean {
  if (amount * timesPerYear < minYearlyPay) return false;
  if (timesPerYear === hoursPerYear) return amount <= maxHourlyPay;
  return timesPerYear === 1 || amount * timesPerYear <= maxConvertedPay;
}

function findPayUnit(row: Row, amount: number): number | undefined {
  const type = row.text('payType');
  const stated = readPayUnit(type);
  if (stated !== undefined) return stated;
  // A frequency says how often people are paid, which need not be what the amount is for.
  const frequency = readPayUnit(row.text('payFrequency'));
  if (amount >= unlabeledPay.minYearly) return frequency === 12 ? undefined : 1;
  if (amount > maxHourlyPay) return frequency;
  return amount < unlabeledPay.maxHourly && !/^s/i.test(type) ? hoursPerYear : undefined;
}
