/** Divides a state into places within which neither the competitors nor their premiums differ. */

import { listCounties } from '../../../src/plan/rates/stated-rates.ts';
import type { ToMarket } from '../../../src/plan/rating/declaration.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import { coversAddress, type Place } from '../../../src/plan/rating/premium.ts';
import { type PlanCard, type RateCard, toRateCard } from '../../../src/plan/rating/rate-card.ts';
import { withoutMixing } from '../quote/fictional.ts';
import { type Crosswalk, toPlanId } from '../renewal/crosswalk.ts';

/** An organization's plans of one year in one state. */
export interface StateMarket {
  readonly planYear: number;
  /** In their on-exchange and off-exchange variants. Some may have no rates. */
  readonly plans: readonly PlanCard[];
  /** Adds what is declared about a county. */
  readonly toMarket: ToMarket;
}

/** A county, or the part of one that has a ZIP code. */
export interface Locality {
  readonly place: Place;
  readonly market: Market;
  readonly lastYear: Market | undefined;
}

/** Counts each plan of both years once for each locality. Texas has about 90,000. */
const maxPrices = 400_000;
/** Scanning a plan's list of so many ZIP codes takes about as long as pricing it. */
const zipCodesPerPrice = 100;

/** Matches no ZIP code that a plan names, so only what holds for the whole county applies. */
const restOfCounty = '';

/** Returns undefined if there are more than `maxPrices`. */
export function* listLocalities(
  current: StateMarket,
  previous: StateMarket,
  crosswalk: Crosswalk,
  isWanted: (county: string) => boolean,
): Generator<void, Locality[] | undefined> {
  const markets = yield* splitByCounty(current, isWanted);
  const lastYears = markets && (yield* splitByCounty(previous, (county) => markets.has(county)));
  if (markets === undefined || lastYears === undefined) return undefined;
  const localities: Locality[] = [];
  let prices = 0;
  for (const [county, market] of markets) {
    const lastYear = lastYears.get(county);
    const cards = [...market.cards, ...(lastYear?.cards ?? [])];
    const zipCodes = new Set([restOfCounty]);
    let pricesPerZipCode = cards.length;
    for (const card of cards) {
      for (const list of listZipCodes(card, county, crosswalk)) {
        for (const zipCode of list) zipCodes.add(zipCode);
        pricesPerZipCode += list.length / zipCodesPerPrice;
      }
      if (prices + zipCodes.size * pricesPerZipCode > maxPrices) return undefined;
      yield;
    }
    prices += zipCodes.size * pricesPerZipCode;
    for (const zipCode of zipCodes) localities.push({ place: { county, zipCode }, market, lastYear });
  }
  return localities;
}

/** Returns the ZIP codes for which a plan has rates or successors of their own. */
function listZipCodes({ plan, rates }: RateCard, county: string, crosswalk: Crosswalk) {
  const moves = crosswalk.get(toPlanId(plan)) ?? [];
  return [
    ...rates.map(({ zipCodes }) => zipCodes?.[county]),
    ...moves.map(({ zipCodes, counties }) =>
      zipCodes && counties?.includes(county) !== false ? zipCodes : undefined,
    ),
  ].filter((list) => list !== undefined);
}

function* splitByCounty(
  { plans, toMarket }: StateMarket,
  isWanted: (county: string) => boolean,
): Generator<void, Map<string, Market> | undefined> {
  const byCounty = new Map<string, RateCard[]>();
  let count = 0;
  for (const plan of plans) {
    const counties = [...new Set(plan.rates.flatMap(listCounties))].filter(isWanted);
    count += counties.length;
    if (count > maxPrices) return undefined;
    for (const county of counties) {
      const cards = byCounty.get(county) ?? [];
      const card = toRateCard(plan, county);
      if (card !== undefined) cards.push(card);
      byCounty.set(county, cards);
    }
    yield;
  }
  // A rating area must not rank the fictional plans of one county with the real ones of another.
  const hasReal = plans.some(({ isFictional }) => !isFictional);
  const markets = new Map<string, Market>();
  for (const [county, cards] of [...byCounty].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (!hasReal || cards.some(({ plan }) => !plan.isFictional))
      markets.set(county, withoutMixing(toMarket(county, cards)));
    yield;
  }
  return markets;
}

/**
 * Returns the rating area that most rates name for a place. Plans that are sold side by side compete, even if one names
 * another area, or 0 for the same rates everywhere.
 */
export function findRatingArea({ market, place }: Locality): number {
  const counts = new Map<number, number>();
  for (const card of market.cards) {
    for (const rates of card.rates) {
      const { ratingArea } = rates;
      if (ratingArea !== 0 && coversAddress(rates, place))
        counts.set(ratingArea, (counts.get(ratingArea) ?? 0) + 1);
    }
  }
  const [most] = [...counts].sort(([a, countOfA], [b, countOfB]) => countOfB - countOfA || a - b);
  return most?.[0] ?? 0;
}
