/** Reads what an ICHRA needs to know about an employee: the place, the income and perhaps an allowance. */

import { readAmount, readCounty, saysNothing } from '../../../files/sheets/cells.ts';
import { squash } from '../../../files/sheets/header.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { counties } from '../../../src/plan/places/counties.ts';
import { toState } from '../../../src/plan/states.ts';
import type { GroupEmployee } from '../../../src/plan/types.ts';
import { choosePay, maxHourlyPay, type PayColumns } from './hourly.ts';
import { findUnitWords, unlabeledPay } from './pay-units.ts';
import { hoursPerYear, readLongZipCode, readPay, readPayType, readPayUnit } from './values.ts';
import { isOneOf, toTopic } from './vocabulary/phrases.ts';

type Columns = PayColumns['named'];

const minYearlyPay = 1_000;
/** Above this, the amount was probably a yearly salary and not a paycheck. */
const maxConvertedPay = 400_000;

const isNoUnit = isOneOf('usd, dollars, gross, base, magi, optional, required, if*, 20*');
const days = toTopic('day, daily, diem');

const roundToCent = (dollars: number): number => Math.round(dollars * 100) / 100;

export function readOfferCells(row: Row, table: PayColumns): Omit<GroupEmployee, 'people'> {
  const home = readHome(row);
  const income = readIncome(row, table);
  const allowance = readAllowance(row, table.named);
  return {
    ...home,
    ...(income !== undefined && { income: roundToCent(income) }),
    ...(allowance !== undefined && { allowance: roundToCent(allowance) }),
  };
}

export function readHome(row: Row): { zipCode?: string; county?: string } {
  const zipCode = row.read('zipCode', readLongZipCode);
  const county = readCountyCell(row, zipCode !== undefined);
  if ((zipCode ?? county) === undefined) row.unreadable(row.has('zipCode') ? 'zipCode' : 'county');
  return { ...(zipCode !== undefined && { zipCode }), ...(county !== undefined && { county }) };
}

const toCountyKey = (name: string): string => squash(name.replace(/ (?:county|parish|borough)$/i, ''));

const countiesByName = groupBy(counties.values(), ({ name }) => toCountyKey(name.slice(0, -', TX'.length)));

function readCountyCell(row: Row, hasZipCode: boolean): string | undefined {
  const text = row.text('county');
  if (saysNothing(text) || /\d/.test(text)) return row.read('county', readCounty);
  const [name = '', state = row.text('state')] = text.split(',');
  const named = countiesByName.get(toCountyKey(name)) ?? [];
  const code = toState(state);
  const [only, other] = named.filter((each) => state === '' || each.state === code);
  if (only !== undefined && other === undefined) return only.county;
  if (!hasZipCode) row.unreadable('county', 'is not one known county: add the state or a ZIP code');
  return undefined;
}

/**
 * Returns how many of the unit in a header such as `Pay (weekly)` or `Weekly pay` are in a year. Reports a remark that
 * may be a unit, and returns `unclear` then.
 */
export function readHeaderUnit(row: Row, columns: Columns, column: string): number | 'unclear' | undefined {
  const { wording = '' } = columns.get(column) ?? {};
  const remark = findUnitWords(wording);
  const unit = readPayUnit(remark);
  if (unit !== undefined || squash(remark) === '' || isNoUnit(remark)) return unit;
  row.unreadable(column, `may be in another unit, "${remark}": say what the column means`);
  return 'unclear';
}

function readAllowance(row: Row, columns: Columns): number | undefined {
  const amount = row.read('allowance', readAmount);
  if (!amount) return amount;
  const unit = readHeaderUnit(row, columns, 'allowance') ?? 12;
  return unit === 'unclear' ? undefined : (amount * unit) / 12;
}

const columnUnits = { income: 1, hourlyPay: hoursPerYear, yearlyPay: 1, monthlyPay: 12, pay: undefined };

function readIncome(row: Row, table: PayColumns): number | undefined {
  const { kind, value: income } = row.cell('income', readPay);
  if (kind === 'unreadable') return undefined;
  const column = income?.amount ? 'income' : choosePay(row, table).column;
  const { amount, timesPerYear } = (column && row.read(column, readPay)) ?? {};
  if (column === undefined || amount === undefined) return undefined;
  const times =
    timesPerYear ??
    readHeaderUnit(row, table.named, column) ??
    columnUnits[column] ??
    findPayUnit(row, amount);
  if (times === 'unclear') return undefined;
  if (times !== undefined && isPlausible(amount, times) && !contradictsUnit(row, column, amount))
    return amount * times;
  row.unreadable(column, 'could be for an hour, a paycheck or a year: write it as 20/hour or 52000/year');
  return undefined;
}

/** Without a column for a rate, `Pay per` describes the one amount that the row has. */
function contradictsUnit(row: Row, column: string, amount: number): boolean {
  if (!row.isBlank('pay') || row.isBlank('payType')) return false;
  const unit = readPayType(row.text('payType'));
  // A salaried employee's rate was calculated for other hours than 130 a month.
  if (column === 'hourlyPay')
    return unit === undefined ? days.isIn(row.text('payType')) : unit !== hoursPerYear && unit !== 'unstated';
  return (
    column === 'yearlyPay' &&
    typeof unit === 'number' &&
    unit !== 1 &&
    unit !== hoursPerYear &&
    amount < unlabeledPay.minYearly
  );
}

function isPlausible(amount: number, timesPerYear: number): boolean {
  if (amount * timesPerYear < minYearlyPay) return false;
  if (timesPerYear === hoursPerYear) return amount <= maxHourlyPay;
  return timesPerYear === 1 || amount * timesPerYear <= maxConvertedPay;
}

/** Reads a column with the unit of pay. A day has no fixed share of a year. */
export function readUnitCell(row: Row, column: 'payType' | 'payFrequency') {
  const text = row.text(column);
  const unit = readPayType(text);
  if (unit !== undefined || saysNothing(text)) return unit;
  row.unreadable(
    column,
    'does not say how much is paid in a year: give the pay per hour, week, month or year',
  );
  return 'unclear';
}

/** The amount decides only where no cell states a unit that it could have. */
function findPayUnit(row: Row, amount: number): number | 'unclear' | undefined {
  const type = readUnitCell(row, 'payType');
  if (type === 'unclear' || typeof type === 'number') return type;
  const frequency = readUnitCell(row, 'payFrequency');
  if (frequency === 'unclear' || frequency === 1 || frequency === hoursPerYear) return frequency;
  const isHourly = amount < unlabeledPay.maxHourly && type !== 'salary' && frequency !== 'salary';
  const bySize = amount >= unlabeledPay.minYearly ? 1 : isHourly ? hoursPerYear : undefined;
  if (typeof frequency !== 'number') return bySize;
  // A frequency says how often people are paid, which need not be what the amount is for.
  if (bySize === undefined) return amount > maxHourlyPay ? frequency : undefined;
  return isPlausible(amount, frequency) || (bySize === 1 && frequency <= 12) ? undefined : bySize;
}
