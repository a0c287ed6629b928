/** Which plans a household can buy, and what each will cost: the answer to `POST /v1/quotes`. */
import { type Assistance, findAssistance } from './assistance.ts';
import { careYears, defaultPrices, findDefaultPrice, listUses } from './care-years.ts';
import { noteFictional, withoutMixing } from './fictional.ts';
import { independentAge } from './household.ts';
import { law as currentLaw, type Law, statesWithOwnSubsidies } from './law.ts';
import { type Market, oncePerMarket } from './market.ts';
import { findOffers } from './offers.ts';
import { coversPartOf, type Place } from './premium.ts';
import { toItem } from './quote-item.ts';
import { countFacets, filterOffers, sortOffers, toConditions } from './quote-list.ts';
import { toSubsidy } from './quote-subsidy.ts';
import type { PlanCard } from './rate-card.ts';
import type { Note, Quote, QuoteRequest } from './types.ts';

/** The county of the market. */
export interface QuotedCounty {
  readonly name: string;
  readonly state: string;
  /** Whether it is only the main county of the request's ZIP code. */
  readonly isAssumed: boolean;
}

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
): Quote {
  const market = withoutMixing(stored);
  const { zipCode, people, filter = {}, include = [], offset = 0, limit = defaultLimit } = request;
  const place = { county: market.county, zipCode, day: request.effectiveDate };
  const assistance = findQuoteAssistance(request, market, place, county.state, law);
  const { programs, enrollees, silverVariant, credit } = assistance;
  const { offers, leftOut, household } = findOffers(request, market, place, assistance);
  const care = enrollees.map(listUses);
  const conditions = toConditions(filter, household.size);
  const matching = sortOffers(filterOffers(offers, conditions), request.sort, care);
  return {
    planYear: market.planYear,
    county: market.county,
    countyName: county.name,
    state: county.state,
    needsZipCode: zipCode === undefined && isDivided(market),
    subsidy: credit && toSubsidy(credit, silverVariant, request.benchmark),
    people: people.map((person, index) => ({
      program: programs[index] ?? 'none',
      isQuoted: enrollees.includes(person),
    })),
    familyTier: hasTiers(market) ? household.tier : undefined,
    items: matching.slice(offset, offset + limit).map((offer) => toItem(offer, care, request.services)),
    total: matching.length,
    leftOut: leftOut
      .sort((a, b) => (a.plan.objectId < b.plan.objectId ? -1 : 1))
      .slice(0, maxLeftOut)
      .map(({ plan: { objectId, planName, issuer }, reason }) => ({ objectId, planName, issuer, reason })),
    leftOutTotal: leftOut.length,
    facets: include.includes('facets') ? countFacets(offers, conditions) : undefined,
    careYears: include.includes('careYears') ? pricedCareYears : undefined,
    defaultPrices: include.includes('careYears') ? defaultPrices : undefined,
    assumptions: [
      ...noteFictional(market),
      ...listAssumptions(
        request,
        county,
        assistance,
        care.some((uses) => uses.length > 0),
      ),
    ],
    disclaimer,
  };
}

/** Like `findAssistance`, but there is none for dental and small-group plans. */
export function findQuoteAssistance(
  request: QuoteRequest,
  market: Market,
  place: Place,
  state: string,
  law: Law,
): Assistance {
  return isSubsidized(request)
    ? findAssistance(request, market, place, state, law)
    : { programs: [], enrollees: request.people, silverVariant: '01', credit: undefined };
}

/** Whether a plan is of the market and coverage that a request asks for. */
export function isOfKind({ kind }: PlanCard, request: QuoteRequest): boolean {
  const { market = 'individual', coverage = 'medical' } = request;
  return kind.market === market && kind.isDental === (coverage === 'dental');
}

const hasTiers = oncePerMarket(({ cards }) =>
  cards.some(({ rates }) => rates.some(({ byTier }) => byTier !== undefined)),
);

const isDivided = oncePerMarket(({ cards, county }) =>
  cards.some(({ rates }) => rates.some((each) => coversPartOf(each, county))),
);

const isSubsidized = ({ market = 'individual', coverage = 'medical' }: QuoteRequest): boolean =>
  market === 'individual' && coverage === 'medical';

const pricedCareYears = Object.entries(careYears).map(([name, { label, care }]) => ({
  name,
  label,
  care: care.map((each) => ({ ...each, price: each.price ?? findDefaultPrice(each.service) })),
}));

function listAssumptions(
  request: QuoteRequest,
  county: QuotedCounty,
  { credit, enrollees, programs }: Assistance,
  hasCare: boolean,
): Note[] {
  const notes: Note[] = [];
  const add = (code: string, text: string) => notes.push({ code, text });
  if (county.isAssumed) {
    add(
      'main-county',
      `Your ZIP code is mainly in ${county.name}. If you live in another county, plans and credit may differ.`,
    );
  }
  if (!isSubsidized(request)) add('no-credit', 'No tax credit is applied to dental or small-group plans.');
  else if (credit === undefined)
    add('no-income', 'These are full prices. Add your income to see whether you get a tax credit.');
  else {
    add(
      'credit-eligibility',
      'A tax credit requires an eligible immigration status, a joint tax return if you are married, and no affordable offer of coverage from an employer.',
    );
    if (credit.given === 'credit' && credit.basis === undefined) {
      const cause = request.income === undefined ? 'without your income' : 'for this year or state';
      add(
        'no-cost-sharing-reductions',
        `Cost-sharing reductions cannot be calculated ${cause}. Your deductible and copays may be lower than shown.`,
      );
    }
    if (request.exchange === 'off' || request.exchange === 'any') {
      add('off-exchange', 'Off-exchange plans get no tax credit or cost-sharing reductions.');
    }
    if (statesWithOwnSubsidies.includes(county.state))
      add('state-subsidy', 'Your state has subsidies of its own, which are not included.');
  }
  if (request.market === 'small-group' && request.effectiveDate === undefined) {
    add(
      'first-quarter',
      'Small-group rates can change each quarter. These are the first rates of the year, so coverage that starts later may cost more.',
    );
  }
  if (enrollees.filter(({ age }) => age >= independentAge).length > 2) {
    add(
      'one-family',
      'Everyone is priced as one family on one policy, although more than two people are 26 or older. Quote separate families separately, and employees as a group.',
    );
  }
  if (enrollees.length < programs.length) {
    add(
      'other-program',
      'Premiums and care leave out people who probably qualify for Medicaid, CHIP, Medicare or a state program. Those programs decide who qualifies.',
    );
  }
  if (hasCare) {
    add(
      'care',
      'Care is priced in network and in the order given, with 12 months of premiums. Of the limits on a benefit, only visits per year are applied. Actual prices vary.',
    );
  }
  return notes;
}
