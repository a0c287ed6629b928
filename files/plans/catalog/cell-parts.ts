/** Extracts single plan values from cells that contain more than one, or that repeat each other. */
import type { Price } from '../../../src/plan/care/cost-sharing.ts';
import { american, type Notation } from '../../sheets/notation.ts';
import { type Cell, textOf } from '../../sheets/row.ts';
import { readCell } from './cells.ts';
import type { Target } from './meanings.ts';
import { readCatalogPrice } from './prices.ts';

/** Returns the `HMO` of `Elm Gold HMO 500`; undefined if the name has no type, or several. */
export function findTypeInName(name: string): string | undefined {
  const found = name.toUpperCase().match(/(?<!\p{L})(?:HMO[-/ ]?POS|D?HMO|D?PPO|EPO|POS|PFFS)(?!\p{L})/gu);
  const [type, other] = new Set(found);
  return other === undefined ? type?.replace(/^HMO.?POS$/, 'HMO-POS') : undefined;
}

const isNotCovered = (cell: Cell): boolean => readCatalogPrice(textOf(cell), american)?.covered === false;

/**
 * Whether half of a pair says that the plan has no such deductible, as the second half of `$1,500 / Not Covered` does.
 */
export const isUncoveredHalf = (cell: Cell, { name, half }: Target): boolean =>
  half !== undefined && /.deductible$/i.test(name) && isNotCovered(cell);

/** Like `isUncoveredHalf`, but for an out-of-pocket maximum. */
export const isUncoveredLimit = (cell: Cell, { name, half }: Target): boolean =>
  half !== undefined && /.outOfPocketLimit$/i.test(name) && isNotCovered(cell);

/** Leaves out a cell that only repeats a part of another, as `30%` does beside `30% after deductible`. */
export function dropRepeatedAmounts(cells: readonly Cell[], notation: Notation): Cell[] {
  const prices = cells.map((cell) => readCell(cell, readCatalogPrice, notation).value ?? {});
  return cells.filter((_, at) => !prices.some((whole) => isPartOf(prices[at] ?? {}, whole)));
}

const isPartOf = (part: Price, whole: Price): boolean =>
  Boolean(part.copay || part.coinsurance) &&
  Object.keys(part).length < Object.keys(whole).length &&
  Object.entries(part).every(([name, value]) => Reflect.get(whole, name) === value);
