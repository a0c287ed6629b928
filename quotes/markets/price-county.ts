import type { Cost } from '../../src/es/lists/costs.ts';
import { nextTurn } from '../../src/lib/in-turns.ts';
import { type Person, toHousehold } from '../../src/plan/rating/household.ts';
import { appliesAt, monthlyPremium, type Place, variesWithin } from '../../src/plan/rating/premium.ts';
import { toListedCosts } from '../rules/care/yearly-cost.ts';
import { maxPlansOfAllYears, TooManyPlans } from './find-plans.ts';
import type { MarketReader } from './market-reader.ts';
import type { StoredCard } from './shared-cards.ts';

/** In cents. An amount is undefined if it is unknown. */
export type Costs = { readonly [Name in Cost]?: number | undefined };

export interface PricedPlan {
  readonly card: StoredCard;
  readonly costs: Costs;
}

export interface PricedCounty {
  /** By id. */
  readonly priced: ReadonlyMap<string, PricedPlan>;
  /** Whether a part of the county has other plans or prices. */
  readonly isDivided: boolean;
}

/** Limits the plan years of one request, because each year is loaded separately. */
const maxYears = 50;

/**
 * Returns the plans that these people can buy at a place, with their costs; without people, all that are sold there.
 * Throws `Failure`.
 *
 * @param isWanted selects the plans to price. The others still count for `isDivided`
 */
export async function priceCounty(
  markets: MarketReader,
  place: Place,
  people: readonly Person[],
  planYears: readonly number[] | undefined,
  isWanted: (card: StoredCard) => boolean = () => true,
): Promise<PricedCounty> {
  const years = new Set(planYears ?? (await markets.years(place.county)));
  if (years.size > maxYears) throw new TooManyPlans();
  const household = toHousehold(people);
  const priced = new Map<string, PricedPlan>();
  let isDivided = false;
  for (const year of years) {
    if (priced.size > 0) await nextTurn();
    for (const { plan, rates } of await markets.cards(place.county, year)) {
      isDivided ||= variesWithin(rates, place.county);
      if (!isWanted(plan)) continue;
      if (people.length === 0) {
        if (rates.some((each) => appliesAt(each, place)))
          priced.set(plan.objectId, { card: plan, costs: {} });
        continue;
      }
      const premium = monthlyPremium(rates, place, household);
      if (typeof premium !== 'number') continue;
      priced.set(plan.objectId, { card: plan, costs: toListedCosts(plan, premium, people.length) });
    }
    if (priced.size > maxPlansOfAllYears) throw new TooManyPlans();
  }
  return { priced, isDivided };
}
