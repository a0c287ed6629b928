/** Fills cells from a range that was copied in a spreadsheet. */
import { count } from '../../../src/lib/count.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Cell, type Draft, typeInto } from './edits.ts';

/** Spreadsheets separate cells with tabs, end each row with a line break, and quote a cell that has either. */
export function readRange(text: string): string[][] {
  const unquoted = text.replaceAll(/(?<=^|[\t\n])"((?:[^"]|"")*)"(?=[\t\r\n]|$)/g, (_, cell: string) =>
    cell.replaceAll('""', '"').replaceAll(/\s+/g, ' '),
  );
  const lines = unquoted.split(/\r\n|[\r\n]/);
  return (lines.at(-1) === '' ? lines.slice(0, -1) : lines).map((line) => line.split('\t'));
}

/**
 * Types each text into its cell. Returns a text if the range does not fit, because then it is probably misplaced.
 *
 * @param grid the cells from the one with the focus to the right and down
 */
export function pasteRange(
  draft: Draft,
  plans: readonly Plan[],
  grid: readonly (readonly Cell[])[],
  range: readonly (readonly string[])[],
): Draft | string {
  let pasted = draft;
  for (const [row, texts] of range.entries())
    for (const [column, text] of texts.entries()) {
      const cell = grid[row]?.[column];
      if (cell === undefined)
        return `Nothing was pasted: ${count(range.length, 'row')} and ${count(texts.length, 'column')} do not fit here.`;
      pasted = typeInto(pasted, plans, cell, text);
    }
  return pasted;
}
