import { type CmsFile, recognize } from '../../../files/plans/cms/kinds.ts';
import type { Finding, ReadOptions } from '../../../files/plans/layout.ts';
import { toDoubt } from '../../../files/sheets/doubts.ts';
import { findNotation, readBatches } from '../../../files/sheets/header.ts';
import { isNull } from '../../../files/sheets/nulls.ts';
import { type Cell, Row, type TableRow, textOf, type UnreadableCell } from '../../../files/sheets/row.ts';
import type { Table } from '../../../files/sheets/table.ts';
import { describe } from '../../../files/sheets/unreadable.ts';
import { stateOfPlan, toState } from '../../../src/plan/states.ts';
import { readState } from './values.ts';

/** Yields what is wrong with a file while it reads it, and returns what the file says. */
export type Reader<Result> = AsyncGenerator<Finding, Result, undefined>;

export type States = ReadOptions['states'];

/**
 * How many rows are sampled to detect how a file writes `1,250` and `1/4/2026`. A second pass over millions would be
 * too slow.
 */
const maxNotationRows = 2_000;
/** The normalized names of columns with amounts or dates. */
const measured =
  /^(?:[tmd]ehb|sbc|copay|coins|individual|couple|primary|premium|medicald|medicalm)|effective|expiration/;

/**
 * Visits each row of the chosen states, and yields its unreadable cells.
 *
 * @param visit gets the list to which these cells are added, and may take them out to report them with a plan
 */
export async function* visitRows(
  file: CmsFile,
  states: States,
  visit: (row: Row, source: TableRow, cells: UnreadableCell[]) => void,
): Reader<void> {
  const isHeader = (texts: readonly string[]) =>
    recognize({ ...file.table, beginning: [texts] }) !== undefined;
  const frame = { row: file.header.row, columns: file.columns, isHeader };
  const notation = await findNotation(toBeginning(file.table), frame, (name) => measured.test(name));
  const isChosen = filterStates(file, states);
  const cells: UnreadableCell[] = [];
  const report = (cell: UnreadableCell) => cells.push(cell);
  for await (const batch of readBatches(skipOtherStates(file, states), { ...frame, notation })) {
    for (const written of batch) {
      if (!isChosen(written)) continue;
      if (written.doubts !== undefined) yield* reportDoubts(file, written);
      const source = withoutNulls(written);
      const row = new Row([source], report);
      file.onRow?.(row, source);
      visit(row, source, cells);
      if (cells.length > 0) yield* cells.splice(0).map((cell): Finding => ({ kind: 'cell', cell }));
    }
  }
}

/** The rows of these files depend on each other, so a doubt about one belongs to no single plan, and stops the import. */
function* reportDoubts({ header }: CmsFile, { cells, place, doubts = [] }: TableRow): Generator<Finding> {
  for (const { cause, at = 0, problem } of doubts) {
    // These need a stored plan to compare the row with.
    if (cause === 'short row' || cause === 'open cell') continue;
    const cell = { ...place, column: header.texts[at] ?? '', value: textOf(cells[at]), problem };
    // A program has written the file, so a valid cell of several lines is as it was meant, and nobody could correct it.
    yield cause === 'suspect quote'
      ? { kind: 'note', text: describe(cell) }
      : { kind: 'cell', cell: toDoubt(cell) };
  }
}

const withoutNulls = (row: TableRow): TableRow =>
  row.cells.some(isNull) ? { ...row, cells: row.cells.map((cell) => (isNull(cell) ? '' : cell)) } : row;

/**
 * Stops parsing a row once its state is known to be unwanted. The federal workbook of prices by county has 9 million
 * cells, and most imports need only one state.
 */
function skipOtherStates({ table, columns }: CmsFile, states: States): Table {
  if (states === undefined) return table;
  const stateAt = columns.get('StateCode');
  const endsRow = (column: number, cell: Cell) => {
    const state = column === stateAt ? readState(textOf(cell)) : undefined;
    return state !== undefined && !states.has(state);
  };
  return { ...table, batches: () => table.batches(endsRow) };
}

function toBeginning(table: Table): Table {
  async function* batches() {
    let count = 0;
    for await (const batch of table.batches()) {
      yield batch.slice(0, maxNotationRows - count);
      count += batch.length;
      if (count >= maxNotationRows) return;
    }
  }
  return { ...table, batches };
}

/** Keeps a row whose state is unreadable, so that it gets reported. */
function filterStates({ columns }: CmsFile, states: States): (row: TableRow) => boolean {
  if (states === undefined) return () => true;
  const [stateAt, planAt] = [columns.get('StateCode'), columns.get('PlanId')];
  const known = new Map<string, string | undefined>();
  return ({ cells }) => {
    const text = textOf(cells[stateAt]);
    if (!known.has(text)) known.set(text, toState(text));
    const state = known.get(text) ?? stateOfPlan(textOf(cells[planAt]));
    return state === undefined || states.has(state);
  };
}
