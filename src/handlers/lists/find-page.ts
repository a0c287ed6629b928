import type { PlanFilter } from '../../es/lists/plan-filter.ts';
import type { PlanOrder } from '../../es/lists/plan-order.ts';
import {
  type Counted,
  type Counts,
  type FoundPlans,
  findPlans,
  findUnmatched,
  type PlanPageBounds,
} from '../../es/lists/plans.ts';
import { TooManyPlans } from '../../insurance/markets/find-plans.ts';
import {
  type Cost,
  type Costs,
  costs,
  type PricedCounty,
  priceCounty,
} from '../../insurance/markets/price-county.ts';
import { fromCents, toCents } from '../../insurance/rules/money.ts';
import type { Person } from '../../insurance/rules/rating/household.ts';
import type { Place } from '../../insurance/rules/rating/premium.ts';
import { loadSurcharge } from '../../limits/weights.ts';
import type { Client, Context } from '../context.ts';
import { findPlansByCost } from './by-cost.ts';
import { type CardTest, toCardTest } from './card-filter.ts';
import { findCorrection } from './meant.ts';

export type ListOrder = PlanOrder | Cost;

export const isCost = (order: ListOrder): order is Cost => costs.some((cost) => cost === order);

/** Who asks for prices, and where. */
export interface Shopper {
  readonly place: Place;
  readonly people: readonly Person[];
  /** In dollars. */
  readonly premiumMax: number | undefined;
}

interface ListRequest {
  readonly client: Client;
  readonly filter: PlanFilter;
  readonly shopper: Shopper | undefined;
  readonly order: ListOrder;
  readonly page: PlanPageBounds;
  readonly counts: Counts;
  /** Whether to try a text that finds nothing with its typos corrected. */
  readonly corrects: boolean;
}

interface ListPage extends FoundPlans {
  readonly counted: Counted & {
    /** Whether a part of the county has other plans or prices. */
    readonly needsZipCode?: boolean;
    /** The corrected text, if the page is for that. */
    readonly meant?: string;
    /** If there are no plans at all: the conditions that none meets even alone. */
    readonly unmatched?: (keyof PlanFilter)[];
  };
}

/** Finds a page of a list. Plans are priced in memory, and the index applies any other conditions. Throws `Failure`. */
export async function findPage(context: Context, request: ListRequest): Promise<ListPage> {
  const { search } = context;
  const { filter, shopper, order, page, counts } = request;
  const { after } = page;
  const isWanted = isCost(order) && counts.facets.length === 0 ? toCardTest(filter) : undefined;
  const needsIndex = isWanted === undefined;
  const { priced, isDivided, narrowed } = await narrow(context, request, filter.planYear, isWanted);
  const needsZipCode = isDivided && after === undefined && shopper?.place.zipCode === undefined;
  const { items, end, counted } = isCost(order)
    ? await findPlansByCost(search, narrowed, { cost: order, priced, needsIndex }, page, counts)
    : await findPlans(search, narrowed, order, page, counts);
  if (request.corrects && filter.q !== undefined && items.length === 0) {
    const meant = await findCorrection(context, request.client, filter.q, filter.org);
    if (meant !== undefined) {
      const found = await findPage(context, { ...request, filter: { ...filter, q: meant }, corrects: false });
      return { ...found, counted: { ...found.counted, meant } };
    }
  }
  const hasConditions = Object.values(narrowed).some((value) => value !== undefined);
  const isEmpty = after === undefined && items.length === 0 && hasConditions;
  return {
    items: items.map((item) => ({ ...item, ...toDollars(priced.get(item.objectId)?.costs) })),
    end,
    counted: {
      ...counted,
      ...(needsZipCode && { needsZipCode }),
      ...(isEmpty && { unmatched: await explainEmpty(context, request, needsIndex ? narrowed : undefined) }),
    },
  };
}

/** Adds the shopper's conditions to a filter. */
async function narrow(
  { markets }: Context,
  { client, filter, shopper }: ListRequest,
  planYears: readonly number[] | undefined,
  isWanted?: CardTest,
): Promise<PricedCounty & { readonly narrowed: PlanFilter }> {
  if (shopper === undefined) return { priced: new Map(), isDivided: false, narrowed: filter };
  const { place, people, premiumMax } = shopper;
  const reader = await openMarkets(markets, filter.org, client);
  const found = await priceCounty(reader, place, people, planYears, isWanted);
  const county = [...found.priced.keys()];
  if (premiumMax === undefined) return { ...found, narrowed: { ...filter, county } };
  const affordable = county.filter((id) => (found.priced.get(id)?.costs.premium ?? 0) <= toCents(premiumMax));
  return { ...found, narrowed: { ...filter, county, premiumMax: affordable } };
}

/** Returns a reader of the latest plans, for whose loads an anonymous caller is charged. */
function openMarkets(markets: Context['markets'], org: string | undefined, client: Client) {
  const { surcharge } = client.principal;
  if (surcharge === undefined || org === undefined) return markets.openLatest(org, client);
  return markets.openLatest(org, client, () => {
    surcharge(loadSurcharge);
    // The list already has a slot.
    return new DisposableStack();
  });
}

/** @param known the filter with all plans of the county, if they have been priced */
async function explainEmpty(context: Context, request: ListRequest, known: PlanFilter | undefined) {
  const narrowed = known ?? (await narrow(context, request, request.filter.planYear)).narrowed;
  const isOfShopper = (name: keyof PlanFilter) => name === 'county' || name === 'premiumMax';
  let unmatched = await findUnmatched(context.search, narrowed, request.page);
  // Each condition counts alone, so these may still match in another year.
  if (request.filter.planYear !== undefined && unmatched.some(isOfShopper)) {
    try {
      const allYears = await narrow(context, request, undefined);
      unmatched = await findUnmatched(context.search, allYears.narrowed, request.page);
    } catch (error) {
      // The list is right without this hint, and must not fail for years that nobody asked for.
      if (!(error instanceof TooManyPlans)) throw error;
      unmatched = unmatched.filter((name) => !isOfShopper(name));
    }
  }
  return unmatched.filter((name) => name !== 'premiumMax' || !unmatched.includes('county'));
}

function toDollars(cents: Costs = {}): { [Name in Cost]?: number } {
  const dollars: { [Name in Cost]?: number } = {};
  for (const name of costs) if (cents[name] !== undefined) dollars[name] = fromCents(cents[name]);
  return dollars;
}
