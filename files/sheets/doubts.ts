/**
 * Doubts about cells and rows that are readable, but may not mean what they are read as. A doubt holds up its row until
 * a person corrects or confirms it. A value that is already stored raises none, which the callers check.
 */
import { findToday } from '../../src/lib/days.ts';
import { toMoney } from '../../src/plan/care/cost-sharing.ts';
import { hasCommaBeforeCents } from '../../src/plan/written-values.ts';
import { hasTime, readAmount, readDay, removeTime } from './cells.ts';
import type { Notation } from './notation.ts';
import { type Cell, textOf, type UnreadableCell } from './row.ts';

/** A `custom date` is a company's own field, in which a time may matter. In a `copay`, a bare number is dollars. */
export type CellKind = 'date' | 'custom date' | 'amount' | 'copay';

const maxYearsAhead = 30;

/**
 * Returns what is doubtful about a cell, to complete `"0.2" …`; undefined if nothing is.
 *
 * @param notation what the table's other cells show about its numbers and dates
 */
export function doubtCell(cell: Cell | undefined, kind: CellKind, notation: Notation): string | undefined {
  const text = textOf(cell);
  if (text === '') return undefined;
  if (kind === 'custom date' && hasLostTime(cell))
    return typeof cell === 'string'
      ? 'would lose its time, which a column of text would keep'
      : 'would lose its time, which a column of text in a CSV file would keep';
  if (kind === 'date' || kind === 'custom date') return doubtDate(text, notation);
  // Neither `0,25` nor `12,5%` can be thousands with a digit missing.
  if (notation.thousands === undefined && hasCommaBeforeCents(text) && !/\b0,|%/.test(text))
    return 'has a decimal comma, but other cells have decimal points, so a digit may be missing';
  return kind === 'copay' ? doubtCopay(text) : undefined;
}

/** Whether a cell is a date with a time other than midnight. */
export const hasLostTime = (cell: Cell = ''): boolean =>
  typeof cell === 'string'
    ? hasTime(cell.trim()) && readDay(cell.trim()) !== undefined
    : cell.hasLostTime === true;

function doubtDate(text: string, { showsDayFirst }: Notation): string | undefined {
  const day = readDay(text);
  if (day === undefined) return undefined;
  const written = removeTime(text);
  const year = day.slice(0, 4);
  if (!written.includes(year) && Number(year) > Number(findToday().slice(0, 4)) + maxYearsAhead)
    return `would be a day in ${year}, because its year has only two digits`;
  // A date with points is always read with its day first, although an American may have meant the month.
  if (showsDayFirst || !written.includes('.')) return undefined;
  const monthFirst = readDay(written.replaceAll('.', '/')) ?? day;
  return monthFirst === day ? undefined : `would be ${day}, but may mean ${monthFirst}`;
}

function doubtCopay(text: string): string | undefined {
  const [, fraction] = /^(0?[.,]\d+)(?:,? \w+ deductible)?$/i.exec(text) ?? [];
  const dollars = fraction && readAmount(fraction);
  if (!dollars) return undefined;
  return `would be a copay of ${toMoney(dollars)}, but may mean ${Number((dollars * 100).toFixed(4))}% coinsurance`;
}

/** Turns the report of a cell into a doubt, which a person can confirm. */
export const toDoubt = (cell: UnreadableCell): UnreadableCell => ({
  ...cell,
  problem: `${cell.problem}. Correct or confirm it`,
  isImplausible: true,
});
