/** Applies a column's qualifiers, such as `(plan pays)` or `(after deductible)`, to each of its prices. */
import { hasAmount, type Price } from '../../../src/plan/care/cost-sharing.ts';
import { exact, type Notation } from '../../sheets/notation.ts';
import { type Cell, isMarked, textOf } from '../../sheets/row.ts';
import { findCellNotation, isEmpty, isFault, toFault, toPriceCell } from './cells.ts';
import type { Target } from './meanings.ts';
import { readBareNumber, readCatalogPrice, writeCatalogPrice, writePercent } from './prices.ts';

/** The bare number that stands for 100% in a column of percentages. Undefined if bare numbers could be dollars. */
type Scale = 1 | 100 | undefined;

export function findScale(cells: readonly Cell[], notation: Notation): Scale {
  const numbers = cells.flatMap(
    (cell) => readBareNumber(textOf(cell), findCellNotation(cell, notation))?.number ?? [],
  );
  if (numbers.every((number) => number <= 1)) return 1;
  return cells.some((cell) => /[$%]/.test(textOf(cell))) ? undefined : 100;
}

/** Rewrites a cell to include its column's qualifiers: `80%` under `(plan pays)` becomes `20% coinsurance`. */
export function qualifyPrice(cell: Cell, { share, term }: Target, scale: Scale, notation: Notation): Cell {
  if ((share === undefined && term === undefined) || isFault(cell) || isMarked(cell) || isEmpty(cell))
    return cell;
  const text = textOf(cell);
  const stated = readStated(text, share, scale, findCellNotation(cell, notation));
  const price = stated && share === 'plan pays' ? toMemberShare(stated, text) : stated;
  if (price === undefined) return toFault(text);
  const usual: Price =
    term && hasAmount(price) ? { deductibleApplies: term === 'no deductible' ? 'no' : 'first' } : {};
  return toPriceCell(writeCatalogPrice({ ...usual, ...price }), [cell]);
}

function readStated(
  text: string,
  share: Target['share'],
  scale: Scale,
  notation: Notation,
): Price | undefined {
  const bare = share && readBareNumber(text, notation);
  if (bare === undefined || bare.number === 0) return readCatalogPrice(text, notation);
  const readAsShare = (whole: number) =>
    readCatalogPrice(writePercent(bare.number / whole) + bare.rest, exact);
  if (share === 'fractions') return bare.number < 1 ? readAsShare(1) : readCatalogPrice(text, notation);
  // Beside 20 and 30, 0.5 could be half a percent or half the bill.
  if (scale === undefined || (scale === 100 && bare.number <= 1)) return undefined;
  return readAsShare(scale);
}

function toMemberShare(price: Price, text: string): Price | undefined {
  // "No charge," "Covered 100%," and "Not covered" are the same from the plan's and the member's point of view.
  if (!/\d/.test(text) || /you pay|100 ?% covered|^covered/i.test(text)) return price;
  // Only a member pays a copay.
  if (/co-?pay/i.test(text) && !text.includes('%')) return price;
  // If the plan pays $20, nothing says what the member pays.
  if (price.copay || /\$|co-?pay/i.test(text)) return undefined;
  return { ...price, coinsurance: 1 - (price.coinsurance ?? 0) };
}
