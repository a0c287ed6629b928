/** The plans of a quote as a table, for a terminal of at least 100 columns. */

import { toPrintable } from '../../../src/lib/printable.ts';
import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { lacksSpecialtyDrug, toWholeWorstCase } from '../../rules/drugs/notes.ts';
import { roundEstimate } from '../../rules/expected/notes.ts';

export const width = 100;
const gap = '  ';

export const toDollarsAndCents = (amount: number): string =>
  amount.toLocaleString('en-US', { style: 'currency', currency: 'USD' });

/** Variants 02 and 03 have long labels. */
export const toLevel = ({ variant = '', variantLabel, metalLevel = '' }: QuoteItem): string =>
  variant >= '04' && variantLabel !== undefined ? variantLabel : metalLevel.replace(/^Expanded /, '');

type Amounts = Readonly<Record<string, (item: QuoteItem) => string>>;

const youPay = (item: QuoteItem) => toDollarsAndCents(item.netPremium);
const toTotal = (read: (item: QuoteItem) => number | undefined) => (item: QuoteItem) =>
  lacksSpecialtyDrug(item) ? 'not covered' : toDollars(read(item));
const worstCase = toTotal(toWholeWorstCase);

const usualAmounts: Amounts = {
  Premium: (item) => toDollarsAndCents(item.premium),
  'You pay': youPay,
  Deductible: (item) => toMoney(item.deductible),
  'Worst case': worstCase,
};

const expectedAmounts: Amounts = {
  'You pay': youPay,
  Expected: toTotal((item) => roundEstimate(item.expectedYearlyCost, item)),
  'Bad year': toTotal((item) => roundEstimate(item.badYearCost, item)),
  'Worst case': worstCase,
};

/** Returns the header, and then a line for each item. */
export function toTable(items: readonly QuoteItem[], hasExpectedCost: boolean): string[] {
  const toColumn = (title: string, read: (item: QuoteItem) => string) => [
    title,
    ...items.map((item) => toPrintable(read(item))),
  ];
  const measure = (cells: readonly string[]) => Math.max(...cells.map((cell) => Bun.stringWidth(cell)));
  const fit = (cells: readonly string[], most: number) =>
    cells.map((cell) => toWidth(cell, Math.min(most, measure(cells))));
  const others = [
    fit(toColumn('Level', toLevel), 12),
    fit(
      toColumn('Type', (item) => item.planType),
      5,
    ),
    ...Object.entries(hasExpectedCost ? expectedAmounts : usualAmounts).map(([title, read]) => {
      const cells = toColumn(title, read);
      return cells.map((cell) => cell.padStart(measure(cells)));
    }),
  ];
  // Real names of insurers and plans are long, so they get whatever a wider terminal has.
  const room =
    Math.max(width, process.stdout.columns ?? 0) -
    others.reduce((sum, cells) => sum + gap.length + measure(cells), 0);
  const insurers = toColumn('Insurer', (item) => item.issuer ?? '');
  const plans = toColumn('Plan', (item) => item.planName ?? item.objectId);
  // The plans' names get whatever the insurers' leave, and at least three fifths.
  const share = Math.max(Math.floor(0.4 * room), room - measure(plans)) - gap.length;
  const first = fit(insurers, share);
  const columns = [first, fit(plans, room - gap.length - measure(first)), ...others];
  return first.map((_, row) => columns.map((cells) => cells[row]).join(gap));
}

/** Pads a text, or shortens it. Wide characters take two columns. */
function toWidth(text: string, columns: number): string {
  const characters = [...text].slice(0, 2 * columns);
  let shown = text;
  while (Bun.stringWidth(shown) > columns) {
    characters.pop();
    shown = `${characters.join('').replace(/(?: \([^)]{0,3}|[ ,])$/, '')}…`;
  }
  return shown + ' '.repeat(columns - Bun.stringWidth(shown));
}
