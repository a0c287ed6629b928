/** Tells apart people who look alike within one file. A blank cell never counts as a difference. */
import type { CensusRow } from '../census/census-row.ts';
import { toPlain } from '../census/corrections.ts';
import { readLongZipCode } from '../census/values.ts';
import { incomeColumns } from './income.ts';
import { listCells } from './policy-cells.ts';

/** Returns the same text for `12 Elm St Apt 4` and `12 Elm Street #4`. */
export function toStreet({ cells }: CensusRow): string {
  const text = toPlain(cells.text('address'));
  return [...(text.match(/\d+\w?/g) ?? []), /\p{L}{2,}/u.exec(text)?.[0] ?? ''].join(' ').trim();
}

/** Returns the digits of each number, without a country code. */
export const listPhones = (row: CensusRow): string[] =>
  listCells(row, 'phone').flatMap(({ text }) => text.replaceAll(/\D/g, '').slice(-10) || []);

/** Returns whether two rows agree, or undefined if one of them does not say. */
type Comparison = (one: CensusRow, other: CensusRow) => boolean | undefined;

const compareBy =
  (read: (row: CensusRow) => string | readonly string[]): Comparison =>
  (...rows) => {
    const [own = [], others = []] = rows.map((row) => [read(row)].flat().filter(Boolean));
    return own.length > 0 && others.length > 0 ? own.some((text) => others.includes(text)) : undefined;
  };

const sameId = compareBy(({ key, name }) => (key === name.toLowerCase() ? '' : key));
const samePhone = compareBy(listPhones);
const sameStreet = compareBy(toStreet);
const sameZipCode = compareBy(({ cells }) => readLongZipCode(cells.text('zipCode')) ?? '');
const sameCounty = compareBy(({ cells }) => toPlain(cells.text('county')));
const sameIncome = compareBy(({ cells }) => incomeColumns.map((column) => cells.text(column)));

/** Whether two rows have another phone, place, or ID, which outweighs a shared last name or income. */
export const haveDifferences = (one: CensusRow, other: CensusRow): boolean =>
  [sameId, samePhone, sameStreet, sameZipCode, sameCounty].some((same) => same(one, other) === false);

/** Whether two rows with the same name are two people. A shared ID or street address outweighs another phone. */
export function areNamesakes(one: CensusRow, other: CensusRow): boolean {
  if (sameId(one, other)) return false;
  if ([sameZipCode, sameCounty, sameStreet].some((same) => same(one, other) === false)) return true;
  if (sameStreet(one, other)) return false;
  if (samePhone(one, other) === false) return true;
  // A client who changes plans may get a new application ID.
  return sameId(one, other) === false && sameIncome(one, other) === false;
}

/** Bounds the comparisons for each row. */
const maxNamesakes = 20;

/** Splits the rows with one name and date of birth into those of each person. */
export function splitNamesakes<Item extends { readonly row: CensusRow }>(items: readonly Item[]): Item[][] {
  const people: [Item, ...Item[]][] = [];
  for (const item of items) {
    const own = people.slice(-maxNamesakes).find(([first]) => !areNamesakes(first.row, item.row));
    if (own === undefined) people.push([item]);
    else own.push(item);
  }
  return people;
}
