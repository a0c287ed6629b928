/** Finds the rows of a client list that belong together. */

import { toPlain } from '../../../files/columns/corrections.ts';
import { adultAge, independentAge } from '../../../src/plan/rating/household.ts';
import type { CensusRow } from '../census/census-row.ts';
import { type Family, findFamilies } from '../census/families.ts';
import { comparePeople } from '../people/compare-people.ts';
import { haveDifferences, shareContact } from './differences.ts';
import { findPlanText } from './policy-cells.ts';

/** These have one value for a whole household. */
const sharedColumns = ['zipCode', 'county', 'plan', 'income', 'yearlyPay', 'monthlyPay', 'pay'];

const textIn = (row: CensusRow, column: string): string =>
  toPlain(column === 'plan' ? findPlanText(row) : row.cells.text(column));
const hasFacts = (row: CensusRow): boolean => sharedColumns.some((column) => textIn(row, column) !== '');
const isComplete = (row: CensusRow): boolean =>
  textIn(row, 'plan') !== '' && textIn(row, 'zipCode') + textIn(row, 'county') !== '';

const differ = (one: CensusRow, other: CensusRow, columns = sharedColumns): boolean =>
  columns.some((column) => {
    const texts = [textIn(one, column), textIn(other, column)];
    return !texts.includes('') && texts[0] !== texts[1];
  });

/** Whether two members of a household each hold a policy. `joinHouseholds` gives them one tax credit later. */
const areOnTwoPlans = (one: CensusRow, other: CensusRow): boolean =>
  one.birth !== other.birth &&
  differ(one, other, ['plan']) &&
  [...sharedColumns, 'householdSize'].every(
    (column) => column === 'plan' || textIn(one, column) === textIn(other, column),
  );

const listsSeveral = (row: CensusRow): boolean =>
  row.readMembers(undefined).length + row.listRelatives().length > 1;

const toLine = ({ source }: CensusRow): string => JSON.stringify(source.cells);

/** With relationships, a list is read like a census. Without them, rows belong together by their ID or name. */
export function findHouseholds(sheets: readonly (readonly CensusRow[])[], notes: string[]): Family[] {
  if (sheets.some(([row]) => row?.table.named.has('relationship')))
    return findFamilies(sheets, notes, areOnTwoPlans);
  return sheets.flatMap((rows) => groupRows(rows, notes));
}

function groupRows(rows: readonly CensusRow[], notes: string[]): Family[] {
  const households: Family[] = [];
  const byKey = new Map<string, Family[]>();
  const hasRowPerPerson = !rows.some(listsSeveral);
  const keys = rows.map(({ key }) => key).filter(Boolean);
  const areLinked = new Set(keys).size < keys.length;
  let above: Family | undefined;
  for (const row of rows) {
    const key = toKey(row);
    const continues = row.key === '' && (key === '' || key === toName(above?.row));
    const alike = continues ? [above ?? []].flat() : (byKey.get(key) ?? []);
    const homes = alike.filter((each) => !isOtherClient(row, each.row));
    const [home] = homes;
    if (home !== undefined && homes.length === 1 && belongsTo(row, home)) {
      checkRepeat(row, home);
      home.dependents.push({ row, relationship: undefined });
      above = home;
      continue;
    }
    const earlier = alike.at(-1);
    if (home !== undefined) for (const each of homes) refuseBoth(row, each.row);
    else if (earlier !== undefined && key !== '') checkSameName(row, earlier.row, notes);
    else if (above !== undefined && hasRowPerPerson && (!areLinked || hasPlaceholder(row)))
      checkNeighbors(row, above.row);
    above = { row, dependents: [] };
    households.push(above);
    byKey.set(key, [...(byKey.get(key) ?? []).slice(-maxCompared), above]);
  }
  return households;
}

const toName = (row: CensusRow | undefined): string => row?.person.name.words.join(' ') ?? '';
const toKey = (row: CensusRow): string => (row.key === '' ? toName(row) : `#${row.key}`);

const hasPlaceholder = ({ key, cells, table }: CensusRow): boolean =>
  key === '' && table.placeholders.has(cells.text(table.keyColumn));

const shareLastName = (one: CensusRow, other: CensusRow): boolean =>
  one.name !== '' && one.person.name.last === other.person.name.last;

/**
 * Whether a row is certainly part of the household whose ID or name it has, or which it follows without either. An
 * adult's complete row could be a client of its own, unless it has the family's ID, or an ID and more in common.
 */
function belongsTo(row: CensusRow, { row: head, dependents }: Family): boolean {
  if (!isComplete(row) || !isAdult(row)) return true;
  if (row.key === '')
    return (
      ![head, ...dependents.slice(0, maxCompared).map((each) => each.row)].some(isAdult) && row.name !== ''
    );
  const areNamed = row.name !== '' && head.name !== '';
  return row.table.keyColumn !== 'id' || !areNamed || shareLastName(row, head) || shareContact(row, head);
}

function checkSameName(row: CensusRow, earlier: CensusRow, notes: string[]): void {
  const isRepeat = row.birth === earlier.birth && !differ(row, earlier);
  if (isRepeat && comparePeople(row.person, earlier.person, 'one time') !== 'different')
    for (const each of [row, earlier]) refuseRepeat(each);
  else
    notes.push(
      `Rows ${earlier.place.row} and ${row.place.row} name the same client, but are quoted as two policies.`,
    );
}

/** Two clients may have the same name, or none. */
function isOtherClient(row: CensusRow, head: CensusRow): boolean {
  if (!isComplete(row) || !isComplete(head)) return false;
  if (listsSeveral(row) || listsSeveral(head)) return true;
  if (row.key !== '') return false;
  if (differ(row, head, row.name === '' ? sharedColumns : ['zipCode', 'county'])) return true;
  // A child who is listed under the client's name may have a phone, too.
  return isAdult(row) && haveDifferences(row, head) && !shareContact(row, head);
}

/** Bounds the comparisons for each row. A larger household is refused anyway. */
const maxCompared = 20;

const isAdult = (row: CensusRow): boolean => row.readMembers(undefined).some(({ age }) => age >= adultAge);

function checkRepeat(row: CensusRow, { row: head, dependents }: Family): void {
  const isFirst =
    row.birth === head.birth && !row.cells.isBlank('birth') && (toLine(row) === toLine(head) || isAdult(row));
  const isListed = dependents.slice(0, maxCompared).some((each) => toLine(each.row) === toLine(row));
  // Children may be twins, but two adults with the same date of birth are probably one person.
  if (isFirst || (isListed && row.name !== head.name && row.name !== '')) refuseRepeat(row);
}

const refuseRepeat = (row: CensusRow) =>
  row.refuse(row.cells.has('birth') ? 'birth' : 'age', 'lists a person who is also in another row');

/** Refuses adjacent rows with different names that may be one household, because no column says whether they are. */
function checkNeighbors(row: CensusRow, above: CensusRow): void {
  const isYoung = row
    .readMembers(undefined)
    .some(({ age }) => age < (hasFacts(row) ? adultAge : independentAge));
  const areAlike =
    (isYoung || (shareLastName(row, above) && !haveDifferences(row, above))) &&
    sharedColumns.every((column) => ['', textIn(above, column)].includes(textIn(row, column)));
  const hasFamilyIds = row.table.named.has('familyId') && !hasPlaceholder(row);
  if (hasFamilyIds || row.birth === '' || (hasFacts(row) && !areAlike)) return;
  // An adult of another name is more likely a client whose row is incomplete.
  if (areAlike) refuseBoth(row, above);
  else refuseHousehold(row, above);
}

function refuseHousehold(row: CensusRow, other: CensusRow): void {
  const column = ['name', 'lastName', 'firstName', 'id'].find((each) => row.cells.has(each)) ?? 'plan';
  row.refuse(
    column,
    `may be in one household with row ${other.place.row}, or a separate client: say which in a column "Family ID" or "Relationship"`,
  );
}

function refuseBoth(one: CensusRow, other: CensusRow): void {
  refuseHousehold(one, other);
  refuseHousehold(other, one);
}
