/**
 * Compares the amounts in a row of the landscape file with what a quote in its county would show. The landscape file is
 * the government's list of plans and prices by county. A plan's variants are its versions with different cost sharing,
 * each stored under its own ID.
 */

import { variantLabels } from '../../../src/plan/id.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import { listRatesIn, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import { findHouseholdLimit, findLimits } from '../../rules/care/care-cost.ts';
import { isOfferedTo, priceCard } from '../../rules/rating/eligibility.ts';
import type { LimitColumn, PremiumColumn, ValueColumn } from './columns.ts';
import { elsewhere, included, type LandscapePlan, unreadable, wholeShare } from './landscape.ts';
import type { QuotedPlan } from './quoted-plans.ts';

/** How the values of one kind compare. */
export interface Tally {
  agreeing: number;
  differing: number;
  /** Describes the first difference. */
  first?: string;
}

export interface Outcome {
  readonly premium: Tally;
  readonly share: Tally;
  readonly limit: Tally;
}

/** @param isExtract whether variants may be absent */
export function compareValues(
  columns: readonly ValueColumn[],
  offer: LandscapePlan,
  { variants, isUnrounded }: QuotedPlan,
  county: string,
  isExtract: boolean,
): Outcome {
  const [standard, ...others] = [...variants]
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([, card]) => card);
  const compare = (card: PlanCard) => comparePremiums(columns, offer, card, county, isUnrounded);
  let premium: Tally = standard === undefined ? { agreeing: 0, differing: 0 } : compare(standard);
  // Checks the other variants, too, because a low-income household is quoted the rates stored in its own variant.
  for (const card of others) {
    if (premium.differing > 0 || card.rates === standard?.rates) continue;
    const own = compare(card);
    if (own.differing > 0)
      premium = { ...own, first: `${variantLabels[card.kind.variant ?? '01']}, ${own.first}` };
  }
  const share = compareShares(columns, offer, [...variants.values()]);
  return { premium, share, limit: compareLimits(columns, offer, variants, isExtract) };
}

const writeAmount = (cents: number | undefined): string =>
  cents === undefined
    ? 'none'
    : fromCents(cents).toLocaleString('en-US', { style: 'currency', currency: 'USD' });

function addDifference(tally: Tally, describe: () => string): void {
  tally.differing++;
  tally.first ??= describe();
}

const describeAmounts = (title: string, ours: number | undefined, theirs: number | undefined): string =>
  `"${title}": Planbase has ${writeAmount(ours)}, CMS has ${writeAmount(theirs)}`;

function comparePremiums(
  columns: readonly ValueColumn[],
  offer: LandscapePlan,
  plan: PlanCard,
  county: string,
  isUnrounded: boolean,
): Tally {
  const tally: Tally = { agreeing: 0, differing: 0 };
  const rates = listRatesIn(plan.rates, county);
  const place = findPlace(rates, county, offer.ratingArea);
  if (place === undefined) return tally;
  const compare = ({ title, household }: PremiumColumn, theirs: number) => {
    const isOffered = isOfferedTo(plan, household, place, true);
    if (!isOffered && !offer.isForAll) return;
    const premium = isOffered ? priceCard({ plan, rates }, place, household) : 'not-sold';
    // Like the Rate file, the landscape file may have a placeholder for people who cannot buy a plan.
    if (premium === 'not-sold' && theirs <= 1) return;
    const ours = typeof premium === 'number' ? premium : undefined;
    const tolerance = isUnrounded ? household.size : 0;
    if (ours !== undefined && Math.abs(ours - theirs) <= tolerance) tally.agreeing++;
    else addDifference(tally, () => describeAmounts(title, ours, theirs) + describeAreas(rates, offer));
  };
  for (const [at, column] of columns.entries()) {
    const theirs = offer.values[at] ?? unreadable;
    if (column.kind === 'premium' && theirs >= 0) compare(column, theirs);
  }
  return tally;
}

/**
 * The file has no ZIP codes, so a row applies to the part of the county in its rating area. Returns undefined if the
 * plan is sold only in other parts.
 */
function findPlace(
  rates: PlanCard['rates'],
  county: string,
  ratingArea: number | undefined,
): Place | undefined {
  if (rates.length === 0 || rates.some(({ counties }) => counties.includes(county))) return { county };
  const [prefix] = rates.find((each) => each.ratingArea === ratingArea)?.zipCodes?.[county] ?? [];
  return prefix === undefined ? undefined : { county, zipCode: prefix.padEnd(5, '0') };
}

function describeAreas(rates: PlanCard['rates'], { ratingArea }: LandscapePlan): string {
  const [first] = rates;
  if (first === undefined || ratingArea === undefined) return '';
  return rates.some((each) => each.ratingArea === ratingArea)
    ? ` in rating area ${ratingArea}`
    : ` (Planbase uses rating area ${first.ratingArea}, CMS ${ratingArea})`;
}

/** Some years' files round a share to a tenth of a percent. */
const shareTolerance = wholeShare / 2_000;

const writeShare = (share: number | undefined): string =>
  share?.toLocaleString('en-US', { style: 'percent', maximumFractionDigits: 2 }) ?? 'none';

/**
 * Compares each variant's share of essential health benefits (EHB) with the row's single value. Catastrophic plans are
 * skipped: they get no tax credit, so their share is unused.
 */
export function compareShares(
  columns: readonly ValueColumn[],
  { values }: LandscapePlan,
  variants: readonly PlanCard[],
): Tally {
  const at = columns.findIndex(({ kind }) => kind === 'share');
  const theirs = values[at] ?? unreadable;
  if (theirs < 0 || variants.some(({ kind }) => kind.metal === 'catastrophic'))
    return { agreeing: 0, differing: 0 };
  const other = variants.find(
    ({ ehbShare }) =>
      ehbShare === undefined || Math.abs(Math.round(ehbShare * wholeShare) - theirs) > shareTolerance,
  );
  if (other === undefined) return { agreeing: 1, differing: 0 };
  const first = `"${columns[at]?.title}": Planbase has ${writeShare(other.ehbShare)}, CMS has ${writeShare(theirs / wholeShare)}`;
  return { agreeing: 0, differing: 1, first };
}

export function compareLimits(
  columns: readonly ValueColumn[],
  { values }: LandscapePlan,
  variants: QuotedPlan['variants'],
  isExtract: boolean,
  isWanted: (column: LimitColumn) => boolean = () => true,
): Tally {
  const tally: Tally = { agreeing: 0, differing: 0 };
  for (const [at, column] of columns.entries()) {
    if (column.kind !== 'limit' || !isWanted(column)) continue;
    const { name, variant, whom, title } = column;
    const stated = values[at] ?? unreadable;
    const isIncluded = stated === included && name === 'drugDeductible';
    if (name === 'drugOutOfPocketLimit' || (stated < 0 && !isIncluded)) continue;
    // Quotes show the sum of separate maximums.
    const forDrugs = name === 'outOfPocketLimit' ? findDrugMaximum(columns, values, column) : 0;
    if (forDrugs === undefined) continue;
    const theirs = isIncluded ? undefined : stated + forDrugs;
    const card = variants.get(variant);
    if (card === undefined) {
      if (!isExtract) addDifference(tally, () => `Planbase lacks the variant ${variantLabels[variant]}`);
      continue;
    }
    const dollars =
      whom === 'familyperperson'
        ? findLimits(card.limits, 2, name).perPerson
        : findHouseholdLimit(card, whom === 'family' ? 2 : 1, name);
    const ours = dollars === undefined ? undefined : toCents(dollars);
    if (ours === theirs) tally.agreeing++;
    else
      addDifference(tally, () => describeAmounts(title + (forDrugs > 0 ? ', plus drugs' : ''), ours, theirs));
  }
  return tally;
}

/** Returns 0 unless the row states a separate maximum for drugs; undefined if it is not known. */
function findDrugMaximum(
  columns: readonly ValueColumn[],
  values: Int32Array,
  { variant, whom }: LimitColumn,
): number | undefined {
  const at = columns.findIndex(
    (each) =>
      each.kind === 'limit' &&
      each.name === 'drugOutOfPocketLimit' &&
      each.variant === variant &&
      each.whom === whom,
  );
  const value = values[at] ?? 0;
  return value === unreadable || value === elsewhere ? undefined : Math.max(0, value);
}
