/** The answer to `POST /v1/quotes`. */
import { locate } from '../places/locate.ts';
import { noDrugData } from '../plan/drugs/household-drugs.ts';
import { parseObjectId } from '../plan/id.ts';
import { isOfKind, quote } from '../plan/quote/quote.ts';
import { findQuoteFaults } from '../plan/quote/quote-faults.ts';
import { listPreviousPlans, renew } from '../plan/renewal/renewal.ts';
import { law } from '../plan/subsidy/law.ts';
import type { Quote, QuoteRequest, Renewal } from '../plan/types.ts';
import { type Markets, readMarket } from './markets.ts';
import { refuse, requirePlace } from './refusals.ts';

/** Each year that is tried as the default loads its plans. */
const maxYearsTried = 3;

/** Tells `markets` only the place, the year, and whether anyone takes a drug. Throws `Failure`. */
export async function quoteHousehold(markets: Markets, request: QuoteRequest): Promise<Quote> {
  refuse(findQuoteFaults(request));
  const place = requirePlace(await locate(request, markets));
  const planYear = findStatedYear(request) ?? (await findDefaultYear(markets, place.county, request));
  const market = await readMarket(markets, place, planYear);
  const readBefore = () => readMarket(markets, place, planYear - 1);
  const hasDrugs = request.people.some(({ drugs = [] }) => drugs.length > 0);
  const readDrugs = async (year: number) => (hasDrugs ? await markets.drugs(place, year) : noDrugData);
  const drugs = await readDrugs(planYear);

  let renewal: Renewal | undefined;
  if (request.currentPlan !== undefined) {
    const { state } = place;
    const both = {
      state,
      now: market,
      before: await readBefore(),
      crosswalk: await markets.crosswalk(state, planYear),
      drugsNow: drugs,
      drugsBefore: await readDrugs(planYear - 1),
    };
    const found = renew(request, request.currentPlan, both);
    if ('fault' in found) refuse([{ pointer: '/currentPlan', detail: found.fault }]);
    else renewal = found;
  }
  const previousPlans = request.include?.includes('previousPlans')
    ? listPreviousPlans(request, await readBefore())
    : undefined;
  return { ...quote(request, market, place, law, drugs), renewal, previousPlans };
}

function findStatedYear({ effectiveDate, planYear, currentPlan = '' }: QuoteRequest): number | undefined {
  if (effectiveDate !== undefined) return Number(effectiveDate.slice(0, 4));
  const currentYear = parseObjectId(currentPlan)?.planYear;
  return planYear ?? (currentYear === undefined ? undefined : currentYear + 1);
}

/** Next year's dental plans, or the fictional examples, must not hide this year's real health plans. */
async function findDefaultYear(markets: Markets, county: string, request: QuoteRequest): Promise<number> {
  const years = await markets.years(county);
  let fictionalYear: number | undefined;
  for (const year of years.slice(0, maxYearsTried)) {
    const cards = await markets.cards(county, year);
    if (cards.some(({ plan }) => !plan.isFictional && isOfKind(plan, request))) return year;
    if (cards.every(({ plan }) => plan.isFictional)) fictionalYear ??= year;
  }
  return fictionalYear ?? years[0] ?? new Date().getUTCFullYear();
}
