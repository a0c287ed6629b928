/** Compares a cell with the one that an export of the plan would have: first its text, and then its meaning. */
import type { Plan } from '../../../src/plan/types.ts';
import { exact, type Notation } from '../../sheets/notation.ts';
import { type Cell, explainCell, isMarked, textOf } from '../../sheets/row.ts';
import { toText } from '../table/plan-rows.ts';
import { readCell, toComparable } from './cells.ts';
import type { Column } from './column.ts';

export type CellChange =
  | { readonly kind: 'same' }
  /** The plan has a value, and the cell has none. */
  | { readonly kind: 'blank' }
  | { readonly kind: 'value'; readonly value: unknown; readonly text: string }
  | { readonly kind: 'unreadable'; readonly problem?: string | undefined };

const same = { kind: 'same' } as const;

export function compareCell(cell: Cell, column: Column, plan: Plan, notation: Notation): CellChange {
  const exported = column.show(plan);
  const shown = toText(exported).trim();
  const text = textOf(cell);
  // In a marked-up renewal, the old price is still there, with the words that no longer apply struck out.
  if (isMarked(cell) && readCell(cell, column.read, notation).kind === 'unreadable')
    return { kind: 'unreadable', problem: explainCell(cell, column.read, notation) };
  const isComparable = !column.hasOtherType?.(plan);
  // Compares the texts before parsing. A stored text may itself be `NULL` or `#N/A`, which the parser would take for a
  // blank or an error.
  if (text === shown && isComparable) return same;
  const { kind, value } = readCell(cell, column.read, notation);
  // Accepts a number that equals the exported one, even if the parser finds it ambiguous: 1.125 could also mean 1,125.
  // An export cannot avoid that by writing 1.1250, because a spreadsheet drops the zero.
  if (kind === 'unreadable' && text === String(exported) && isComparable) return same;
  if (kind === 'unreadable') {
    // A spreadsheet's error, such as `#REF!`, has its own explanation.
    const isText = readCell(cell, String, notation).kind === 'value';
    return {
      kind,
      problem: isText ? (column.problem ?? explainCell(cell, column.read, notation)) : undefined,
    };
  }
  if (kind !== 'value') return shown === '' || column.hasNothingToRemove?.(plan) ? same : { kind: 'blank' };
  if (/^0\d+$/.test(shown) && shown.replace(/^0+(?=\d)/, '') === text)
    return {
      kind: 'unreadable',
      problem: `has lost the leading zeros of ${shown}. Format the column as text`,
    };
  if (column.correctsSpelling && value !== shown) return { kind, value, text };
  if (shown !== '' && isComparable && toComparable(value) === toComparable(column.read(shown, exact)))
    return same;
  return { kind, value, text };
}
