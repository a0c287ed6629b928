/** A plan's monthly premium for a household, before any tax credit. Amounts are in cents. */

import { fromCents, takeShare, toCents } from '../money.ts';
import type { Premium } from '../types.ts';
import { adultAge, type FamilyTier, type Household } from './household.ts';

/** The ages at which a rate can change: everyone up to 14 pays the same, and so does everyone 64 or older. */
export const ageBands: readonly number[] = [0, ...Array.from({ length: 50 }, (_, index) => index + 15)];

/** Returns the position of an age in `ageBands`. */
const toBandIndex = (age: number): number => Math.max(0, Math.min(age, 64) - 14);

/** One of a plan's `premiums`, in a form that is quick to price. */
export interface Rates {
  readonly ratingArea: number;
  readonly counties: readonly string[];
  /** For counties that these rates cover in part: the ZIP codes of that part, or their first digits. */
  readonly zipCodes: Readonly<Record<string, readonly string[]>> | undefined;
  readonly validFrom: string | undefined;
  readonly validTo: string | undefined;
  /** Whether the rating area has no earlier rates. */
  readonly isFirst: boolean;
  /** For each age band: cents, `noRate` or `unknownRate`. */
  readonly byAge: Int32Array | undefined;
  readonly tobaccoByAge: Int32Array | undefined;
  /** In dollars, as stored. */
  readonly byTier: Readonly<Partial<Record<FamilyTier, number>>> | undefined;
  readonly lastAge: number | undefined;
}

const noRate = -1;
const unknownRate = -2;

export function toRates(premiums: readonly Premium[] = []): Rates[] {
  const starts = new Map<number, string>();
  for (const { ratingArea, validFrom = '' } of premiums) {
    const start = starts.get(ratingArea);
    if (start === undefined || validFrom < start) starts.set(ratingArea, validFrom);
  }
  return premiums.map((premium) => ({
    ratingArea: premium.ratingArea,
    counties: premium.counties ?? [],
    zipCodes: premium.zipCodes,
    validFrom: premium.validFrom,
    validTo: premium.validTo,
    isFirst: (premium.validFrom ?? '') === starts.get(premium.ratingArea),
    byAge: packRates(premium.prices, premium.unknownAges),
    tobaccoByAge: packRates(premium.tobaccoPrices, premium.unknownTobaccoAges),
    byTier: Object.keys(premium.familyPrices ?? {}).length > 0 ? premium.familyPrices : undefined,
    lastAge: premium.lastAge,
  }));
}

/** Dollars a month. `none`: the plan is not sold at this age. `unknown`: it is, but the rate is missing. */
export type Rate = number | 'unknown' | 'none';

/** Returns the rate of each of the `ageBands`. A stored price holds from its age until the next one. */
export function listBandRates(prices: Premium['prices'] = {}, unknownAges: readonly number[] = []): Rate[] {
  const rates: Rate[] = [];
  let rate: Rate = 'none';
  for (const age of ageBands) {
    rate = prices[age] ?? rate;
    rates.push(rate);
  }
  for (const age of unknownAges) rates[toBandIndex(age)] = 'unknown';
  return rates;
}

/** Returns undefined if no age has a rate. */
function packRates(prices: Premium['prices'], unknownAges: Premium['unknownAges']): Int32Array | undefined {
  if (prices === undefined && unknownAges === undefined) return undefined;
  const rates = listBandRates(prices, unknownAges);
  if (rates.every((rate) => rate === 'none')) return undefined;
  return new Int32Array(rates.map(packRate));
}

function packRate(rate: Rate): number {
  if (typeof rate === 'number') return toCents(rate);
  return rate === 'none' ? noRate : unknownRate;
}

/** Multiplies each rate and rounds it to the cent, as an insurer would file it. Missing rates stay missing. */
export function scaleRates(rates: Rates, factor: number): Rates {
  const scale = (cents: number) => (cents < 0 ? cents : takeShare(cents, factor));
  const tiers = rates.byTier && Object.entries(rates.byTier);
  return {
    ...rates,
    byAge: rates.byAge?.map(scale),
    tobaccoByAge: rates.tobaccoByAge?.map(scale),
    byTier:
      tiers && Object.fromEntries(tiers.map(([tier, price]) => [tier, fromCents(scale(toCents(price)))])),
  };
}

/** Where and when coverage is bought. */
export interface Place {
  readonly county: string;
  /** Without it, only rates for the whole county apply. */
  readonly zipCode?: string | undefined;
  /** As yyyy-MM-dd. Without it, each rating area's first rates apply. */
  readonly day?: string | undefined;
}

export const coversPartOf = ({ zipCodes }: Rates, county: string): boolean =>
  zipCodes?.[county] !== undefined;

/** Whether a plan's price, or whether it is sold at all, can differ within the county. */
export const variesWithin = (rates: readonly Rates[], county: string): boolean =>
  rates.some((each) => coversPartOf(each, county));

export function isValidOn(
  { validFrom, validTo }: { readonly validFrom?: string | undefined; readonly validTo?: string | undefined },
  day: string,
): boolean {
  return (validFrom === undefined || validFrom <= day) && (validTo === undefined || day <= validTo);
}

/**
 * Whether rates are for this ZIP code, on whatever day.
 *
 * @param rates of a rate card for the county, here and below
 */
export function coversAddress(rates: Rates, { county, zipCode }: Place): boolean {
  const part = rates.zipCodes?.[county];
  if (part === undefined || rates.counties.includes(county)) return true;
  return zipCode !== undefined && part.some((start) => zipCode.startsWith(start));
}

export function appliesAt(rates: Rates, place: Place): boolean {
  const isCurrent = place.day === undefined ? rates.isFirst : isValidOn(rates, place.day);
  return isCurrent && coversAddress(rates, place);
}

/**
 * Why there is no premium. `not-sold`: not at this place, on this day or at these ages. `unknown-rate`: sold, but a rate is
 * missing. `no-family-tier`: sold by family tier, without a rate for the tier of these people.
 */
export type NoPremium = 'not-sold' | 'unknown-rate' | 'no-family-tier';

/** If several of a plan's rates apply at a place, the highest premium counts. */
export function monthlyPremium(
  planRates: readonly Rates[],
  place: Place,
  household: Household,
): number | NoPremium {
  let result: number | NoPremium = 'not-sold';
  for (const rates of planRates) {
    if (!appliesAt(rates, place)) continue;
    const premium = priceHousehold(rates, household);
    if (premium === 'unknown-rate') return premium;
    if (typeof premium === 'number')
      result = typeof result === 'number' ? Math.max(result, premium) : premium;
    else if (result === 'not-sold') result = premium;
  }
  return result;
}

/**
 * A premium is by age or by family tier, never both. Where a plan has both (New York), rates by age are for children
 * alone. Adults whose tier it lacks pay by age only if the plan has rates for adults.
 */
export function priceHousehold(rates: Rates, household: Household): number | NoPremium {
  if (rates.byTier === undefined) return priceByAge(rates, household);
  const byTier = priceByTier(rates, household);
  if (rates.byAge === undefined) return byTier;
  const byAge = priceByAge(rates, household);
  if (household.hasOnlyChildren) return byAge === 'not-sold' ? byTier : byAge;
  if (typeof byTier === 'number' || byAge === 'not-sold') return byTier;
  return hasAdultRates(rates.byAge) ? byAge : byTier;
}

/** A child-only rate without a last age runs on through all ages. */
function hasAdultRates(byAge: Int32Array): boolean {
  const first = toBandIndex(adultAge);
  return byAge.subarray(first).some((rate) => rate !== byAge[first - 1]);
}

function priceByTier(
  { byTier, byAge, lastAge }: Rates,
  { tier, singles, oldestAge }: Household,
): number | NoPremium {
  // Next to tiers, a last age below 21 only ends the child-only rate.
  const limitsTiers = lastAge !== undefined && (byAge === undefined || lastAge >= adultAge);
  if (limitsTiers && oldestAge > lastAge) return 'not-sold';
  const price = byTier?.[tier];
  const single = singles === 0 ? 0 : byTier?.adult;
  if (price === undefined || single === undefined) return 'no-family-tier';
  return toCents(price) + singles * toCents(single);
}

function priceByAge(
  { byAge, tobaccoByAge, lastAge }: Rates,
  { payers, oldestAge }: Household,
): number | NoPremium {
  if (lastAge !== undefined && oldestAge > lastAge) return 'not-sold';
  if (byAge === undefined) return 'unknown-rate';
  let sum = 0;
  let isKnown = true;
  for (const { age, usesTobacco } of payers) {
    const band = toBandIndex(age);
    const usual = byAge[band] ?? noRate;
    if (usual === noRate) return 'not-sold';
    const tobacco = usesTobacco ? (tobaccoByAge?.[band] ?? noRate) : noRate;
    if (usual === unknownRate || tobacco === unknownRate) isKnown = false;
    sum += tobacco === noRate ? usual : tobacco;
  }
  return isKnown ? sum : 'unknown-rate';
}
