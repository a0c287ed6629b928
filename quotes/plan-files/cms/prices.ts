/**
 * Turns the rates of a plan in one rating area and period into the prices of a stored premium. A rating area is a
 * region within which a plan has the same premiums.
 */
import { equal } from '../../../src/lib/json/value.ts';
import { collect, present } from '../../../src/plan/rates/make.ts';
import { adultAge, familyTiers } from '../../../src/plan/rating/household.ts';
import { ageBands } from '../../../src/plan/rating/premium.ts';
import type { Premium } from '../../../src/plan/types.ts';
import { absent, notSold, type RateGroup, unknown } from './rates.ts';

type Prices = Omit<Premium, 'ratingArea' | 'counties' | 'zipCodes' | 'validFrom' | 'validTo'>;

export interface Priced {
  /** Undefined if there are only placeholders: the plan is not sold there. */
  readonly prices: Prices | undefined;
  /** What the file lacks, such as `ages 15-20, 40`. It omits unreadable cells, which have already been reported. */
  readonly missing: readonly string[];
}

type RateAt = (age: number) => number;

const toLookup =
  (rates: Float64Array | undefined): RateAt =>
  (age) =>
    rates?.[ageBands.indexOf(age)] ?? absent;
const isStated = (rate: number): boolean => rate > 0 || rate === unknown;

export function toPrices(group: RateGroup, isChildOnly: boolean): Priced {
  const [usual, tobacco] = [toLookup(group.byAge?.rates), toLookup(group.tobaccoByAge?.rates)];
  // A plan with family tiers is priced by type of household, such as a couple. Its rates by age then apply only to
  // child-only policies.
  const sold =
    group.byAge === undefined ? [] : findSoldAges(usual, isChildOnly || group.byTier !== undefined);
  const oldest = sold.at(-1);
  const prices = toSteps(sold, usual);
  const unknownAges = sold.filter((age) => usual(age) <= 0);

  // Children younger than the first tobacco rate pay the regular rate.
  const firstTobacco = sold.find((age) => isStated(tobacco(age)));
  const isRated = firstTobacco !== undefined || group.ratesTobacco === true;
  const tobaccoAges = isRated
    ? sold.filter((age) => age >= Math.min(firstTobacco ?? adultAge, adultAge))
    : [];
  const tobaccoPrices = toSteps(tobaccoAges, tobacco);
  const unknownTobaccoAges = tobaccoAges.filter((age) => tobacco(age) <= 0);
  const onlyTobaccoUnknown = unknownTobaccoAges.filter((age) => usual(age) > 0);
  const differs = onlyTobaccoUnknown.length > 0 || !equal(prices, tobaccoPrices);

  const tiers = group.byTier?.rates ?? new Float64Array();
  const familyPrices = collect(familyTiers, (tier) => {
    const rate = tiers[familyTiers.indexOf(tier)] ?? absent;
    return rate > 0 ? rate : undefined;
  });
  const isSold = oldest !== undefined || tiers.some(isStated);
  const found = present({
    prices: unlessEmpty(prices),
    tobaccoPrices: differs ? unlessEmpty(tobaccoPrices) : undefined,
    unknownAges: unlessEmpty(unknownAges),
    unknownTobaccoAges: differs ? unlessEmpty(unknownTobaccoAges) : undefined,
    lastAge: oldest === ageBands.at(-1) && !group.endsAt64 ? undefined : toLastAge(oldest),
    familyPrices: unlessEmpty(familyPrices),
  });
  const missing = [
    ...describeAges(
      'age',
      unknownAges.filter((age) => usual(age) !== unknown),
    ),
    ...describeAges(
      'tobacco at age',
      onlyTobaccoUnknown.filter((age) => tobacco(age) !== unknown),
    ),
  ];
  return { prices: isSold ? found : undefined, missing };
}

/** Returns the age bands that the plan is sold to, by trimming the "not sold" placeholders from both ends. */
function findSoldAges(rateAt: RateAt, isForChildren: boolean): readonly number[] {
  const rates = ageBands.map(rateAt);
  if (!rates.some(isStated)) return rates.includes(notSold) ? [] : ageBands;
  const [first, last] = [rates.findIndex(isStated), rates.findLastIndex(isStated)];
  const from = rates.slice(0, first).lastIndexOf(notSold) + 1;
  const end = ageBands.findIndex(
    (age, at) => at > last && (rates[at] === notSold || (isForChildren && age >= adultAge)),
  );
  return ageBands.slice(from, end < 0 ? undefined : end);
}

/** Returns the oldest age in a band. Band 0 covers ages 0 to 14. */
const toLastAge = (band: number | undefined): number | undefined => (band === 0 ? 14 : band);

/** Leaves out the ages without a rate, and those at which it does not change. */
function toSteps(ages: readonly number[], rateAt: RateAt): Record<string, number> {
  const steps: Record<string, number> = {};
  let last: number | undefined;
  for (const age of ages) {
    const rate = rateAt(age);
    if (rate <= 0 || rate === last) continue;
    steps[age] = rate;
    last = rate;
  }
  return steps;
}

function unlessEmpty<Value extends object>(value: Value): Value | undefined {
  return Object.keys(value).length === 0 ? undefined : value;
}

function describeAges(what: string, ages: readonly number[]): string[] {
  const starts = ages.filter((age) => !ages.includes(age - 1));
  const ends = ages.filter((age) => !ages.includes(age + 1));
  const ranges = starts.map((start, at) => (start === ends[at] ? start : `${start}-${ends[at]}`));
  return ages.length === 0 ? [] : [`${what} ${ranges.join(', ')}`];
}
