/** What becomes of a household's current plan in the quoted year, and what it pays in both years. */
import { groupBy } from '../../../src/lib/group-by.ts';
import {
  findHiosIssuerId,
  parseObjectId,
  splitVariant,
  toShownId,
  withoutVariant,
} from '../../../src/plan/id.ts';
import { fromCents } from '../../../src/plan/money.ts';
import { toHousehold } from '../../../src/plan/rating/household.ts';
import { withHsaOfExchange } from '../../../src/plan/rating/hsa-eligibility.ts';
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import type { PlanCard, RateCard } from '../../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest, Renewal } from '../../../src/plan/types.ts';
import { findHouseholdLimit } from '../care/care-cost.ts';
import { noteChange } from '../drugs/api-notes.ts';
import { compareDrugs } from '../drugs/changes.ts';
import { type DrugData, HouseholdDrugs, noDrugData } from '../drugs/household-drugs.ts';
import { indexCardsBy } from '../quote/card-index.ts';
import { withoutMixing } from '../quote/fictional.ts';
import { HouseholdCosts } from '../quote/household-costs.ts';
import { findOffers, type LeftOut, listCards, type Offer } from '../quote/offers.ts';
import { isOfKind } from '../quote/quote.ts';
import { describeExpectedCost, netPremium, toItem } from '../quote/quote-item.ts';
import { toSubsidy } from '../quote/quote-subsidy.ts';
import { isOfferedTo, priceCard } from '../rating/eligibility.ts';
import { findAssistance } from '../subsidy/assistance.ts';
import { law as currentLaw, type Law } from '../subsidy/law.ts';
import { chooseVariant } from '../subsidy/variant.ts';
import { findAlternatives, findSavings, type Held } from './alternatives.ts';
import { carryOver } from './carried-over.ts';
import { type Crosswalk, findSuccessor, toPlanId } from './crosswalk.ts';
import { findEvidence } from './evidence.ts';
import { findHasInsurerLeft } from './insurer.ts';
import {
  describeRenewal,
  inYear,
  knowsCredit,
  noteCarriedOver,
  noteHousehold,
  noteVariant,
  noteYear,
  type Year,
} from './renewal-notes.ts';
import { toYearEarlier } from './year-earlier.ts';

/** One county in the quoted year and in the year before. */
export interface RenewalMarkets {
  readonly state: string;
  readonly now: Market;
  readonly before: Market;
  readonly crosswalk: Crosswalk;
  readonly drugsNow?: DrugData;
  readonly drugsBefore?: DrugData;
}

/**
 * Returns the renewal, or what is wrong with `currentPlan`. Only the organization's own market decides that, so the answer
 * is the same whether or not another organization has such a plan. Quote the other plans with its `carriedOver`.
 */
export function renew(
  stated: QuoteRequest,
  currentPlan: string,
  markets: RenewalMarkets,
  law: Law = currentLaw,
): Renewal | { readonly fault: string } {
  const toYear = (asked: QuoteRequest, stored: Market): Year => {
    const market = withoutMixing(stored);
    const place = { county: market.county, zipCode: asked.zipCode, day: asked.effectiveDate };
    const assistance = findAssistance(asked, market, place, markets.state, law);
    const { credit } = assistance;
    const isCreditKnown = credit === undefined ? stated.credit === undefined : credit.amount !== undefined;
    return { request: asked, market, place, assistance, isCreditKnown };
  };
  const toYearBefore = (asked: QuoteRequest) => toYear(toYearEarlier(asked), markets.before);
  const assumed = toYearBefore(stated);
  const current = findCurrentCard(currentPlan, assumed);
  if (current === undefined) return { fault: explainUnknownPlan(currentPlan, assumed.market.planYear) };
  if (!isOfKind(current.plan, stated)) {
    return { fault: 'is another kind of plan than this quote is for; send its coverage and market' };
  }
  // A variant that was only assumed from the income proves nothing.
  const { metal, variant } = current.plan.kind;
  const { earlier, carriedOver } = findEvidence(
    stated,
    { metal, variant: current.plan.objectId === currentPlan ? variant : undefined },
    {
      now: (asked) => toYear(asked, markets.now).assistance,
      before: (asked) => toYearBefore(asked).assistance,
    },
  );
  const request = carryOver(stated, carriedOver);
  const before = earlier === stated ? assumed : toYearBefore(earlier);
  const now = toYear(request, markets.now);
  const previous = priceCurrentPlan(current, before);
  const { status, plan, offer } = findNextPlan(current.plan, now, markets.crosswalk);
  const { credit, silverVariant } = before.assistance;
  const describeDrugs = (card: PlanCard, data = noDrugData) => {
    const drugs = new HouseholdDrugs(request.people, now.assistance.enrollees, data, now.market);
    return drugs.findIn(card).map((drug) => drugs.describe(drug, card));
  };
  const lacksYears = (card: PlanCard, data = noDrugData) =>
    data.lists.get(toPlanId(card))?.lacksYears === true;
  const drugs = plan
    ? compareDrugs(
        describeDrugs(current.plan, markets.drugsBefore),
        describeDrugs(plan, markets.drugsNow),
        lacksYears(current.plan, markets.drugsBefore) && lacksYears(plan, markets.drugsNow),
      )
    : [];
  const costs = new HouseholdCosts(
    request,
    now.assistance.enrollees,
    now.market,
    markets.state,
    markets.drugsNow ?? noDrugData,
  );
  const { notes: costNotes = [], ...expected } =
    (offer && knowsCredit(offer, now) && describeExpectedCost(offer, costs)) || {};
  const held = {
    plan: plan ?? current.plan,
    offer: offer && knowsCredit(offer, now) ? offer : undefined,
    drugs: plan ? costs.drugs.findIn(plan) : describeDrugs(current.plan, markets.drugsBefore),
  };
  const hasInsurerLeft = findHasInsurerLeft(current.plan, now.market);
  return {
    status,
    detail: describeRenewal(status, current.plan, plan, now.market.planYear, hasInsurerLeft),
    hasInsurerLeft: hasInsurerLeft || undefined,
    ...(plan && { ...toNames(plan), ...toPrices(offer, now), ...expected }),
    item: offer && toItem(offer, costs, request.services),
    alternatives: listAlternatives(held, now, costs),
    previous: {
      planYear: before.market.planYear,
      ...toNames(current.plan),
      metalLevel: current.plan.metalLevel,
      variant: current.plan.kind.variant,
      planType: current.plan.planType,
      isHsaEligible: withHsaOfExchange(current.plan, before.market.cards).isHsaEligible,
      deductible: findHouseholdLimit(current.plan, costs.size, 'deductible'),
      ...toPrices(previous, before),
      subsidy: previous && credit && toSubsidy(credit, silverVariant, undefined),
    },
    carriedOver,
    drugs: drugs.length === 0 ? undefined : drugs,
    notes: [
      ...drugs.flatMap((drug) => noteChange(drug, now.market.planYear)),
      ...noteYear(previous, before),
      ...noteVariant(current.plan, before),
      ...(offer ? noteYear(offer, now) : []),
      ...inYear(costNotes, now.market.planYear),
      ...noteCarriedOver(carriedOver, now),
      ...noteHousehold(before, now),
    ],
  };
}

function listAlternatives(held: Held, now: Year, costs: HouseholdCosts): Renewal['alternatives'] {
  const { request, market, place, assistance } = now;
  const { offers } = findOffers(request, market, place, assistance);
  const { rulesByOffer, best } = findAlternatives(offers, held, costs);
  return [...rulesByOffer].map(([offer, rules]) => ({
    rules,
    isBestChoice: offer === best,
    item: toItem(offer, costs, request.services),
    ...(held.offer && knowsCredit(offer, now) && findSavings(held.offer, offer, costs)),
  }));
}

/** Returns the plans that a household may have had, each once, with an id that `currentPlan` accepts. */
export function listPreviousPlans(request: QuoteRequest, before: Market): Quote['previousPlans'] {
  return listPlansOnce(withoutMixing(before))
    .filter(({ plan }) => isOfKind(plan, request))
    .map(({ plan, variantNames }) => ({
      ...toNames(plan),
      objectId: toIdOfAllVariants(plan),
      variantNames,
      metalLevel: plan.metalLevel,
    }));
}

const listPlansOnce = oncePerMarket(({ cards }) => {
  const byId = groupBy(
    cards.map(({ plan }) => plan).sort((a, b) => (a.objectId < b.objectId ? -1 : 1)),
    toIdOfAllVariants,
  );
  // Other variants may have their label in their name.
  return [...byId.values()].flatMap((all) => {
    const plan = all.find(({ kind }) => kind.variant === '01') ?? all[0];
    if (plan === undefined) return [];
    const names = new Set(
      all.flatMap(({ planName }) => planName ?? []).filter((name) => name !== plan.planName),
    );
    return { plan, variantNames: names.size === 0 ? undefined : [...names] };
  });
});

const toIdOfAllVariants = ({ objectId, kind }: PlanCard): string =>
  kind.variant === undefined ? objectId : withoutVariant(objectId);

const findByObjectId = indexCardsBy(({ objectId }) => objectId);
const findVariants = indexCardsBy(toIdOfAllVariants);
const findByPlanId = indexCardsBy(toPlanId);

/** An id without a variant means the variant that the household qualified for, or else one that anybody can buy. */
function findCurrentCard(currentPlan: string, before: Year): RateCard | undefined {
  const { request, market, place, assistance } = before;
  const [exact] = findByObjectId(market, currentPlan);
  const isOff = splitVariant(toShownId(currentPlan)).variant === '00';
  const cards =
    (exact && [exact]) ??
    (isOff
      ? withOffExchange(findVariants(market, withoutVariant(currentPlan)))
      : findVariants(market, currentPlan));
  const household = toHousehold(request.people);
  const mayHaveHad = ({ plan: { kind } }: RateCard) =>
    exact !== undefined ||
    ['00', '01', chooseVariant(kind, assistance.silverVariant)].includes(kind.variant ?? '01');
  const sold = cards.filter(
    (card) => mayHaveHad(card) && priceCard(card, place, household) !== 'sold-elsewhere',
  );
  const exchange = chooseExchange(sold, isOff || request.exchange === 'off');
  const [chosen] = listCards({ ...request, exchange }, { ...market, cards: sold }, assistance.silverVariant);
  return chosen ?? sold[0];
}

/**
 * Many files list only a plan's variants on the exchange. Off it, the standard one has the same premium (45 CFR
 * 156.255(b)), but gets no credit.
 */
function withOffExchange(cards: readonly RateCard[]): readonly RateCard[] {
  const standard = cards.find(({ plan }) => (plan.kind.variant ?? '01') === '01');
  if (standard === undefined || cards.some(({ plan }) => plan.kind.variant === '00')) return cards;
  return [{ ...standard, plan: { ...standard.plan, kind: { ...standard.plan.kind, variant: '00' } } }];
}

function explainUnknownPlan(currentPlan: string, year: number): string {
  const statedYear = parseObjectId(currentPlan)?.planYear ?? year;
  if (statedYear !== year) return `must be a plan of ${year}, the year before the quoted one`;
  return `is not among the stored ${year} plans for this county and ZIP code; include previousPlans to list the county's plans`;
}

const chooseExchange = (cards: readonly RateCard[], prefersOffExchange: boolean) =>
  prefersOffExchange && cards.some(({ plan }) => plan.kind.variant === '00') ? 'off' : 'any';

/** Prices a plan, given as its variants. Returns undefined if these people cannot buy it. */
function offerOneOf(
  cards: readonly RateCard[],
  { request, market, place, assistance }: Year,
  prefersOffExchange: boolean,
): Offer | LeftOut | undefined {
  const exchange = chooseExchange(cards, prefersOffExchange);
  const { offers, leftOut } = findOffers({ ...request, exchange }, { ...market, cards }, place, assistance);
  return offers[0] ?? leftOut[0];
}

/** They have this variant, whichever their income suggests. */
function priceCurrentPlan(card: RateCard, before: Year): Offer | undefined {
  if (before.assistance.enrollees.length === 0) return undefined;
  const assistance = { ...before.assistance, silverVariant: card.plan.kind.variant ?? '01' };
  const found = offerOneOf([card], { ...before, assistance }, false);
  return found && 'premium' in found ? found : undefined;
}

function findNextPlan(
  current: PlanCard,
  now: Year,
  crosswalk: Crosswalk,
): { status: Renewal['status']; plan?: PlanCard; offer?: Offer } {
  const successor = findSuccessor(crosswalk, toPlanId(current), now.place);
  const { request, market, assistance } = now;
  const household = toHousehold(assistance.enrollees, request.market);
  const hasAgedOff = !isOfferedTo(
    current,
    household,
    { county: market.county },
    request.hasCatastrophicExemption,
  );
  let planId = hasAgedOff ? successor.ageOffPlanId : undefined;
  if (planId === undefined) {
    if (successor.kind !== 'plan') return { status: successor.kind };
    planId = successor.planId;
  }
  const cards = findByPlanId(market, planId);
  if (cards.length === 0) return { status: 'not-stored' };
  const isOff = current.kind.variant === '00';
  const found = offerOneOf(isOff ? withOffExchange(cards) : cards, now, isOff || request.exchange === 'off');
  if (found === undefined) return { status: 'not-offered' };
  const { plan } = found;
  if ('reason' in found) {
    return found.reason === 'needs-zip-code' ? { status: found.reason } : { status: 'unknown-premium', plan };
  }
  return { status: compareIds(toPlanId(current), toPlanId(plan)), plan, offer: found };
}

function compareIds(before: string, now: string): Renewal['status'] {
  if (before === now) return 'same-plan';
  return findHiosIssuerId(before) === findHiosIssuerId(now) ? 'other-plan' : 'other-insurer';
}

const toNames = ({ objectId, planName, issuer }: PlanCard) => ({ objectId, planName, issuer });

function toPrices(offer: Offer | undefined, year: Year) {
  if (offer === undefined) return {};
  const premium = fromCents(offer.premium);
  if (!knowsCredit(offer, year)) return { premium };
  return { premium, credit: fromCents(offer.credit), netPremium: fromCents(netPremium(offer)) };
}
