/** Where some people are marked as enrolling or eligible, a blank may mean no. */
import { readYesNo, saysNothing } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { toBase, toPerson } from './columns.ts';
import { isTier, readCoverage, readRelationship } from './values.ts';
import type { Contents } from './written-column.ts';

/** The columns in which a blank is unclear. */
export interface Marks {
  readonly forEmployees: readonly string[];
  /** For those in rows of their own, and for those in columns such as `spouse.coverage`. */
  readonly forDependents: readonly string[];
}

/** `None` is an answer, but a dash is not. */
const isUnmarked = (text: string): boolean => saysNothing(text) && readCoverage(text) === undefined;

export function checkMark(row: Row, column: string): void {
  const text = row.text(column);
  const remedy = toBase(column) === 'status' ? 'Active or Waived' : 'Yes or No';
  if (isUnmarked(text))
    row.unreadable(column, `${text === '' ? 'is empty, which ' : ''}may mean no: write ${remedy}`);
}

const isYes = (text: string): boolean => readYesNo(text) ?? readCoverage(text) === 'any';

export function findMarks(named: ReadonlyMap<string, Contents>): Marks {
  const columns = [...named]
    .filter(([name]) => ['coverage', 'active', 'status'].includes(toBase(name)))
    .map(([name, { texts, values }]) => ({
      name,
      texts,
      values: values.filter((text) => !isUnmarked(text)),
    }));
  const own = columns.filter(({ name }) => toPerson(name) === '');
  const beside = columns.filter(({ name }) => toPerson(name) !== '');
  const roles = named.get('relationship')?.texts ?? [];
  const isDependent = (at: number) => Boolean(roles[at]) && readRelationship(roles[at] ?? '') !== 'self';
  const hasTiers = own.some(({ values }) => values.some(isTier));
  // A column that marks only employees still applies to dependents, unless the file has a tier or a `No`.
  const isForAll = ({ name, values }: (typeof columns)[number]) =>
    toBase(name) === 'coverage' && !hasTiers && values.length > 0 && values.every(isYes);
  const marked = own.filter(
    (each) => isForAll(each) || each.texts.some((text, at) => isDependent(at) && isYes(text)),
  );
  const areMarkedBeside = own.some(isForAll) || beside.some(({ values }) => values.some(isYes));
  return {
    forEmployees: own
      .filter(({ name, values }) => toBase(name) !== 'status' && values.some(isYes) && !values.some(isTier))
      .map(({ name }) => name),
    forDependents: [...marked, ...(areMarkedBeside ? beside : [])].map(({ name }) => name),
  };
}
