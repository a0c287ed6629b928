import { listCounties } from '../plan/document/stated-rates.ts';
import type { Rates } from '../plan/rating/premium.ts';
import { type PlanCard, type RateCard, toPlanCard } from '../plan/rating/rate-card.ts';
import type { Plan } from '../plan/types.ts';
import { type Sale, toSale } from './sale.ts';

/** A plan that the tail has delivered. Its cards are made once, and only if a market needs them. */
export class Change {
  readonly id: string;
  /** Undefined if the plan is sold nowhere. */
  readonly sale: Sale | undefined;
  /** Its counties, the first two digits of each, and the postal code of its state. */
  readonly places: ReadonlySet<string>;
  readonly #plan: Plan | undefined;
  #card: PlanCard | undefined;
  #rateCards: ReadonlyMap<string, RateCard> | undefined;

  /** @param plan undefined if it is deleted */
  constructor(id: string, plan: Plan | undefined) {
    this.id = id;
    this.#plan = plan;
    this.sale = toSale(plan);
    const places = new Set<string>();
    for (const county of this.sale?.counties.split(',') ?? []) places.add(county).add(county.slice(0, 2));
    if (plan?.state !== undefined) places.add(plan.state);
    this.places = places;
  }

  get card(): PlanCard | undefined {
    this.#card ??= this.#plan && toPlanCard(this.#plan);
    return this.#card;
  }

  rateCardIn(county: string): RateCard | undefined {
    if (!this.places.has(county) || this.card === undefined) return undefined;
    this.#rateCards ??= toRateCards(this.card);
    return this.#rateCards.get(county);
  }
}

/** Returns `toRateCard` for each of the plan's counties, in one pass over its rates. */
function toRateCards(plan: PlanCard): Map<string, RateCard> {
  const cards = new Map<string, { plan: PlanCard; rates: Rates[] }>();
  for (const each of plan.rates) {
    for (const county of listCounties(each)) {
      const rates = cards.get(county)?.rates;
      if (rates === undefined) cards.set(county, { plan, rates: [each] });
      else if (rates.at(-1) !== each) rates.push(each);
    }
  }
  return cards;
}
