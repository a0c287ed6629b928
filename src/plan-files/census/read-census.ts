/** Reads an employer's census from a CSV file or a workbook, and puts dependents with their employees. */
import { ExplainedError } from '../../lib/explained-error.ts';
import { maxEmployees } from '../../plan/group-faults.ts';
import { independentAge } from '../../plan/household.ts';
import type { GroupEmployee, GroupQuoteRequest } from '../../plan/types.ts';
import { type NamedFile, nameOf } from '../sheets/decode.ts';
import { openTables } from '../sheets/table.ts';
import { CensusRow, type Member } from './census-row.ts';
import { type CensusTable, openCensusTable } from './census-table.ts';
import { mayMatter } from './columns.ts';
import { type Family, findFamilies } from './families.ts';
import type { Coverage, Relationship } from './values.ts';

export interface CensusEmployee {
  /** As a spreadsheet counts. */
  readonly row: number;
  readonly id: string;
  readonly name: string;
  /** All that may be sent to the API. Undefined if the employee is left out. */
  readonly facts?: GroupEmployee;
  readonly leftOut?: 'Waived' | 'Not eligible' | 'Unreadable';
}

export interface Census {
  readonly file: string;
  readonly employees: readonly CensusEmployee[];
  /** Cells that could not be used, each with its row and column. */
  readonly problems: readonly string[];
  /** What was assumed or skipped. */
  readonly notes: readonly string[];
}

/**
 * Reads only what a kind of quote needs. A family with an unreadable cell is left out whole, so that none is underpriced.
 *
 * @param effectiveDate on which ages count
 * @throws {ExplainedError} if the file is no census, or nobody in it can be quoted
 */
export async function readCensus(
  file: NamedFile,
  kind: GroupQuoteRequest['kind'],
  effectiveDate: string,
): Promise<Census> {
  const name = nameOf(file);
  const tables: CensusTable[] = [];
  for (const table of (await openTables(file)) ?? []) {
    const opened = await openCensusTable(table, effectiveDate);
    if (opened !== undefined) tables.push(opened);
  }
  checkColumns(name, tables, kind);
  const notes: string[] = [];
  const rows = tables.map((table) => table.rows.map((row) => new CensusRow(table, row)));
  const footers = new Set(rows.flat().filter(({ isFooter }) => isFooter));
  for (const { place } of footers) notes.push(`Row ${place.row} is skipped as a total or a remark.`);
  const families = findFamilies(
    rows.map((all) => all.filter((row) => !footers.has(row))),
    notes,
  );
  checkFamilies(name, families);
  const employees = families.map((family): CensusEmployee => {
    const { place, id, name } = family.row;
    return {
      row: place.row,
      id,
      name,
      ...(kind === 'ichra' ? readOffer(family) : readEnrollment(family, notes)),
    };
  });
  const unused = tables.flatMap(({ unusedTitles }) => unusedTitles);
  if (unused.length > 0) notes.push(`These columns are not used: ${[...new Set(unused)].join(', ')}.`);
  const problems = [
    ...unused
      .filter((title) => mayMatter(title, kind))
      .map(
        (title) =>
          `${name}, ${title}: this column is not understood, but may change the result. Rename or remove it.`,
      ),
    ...rows.flat().flatMap((row) => row.problems),
  ];
  if (employees.every(({ facts }) => facts === undefined))
    throw new ExplainedError([`No employee in ${name} can be quoted.`, ...problems.slice(0, 3)].join(' '));
  return { file: name, employees, problems, notes };
}

function checkColumns(file: string, tables: readonly CensusTable[], kind: GroupQuoteRequest['kind']): void {
  const require = (columns: readonly string[], wanted: string) => {
    if (!tables.some(({ titles }) => columns.some((column) => titles.has(column))))
      throw new ExplainedError(`${file} needs a header row with ${wanted}.`);
  };
  require(['birth', 'age'], '"Date of birth" or "Age", and another column such as "Name" or "Relationship"');
  if (kind !== 'ichra') return;
  require(['zipCode', 'county'], '"ZIP code" or "County" for an ICHRA');
  require([
    'income',
    'yearlyPay',
    'monthlyPay',
    'hourlyPay',
    'pay',
  ], '"Annual salary" or "Hourly rate" for an ICHRA');
}

function checkFamilies(file: string, families: readonly Family[]): void {
  if (families.length === 0)
    throw new ExplainedError(`${file} has no employee. Mark each one as EE under "Relationship".`);
  if (families.length > maxEmployees)
    throw new ExplainedError(`${file} has more than 5,000 employees. Split it into several files.`);
  const sheets = new Set(families.map(({ row }) => row.place.sheet ?? row.place.file));
  if (sheets.size > 1)
    throw new ExplainedError(
      `${file} has employees in ${[...sheets].join(' and ')}. Keep them in one sheet.`,
    );
}

type Outcome = Pick<CensusEmployee, 'facts' | 'leftOut'>;

/** An offer is tested for the employee alone, and also for one who waives it. */
function readOffer({ row }: Family): Outcome {
  if (row.hasLeft) return { leftOut: 'Not eligible' };
  const employee = row.readMember('self', false);
  const offer = row.readOffer();
  if (employee === undefined || row.problems.length > 0) return { leftOut: 'Unreadable' };
  return { facts: { ...offer, people: [employee] } };
}

function readEnrollment(family: Family, notes: string[]): Outcome {
  const { row, dependents } = family;
  if (row.hasLeft) return { leftOut: 'Not eligible' };
  const coverage = row.readCoverage();
  if (coverage === 'waived') return { leftOut: 'Waived' };
  const employee = row.readMember('self', true);
  const others = readDependents(family, (relationship) => {
    if (coverage !== 'employee' && coverage !== (relationship === 'spouse' ? 'children' : 'spouse'))
      return true;
    notes.push(`Row ${row.place.row}: a dependent is left out, whom the coverage tier does not include.`);
    return false;
  });
  const isReadable = [family, ...dependents].every((each) => each.row.problems.length === 0);
  if (employee === undefined || !isReadable) return { leftOut: 'Unreadable' };
  if (!fitsTier(others, coverage)) {
    row.refuse(
      'coverage',
      'does not fit the dependents who are listed: correct it, or add their dates of birth',
    );
    return { leftOut: 'Unreadable' };
  }
  if (others.some(({ age, relationship }) => relationship === 'dependent' && age >= independentAge))
    notes.push(`Row ${row.place.row}: a dependent of 26 or older is priced, but may not be eligible.`);
  return { facts: { people: [employee, ...others] } };
}

function readDependents(
  { row, dependents }: Family,
  isCovered: (relationship: Relationship) => boolean,
): Member[] {
  const members = row.readRelatives().filter(({ relationship }) => isCovered(relationship));
  const seen = new Set<string>();
  for (const { row: own, relationship } of dependents) {
    if (relationship === undefined || own.readCoverage() === 'waived' || !isCovered(relationship)) continue;
    // A spouse may be retired and still enroll.
    if (own.hasLeft)
      own.refuse('relationship', 'has a status that may end their coverage: clear it, or remove the row');
    // Twins look alike in rows that have only the employee's name.
    const isNamed = own.name !== row.name || own.table.hasDependentColumns;
    const person = isNamed ? own.identify(relationship) : undefined;
    if (person !== undefined && seen.has(person))
      own.refuse('relationship', 'lists a dependent for the second time');
    if (person !== undefined) seen.add(person);
    if (relationship === 'spouse' && members.some((each) => each.relationship === 'spouse'))
      own.refuse('relationship', `is a second spouse of the employee in row ${row.place.row}`);
    const member = own.readMember(relationship, true);
    if (member !== undefined) members.push(member);
  }
  return members;
}

function fitsTier(dependents: readonly Member[], coverage: Coverage): boolean {
  if (coverage === 'any' || coverage === 'employee') return true;
  if (coverage === 'one') return dependents.length === 1;
  const kinds = new Set(dependents.map(({ relationship }) => relationship));
  return kinds.size >= (coverage === 'spouse and children' ? 2 : 1);
}
