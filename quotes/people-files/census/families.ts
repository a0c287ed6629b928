/** Puts the dependents of a census with their employees. */

import { comparePeople, type Person } from '../people/compare-people.ts';
import { splitName } from '../people/names.ts';
import { createPeopleIndex } from '../people/people-index.ts';
import type { CensusRow } from './census-row.ts';
import { isName } from './census-table.ts';
import type { Relationship } from './values.ts';

interface Dependent {
  readonly row: CensusRow;
  /** Undefined if it is unreadable. */
  readonly relationship: Relationship | undefined;
}

export interface Family {
  readonly row: CensusRow;
  readonly dependents: Dependent[];
}

/** A dependent and its position in the sheet. */
interface Placed extends Dependent {
  readonly previous: CensusRow | undefined;
  /** The index of the family that is listed above. */
  readonly above: number | undefined;
}

const isBook = ({ table }: CensusRow): boolean => table.purpose === 'book';
const nameHead = (row: CensusRow): string => (isBook(row) ? 'client' : 'employee');

/** Bounds the comparisons of names for each dependent. */
const maxCompared = 100;

/** A census may call everyone `Employee`, so a name and an age don't show that someone is listed twice. */
export const isIdentified = ({ name, birthDate }: Person): boolean => name.first !== '' && birthDate !== '';

type MayShareKey = (one: CensusRow, other: CensusRow) => boolean;

/**
 * A dependent belongs to the employee with the same key, or else to the one above.
 *
 * @param mayShareKey whether two heads of families may have the same key
 */
export function findFamilies(
  sheets: readonly (readonly CensusRow[])[],
  notes: string[],
  mayShareKey: MayShareKey = () => false,
): Family[] {
  const { families, byKey, sharedNames, dependents } = sortRows(sheets, mayShareKey);
  // Some files give every person an id of their own.
  const areLinked = dependents.some(({ row }) => byKey.has(row.key));
  const areAllBelow = dependents.every(({ above }) => above === families.length - 1);
  let byOrder: CensusRow | undefined;
  for (const dependent of dependents) {
    const { row, above: at = -1 } = dependent;
    const above = families[at];
    const linked = row.key !== '' && row.key === above?.row.key ? above : byKey.get(row.key);
    if (linked !== above && sharedNames.has(row.key)) {
      row.refuse(
        'relationship',
        `could belong to any ${nameHead(row)} of this name: add the column "Family ID"`,
      );
      for (const namesake of sharedNames.get(row.key) ?? []) namesake.dependents.push(dependent);
    } else if (linked !== undefined) linked.dependents.push(dependent);
    else if (row.key !== '' && (areLinked || !continuesId(dependent, above)))
      row.refuse(row.table.keyColumn, `is not ${isBook(row) ? 'a client' : 'an employee'} in this file`);
    else if (above === undefined) row.refuse('relationship', `has no ${nameHead(row)} above it`);
    else {
      byOrder = row;
      above.dependents.push(dependent);
      // In a list that is sorted by name, or has its employees first, the order says nothing.
      const others = areAllBelow ? families.slice(-maxCompared) : families.slice(at + 1, at + 2);
      const namesake = sharesName(row, above.row)
        ? undefined
        : others.find((each) => sharesName(row, each.row));
      if (namesake === undefined) continue;
      const both = `${above.row.place.row} or ${namesake.row.place.row}`;
      row.refuse(
        'relationship',
        `could belong to the ${nameHead(row)} in row ${both}: add the column "Family ID"`,
      );
      namesake.dependents.push(dependent);
    }
  }
  if (byOrder !== undefined)
    notes.push(`Each dependent is taken to belong to the ${nameHead(byOrder)} above.`);
  return families;
}

function sortRows(sheets: readonly (readonly CensusRow[])[], mayShareKey: MayShareKey) {
  const families: Family[] = [];
  const byKey = new Map<string, Family>();
  const people = createPeopleIndex<Family>('one time');
  /** The heads who have one name, in a file that links its rows by name. */
  const sharedNames = new Map<string, Family[]>();
  const dependents: Placed[] = [];
  const addEmployee = (row: CensusRow): number => {
    const family = { row, dependents: [] };
    const { key, person } = row;
    const withKey = byKey.get(key);
    const isNamesake =
      withKey &&
      isName(row.table.keyColumn) &&
      comparePeople(person, withKey.row.person, 'one time') === 'different';
    if (isNamesake)
      sharedNames.set(key, [...(sharedNames.get(key) ?? [withKey]).slice(-maxCompared), family]);
    const duplicate =
      (isNamesake ? undefined : withKey) ?? (isIdentified(person) ? people.find(person)[0]?.item : undefined);
    if (duplicate !== undefined && !mayShareKey(row, duplicate.row)) refuseDuplicates(row, duplicate.row);
    if (key !== '') byKey.set(key, withKey ?? duplicate ?? family);
    if (isIdentified(person)) people.add(person, family);
    return families.push(family) - 1;
  };
  for (const rows of sheets) {
    let above: number | undefined;
    for (const [at, row] of rows.entries()) {
      const stated = row.readRelationship();
      const isKnown = byKey.has(row.key);
      const mayBeEmployee =
        !row.hasDependentBeside && (!row.table.namesEmployees || (row.key !== '' && !isKnown));
      if (stated === 'self' || (stated === 'unstated' && mayBeEmployee)) {
        if (row.hasOtherBeside) row.refuse('relationship', 'does not fit the dependent in this row');
        above = addEmployee(row);
        continue;
      }
      const listed = row.key === '' ? families[above ?? -1] : byKey.get(row.key);
      if (row.repeatsEmployee && row.birth !== listed?.row.birth) above = addEmployee(row);
      const unstated = () => (row.hasDependentBeside ? 'dependent' : row.refuse('relationship'));
      dependents.push({
        row,
        relationship: stated === 'unstated' ? unstated() : stated,
        previous: rows[at - 1],
        above,
      });
    }
  }
  return { families, byKey, sharedNames, dependents };
}

function refuseDuplicates(one: CensusRow, other: CensusRow): void {
  const column = one.key === '' || one.key !== other.key ? 'birth' : one.table.keyColumn;
  const toProblem = ({ place }: CensusRow) =>
    `is also the ${nameHead(one)} in row ${place.row}: list each person once, with their relationship`;
  other.refuse(column, toProblem(one));
  one.refuse(column, toProblem(other));
}

/** Whether a dependent's own id follows from the row above, as `101-02` from `101`, or 8 from 7. */
function continuesId({ row: { key }, previous }: Placed, above: Family | undefined): boolean {
  if (above === undefined) return false;
  const family = above.row.key.replace(/[-.]\d+$/, '');
  return (key.startsWith(family) && key.length > family.length) || Number(key) === Number(previous?.key) + 1;
}

function sharesName(one: CensusRow, other: CensusRow): boolean {
  const toWords = ({ name }: CensusRow) => splitName(name).words.filter(({ length }) => length > 2);
  return toWords(one).some((word) => toWords(other).includes(word));
}
