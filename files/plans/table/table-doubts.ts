/** Finds the doubts that hold up rows of plan tables and rate tables until a person confirms them. */

import { doubtIdentity } from '../../../src/plan/rates/implausible.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { doubtCell, toDoubt } from '../../sheets/doubts.ts';
import { american } from '../../sheets/notation.ts';
import { type RowDoubt, type TableRow, textOf, type UnreadableCell } from '../../sheets/row.ts';
import { findCellKind, isMeasured, isOfPlan } from './columns.ts';
import { type Cells, toRows } from './plan-rows.ts';

export interface TableDoubt {
  /** Undefined if the cell's text is doubtful. */
  readonly cause: RowDoubt['cause'] | undefined;
  /** The columns whose values are in doubt. */
  readonly names: readonly string[];
  readonly cell: UnreadableCell;
}

/** These cells say what their row is about, so a doubt about one of them applies to the whole row. */
const keyColumns = ['plan', 'planYear', 'benefit', 'code', 'ratingArea'];

const textIn = ({ cells, columns }: TableRow, name: string): string => textOf(cells[columns.get(name) ?? -1]);

/**
 * Lists all doubts about a row, whether or not their values are stored.
 *
 * @param hasNumbers whether a column has amounts or dates
 */
export function doubtRow(row: TableRow, hasNumbers: (name: string) => boolean): TableDoubt[] {
  const { cells, columns, place, notation = american, doubts = [] } = row;
  const toCell = (column: string, problem: string) =>
    toDoubt({ ...place, column, value: textIn(row, column), problem });
  const found = doubts.map(({ cause, at, problem }): TableDoubt => {
    const [name = 'plan'] = [...columns].find(([, position]) => position === at) ?? [];
    const filled = [...columns.keys()].filter((each) => textIn(row, each) !== '');
    return { cause, names: keyColumns.includes(name) ? filled : [name], cell: toCell(name, problem) };
  });
  for (const [name, at] of columns) {
    const problem = hasNumbers(name) ? doubtCell(cells[at], findCellKind(name), notation) : undefined;
    if (problem !== undefined) found.push({ cause: undefined, names: [name], cell: toCell(name, problem) });
  }
  return found;
}

/** Returns the doubts about a plan's rows in a plan table, except about values that the stored plan already has. */
export function listTableDoubts(
  rows: readonly TableRow[],
  plan: Plan | undefined,
  stored: Plan | undefined,
): UnreadableCell[] {
  const found = rows.flatMap((row) => doubtRow(row, isMeasured).map((doubt) => ({ row, ...doubt })));
  const isStored = found.length > 0 && plan && stored ? compareValues(plan, stored) : () => false;
  const open = found.filter(
    ({ row, cause, names }) => cause === 'stray quote' || !names.every((name) => isStored(row, name)),
  );
  const problem = plan && doubtIdentity(plan, stored);
  const named = problem === undefined ? undefined : rows.find((row) => textIn(row, 'planName') !== '');
  const cells = open.map(({ cell }) => cell);
  if (problem !== undefined && named !== undefined)
    cells.push(toDoubt({ ...named.place, column: 'planName', value: textIn(named, 'planName'), problem }));
  return cells;
}

/** Returns a test for whether a row's cell gives the value that is stored. It compares the cells of two exports. */
function compareValues(plan: Plan, stored: Plan): (row: TableRow, name: string) => boolean {
  const [now, before] = [toRows(plan), toRows(stored)];
  return (row, name) => {
    if (isOfPlan(name) || name === 'plan' || name === 'planYear') return now[0]?.[name] === before[0]?.[name];
    const [benefit, code] = [textIn(row, 'benefit'), textIn(row, 'code')];
    const isOwn = (cells: Cells) => cells['benefit'] === benefit && (code === '' || cells['code'] === code);
    const [own, former] = [now.find(isOwn), before.find(isOwn)];
    return own?.[name] === former?.[name];
  };
}
