/** The answer to `POST /v1/quotes`. */

import { findNow } from '../../src/lib/days.ts';
import { parseObjectId } from '../../src/plan/id.ts';
import type { County } from '../../src/plan/places/counties.ts';
import type { Market } from '../../src/plan/rating/market.ts';
import type { RateCard } from '../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest, Renewal } from '../../src/plan/types.ts';
import { locate } from '../places/locate.ts';
import { noDrugData } from '../rules/drugs/household-drugs.ts';
import { withoutMixing } from '../rules/quote/fictional.ts';
import { isOfKind, quote } from '../rules/quote/quote.ts';
import { findQuoteFaults } from '../rules/quote/quote-faults.ts';
import { isYearOver } from '../rules/rating/source.ts';
import { carryOver } from '../rules/renewal/carried-over.ts';
import { listPreviousPlans, renew } from '../rules/renewal/renewal.ts';
import { isSubsidized } from '../rules/subsidy/applicants.ts';
import { law } from '../rules/subsidy/law.ts';
import { type Markets, readMarket } from './markets.ts';
import { refuse, requirePlace } from './refusals.ts';

/** Each year that is tried as the default loads its plans. The few whose law is known are tried as well. */
const maxYearsTried = 3;

/** Tells `markets` only the place, the year, the kind of quote, and whether anyone takes a drug. Throws `Failure`. */
export async function quoteHousehold(markets: Markets, request: QuoteRequest): Promise<Quote> {
  refuse(findQuoteFaults(request));
  const place = requirePlace(await locate(request, markets));
  const planYear = findStatedYear(request) ?? (await findDefaultYear(markets, place, request));
  const market = await readQuotedMarket(markets, place, planYear, request);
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
  const known = carryOver(request, renewal?.carriedOver);
  return { ...quote(known, market, place, law, drugs), renewal, previousPlans };
}

async function readQuotedMarket(
  markets: Markets,
  place: County,
  planYear: number,
  { exchange = 'on', currentPlan, people }: QuoteRequest,
): Promise<Market> {
  if (exchange !== 'on' || currentPlan !== undefined) return readMarket(markets, place, planYear);
  // Tribal members begin like everybody else, so that the engines see the same reads for every household.
  const common = await readMarket(markets, place, planYear, 'common');
  return people.some(({ isTribalMember }) => isTribalMember) ? readMarket(markets, place, planYear) : common;
}

function findStatedYear({ effectiveDate, planYear, currentPlan = '' }: QuoteRequest): number | undefined {
  if (effectiveDate !== undefined) return Number(effectiveDate.slice(0, 4));
  const currentYear = parseObjectId(currentPlan)?.planYear;
  return planYear ?? (currentYear === undefined ? undefined : currentYear + 1);
}

/** Next year's dental plans, or the fictional examples, must not hide this year's real health plans. */
async function findDefaultYear(markets: Markets, place: County, request: QuoteRequest): Promise<number> {
  const years = await markets.years(place.county);
  const tried = years.filter((year, at) => at < maxYearsTried || law[year] !== undefined);
  const choose = (fits: (cards: readonly RateCard[]) => boolean) =>
    chooseYear(markets, place, tried, fits, request);
  return (
    (await choose((cards) => cards.some(({ plan }) => !plan.isFictional && isOfKind(plan, request)))) ??
    (await choose((cards) => cards.every(({ plan }) => plan.isFictional))) ??
    years[0] ??
    findNow().getUTCFullYear()
  );
}

/**
 * Returns the newest year whose plans fit. It gives way to an earlier one whose market is declared complete, if its own is
 * not, or if its unknown law would cost the tax credit. Otherwise, one plan that is copied to next year would hide all
 * others. But a year that is over wins only against a few plans.
 */
async function chooseYear(
  markets: Markets,
  { county, state }: County,
  years: readonly number[],
  fits: (cards: readonly RateCard[]) => boolean,
  request: QuoteRequest,
): Promise<number | undefined> {
  const lacksLaw = (year: number) => isSubsidized(request) && law[year] === undefined;
  let newest: { readonly year: number; readonly planCount: number } | undefined;
  for (const year of years) {
    const toMarket = lacksLaw(year) ? undefined : await markets.declaration(state, year);
    // The plans of an earlier year are loaded only if it can win.
    if (newest !== undefined && toMarket?.(county, []).declared === undefined) continue;
    const cards = await markets.cards(county, year, 'common');
    if (!fits(cards)) continue;
    // Declarations say nothing about small groups.
    if (request.market === 'small-group') return year;
    const isComplete =
      toMarket !== undefined && withoutMixing(toMarket(county, cards)).declared !== undefined;
    if (isComplete && newest === undefined) return year;
    const planCount = new Set(cards.map(({ plan }) => plan.kind.standardId)).size;
    newest ??= { year, planCount };
    const mayWin = !isYearOver(year, findNow()) || lacksLaw(newest.year) || 2 * newest.planCount < planCount;
    if (isComplete && mayWin) return year;
  }
  return newest?.year;
}
