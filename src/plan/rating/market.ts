import type { PlanSource } from '../types.ts';
import type { RateCard } from './rate-card.ts';

/** An organization's plans of one year in one county. */
export interface Market {
  readonly county: string;
  readonly planYear: number;
  /** Every variant of every plan that is sold anywhere in the county, in any order. */
  readonly cards: readonly RateCard[];
  /** Undefined if nobody has declared the state's market of that year to be whole. Then there is no benchmark. */
  readonly declared: Declaration | undefined;
  /** Undefined if nobody has declared where the plans come from. */
  readonly source?: PlanSource | undefined;
}

/** The plans that somebody has declared to be all those for which `countsTowardBenchmark` holds. */
export interface Declaration {
  readonly objectIds: ReadonlySet<string>;
  /** Declared plans that may be sold in this county, but are not stored or have no rates at all. */
  readonly missing: { readonly silver: readonly string[]; readonly dental: readonly string[] };
}

/**
 * Remembers what depends only on a market, because scanning its 700 or so variants for each household would take half of
 * a quote's time. A market never changes: a changed plan makes a new one.
 */
export function oncePerMarket<Result>(derive: (market: Market) => Result): (market: Market) => Result {
  const known = new WeakMap<Market, Result>();
  return (market) => {
    const result = known.get(market) ?? derive(market);
    known.set(market, result);
    return result;
  };
}

export const hasTiers = oncePerMarket(({ cards }) =>
  cards.some(({ rates }) => rates.some(({ byTier }) => byTier !== undefined)),
);
