/**
 * Recognizes a row whose cells have slipped sideways, because somebody inserted cells into it or deleted some. It
 * compares two explanations of how the stored plan became the row: each cell was edited where it is, or the cells from
 * some column on have moved, and were perhaps edited, too. The row has slipped if that is no more surprising.
 */
import { groupBy } from '../../../src/lib/group-by.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { Price } from '../../rules/care/cost-sharing.ts';
import { exact } from '../../sheets/notation.ts';
import { textOf } from '../../sheets/row.ts';
import { toText } from '../table/plan-rows.ts';
import type { Column } from './column.ts';
import { type CellChange, compareCell } from './compare-cell.ts';
import type { CorrectedSheet } from './corrected-sheet.ts';
import type { SheetRow } from './sheet.ts';

export interface Slip {
  /** The standard header of the first value that would be wrong. */
  readonly name: string;
  readonly problem: string;
}

/** How surprising each kind of edit is. `slipped-row.test.ts` has the rows that these weights must tell apart. */
const surprise = {
  similarAmount: 1,
  otherText: 1.5,
  filled: 1.5,
  /** Also the least surprise of a slip, so that the other cells decide between the two. */
  cleared: 2,
  /** A copay that becomes coinsurance, or a text that becomes a number. */
  otherForm: 2.5,
  unreadable: 3,
  /** Nothing is known about a cell that was never stored, and it may have been unreadable in every import. */
  unreadableAgain: 0.5,
};

/** An amount is similar to a stored one up to this factor, as after a renewal. Beyond it, the surprise grows. */
const maxSimilarRatio = 1.3;
const roundingError = 1e-9;
/** Negative is to the left. */
const distances = [-1, 1, -2, 2, -3, 3];

/** A value of the plan, with the position of its first cell. */
interface Field {
  readonly name: string;
  readonly at: number;
  readonly column: Column;
  /** Whether the stored plan has a value for it. */
  readonly isStored: boolean;
  /** Its share of its cell. A cell that fills three values, such as `Lab, X-ray, CT`, counts only once. */
  readonly weight: number;
}

/** A field, as a row's cells would change it. */
interface Compared extends Field {
  readonly change: CellChange;
  readonly surprise: number;
}

export function findSlip(sheet: CorrectedSheet, row: SheetRow, stored: Plan): Slip | undefined {
  const fields = listFields(sheet, stored);
  const compare = (cells: SheetRow['cells']) =>
    fields.map((field): Compared => {
      const found = compareCell(
        sheet.cell({ ...row, cells }, field.name),
        field.column,
        stored,
        sheet.notation,
      );
      // Like a blank, `Covered` leaves a stored price as it is.
      const saysLess = found.kind === 'value' && field.column.saysLess?.(stored, found.value);
      const change: CellChange = saysLess ? { kind: 'blank' } : found;
      return { ...field, change, surprise: measure(change, field.column, stored) * field.weight };
    });
  const inPlace = compare(row.cells);
  if (inPlace.every(isRepriced)) return undefined;
  const width = (sheet.sheet.columns.at(-1)?.at ?? 0) + 1;
  const slips = distances.flatMap((distance) => {
    // Deleting cells leaves as many blanks at the end of the row.
    if (distance < 0 && row.cells.slice(width + distance).some(textOf)) return [];
    const movedBack = distance < 0 ? [...Array(-distance).fill(''), ...row.cells] : row.cells.slice(distance);
    return listSlips({ row, width, distance }, inPlace, compare(movedBack));
  });
  return slips.sort((a, b) => b.gain - a.gain)[0];
}

/** Lists the fields that a slip can move, from left to right. One that moves the key makes the row another plan's. */
function listFields(sheet: CorrectedSheet, stored: Plan): Field[] {
  const findPosition = (name: string) => Math.min(...sheet.listSources(name).map(({ column }) => column.at));
  const keyAt = Math.min(findPosition('plan'), findPosition('objectId'));
  const byCell = groupBy([...sheet.columns], ([name]) => findPosition(name));
  return [...byCell]
    .filter(([at]) => at > keyAt)
    .sort(([a], [b]) => a - b)
    .flatMap(([at, own]) =>
      own.map(([name, column]) => ({
        name,
        column,
        at,
        isStored: column.show(stored) !== undefined,
        weight: 1 / own.length,
      })),
    );
}

interface Move {
  readonly row: SheetRow;
  /** The number of the sheet's columns. */
  readonly width: number;
  readonly distance: number;
}

/** Tries each field as the first that has moved. Returns those slips that explain the row, each with how much better. */
function listSlips(
  { row, width, distance }: Move,
  inPlace: readonly Compared[],
  movedBack: readonly Compared[],
): (Slip & { readonly gain: number })[] {
  const slips = [];
  for (const [start, { at }] of inPlace.entries()) {
    if (at === inPlace[start - 1]?.at) continue;
    const moved = inPlace.slice(start);
    const wrong = moved.find(({ change }) => change.kind === 'value' || change.kind === 'unreadable');
    if (wrong === undefined) break;
    // A slip loses the cells that were deleted, or those that it pushes beyond the last column.
    const isLost = (field: Field) => (distance < 0 ? field.at < at - distance : field.at + distance >= width);
    const losses = moved
      .filter((field) => isLost(field) && field.isStored)
      .reduce((sum, { weight }) => sum + weight * surprise.cleared, 0);
    const inserted = distance > 0 ? row.cells.slice(at, at + distance).filter(textOf).length : 0;
    const ofSlip =
      inserted > 0
        ? surprise.cleared + inserted * surprise.filled + losses
        : Math.max(surprise.cleared, losses);
    const restored = movedBack.slice(start).filter((field) => !isLost(field));
    // Cells that are unreadable in both places show nothing, and store nothing.
    if (!moved.some(hasNewValue) && !restored.some((field) => hasNewValue(field) || hasStoredValue(field)))
      continue;
    const gain = addUp(moved) - addUp(restored) - ofSlip;
    if (gain > -roundingError) slips.push({ name: wrong.name, problem: describe(distance), gain });
  }
  return slips;
}

const hasNewValue = ({ change }: Compared): boolean => change.kind === 'value';

const hasStoredValue = ({ change, isStored }: Compared): boolean => isStored && change.kind === 'same';

const addUp = (fields: readonly Compared[]): number => fields.reduce((sum, field) => sum + field.surprise, 0);

function describe(distance: number): string {
  const columns = ['one column', 'two columns', 'three columns'][Math.abs(distance) - 1];
  return `is in a row that seems to have slipped ${columns} to the ${distance < 0 ? 'left' : 'right'}`;
}

/** Whether a cell is unchanged, or only has another price or number. A row of such cells never counts as slipped. */
function isRepriced({ change: { kind }, column, isStored }: Compared): boolean {
  if (kind === 'value') return isStored && column.kind !== 'text' && column.kind !== 'date';
  return kind === 'same' || (kind === 'unreadable' && !isStored);
}

function measure(change: CellChange, column: Column, stored: Plan): number {
  if (change.kind === 'same') return 0;
  if (change.kind === 'blank') return surprise.cleared;
  const shown = toText(column.show(stored));
  if (change.kind === 'unreadable') return shown === '' ? surprise.unreadableAgain : surprise.unreadable;
  if (shown === '') return surprise.filled;
  if (column.kind === 'text' || column.kind === 'date')
    return hasLetters(change.text) === hasLetters(shown) || column.kind === 'date'
      ? surprise.otherText
      : surprise.otherForm;
  const [now, before] = [toAmounts(change.value), toAmounts(column.read(shown, exact))];
  if (now.some((amount, at) => (amount === 0) !== (before[at] === 0))) return surprise.otherForm;
  const factors = now.map((amount, at) => (amount === 0 ? 1 : amount / (before[at] ?? amount)));
  const excess = Math.max(
    0,
    ...factors.map((factor) => Math.abs(Math.log(factor)) - Math.log(maxSimilarRatio)),
  );
  return Math.min(surprise.similarAmount + excess, surprise.unreadable);
}

const hasLetters = (text: string): boolean => /\p{L}/u.test(text);

/** Returns the dollars and the share of a number or a price. */
function toAmounts(value: unknown): [number, number] {
  if (typeof value === 'number') return [Math.abs(value), 0];
  // The cast is safe, because a column of prices reads nothing else.
  const { copay = 0, coinsurance = 0 } = (value ?? {}) as Price;
  return [copay, coinsurance];
}
