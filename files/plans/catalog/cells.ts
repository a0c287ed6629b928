/** Reads, splits, and combines single cells. */
import { saysNothing } from '../../sheets/cells.ts';
import type { Notation } from '../../sheets/notation.ts';
import { isNull } from '../../sheets/nulls.ts';
import {
  type Cell,
  findCellNotation,
  isFault,
  type Parse,
  type Reading,
  Row,
  textOf,
} from '../../sheets/row.ts';
import type { Column } from './column.ts';
import { readCatalogPrice, writeCatalogPrice } from './prices.ts';

export { findCellNotation, isFault };

export const toFault = (text: string): Cell => ({ kind: 'fault', text });

/** Wraps a generated text as a numeric cell, so that the file's number notation is not applied to it. */
const toExactCell = (text: string): Cell => ({ kind: 'number', text });

export const isEmpty = (cell: Cell): boolean => isNull(cell) || (!isFault(cell) && saysNothing(textOf(cell)));

const onlyColumn = new Map([['', 0]]);
const nowhere = { file: '', row: 0 };

/** Parses a cell with `Row.cell`, but does not report it if it is unreadable. A database's null is blank. */
export function readCell<Value>(cell: Cell, parse: Parse<Value>, notation: Notation): Reading<Value> {
  if (isNull(cell)) return { kind: 'blank' };
  return new Row([{ cells: [cell], columns: onlyColumn, place: nowhere, notation }], () => {}).cell(
    '',
    parse,
  );
}

/**
 * Returns a comparison key that ignores what a spreadsheet may alter: line endings, Unicode normalization, and all but
 * the first 15 significant digits of a number with decimals.
 */
export function toComparable(value: unknown): string | undefined {
  return JSON.stringify(value, (_, each) => {
    if (typeof each === 'string') return each.replaceAll(/\r\n?/g, '\n').normalize();
    return typeof each === 'number' && !Number.isInteger(each) ? Number(each.toPrecision(15)) : each;
  });
}

/** Splits `$500/$1,000` at its slashes, except those of `N/A`, `20% a/d`, and `$30/visit`. */
export function splitPair(text: string): string[] {
  const marked = text.replaceAll(
    /\b(?:n\/a|a\/d)\b|\/ ?(?:visit|day|stay|admission|prescription|script|rx)\b|\//gi,
    (found) => (found === '/' ? '\0' : found),
  );
  return marked.split('\0').map((half) => half.trim());
}

/**
 * Strips a label such as `Family:` from half of a pair, if the label agrees with the target column `name`. A
 * contradicting label stays, and makes the half unreadable.
 */
function removeLabel(half: string, name: string): string {
  const network = name.startsWith('out-of-network ') ? /^out[- ]of[- ]network:?/i : /^in[- ]network:?/i;
  const person = /family/i.test(name)
    ? /^family:?| family$/i
    : /^(?:individual|single):?| (?:individual|single)$/i;
  const rest = half.replace(network, '').trim();
  return /\d/.test(rest) ? rest.replace(person, '').trim() : rest;
}

/**
 * Returns one side of a pair such as `$500/$1,000`. A single value is the first side.
 *
 * @param name the standard header of the value that this side fills
 */
export function takeHalf(cell: Cell, half: 0 | 1, name: string): Cell {
  if (isFault(cell)) return cell;
  if (typeof cell === 'object' && cell.unmarked !== undefined) {
    const taken = takeHalf(textOf(cell), half, name);
    const unmarked = textOf(takeHalf(cell.unmarked, half, name));
    // A superscript or struck-out part in one half leaves the other half readable.
    const hasMark = typeof taken === 'string' && taken !== '' && taken !== unmarked;
    return hasMark ? { ...cell, text: taken, unmarked } : taken;
  }
  if (typeof cell !== 'string') return half === 0 ? cell : '';
  const halves = splitPair(cell);
  const [first = '', second = ''] = halves;
  // The 20 of `20/40%` could be dollars or percent.
  const mayShareSign = /^[1-9][\d.]*$/.test(first) && second.includes('%');
  if (halves.length > 2 || (half === 0 && mayShareSign)) return toFault(cell);
  return removeLabel(half === 0 ? first : second, name);
}

/** Merges the cells of several columns that map to the same value. Prices are combined, and other values must agree. */
export function combineCells(cells: readonly Cell[], column: Column | undefined, notation: Notation): Cell {
  const filled = cells.filter((cell) => !isEmpty(cell));
  const [first = cells.find(textOf) ?? ''] = filled;
  if (filled.length < 2) return first;
  const fault = toFault(filled.map(textOf).join(' and '));
  if (column?.kind === 'price') return combinePrices(filled, notation) ?? fault;
  const values = filled.map((cell) => (column ? readCell(cell, column.read, notation).value : textOf(cell)));
  return new Set(values.map(toComparable)).size === 1 ? first : fault;
}

function combinePrices(cells: readonly Cell[], notation: Notation): Cell | undefined {
  const prices = cells.map((cell) => readCell(cell, readCatalogPrice, notation).value);
  if (!prices.every((price) => price !== undefined)) return undefined;
  if (new Set(prices.map(({ covered }) => covered)).size > 1) return undefined;
  const texts = new Set(prices.map((price) => writeCatalogPrice(price)));
  if (texts.size > 1) texts.delete('Covered');
  return toPriceCell([...texts].join(' and '), cells);
}

/**
 * Wraps a generated price text as a cell. `written` has the user's cells from which the text was generated. A price of
 * zero is generated as `No charge`, but an import treats that wording differently from `$0`. Over a stored "$20 after
 * deductible," `$0` keeps "after deductible," whereas `No charge` drops it. So if the user wrote digits, the text is
 * changed to `$0 copay`.
 */
export function toPriceCell(text: string, written: readonly Cell[]): Cell {
  const hasAmount = written.some((cell) => /\d/.test(textOf(cell)));
  return toExactCell(hasAmount ? text.replace('No charge', '$0 copay') : text);
}
