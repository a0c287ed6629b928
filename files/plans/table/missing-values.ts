import { saysNothing } from '../../sheets/cells.ts';
import { type Frame, readRows } from '../../sheets/header.ts';
import { isNull } from '../../sheets/nulls.ts';
import { type Cell, nameTable, type TableRow, textOf } from '../../sheets/row.ts';
import type { Table } from '../../sheets/table.ts';
import { texts } from './columns.ts';

/**
 * Columns that accept any text, where `N/A` would be stored as a name. In other columns, `N/A` already has a meaning:
 * no deductible, no price, or somebody's note.
 */
const nameColumns = texts.filter((name) => name !== 'state');

const isNoName = (text: string): boolean => text !== '' && (saysNothing(text) || /^(?:NaN|nan)$/.test(text));

/**
 * Yields the rows of a plan table, with blanks in place of a database's nulls, and of names such as `N/A`.
 *
 * @param note gets a sentence about the first such cell
 */
export async function* readPlanRows(
  table: Table,
  frame: Frame,
  note?: (text: string) => void,
): AsyncGenerator<TableRow, void, undefined> {
  const namePositions = new Set(nameColumns.map((name) => frame.columns.get(name)));
  const isMissing = (cell: Cell, at: number) =>
    isNull(cell) || (namePositions.has(at) && isNoName(textOf(cell)));
  let hasNoted = false;
  for await (const row of readRows(table, frame)) {
    const mark = row.cells.find(isMissing);
    if (mark === undefined) {
      yield row;
      continue;
    }
    if (!hasNoted)
      note?.(
        `${nameTable(table)} row ${row.place.row}: "${textOf(mark)}" stands for a missing value, so this cell and others like it are read as blank.`,
      );
    hasNoted = true;
    const cells = row.cells.map((cell, at) => (isMissing(cell, at) ? '' : cell));
    if (cells.some(textOf)) yield { ...row, cells };
  }
}
