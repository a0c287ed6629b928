import type { Target } from '../meanings.ts';
import type { SheetColumn } from '../sheet.ts';
import { toWords, type Words } from './words.ts';

export interface WordedColumn extends SheetColumn {
  readonly words: Words;
}

export const withWords = (column: SheetColumn): WordedColumn => ({ ...column, words: toWords(column.title) });

/** A meaning that fits both the header and the values of a column. Another column may fit it better. */
export interface Candidate {
  readonly column: WordedColumn;
  readonly targets: readonly Target[];
  /** The lowest is the surest. */
  readonly rank: number;
}
