/**
 * Remembers which records of a CSV file break RFC 4180, by a quotation mark that neither encloses a cell nor is doubled
 * within one. Their cells don't show it: both `5" pipe` and the valid `"5"" pipe"` become the same text.
 *
 * Rows are plain arrays in every reader, so a record is known by its identity. A copy of it is not marked.
 */
import type { Cell } from './row.ts';

const malformed = new WeakSet<readonly Cell[]>();

export function markMalformed(record: readonly Cell[]): void {
  malformed.add(record);
}

export const isMalformed = (record: readonly Cell[]): boolean => malformed.has(record);
