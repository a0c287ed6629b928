import type { RateCard } from './rate-card.ts';

/** An organization's plans of one year in one county. */
export interface Market {
  readonly county: string;
  readonly planYear: number;
  /** Every variant of every plan that is sold anywhere in the county, in any order. */
  readonly cards: readonly RateCard[];
  /** Undefined if nobody has declared the state's market of that year to be whole. Then there is no benchmark. */
  readonly declared: Declaration | undefined;
}

/** The plans that somebody has declared to be all those for which `countsTowardBenchmark` holds. */
export interface Declaration {
  readonly objectIds: ReadonlySet<string>;
  /** Declared plans that may be sold in this county, but are not stored or have no rates at all. */
  readonly missing: { readonly silver: readonly string[]; readonly dental: readonly string[] };
}
