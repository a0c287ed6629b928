import { CellDoubts, type CellKind } from '../../sheets/doubts.ts';
import { parseCustomHeader } from './columns.ts';
import type { CorrectedSheet } from './corrected-sheet.ts';

/**
 * Returns warnings about cells that are readable but may be misread. The user's text replacements are applied first.
 */
export function warnOfDoubtfulCells(corrected: CorrectedSheet): string[] {
  const doubts = new CellDoubts();
  for (const { column, target, take } of corrected.sources) {
    const kind = findCellKind(corrected, target.name);
    if (kind === undefined) continue;
    for (const { cells, place, isShifted } of corrected.sheet.rows)
      if (!isShifted) doubts.add(take(cells[column.at] ?? ''), kind, column.header, place);
  }
  return doubts.list(corrected.notation);
}

function findCellKind({ columns }: CorrectedSheet, name: string): CellKind | undefined {
  const kind = columns.get(name)?.kind ?? 'text';
  if (kind === 'date') return parseCustomHeader(name) === undefined ? 'date' : 'custom date';
  return kind === 'text' ? undefined : 'amount';
}
