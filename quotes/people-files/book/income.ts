/** Reads a client's yearly household income. Unlike an employee's pay, it may be 0, and is never given by the hour. */

import { american } from '../../../files/sheets/notation.ts';
import type { Row } from '../../../files/sheets/row.ts';
import type { CensusTable } from '../census/census-table.ts';
import { readHeaderUnit, readUnitCell } from '../census/offer-cells.ts';
import { hoursPerYear, readPay } from '../census/values.ts';
import { minLikelyYearly } from './client.ts';

const columnUnits = { income: 1, yearlyPay: 1, monthlyPay: 12, pay: 1, previousIncome: 1 };
type IncomeColumn = keyof typeof columnUnits;

/** In the order in which they count. */
export const incomeColumns = ['income', 'yearlyPay', 'monthlyPay', 'pay'] as const;

/** Less than this is more likely in thousands. */
const minYearly = 1_000;

/** Returns the header of a column that states no unit, and whose amounts are mostly too low for a year. */
export function findDoubtfulIncome({ named, rows }: CensusTable): string | undefined {
  const column = named.get('income') ?? named.get('pay');
  if (column === undefined || named.has('payType') || named.has('payFrequency')) return undefined;
  if (/year|annual|month|week|quarter/i.test(column.wording)) return undefined;
  const amounts = column.values.flatMap((text) => {
    const { amount = 0, timesPerYear } = readPay(text, rows[0]?.notation ?? american) ?? {};
    return amount > 0 && timesPerYear === undefined ? amount : [];
  });
  return amounts.filter((amount) => amount < minLikelyYearly).length > amounts.length / 2
    ? column.header
    : undefined;
}

export function readIncome(row: Row, { named }: CensusTable, column: IncomeColumn): number | undefined {
  const pay = row.read(column, readPay);
  if (pay === undefined || pay.amount === 0) return pay?.amount;
  const statesUnit = column === 'yearlyPay' || column === 'monthlyPay';
  const times =
    pay.timesPerYear ??
    readHeaderUnit(row, named, column) ??
    (statesUnit ? undefined : (readUnitCell(row, 'payType') ?? readUnitCell(row, 'payFrequency'))) ??
    columnUnits[column];
  if (typeof times === 'number' && times !== hoursPerYear && pay.amount * times >= minYearly)
    return Math.round(pay.amount * times * 100) / 100;
  if (times !== 'unclear')
    row.unreadable(column, 'is not a yearly income: write it as 38000/year or 3200/month');
  return undefined;
}
