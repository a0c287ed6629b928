/** What a file says about one rating area and period, and how that changes the stored rates for it. */
import { canonical } from '../../lib/json/canonical.ts';
import type { Premium } from '../types.ts';
import { expandAges, mergeAges, type RateList, type StoredAges } from './age-rates.ts';
import { doubtLastAge, doubtRate } from './implausible.ts';
import { present } from './make.ts';
import type { Places } from './rate-places.ts';

export interface StatedRates
  extends Places,
    Pick<Premium, 'ratingArea' | 'validFrom' | 'validTo' | 'lastAge'> {
  readonly ages: RateList;
  readonly tobacco: RateList;
  readonly tiers: RateList;
  /** The dates that its table has columns for, blank or not. */
  readonly dateColumns: readonly ('validFrom' | 'validTo')[];
  /** Whether it lacks dates, a last age, tobacco rates or tiers only if the plan has none, as in CMS files. */
  readonly isComplete: boolean;
  /** Whether some of its values come from a row without places, which may mean any entry of the rating area. */
  readonly isAreaWide?: boolean;
}

/** A stated value that is not used. */
export interface RateFault {
  /** As a rate table names it: `age 40`, `adult`, `validFrom`. */
  readonly column: string;
  readonly value: string;
  readonly problem: string;
  readonly isImplausible?: true;
}

export interface MergeRules {
  /** Whether stored rates and places that the file lacks are removed. */
  readonly removesMissing: boolean;
  /** Whether implausible values are correct. */
  readonly isConfirmed: boolean;
  /** Whether the files have the plan's whole market, so that whatever they lack has ended. */
  readonly isWhole?: boolean;
}

/** States rates that are complete. */
export function toStatedRates(premium: Premium): StatedRates {
  const { prices, unknownAges, tobaccoPrices, unknownTobaccoAges, familyPrices = {}, ...others } = premium;
  return {
    ...others,
    ages: expandAges({ prices, unknown: unknownAges }),
    tobacco: expandAges({ prices: tobaccoPrices, unknown: unknownTobaccoAges }),
    tiers: familyPrices,
    dateColumns: ['validFrom', 'validTo'],
    isComplete: true,
  };
}

/** Compares the rate of every age, however it is stored. The order of rating areas and places does not count. */
export const areSameRates = (a: readonly Premium[] = [], b: readonly Premium[] = []): boolean =>
  a === b || String(a.map(toComparable).sort()) === String(b.map(toComparable).sort());

function toComparable(premium: Premium): string {
  const { counties = [], zipCodes = {} } = premium;
  const parts = Object.entries(zipCodes).map(([county, codes]) => `${county} ${codes.toSorted()}`);
  return canonical({ ...toStatedRates(premium), counties: counties.toSorted(), zipCodes: parts.sort() });
}

/** Puts stated rates over stored ones, whose dates stay. `lacking` names what stays because the file lacks it. */
export function applyRates(
  stored: Premium,
  stated: StatedRates,
  { removesMissing, isConfirmed }: MergeRules,
): { readonly premium: Premium; readonly lacking: readonly string[]; readonly faults: readonly RateFault[] } {
  const faults: RateFault[] = [];
  const isDoubted = (column: string, value: unknown, problem: string | undefined): boolean => {
    if (isConfirmed || problem === undefined) return false;
    faults.push({ column, value: String(value), problem, isImplausible: true });
    return true;
  };
  const screen = (prefix: string, rates: RateList, before: RateList): RateList => {
    const screened = { ...rates };
    for (const [key, rate] of Object.entries(rates)) {
      if (typeof rate !== 'number') continue;
      const old = before[key];
      if (isDoubted(prefix + key, rate, doubtRate(rate, typeof old === 'number' ? old : undefined)))
        screened[key] = 'unknown';
    }
    return screened;
  };
  const mergeList = (prefix: string, old: StoredAges, rates: RateList, removes: boolean) =>
    mergeAges(old, screen(prefix, rates, expandAges(old)), removes);
  const replaces = removesMissing || stated.isComplete;
  const ages = mergeList(
    'age ',
    { prices: stored.prices, unknown: stored.unknownAges },
    stated.ages,
    removesMissing,
  );
  const tobacco = mergeList(
    'tobacco ',
    { prices: stored.tobaccoPrices, unknown: stored.unknownTobaccoAges },
    stated.tobacco,
    replaces,
  );
  const tiers = mergeTiers(
    stored.familyPrices,
    screen('', stated.tiers, stored.familyPrices ?? {}),
    replaces,
  );
  const places = mergePlaces(stored, stated, removesMissing);
  const doubtsLastAge = isDoubted('lastAge', stated.lastAge, doubtLastAge(stated.lastAge, stored.lastAge));
  const keepsLastAge = doubtsLastAge || (stated.lastAge === undefined && !stated.isComplete);
  const values = present({
    validFrom: stored.validFrom,
    validTo: stored.validTo,
    counties: places.counties,
    zipCodes: places.zipCodes,
    prices: ages.prices,
    unknownAges: ages.unknown,
    tobaccoPrices: tobacco.prices,
    unknownTobaccoAges: tobacco.unknown,
    familyPrices: tiers.prices,
    lastAge: keepsLastAge ? stored.lastAge : stated.lastAge,
  });
  const lacking = [
    ...nameAges('age', ages.lacking),
    ...nameAges('tobacco', tobacco.lacking),
    ...tiers.lacking,
    ...places.lacking.map((county) => `county ${county}`),
  ];
  return { premium: { ratingArea: stored.ratingArea, ...values }, lacking, faults };
}

function nameAges(list: string, ages: readonly number[]): string[] {
  if (ages.length <= 4) return ages.map((age) => `${list} ${age}`);
  return [`${ages.length} rates from ${list} ${ages[0]} to ${ages.at(-1)}`];
}

function mergeTiers(stored: Premium['familyPrices'], stated: RateList, removesMissing: boolean) {
  const amounts = Object.entries(stated).filter(([, rate]) => typeof rate === 'number');
  const lacking = Object.keys(stored ?? {}).filter((tier) => typeof stated[tier] !== 'number');
  if (amounts.length === 0 && lacking.length === 0) return { prices: stored, lacking };
  const prices: Premium['familyPrices'] = { ...(!removesMissing && stored), ...Object.fromEntries(amounts) };
  return {
    prices: Object.keys(prices).length === 0 ? undefined : prices,
    lacking: removesMissing ? [] : lacking,
  };
}

interface Located {
  readonly counties?: readonly string[] | undefined;
  readonly zipCodes?: object | undefined;
}

/** Returns the counties in which rates apply, wholly or in part. */
export function listCounties({ counties = [], zipCodes }: Located): readonly string[] {
  return zipCodes === undefined ? counties : [...counties, ...Object.keys(zipCodes)];
}

/** Returns the counties in which a plan has rates, each once and in order. */
export function listSoldCounties({ premiums = [] }: { readonly premiums?: readonly Located[] }): string[] {
  const counties = new Set<string>();
  for (const rates of premiums) for (const county of listCounties(rates)) counties.add(county);
  return [...counties].sort();
}

function mergePlaces(stored: Places, stated: Places, removesMissing: boolean) {
  const mentioned = listCounties(stated);
  if (mentioned.length === 0) return { ...stored, lacking: [] };
  const lacking = removesMissing ? [] : listCounties(stored).filter((county) => !mentioned.includes(county));
  const { counties: whole = [], zipCodes: parts = {} } = stored;
  const { counties: statedWhole = [], zipCodes: statedParts = {} } = stated;
  // A county that changes between whole and partial leaves its former list.
  const stays = (county: string) =>
    lacking.includes(county) || (!removesMissing && whole.includes(county) && county in parts);
  const counties = [
    ...whole.filter((county) => statedWhole.includes(county) || stays(county)),
    ...new Set(statedWhole.filter((county) => !whole.includes(county))),
  ];
  const zipCodes = {
    ...Object.fromEntries(Object.entries(parts).filter(([county]) => stays(county))),
    ...statedParts,
  };
  return {
    counties: counties.length === 0 && stored.counties?.length !== 0 ? undefined : counties,
    zipCodes: Object.keys(zipCodes).length === 0 ? undefined : zipCodes,
    lacking,
  };
}
