import { type Cost, costs } from '../../../src/es/lists/costs.ts';
import type { PlanFilter } from '../../../src/es/lists/plan-filter.ts';
import { type Condition, findPlans, findUnmatched } from '../../../src/es/lists/plans.ts';
import type { Client } from '../../../src/handlers/context.ts';
import { type FoundPage, isCost, type ListRequest } from '../../../src/handlers/lists/list-request.ts';
import { loadSurcharge } from '../../../src/limits/weights.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import { TooManyPlans } from '../../markets/find-plans.ts';
import { type Costs, type PricedCounty, priceCounty } from '../../markets/price-county.ts';
import type { QuotingContext } from '../context.ts';
import { findPlansByCost } from './by-cost.ts';
import { type CardTest, toCardTest } from './card-filter.ts';

/** Plans are priced in memory, and the index applies any other conditions. Throws `Failure`. */
export async function findPricedPage(context: QuotingContext, request: ListRequest): Promise<FoundPage> {
  const { search } = context;
  const { filter, shopper, order, page, counts } = request;
  const isWanted = isCost(order) && counts.facets.length === 0 ? toCardTest(filter) : undefined;
  const needsIndex = isWanted === undefined;
  const { priced, isDivided, narrowed } = await narrow(context, request, listYears(filter), isWanted);
  const needsZipCode = isDivided && page.after === undefined && shopper?.place.zipCode === undefined;
  const { items, end, counted } = isCost(order)
    ? await findPlansByCost(search, narrowed, { cost: order, priced, needsIndex }, page, counts)
    : await findPlans(search, narrowed, order, page, counts);
  return {
    items: items.map((item) => ({ ...item, ...toDollars(priced.get(item.objectId)?.costs) })),
    end,
    counted: { ...counted, ...(needsZipCode && { needsZipCode }) },
    explainEmpty: () => explainEmpty(context, request, needsIndex ? narrowed : undefined),
  };
}

const listYears = ({ planYear, phrase }: PlanFilter) => planYear ?? phrase?.planYear;

/** Adds the shopper's conditions to a filter. */
async function narrow(
  { markets }: QuotingContext,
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
function openMarkets(markets: QuotingContext['markets'], org: string | undefined, client: Client) {
  const { surcharge } = client.principal;
  if (surcharge === undefined || org === undefined) return markets.openLatest(org, client);
  return markets.openLatest(org, client, () => {
    surcharge(loadSurcharge);
    // The list already has a slot.
    return new DisposableStack();
  });
}

/** @param known the filter with all plans of the county, if they have been priced */
async function explainEmpty(context: QuotingContext, request: ListRequest, known: PlanFilter | undefined) {
  const narrowed = known ?? (await narrow(context, request, listYears(request.filter))).narrowed;
  // These two are lists of up to thousands of plan IDs. They are unmatched if they are empty, so the index is not asked.
  const { county, premiumMax, ...others } = narrowed;
  const unmatched = await findUnmatched(context.search, others, request.page);
  if (unmatched.includes('org')) return unmatched;
  const ofShopper = listUnmatched(narrowed);
  if (ofShopper.length === 0 || listYears(request.filter) === undefined) return [...unmatched, ...ofShopper];
  try {
    // Each condition counts alone, so these may still match in another year.
    const allYears = await narrow(context, request, undefined);
    return [...unmatched, ...listUnmatched(allYears.narrowed)];
  } catch (error) {
    // The list is right without this hint, and must not fail for years that nobody asked for.
    if (error instanceof TooManyPlans) return unmatched;
    throw error;
  }
}

/** Returns the shopper's condition that no plan meets. Where no plan is sold, the price is not to blame. */
function listUnmatched({ county, premiumMax }: PlanFilter): Condition[] {
  if (county?.length === 0) return ['county'];
  return premiumMax?.length === 0 ? ['premiumMax'] : [];
}

function toDollars(cents: Costs = {}): { [Name in Cost]?: number } {
  const dollars: { [Name in Cost]?: number } = {};
  for (const name of costs) if (cents[name] !== undefined) dollars[name] = fromCents(cents[name]);
  return dollars;
}
