/**
 * Tells whether a county's plans still have the values that an import compared with CMS's landscape file. The import
 * declares a fingerprint for each county that agrees. Those are stored data: a change to the hash makes them all differ.
 */
import type { Variant } from '../../../src/plan/id.ts';
import type { Rates } from '../../../src/plan/rating/premium.ts';
import type { PlanCard, RateCard } from '../../../src/plan/rating/rate-card.ts';
import type { MarketDeclaration, PlanSource } from '../../../src/plan/types.ts';

type Sources = NonNullable<MarketDeclaration['sources']>;
type Source = Sources[number]['source'];

/** The variants that the landscape file has columns for. */
export const listedVariants: readonly Variant[] = ['01', '04', '05', '06'];

/** Whether the landscape file would list a plan. Quotes leave out the examples wherever there are real plans. */
const isListed = ({ kind, isFictional }: Pick<PlanCard, 'kind' | 'isFictional'>): boolean =>
  kind.market === 'individual' &&
  !kind.isDental &&
  listedVariants.includes(kind.variant ?? '01') &&
  !isFictional;

/** FNV-1a, on whole numbers instead of bytes. */
const mix = (hash: number, value: number): number => Math.imul(hash ^ value, 0x01_00_01_93);

function mixText(start: number, text: string): number {
  let hash = start;
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
  return hash;
}

function hashPlan({ objectId, kind, offeredTo, validFrom, validTo, limits }: PlanCard): number {
  const amounts = [
    [limits.deductible, limits.familyDeductible, limits.familyDeductiblePerPerson],
    [limits.drugDeductible, limits.familyDrugDeductible, limits.familyDrugDeductiblePerPerson],
    [limits.outOfPocketLimit, limits.familyOutOfPocketLimit, limits.familyOutOfPocketLimitPerPerson],
  ];
  return mixText(
    0x81_1c_9d_c5,
    `${objectId} ${kind.variant} ${kind.metal} ${offeredTo} ${validFrom} ${validTo} ${amounts}`,
  );
}

/** The file has no tobacco rates. */
function hashRates(ofPlan: number, rates: Rates): number {
  const { ratingArea, validFrom, validTo, isFirst, lastAge, byTier = {}, byAge } = rates;
  const terms = `${ratingArea} ${validFrom} ${validTo} ${isFirst} ${lastAge} ${Object.entries(byTier).sort()}`;
  const hash = mixText(ofPlan, terms);
  return byAge?.reduce(mix, hash) ?? hash;
}

function hashPlace(ofRates: number, { zipCodes }: Rates, county: string): number {
  const hash = mixText(ofRates, `${zipCodes?.[county] ?? ''}`);
  // Without this, the low bits of two changes would often cancel out in a sum.
  return mix(hash, hash >>> 15);
}

/** A sum, so that the order of the plans does not matter. */
const add = (sum: number, hash: number): number => (sum + hash) >>> 0;

/** Returns the fingerprint of one county's cards. */
export function toFingerprint(county: string, cards: readonly RateCard[]): number {
  let sum = 0;
  for (const { plan, rates } of cards) {
    if (!isListed(plan)) continue;
    const ofPlan = hashPlan(plan);
    for (const each of rates) sum = add(sum, hashPlace(hashRates(ofPlan, each), each, county));
  }
  return sum;
}

/** Collects the fingerprints of all counties in one plan year. */
export class Fingerprints {
  readonly #sums = new Map<string, number>();

  add(plan: PlanCard): void {
    if (!isListed(plan)) return;
    const ofPlan = hashPlan(plan);
    for (const rates of plan.rates) {
      const hash = hashRates(ofPlan, rates);
      for (const county of new Set([...rates.counties, ...Object.keys(rates.zipCodes ?? {})]))
        this.#sums.set(county, add(this.get(county), hashPlace(hash, rates, county)));
    }
  }

  get(county: string): number {
    return this.#sums.get(county) ?? 0;
  }
}

const toEdited = (source: Source): Source => ({ ...source, landscape: 'unchecked', isEdited: true });

/**
 * Returns the source of a county's plans as they are now.
 *
 * @param isNewer for a declaration without fingerprints: whether a plan was written after it
 */
export function confirmSource(
  { source, counties = [], fingerprints }: Sources[number],
  county: string,
  cards: readonly RateCard[],
  isNewer: (plan: PlanCard) => boolean,
): PlanSource {
  if (source.landscape !== 'agrees') return source;
  const declared = fingerprints?.[counties.indexOf(county)];
  const isEdited =
    declared === undefined
      ? cards.some(({ plan }) => isNewer(plan) && isListed(plan))
      : declared !== toFingerprint(county, cards);
  return isEdited ? toEdited(source) : source;
}

/** Returns sources that hold without a check, for plans that no longer change. The first that applies to a county counts. */
export function settleSources(sources: Sources, now: Fingerprints): Sources {
  return sources.flatMap((entry) => {
    const { fingerprints = [] } = entry;
    const counties = entry.counties?.filter(
      (county, at) => (fingerprints[at] ?? now.get(county)) !== now.get(county),
    );
    const isEdited = entry.source.landscape === 'agrees' && counties !== undefined && counties.length > 0;
    return isEdited ? [{ source: toEdited(entry.source), counties }, entry] : [entry];
  });
}
