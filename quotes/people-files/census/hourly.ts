/** Who is paid by the hour. Payroll systems also calculate a rate for salaried employees and a salary for hourly ones. */
import { readYesNo, saysNothing } from '../../../files/sheets/cells.ts';
import { american, type Notation } from '../../../files/sheets/notation.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { toBase } from './columns.ts';
import { readExempt, readPay, readPayType } from './values.ts';
import { toTopic } from './vocabulary/phrases.ts';
import type { WrittenColumn } from './written-column.ts';

export const maxHourlyPay = 500;

const hourly = toTopic('h, hr, hrly, hour*');
const salaried = toTopic('salar*');
const rateColumns = ['hourlyPay', 'pay'] as const;
const salaryColumns = ['yearlyPay', 'monthlyPay', 'pay'] as const;

/** Returns undefined if no cell says so. A salary counts even for someone who is not exempt from overtime pay. */
function readIsHourly(names: readonly string[], read: (column: string) => string): boolean | undefined {
  const kinds = names
    .filter((name) => ['payType', 'payFrequency', 'status', 'exempt'].includes(toBase(name)))
    .map(read);
  if (kinds.some(hourly.isIn)) return true;
  const type = readPayType(read('payType'));
  if (kinds.some(salaried.isIn) || type === 'salary' || typeof type === 'number') return false;
  const isExempt = kinds.map(readExempt).find((each) => each !== undefined) ?? readYesNo(read('exempt'));
  return isExempt === undefined ? undefined : !isExempt;
}

/** A blank is 0. An unreadable amount is not, so that it is reported if it is needed. */
const toAmount = (text: string, notation: Notation): number =>
  text === '' ? 0 : (readPay(text, notation)?.amount ?? Number.NaN);

function findAmounts(readAmount: (column: string) => number) {
  const rate = rateColumns.find(
    (name) => readAmount(name) !== 0 && (name !== 'pay' || readAmount(name) <= maxHourlyPay),
  );
  return { rate, salary: salaryColumns.find((name) => name !== rate && readAmount(name) !== 0) };
}

/** What `choosePay` needs to know about the whole table. */
export interface PayColumns {
  readonly named: ReadonlyMap<string, WrittenColumn>;
  readonly hasAllRates: boolean;
}

/** Returns the column with an employee's pay, and what the file says about its kind. */
export function choosePay(row: Row, { named, hasAllRates }: PayColumns) {
  const isHourly = readIsHourly([...named.keys()], (column) => row.text(column));
  const { rate, salary } = findAmounts((column) =>
    saysNothing(row.text(column)) ? 0 : (row.read(column, toAmount) ?? 0),
  );
  const column = (isHourly ?? !hasAllRates) ? (rate ?? salary) : (salary ?? rate);
  return { column, isHourly, rate, salary };
}

/** Whether everyone with a salary also has a rate. If only some have one, they are the hourly employees. */
export function haveAllRates(columns: PayColumns['named']): boolean {
  const [{ texts = [] } = {}] = columns.values();
  return texts.every((_, at) => {
    const read = (name: string) => columns.get(name)?.texts[at] ?? '';
    const { rate, salary } = findAmounts((name) =>
      saysNothing(read(name)) ? 0 : toAmount(read(name), american),
    );
    // A row without a date of birth may be a total.
    return rate !== undefined || salary === undefined || read('birth') + read('age') === '';
  });
}
