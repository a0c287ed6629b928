/** Recognizes a cell that has slipped into the next column, because a cell was inserted into its row or deleted. */
import type { Plan } from '../../../src/plan/types.ts';
import { type Cell, textOf } from '../../sheets/row.ts';
import { isEmpty } from './cells.ts';
import { compareCell } from './compare-cell.ts';
import type { CorrectedSheet, Source } from './corrected-sheet.ts';
import type { SheetRow } from './sheet.ts';

/**
 * Returns the neighboring column whose stored value a cell has; undefined if there is none.
 *
 * @param name the standard header of the value that the cell should have
 */
export function findOrigin(
  sheet: CorrectedSheet,
  row: SheetRow,
  name: string,
  stored: Plan,
): Source | undefined {
  const isStored = (cell: Cell, { target, convert }: Source) => {
    const column = sheet.columns.get(target.name);
    const part = convert(cell);
    return column && !isEmpty(part) && compareCell(part, column, stored, sheet.notation).kind === 'same';
  };
  return sheet
    .listSources(name)
    .flatMap(({ column: { at } }) => {
      const neighbors = [-1, 1].map((step) => findNeighbor(row.cells, at, step));
      return sheet.sources.filter(
        (source) => neighbors.includes(source.column.at) && isStored(row.cells[at] ?? '', source),
      );
    })
    .at(0);
}

/**
 * Returns the position of the nearest cell with another text. A cell with the same text proves nothing, because a sheet
 * may repeat a price's wording in a column of its own.
 */
function findNeighbor(cells: readonly Cell[], at: number, step: number): number {
  let next = at + step;
  while (next in cells && textOf(cells[next]) === textOf(cells[at])) next += step;
  return next;
}
