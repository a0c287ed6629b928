/** Statistics over a column's cells, for guessing what the column means. */
import { american, type Notation } from '../../../sheets/notation.ts';
import { type Cell, isMarked, type Parse, textOf } from '../../../sheets/row.ts';
import { isEmpty, isFault, readCell } from '../cells.ts';
import type { SheetColumn, SheetValue } from '../sheet.ts';

/** Leaves out placeholders such as `N/A`, and a spreadsheet's errors. */
export const listFilled = ({ values }: SheetColumn): SheetValue[] =>
  [...values.values()].filter(({ cell }) => !isEmpty(cell) && !isFault(cell));

export const listTexts = (column: SheetColumn): string[] =>
  listFilled(column).map(({ cell }) => textOf(cell));

/** Returns the share of the filled cells that pass a test; 0 if there are none. */
export function measure(column: SheetColumn, test: (text: string, cell: Cell) => boolean): number {
  let all = 0;
  let passed = 0;
  for (const { cell, count } of listFilled(column)) {
    all += count;
    if (test(textOf(cell), cell)) passed += count;
  }
  return all === 0 ? 0 : passed / all;
}

/**
 * Whether a cell parses in the sheet's notation or in US notation. Both are tried because, until the columns are
 * mapped, an unrelated column, such as one with `1,2`, can distort the inferred notation.
 */
export function isReadable(cell: Cell, parse: Parse<unknown>, notation: Notation): boolean {
  // A footnote mark does not change what its column means.
  const unmarked = isMarked(cell) ? textOf(cell) : cell;
  return [notation, american].some((each) => readCell(unmarked, parse, each).kind === 'value');
}

export const measureReadable = (column: SheetColumn, parse: Parse<unknown>, notation: Notation): number =>
  measure(column, (_, cell) => isReadable(cell, parse, notation));

/** `NC` is "not covered" in one sheet, and "no charge" in another. */
export const isAmbiguousAbbreviation = (text: string): boolean => /^n[/.]?c\.?$/i.test(text);

/** The fraction of cells that must fit a meaning if the header suggests it, too. Unreadable cells are reported. */
export const most = 0.5;
/** The fraction of cells that must fit a meaning if the header gives no hint. */
export const nearlyAll = 0.9;

/** Whether a text has a word, as opposed to a number, a price, or a date. */
export const isWording = (text: string): boolean => /\p{L}/u.test(text) && !/^\$\d|^[\d.]+ ?%/.test(text);
