import type { Target } from '../meanings.ts';
import type { SheetColumn } from '../sheet.ts';
import { toWords, type Words } from './words.ts';

export interface WordedColumn extends SheetColumn {
  readonly words: Words;
}

export const withWords = (column: SheetColumn): WordedColumn => ({ ...column, words: toWords(column.title) });

/** A possible mapping of a column to plan values, judged by its header and cells. Another column may fit better. */
export interface Candidate {
  readonly column: WordedColumn;
  readonly targets: readonly Target[];
  /** A lower rank is a more confident match. */
  readonly rank: number;
}
