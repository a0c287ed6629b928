/**
 * Compares each county of a market with the landscape files. A market is an organization's plans in one state and year.
 * The landscape file is the government's list of plans and prices by county.
 */

import type { MarketName } from '../../../files/plans/declarations.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { listRatesIn, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { PlanSource } from '../../../src/plan/types.ts';
import { compareValues, type Outcome } from './compare-values.ts';
import type { Landscape, LandscapePlan } from './landscape.ts';
import type { QuotedPlan, QuotedPlans } from './quoted-plans.ts';

/** A `listing` says that a plan is sold in a county. A `limit` is a deductible or an out-of-pocket maximum. */
export type ValueKind = 'listing' | 'premium' | 'share' | 'limit';

export interface DifferingPlan {
  /** The plan's ID without a suffix such as `-01`. */
  readonly id: string;
  readonly name: string | undefined;
  readonly issuer: string | undefined;
  /** The first difference of each kind, with its place. */
  readonly examples: Map<ValueKind | 'extra', string>;
  values: number;
  readonly counties: Set<string>;
}

export class MarketComparison {
  readonly market: MarketName;
  readonly agreeing: Record<ValueKind, number> = { listing: 0, premium: 0, share: 0, limit: 0 };
  readonly differing: Record<ValueKind, number> = { listing: 0, premium: 0, share: 0, limit: 0 };
  readonly plans = new Map<string, DifferingPlan>();
  /** The counties in which a premium agrees. A list of plans alone confirms no amount. */
  readonly #confirmed = new Set<string>();
  readonly #differingCounties = new Set<string>();
  /** The counties with an unreadable cell, which may hide a difference. */
  readonly #doubted = new Set<string>();
  readonly #quoted: QuotedPlans;
  readonly #isExtract: boolean;
  /** A plan has the same rates in all counties of a rating area, so it is priced once for them. */
  readonly #priced = new Map<LandscapePlan, { readonly rates: unknown; readonly outcome: Outcome }>();

  /** @param isExtract whether plans may be absent from the market */
  constructor(market: MarketName, quoted: QuotedPlans, landscapes: readonly Landscape[], isExtract: boolean) {
    this.market = market;
    this.#quoted = quoted;
    this.#isExtract = isExtract;
    const listed = new Map<string, Set<string>>();
    for (const landscape of landscapes) this.#compareRows(landscape, listed);
    this.#findExtraPlans(landscapes, listed);
    this.#priced.clear();
  }

  /** Returns the sorted counties with the given result. A county that has neither result is unchecked. */
  listCounties(result: Exclude<PlanSource['landscape'], 'unchecked'>): string[] {
    if (result === 'differs') return [...this.#differingCounties].sort();
    const isClear = (county: string) => !this.#differingCounties.has(county) && !this.#doubted.has(county);
    return [...this.#confirmed].filter(isClear).sort();
  }

  /** @param listed collects the IDs of the plans that the file lists in each county */
  #compareRows(landscape: Landscape, listed: Map<string, Set<string>>): void {
    for (const [county, { offers, rows, isIncomplete }] of landscape.states.get(this.market.state) ?? []) {
      if (isIncomplete) this.#doubted.add(county);
      for (const [at, offer] of offers.entries()) {
        if (!isOfMarket(offer, this.market, this.#quoted)) continue;
        getOrAdd(listed, county, () => new Set()).add(offer.id);
        if (offer.hasUnreadableCell) this.#doubted.add(county);
        this.#compareRow(landscape, offer, county, rows[at]);
      }
    }
  }

  #compareRow(landscape: Landscape, offer: LandscapePlan, county: string, row: number | undefined): void {
    const add = (kind: ValueKind, values: number, text: string) =>
      this.#addDifference(offer, county, kind, values, `${text} (${landscape.name}, row ${row})`);
    const plan = this.#quoted.plans.get(offer.id);
    const rates = listRatesIn(plan?.variants.get('01')?.rates ?? [], county);
    if (plan === undefined || rates.length === 0) {
      const lack = plan?.variants.has('01') ? 'has no rates for it there' : 'does not have it';
      if (!this.#isExtract) add('listing', 1, `CMS lists it in county ${county}, but Planbase ${lack}`);
      return;
    }
    this.agreeing.listing++;
    const [only] = rates;
    const isUniform = rates.length === 1 && only?.counties.includes(county) && sharesRates(plan);
    const known = this.#priced.get(offer);
    const outcome =
      isUniform && known !== undefined && known.rates === only
        ? known.outcome
        : compareValues(landscape.columns, offer, plan, county, this.#isExtract);
    if (isUniform) this.#priced.set(offer, { rates: only, outcome });
    if (outcome.premium.agreeing > 0) this.#confirmed.add(county);
    for (const kind of ['premium', 'share', 'limit'] as const) {
      const { agreeing, differing, first } = outcome[kind];
      this.agreeing[kind] += agreeing;
      if (first !== undefined) add(kind, differing, first);
    }
  }

  #findExtraPlans(landscapes: readonly Landscape[], listed: ReadonlyMap<string, ReadonlySet<string>>): void {
    const files = landscapes.map(({ name }) => name).join(' or ');
    const anywhere = new Set([...listed.values()].flatMap((ids) => [...ids]));
    const isIncomplete = (county: string) =>
      landscapes.some(({ states }) => states.get(this.market.state)?.get(county)?.isIncomplete);
    for (const [id, { variants }] of this.#quoted.plans) {
      const card = variants.get('01');
      if (card === undefined || card.offeredTo === 'children') continue;
      const isUnplaced = landscapes.some(({ unplaced }) => unplaced.has(id));
      for (const [county, ids] of listed) {
        if (ids.has(id) || !isExpected(card, county, anywhere.has(id))) continue;
        if (isUnplaced || isIncomplete(county)) this.#doubted.add(county);
        else {
          const text = `Planbase quotes it in county ${county}, but ${files} has no row for it there`;
          this.#addDifference({ id, name: card.planName, issuer: card.issuer }, county, 'extra', 1, text);
        }
      }
    }
  }

  #addDifference(
    { id, name, issuer }: Pick<LandscapePlan, 'id' | 'name' | 'issuer'>,
    county: string,
    kind: ValueKind | 'extra',
    values: number,
    text: string,
  ): void {
    const card = this.#quoted.plans.get(id)?.variants.get('01');
    const plan = getOrAdd(this.plans, id, () => ({
      id,
      name: name ?? card?.planName,
      issuer: issuer ?? card?.issuer,
      examples: new Map(),
      values: 0,
      counties: new Set<string>(),
    }));
    if (!plan.examples.has(kind)) plan.examples.set(kind, text);
    plan.values += values;
    plan.counties.add(county);
    this.differing[kind === 'extra' ? 'listing' : kind] += values;
    this.#differingCounties.add(county);
  }
}

const isOfMarket = (
  { id, isDental, planYear }: LandscapePlan,
  market: MarketName,
  { others }: QuotedPlans,
): boolean => !isDental && !others.has(id) && (planYear ?? market.planYear) === market.planYear;

/** Whether a file has any plan of a market. Dental and small-group files have the same columns, but no such plans. */
export function listsMarket({ states }: Landscape, market: MarketName, quoted: QuotedPlans): boolean {
  const isKnown = (offer: LandscapePlan) => isOfMarket(offer, market, quoted) && quoted.plans.has(offer.id);
  return [...(states.get(market.state)?.values() ?? [])].some(({ offers }) => offers.some(isKnown));
}

function sharesRates({ variants }: QuotedPlan): boolean {
  const rates = variants.get('01')?.rates;
  for (const card of variants.values()) if (card.rates !== rates) return false;
  return true;
}

/**
 * Whether the file must list a plan in a county. A plan that serves the whole county must be listed. A plan that serves
 * only some ZIP codes may be omitted, provided that the file lists it in another county. Rates for ZIP prefixes count
 * as serving the whole county, since prefixes only divide it into price regions.
 */
function isExpected({ rates }: PlanCard, county: string, isListedElsewhere: boolean): boolean {
  return listRatesIn(rates, county).some(
    ({ counties, zipCodes }) =>
      !isListedElsewhere || counties.includes(county) || zipCodes?.[county]?.some(({ length }) => length < 5),
  );
}
