/** Which plans a household can buy, and what each will cost: the answer to `POST /v1/quotes`. */

import { hasTiers, type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import { variesWithin } from '../../../src/plan/rating/premium.ts';
import { byPlanId, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { describeCareExamples } from '../care/care-years.ts';
import { type DrugData, noDrugData } from '../drugs/household-drugs.ts';
import { findSource, toUnchecked } from '../rating/source.ts';
import { isSubsidized } from '../subsidy/applicants.ts';
import { findAssistance } from '../subsidy/assistance.ts';
import { law as currentLaw, type Law } from '../subsidy/law.ts';
import { priceByIncome } from './by-income.ts';
import { withoutMixing } from './fictional.ts';
import { HouseholdCosts } from './household-costs.ts';
import { findOffers } from './offers.ts';
import type { QuotedCounty } from './place-notes.ts';
import { toItem } from './quote-item.ts';
import { countFacets, filterOffers, toConditions } from './quote-list.ts';
import { listAssumptions } from './quote-notes.ts';
import { toSubsidy } from './quote-subsidy.ts';
import { listPicks, sortOffers } from './ranking.ts';

const defaultLimit = 20;
const maxLeftOut = 100;

const disclaimer =
  'This is an estimate, not an offer of coverage or an eligibility determination. The Marketplace decides your tax credit, and the insurer your premium and benefits. Check the Summary of Benefits and Coverage before you enroll.';

/** @param request one in which `findQuoteFaults` finds nothing */
export function quote(
  request: QuoteRequest,
  stored: Market,
  county: QuotedCounty,
  law: Law = currentLaw,
  drugData: DrugData = noDrugData,
): Quote {
  const market = withoutMixing(stored);
  const { zipCode, people, filter = {}, include = [], offset = 0, limit = defaultLimit } = request;
  const place = { county: market.county, zipCode, day: request.effectiveDate };
  const assistance = findAssistance(request, market, place, county.state, law);
  const { programs, enrollees, silverVariant, credit } = assistance;
  const found = findOffers(request, market, place, assistance);
  const { offers, leftOut, household } = found;
  const costs = new HouseholdCosts(request, enrollees, market, county.state, drugData);
  const { drugs } = costs;
  const isChecked = isSubsidized(request) && request.exchange !== 'off';
  const source = isChecked ? findSource(market) : toUnchecked(findSource(market));
  const conditions = toConditions(filter, household.size, drugs);
  const matching = filterOffers(offers, conditions);
  const shown = sortOffers(matching, request.sort ?? 'netPremium', costs, offset + limit).slice(offset);
  const picks = include.includes('picks') ? listPicks(offers, costs) : undefined;
  const examples = include.includes('careYears') ? describeCareExamples(market.planYear) : undefined;
  return {
    planYear: market.planYear,
    months: costs.months,
    county: market.county,
    countyName: county.name,
    state: county.state,
    needsZipCode: zipCode === undefined && isDivided(market),
    source,
    subsidy: credit && toSubsidy(credit, silverVariant, request.benchmark),
    people: people.map((person, index) => ({
      program: programs[index] ?? 'none',
      isQuoted: enrollees.includes(person),
      hasAffordableOffer: assistance.withOffer.includes(person) || undefined,
    })),
    familyTier: hasTiers(market) ? household.tier : undefined,
    items: shown.map((offer) => toItem(offer, costs, request.services)),
    total: matching.length,
    picks: picks?.map(({ offer, ...why }) => ({ ...why, item: toItem(offer, costs, request.services) })),
    byIncome:
      include.includes('byIncome') && isSubsidized(request)
        ? priceByIncome({ request, market, place, state: county.state, law, assistance, offers }, [
            ...shown.slice(0, 1),
            ...(picks ?? []).map(({ offer }) => offer),
          ])
        : undefined,
    leftOut: leftOut
      .sort(byPlanId)
      .slice(0, maxLeftOut)
      .map(({ plan: { objectId, planName, issuer }, reason }) => ({ objectId, planName, issuer, reason })),
    leftOutTotal: leftOut.length,
    facets: include.includes('facets') ? countFacets(offers, conditions, drugs) : undefined,
    careYears: examples?.careYears,
    defaultPrices: examples?.defaultPrices,
    assumptions: listAssumptions({
      request,
      market,
      source,
      place,
      county,
      law,
      assistance,
      costs,
      ...found,
    }),
    disclaimer,
  };
}

/** Whether a plan is of the market and coverage that a request asks for. */
export function isOfKind({ kind }: PlanCard, request: QuoteRequest): boolean {
  const { market = 'individual', coverage = 'medical' } = request;
  return kind.market === market && kind.isDental === (coverage === 'dental');
}

const isDivided = oncePerMarket(({ cards, county }) =>
  cards.some(({ rates }) => variesWithin(rates, county)),
);
