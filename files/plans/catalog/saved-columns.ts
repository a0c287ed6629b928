/** Matches saved column mappings ("corrections") to the columns of a later version of their sheet. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { type Correction, type SavedCorrections, toPlain } from '../../columns/corrections.ts';
import { toLetters } from '../../sheets/column-letters.ts';
import { defaultHeader } from './review-types.ts';
import type { CatalogSheet } from './sheet.ts';

/** A saved column that the sheet no longer has. */
export interface GoneColumn {
  /** Its header, such as `PCP`, or `PCP (column E)` for a repeated one. */
  readonly name: string;
  /** Its position among the saved headers. */
  readonly at: number;
  readonly meaning: string;
  /** The corrections of the column and of its values. */
  readonly corrections: readonly Correction[];
}

interface Followed {
  /** The saved corrections in their order, under the current headers. The header is empty if the column is gone. */
  readonly corrections: readonly Correction[];
  readonly gone: readonly GoneColumn[];
}

/**
 * Finds each saved column in the sheet. A column with a repeated title is saved by its letter, but matched by its
 * occurrence: the second `PCP` stays the second `PCP`, wherever it has moved. If the number of columns with that title
 * has changed, their order proves nothing, so both the letter and the title must match.
 */
export function followColumns(saved: SavedCorrections, { columns }: CatalogSheet): Followed {
  const titles = saved.headers.map(toPlain);
  const positions = locateLetters(saved);
  const byTitle = groupBy(columns, ({ title }) => toPlain(title));
  const byHeader = new Map(columns.map((column) => [toPlain(column.header), column]));
  const findColumn = (header: string) => {
    const at = positions.get(header) ?? titles.indexOf(header);
    const column = byHeader.get(header);
    if (at < 0) return column;
    // Untitled columns keep their letters. Their order proves nothing, because any stray note adds such a column.
    if (titles[at] === '') return column?.title === '' ? column : undefined;
    const former = [...titles.keys()].filter((each) => titles[each] === titles[at]);
    const present = byTitle.get(titles[at] ?? '') ?? [];
    if (former.length === present.length) return present[former.indexOf(at)];
    if (column === undefined || !present.includes(column)) return undefined;
    // With a repeated title, the first `PCP` may now be where the second `PCP` was saved. It could then be either of
    // them, so it is not matched.
    const savedAt = positions.get(toLetterHeader(column.at)) ?? at;
    return savedAt !== at && former.includes(savedAt) ? undefined : column;
  };
  const headers = new Map([[defaultHeader, defaultHeader]]);
  const gone: GoneColumn[] = [];
  for (const [header, corrections] of groupBy(saved.corrections, (each) => toPlain(each.header))) {
    const column = findColumn(header);
    const ofColumn = corrections.findLast(({ value }) => value === undefined);
    if (column !== undefined) headers.set(header, column.header);
    else if (ofColumn !== undefined) {
      const at = positions.get(header) ?? titles.indexOf(header);
      const name =
        positions.has(header) && titles[at] ? `${saved.headers[at]} (${ofColumn.header})` : ofColumn.header;
      gone.push({ name, at, meaning: ofColumn.meaning, corrections });
    }
  }
  const corrections = saved.corrections.map((each) => ({
    ...each,
    header: headers.get(toPlain(each.header)) ?? '',
  }));
  return { corrections, gone };
}

/**
 * Returns the position among the saved headers for each name such as `column e`. Empty columns are not saved, so the
 * letters are matched with the blank and repeated titles in their order.
 */
function locateLetters({ headers, corrections }: SavedCorrections): Map<string, number | undefined> {
  const titles = headers.map(toPlain);
  const unnamed = titles.flatMap((title, at) => (title === '' || titles.indexOf(title) < at ? at : []));
  const letters = [...new Set(corrections.map(({ header }) => toPlain(header)))]
    .filter((header) => /^column [a-z]{1,3}$/.test(header) && !titles.includes(header))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  if (letters.length === unnamed.length)
    return new Map(letters.map((header, index) => [header, unnamed[index]]));
  // A file that was written by hand may correct only some columns.
  return new Map(unnamed.map((at) => [toLetterHeader(at), at]));
}

const toLetterHeader = (at: number): string => toPlain(`column ${toLetters(at)}`);
