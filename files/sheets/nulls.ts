import { type Cell, isMarked, textOf } from './row.ts';

/** What databases and their tools export for a missing value. `Null` is not among them, because it is a surname. */
export const nullMarks = ['NULL', 'null', '\\N', '(null)', '(NULL)', '[NULL]', '<null>', '<NULL>', '<NA>'];

/**
 * Whether a cell is one of the `nullMarks`. The length check quickly rules out most of the millions of cells in a CMS
 * file, and allows for a space on each side.
 */
export function isNull(cell: Cell): boolean {
  if (typeof cell !== 'string') return isMarked(cell) && isNull(textOf(cell));
  return cell.length >= 2 && cell.length <= 8 && nullMarks.includes(cell.trim());
}
