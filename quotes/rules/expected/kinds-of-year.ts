/** One person's care in each kind of year, whatever the plan. Amounts are in cents, and counts have fractions. */
import { isDrug, type Use } from '../care/care-cost.ts';
import { daysPerStay, findCostTable, kindCount } from './table.ts';

/** What decides the charge for the uses of one service, besides their number and price. */
export interface UseTerms {
  readonly service: string;
  readonly isDrug: boolean;
  readonly days: number;
  /** The most that the member pays for one use. */
  readonly maxCost: number;
  /** How many uses of the same service come earlier. Some plans charge less for the first visits. */
  readonly earlier: number;
}

export interface SpreadUse {
  readonly terms: UseTerms;
  /** For each kind of year. */
  readonly counts: Float64Array;
  readonly prices: Float64Array;
}

const inEveryKind = (value: number) => new Float64Array(kindCount).fill(value);

/** Returns the terms of one of a person's known uses. Where all insulins share a cap, each gets an equal part. */
export function toUseTerms(use: Use, known: readonly Use[]): UseTerms {
  const { service, cap, days = daysPerStay } = use;
  let earlier = 0;
  for (const other of known) {
    if (other === use) break;
    if (other.service === service) earlier += other.count;
  }
  let maxCost = cap?.cents ?? Infinity;
  if (cap?.isPerPerson && use.count > 0) {
    const counts = known.flatMap((each) => (each.cap?.isPerPerson ? each.count : []));
    maxCost *= Math.max(...counts) / counts.reduce((sum, count) => sum + count);
  }
  return { service, isDrug: isDrug(service), days, maxCost, earlier };
}

/**
 * Returns how much of the table's spending a known use replaces: dollar for dollar, but never more uses or days than it has,
 * or more than its cap. One expensive drug would otherwise save the copays of many cheap ones.
 */
function findReplaced({ count, price, days = daysPerStay, cap }: Use, tablePrice: number): number {
  return count * Math.min(price, tablePrice * Math.min(1, days / daysPerStay), cap?.cents ?? Infinity);
}

/** Known care happens in every kind of year, in place of the table's on the same service. The table's shrinks with the months. */
export function spreadCare(known: readonly Use[], planYear: number, months = 12): SpreadUse[] {
  const uses = known.map(
    (use): SpreadUse => ({
      terms: toUseTerms(use, known),
      counts: inEveryKind(use.count),
      prices: inEveryKind(use.price),
    }),
  );
  const { priceYear, priceGrowth, careByService } = findCostTable(planYear);
  const toCents = 100 * priceGrowth ** (planYear - priceYear);
  for (const [service, table] of Object.entries(careByService)) {
    const own = known.filter((use) => use.service === service);
    const earlier = own.reduce((sum, { count }) => sum + count, 0);
    const [counts, prices] = [inEveryKind(0), inEveryKind(0)];
    for (let kind = 1; kind < kindCount; kind++) {
      const price = (table.prices[kind - 1] ?? 0) * toCents;
      let rest = (table.spending[kind - 1] ?? 0) * toCents * (months / 12);
      for (const use of own) rest -= findReplaced(use, price);
      prices[kind] = price;
      if (rest > 0) counts[kind] = rest / price;
    }
    uses.push({
      terms: { service, isDrug: isDrug(service), days: daysPerStay, maxCost: Infinity, earlier },
      counts,
      prices,
    });
  }
  return uses;
}
