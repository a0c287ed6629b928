/** Whether the person in a row is offered coverage, and takes it. A file may say so in several columns. */
import { readYesNo } from '../../../files/sheets/cells.ts';
import { createPeopleIndex } from '../people/people-index.ts';
import type { CensusRow } from './census-row.ts';
import { type Column, toPerson } from './columns.ts';
import { checkMark } from './marks.ts';
import {
  type Coverage,
  describesJob,
  type Relationship,
  readBenefits,
  readCoverage,
  readStatus,
  readWaived,
} from './values.ts';
import { isOneOf } from './vocabulary/phrases.ts';
import { relatives } from './vocabulary/topics.ts';

/** An end date with a two-digit year is at most this far ahead. */
const maxYearsAhead = 30;

/** Returns the cells of all columns with one meaning. */
function readAll<Value>(row: CensusRow, meaning: Column, parse: (text: string) => Value | undefined) {
  return (row.table.byMeaning.get(meaning) ?? []).map(([column, { header }]) => ({
    column,
    value: row.cells.read(column, parse),
    reason: `${header} is "${row.cells.text(column)}"`,
  }));
}

const isStatusRemark = isOneOf('terminated, termed, inactive, waived, declined');

/** People note things after a name, as in `Ben Birch (termed)`. */
function checkName(row: CensusRow): void {
  const mayBeRelative = row.table.purpose !== 'book' && !row.table.named.has('relationship');
  for (const column of ['name', 'firstName', 'lastName']) {
    const [, remark = ''] = /(?: [-–] |[(*[])(\w+)\W*$/.exec(row.cells.text(column)) ?? [];
    if (isStatusRemark(remark)) row.refuse(column, 'has a status: move it to a column "Status"');
    else if (mayBeRelative && relatives.isIn(remark))
      row.refuse(column, 'has a relationship: move it to a column "Relationship"');
  }
}

/** Returns the reason if someone is not offered coverage on the effective date. */
export function findDeparture(row: CensusRow): string | undefined {
  checkName(row);
  const [active, inactive] = [readAll(row, 'active', readYesNo), readAll(row, 'inactive', readYesNo)];
  const statuses = readAll(row, 'status', readStatus);
  const stated =
    active.find(({ value }) => value === false) ??
    inactive.find(({ value }) => value === true) ??
    statuses.find(({ value }) => value === 'left');
  if (stated !== undefined) return stated.reason;

  const { cutoff: day, readDays } = row.table;
  const latest = `${Number(day.slice(0, 4)) + maxYearsAhead}`;
  const readDate = (text: string) => {
    const [first, second = first] = readDays(text, latest);
    return first !== undefined && second !== undefined && first < day === second < day ? first : undefined;
  };
  // An unreadable hire date is ignored, because hire dates rarely change the result.
  const starts = (row.table.byMeaning.get('startDate') ?? []).filter(([name]) => !row.cells.isBlank(name));
  const [first] = starts;
  if (
    first !== undefined &&
    row.table.purpose !== 'book' &&
    starts.every(([name]) => (readDate(row.cells.text(name)) ?? '') > day)
  )
    return `${first[1].header} is "${row.cells.text(first[0])}", after the effective date`;
  const isBack = (end: string) =>
    readAll(row, 'startDate', readDate).some(({ value = '' }) => value > end && value <= day);
  const end = readAll(row, 'endDate', readDate).find(({ value = day }) => value < day && !isBack(value));
  if (end === undefined) return undefined;
  const standings = statuses.filter(({ column }) => !describesJob(row.cells.text(column)));
  if ([...active, ...inactive, ...standings].every(({ value }) => value === undefined)) return end.reason;
  return row.refuse(
    end.column,
    'is before the effective date, but the status is active: clear one of the two',
  );
}

/** Returns who enrolls, and the column that says so. */
export function readElection(
  row: CensusRow,
  relationship: Relationship,
): { readonly coverage: Coverage; readonly column: string; readonly reason: string } {
  const waiver =
    readAll(row, 'waived', readWaived).find(({ value }) => value) ??
    readAll(row, 'status', readStatus).find(({ value }) => value === 'waived');
  if (waiver !== undefined) return { ...waiver, coverage: 'waived' };
  const stated = readAll(row, 'coverage', readCoverage);
  const declined = stated.find(({ value }) => value === 'waived');
  if (declined !== undefined) return { ...declined, coverage: 'waived' };
  const { forEmployees, forDependents } = row.table.marks;
  for (const column of relationship === 'self' ? forEmployees : forDependents)
    if (toPerson(column) === '') checkMark(row.cells, column);
  const [tier, ...others] = stated.filter(({ value = 'any' }) => value !== 'any');
  const other = others.find(({ value }) => value !== tier?.value);
  if (other !== undefined) row.refuse(other.column, `is another tier, but ${tier?.reason}`);
  return { column: 'coverage', reason: '', ...tier, coverage: tier?.value ?? 'any' };
}

/**
 * Some files have a row for each person and benefit, or for each position that a person has had. This keeps the
 * medical and current one, or else the person's first.
 */
export function skipRepeats(rows: readonly CensusRow[], notes: string[]): readonly CensusRow[] {
  const says = (row: CensusRow, meaning: Column, test: (text: string) => boolean) =>
    (row.table.byMeaning.get(meaning) ?? []).some(([name]) => test(row.cells.text(name)));
  const others = new Set(
    rows.filter(
      (row) =>
        says(row, 'coverage', (text) => readBenefits(text) === false) ||
        // In an unknown file, the active row may be the older one.
        (row.table.layout !== undefined && says(row, 'status', (text) => readStatus(text) === 'left')),
    ),
  );
  if (others.size === 0) return rows;
  const listed = createPeopleIndex<CensusRow>('one time');
  for (const row of rows) if (!others.has(row)) listed.add(row.person, row);
  const toDependent = ({ dependent: { name, birthDate } }: CensusRow) => `${name.words} ${birthDate}`;
  const kept = rows.filter((row) => {
    if (!others.has(row)) return true;
    const isRepeat = listed
      .find(row.person)
      .some(({ item }) => item.key === row.key && toDependent(item) === toDependent(row));
    if (!isRepeat) listed.add(row.person, row);
    return !isRepeat;
  });
  if (kept.length < rows.length)
    notes.push(
      'Rows that repeat a person for a former position or a benefit other than medical are skipped.',
    );
  return kept;
}
