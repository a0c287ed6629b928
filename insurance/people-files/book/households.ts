/** Finds the rows of a client list that belong together. */
import { adultAge, independentAge } from '../../rules/rating/household.ts';
import type { CensusRow } from '../census/census-row.ts';
import { toPlain } from '../census/corrections.ts';
import { type Family, findFamilies } from '../census/families.ts';
import { splitName } from '../census/names.ts';
import { areNamesakes, haveDifferences } from './differences.ts';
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
    return findFamilies(sheets, notes, (...heads) => areOnTwoPlans(...heads) || areNamesakes(...heads));
  return sheets.flatMap((rows) => groupRows(rows, notes));
}

function groupRows(rows: readonly CensusRow[], notes: string[]): Family[] {
  const households: Family[] = [];
  const byKey = new Map<string, Family>();
  const hasRowPerPerson = !rows.some(listsSeveral);
  const keys = rows.map(({ key }) => key).filter(Boolean);
  const areLinked = new Set(keys).size < keys.length;
  let above: Family | undefined;
  for (const row of rows) {
    const key = row.key === '' ? toPlain(row.name) : `#${row.key}`;
    const continues = key === '' || (row.key === '' && key === toPlain(above?.row.name ?? ''));
    const known = continues ? above : byKey.get(key);
    if (known !== undefined && !isOtherClient(row, known.row)) {
      checkRepeat(row, known);
      known.dependents.push({ row, relationship: undefined });
      above = known;
      continue;
    }
    if (known !== undefined && key !== '') checkSameName(row, known.row, notes);
    else if (above !== undefined && hasRowPerPerson && !areLinked) checkNeighbors(row, above.row);
    above = { row, dependents: [] };
    households.push(above);
    byKey.set(key, above);
  }
  return households;
}

function checkSameName(row: CensusRow, earlier: CensusRow, notes: string[]): void {
  if (row.birth === earlier.birth && !differ(row, earlier) && !areNamesakes(row, earlier))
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
  if (row.name === '') return differ(row, head);
  // A child who is listed under the client's name may have a phone, too.
  return differ(row, head, ['zipCode', 'county']) || (isAdult(row) && areNamesakes(row, head));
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
  const sharesLastName = row.name !== '' && splitName(row.name).last === splitName(above.name).last;
  const areAlike =
    (isYoung || (sharesLastName && !haveDifferences(row, above))) &&
    sharedColumns.every((column) => ['', textIn(above, column)].includes(textIn(row, column)));
  if (row.table.named.has('familyId') || row.birth === '' || (hasFacts(row) && !areAlike)) return;
  const column = ['name', 'lastName', 'firstName', 'id'].find((each) => row.cells.has(each)) ?? 'plan';
  const toProblem = ({ place }: CensusRow) =>
    `may be in one household with row ${place.row}: add a column "Family ID" or "Relationship"`;
  row.refuse(column, toProblem(above));
  // An adult of another name is more likely a client whose row is incomplete.
  if (areAlike) above.refuse(column, toProblem(row));
}
