/** All that the operations in this folder read. The API provides it from memory and its engines, a published folder from files. */
import { Failure } from '../../src/lib/failure.ts';
import type { Variant } from '../../src/plan/id.ts';
import type { County } from '../../src/plan/places/counties.ts';
import type { ToMarket } from '../../src/plan/rating/declaration.ts';
import type { Market } from '../../src/plan/rating/market.ts';
import type { PlanCard, RateCard } from '../../src/plan/rating/rate-card.ts';
import type { Atlas } from '../places/locate.ts';
import type { DrugData } from '../rules/drugs/household-drugs.ts';
import type { Crosswalk } from '../rules/renewal/crosswalk.ts';

/** Off the exchange, and for tribal members. They are more than half of all plans. */
export const rareVariants: readonly Variant[] = ['00', '02', '03'];

/** `common` allows leaving out the `rareVariants` of plans whose standard variant is there. */
export type Variants = 'all' | 'common';

/** One organization's plans and declarations. Every method may throw `Failure`. */
export interface Markets extends Atlas {
  /** Returns the years for which plans are sold in a county, newest first. */
  years(county: string): Promise<readonly number[]>;
  /** Returns the same list until a plan changes, because the rules remember what they derive from it. */
  cards(county: string, planYear: number, variants?: Variants): Promise<readonly RateCard[]>;
  /** Returns the plans that are sold in a state, and those of the state that have no rates. */
  statePlans(choice: StateChoice): Promise<readonly PlanCard[]>;
  declaration(state: string, planYear: number): Promise<ToMarket>;
  /** Returns the successors, in `planYear`, of the plans of the year before. */
  crosswalk(state: string, planYear: number): Promise<Crosswalk>;
  /** Returns at least the drug lists of the county's plans. Only a quote with drugs asks. */
  drugs(place: County, planYear: number): Promise<DrugData>;
  /** Runs a long calculation. A server lets other requests run between its steps. */
  inTurns<Result>(steps: Iterator<void, Result>): Promise<Result>;
}

export interface StateChoice {
  readonly state: string;
  /** The first two digits of the state's counties. */
  readonly fips: string;
  readonly planYear: number;
  /** On the exchange or off it. The other variants have the same premiums, and are four fifths of all. */
  readonly variant: '00' | '01';
}

/** Counts each variant. A large county has about 200 plans a year, in up to seven variants. */
const maxPlans = 3_000;

export async function readMarket(
  markets: Markets,
  place: County,
  planYear: number,
  variants: Variants = 'all',
): Promise<Market> {
  const { county, state } = place;
  const toMarket = await markets.declaration(state, planYear);
  const cards = await markets.cards(county, planYear, variants);
  if (cards.length > maxPlans) {
    const detail = `This county has more than 3,000 plan variants in ${planYear}, which is too many to quote.`;
    throw new Failure('invalid-body', detail);
  }
  const market = toMarket(county, cards);
  const { silver = [], dental = [] } = market.declared?.missing ?? {};
  // A declaration may name a rare variant.
  return variants === 'common' && silver.length + dental.length > 0
    ? readMarket(markets, place, planYear)
    : market;
}
