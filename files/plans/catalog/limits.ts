/**
 * A catalog (a table with one row per plan) is held in memory, because the review of its columns looks at all values.
 * These limits are for all sheets of an import.
 */
import { count } from '../../../src/lib/count.ts';

export const maxColumns = 2_000;
export const maxRows = 100_000;
export const maxCells = 20_000_000;

export interface Size {
  rows: number;
  cells: number;
}

/** Returns the limit that is exceeded, such as `100,000 rows`. */
export function findExceededLimit({ rows, cells }: Size): string | undefined {
  if (rows > maxRows) return count(maxRows, 'row');
  return cells > maxCells ? count(maxCells, 'cell') : undefined;
}
