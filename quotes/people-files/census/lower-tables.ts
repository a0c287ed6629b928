/**
 * Judges what follows a row that looks like another header. It may be a legend, a summary, more people under the same
 * columns in other words, or a second table, whose people would be misread under the first header.
 */
import type { Header } from '../../../files/sheets/header.ts';
import { mayBeHeader, toSecondTableError } from '../../../files/sheets/joined-tables.ts';
import { american } from '../../../files/sheets/notation.ts';
import { type TableRow, textOf } from '../../../files/sheets/row.ts';
import { squash } from '../../../files/sheets/squash.ts';
import { toBase, toColumn } from './columns.ts';
import { createDayReader, splitDates } from './dates.ts';
import { isBirthOrAge } from './header-rows.ts';
import { findUnitWords, unlabeledPay } from './pay-units.ts';
import { readPay } from './values.ts';
import { isOneOf } from './vocabulary/phrases.ts';

/** The meaning of each column, if it is known. */
type Names = readonly (string | undefined)[];

interface LowerTable {
  readonly header: TableRow;
  readonly names: Names;
  /** The positions of the columns to which the first header gives another meaning. */
  readonly differing: readonly number[];
  readonly rows: TableRow[];
}

const nameColumns = ['name', 'firstName', 'lastName'];
const personalColumns = [...nameColumns, 'id', 'familyId', 'ssn', 'relationship', 'birth'];
const isPersonal = (name = '') => personalColumns.includes(toBase(name));
const isStatistic = isOneOf(
  'average*, avg, median, minimum, maximum, lowest, highest, youngest, oldest, [grand] total/totals',
);
const isStatisticOrName = isOneOf('min, max, sum, mean, count');
const maxAge = 120;

/**
 * Returns the rows of summaries, such as `Average,39,64000`, which must not be taken for people.
 *
 * @param day on which ages count
 * @throws {ExplainedError} at the header of a second table
 */
export function checkLowerTables(rows: readonly TableRow[], header: Header, day: string): TableRow[] {
  const firstNames = header.texts.map(toColumn);
  return splitLowerTables(rows, header).flatMap((table) => {
    const hasPersonalColumn = table.names.some(isPersonal);
    const isSummary = ({ cells }: TableRow) => {
      const label = cells.map(textOf).find(Boolean) ?? '';
      return isStatistic(label) || (!hasPersonalColumn && isStatisticOrName(label));
    };
    // Without a personal column, rows may be about groups, such as departments. They do harm only if the first header
    // makes people of them, and are otherwise reported as unreadable.
    const isPerson = (row: TableRow) =>
      hasAge(row, firstNames, day) || (hasPersonalColumn && hasAge(row, table.names, day));
    const people = table.rows.filter((row) => !isSummary(row) && isPerson(row));
    const isSameColumn = (at: number) =>
      isReworded(
        [header.texts[at] ?? '', textOf(table.header.cells[at])],
        people.map(({ cells }) => textOf(cells[at])),
      );
    const mayBeGroups = !hasPersonalColumn && firstNames.some(isPersonal);
    if (people.length > 0 && (mayBeGroups || !table.differing.every(isSameColumn)))
      throw toSecondTableError(table.header.place);
    return table.rows.filter(isSummary);
  });
}

/** Begins a table at each row that names a date of birth or an age, and gives some column another meaning. */
function splitLowerTables(rows: readonly TableRow[], header: Header): LowerTable[] {
  const tables: LowerTable[] = [];
  for (const row of rows) {
    const names = mayBeHeader(row.cells) ? row.cells.map((cell) => toColumn(textOf(cell))) : [];
    const differing = header.texts.flatMap((text, at) =>
      text !== '' && names[at] !== undefined && names[at] !== toColumn(text) ? at : [],
    );
    const isHeader = names.some(isBirthOrAge) && names.filter(Boolean).length >= 2 && differing.length > 0;
    if (isHeader) tables.push({ header: row, names, differing, rows: [] });
    else tables.at(-1)?.rows.push(row);
  }
  return tables;
}

/** Whether a row has an age or a date of birth in a column for one. A client's cell may list a whole household's. */
function hasAge({ cells }: TableRow, names: Names, day: string): boolean {
  return names.some((name = '', at) => {
    if (!isBirthOrAge(name)) return false;
    const text = textOf(cells[at]);
    if (toBase(name) === 'age') return Number.parseFloat(text) <= maxAge;
    const dates = splitDates(text);
    const readDays = createDayReader(dates, '');
    return dates.some((date) => readDays(date, day).some((born) => born <= day));
  });
}

/** Whether two headers with different meanings, such as `Annual Salary` and `Salary`, say the same of these values. */
function isReworded(headers: readonly string[], values: readonly string[]): boolean {
  const names = headers.map(toColumn);
  if (names.includes('name')) return names.every((name) => name === undefined || nameColumns.includes(name));
  // A pay of 0 is the same in every unit.
  const amounts = values.flatMap((text) => readPay(text, american)?.amount || []);
  const [specific, other] = headers.filter((text) => !isUnlabeledPay(text));
  if (specific === undefined || other !== undefined) return false;
  const name = toColumn(specific);
  if (name === 'hourlyPay') return amounts.every((amount) => amount < unlabeledPay.maxHourly);
  // An income may be the household's, but a salary is one person's.
  const isSameIncome = name === 'income' && headers.every((text) => /income|magi/i.test(text));
  return (
    (name === 'yearlyPay' || isSameIncome) && amounts.every((amount) => amount >= unlabeledPay.minYearly)
  );
}

const isUnlabeledPay = (header: string): boolean =>
  toColumn(header) === 'pay' && squash(findUnitWords(header)) === '';
