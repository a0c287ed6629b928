/** The plans that a household can buy, each once, with their premiums in cents. */

import type { Variant } from '../../../src/plan/id.ts';
import { takeShare } from '../../../src/plan/money.ts';
import { type Household, toHousehold, toTobaccoFreeHousehold } from '../../../src/plan/rating/household.ts';
import { withHsaOfExchange } from '../../../src/plan/rating/hsa-eligibility.ts';
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import type { PlanCard, RateCard } from '../../../src/plan/rating/rate-card.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { isOfferedTo, priceCard } from '../rating/eligibility.ts';
import { isCreditEligible } from '../subsidy/applicants.ts';
import type { Assistance } from '../subsidy/assistance.ts';
import { chooseVariant } from '../subsidy/variant.ts';

export interface Offer {
  readonly plan: PlanCard;
  readonly premium: number;
  /** The part of the household's credit that this plan gets. */
  readonly credit: number;
  /** False off the exchange, and for a catastrophic plan. */
  readonly canGetCredit: boolean;
  /** The variant that the household should get, if it is not stored and the offer shows the standard one. */
  readonly missingVariant: Variant | undefined;
  /** Whether the plan could get a credit, but does not state the share of its premium that a credit may pay. */
  readonly lacksEhbShare: boolean;
}

/** A plan that these people may be able to buy, but that cannot be priced. */
export interface LeftOut {
  readonly plan: PlanCard;
  readonly reason: Quote['leftOut'][number]['reason'];
}

export interface Offers {
  readonly offers: Offer[];
  readonly leftOut: LeftOut[];
  readonly household: Household;
  /** Whether an exemption would add catastrophic plans. */
  readonly hidesCatastrophic: boolean;
  /** Whether some plan's credit would be higher if it could also pay for the people who are not eligible. */
  readonly isCreditCapped: boolean;
}

export function findOffers(
  request: QuoteRequest,
  market: Market,
  place: Place,
  { enrollees, silverVariant, credit }: Omit<Assistance, 'withOffer'>,
): Offers {
  const { exchange = 'on', hasCatastrophicExemption } = request;
  const household = toHousehold(enrollees, request.market);
  const nonSmokers = enrollees.some(({ usesTobacco }) => usesTobacco)
    ? toTobaccoFreeHousehold(enrollees)
    : undefined;
  const amount = credit?.amount ?? 0;
  // A credit cannot pay for someone without an eligible immigration status (26 USC 36B(e)). We never ask why someone is
  // not eligible, so the cautious rule applies to all of them.
  const eligible =
    amount > 0 && !enrollees.every(isCreditEligible)
      ? toTobaccoFreeHousehold(enrollees.filter(isCreditEligible))
      : undefined;
  let isCreditCapped = false;
  const offers: Offer[] = [];
  const leftOut: LeftOut[] = [];
  let hidesCatastrophic = false;
  for (const card of listCards(request, market, silverVariant)) {
    const { plan } = card;
    const { variant, metal } = plan.kind;
    if (!isOfferedTo(plan, household, place, true)) continue;
    const premium = priceCard(card, place, household);
    if (premium === 'not-sold' || premium === 'sold-elsewhere') continue;
    if (!isOfferedTo(plan, household, place, hasCatastrophicExemption)) {
      hidesCatastrophic = true;
      continue;
    }
    const isOnExchange = exchange !== 'off' && variant !== '00';
    const wanted = isOnExchange ? chooseVariant(plan.kind, silverVariant) : '00';
    const isWanted = (variant ?? '01') === wanted;
    if (typeof premium !== 'number' || !(isWanted || (variant ?? '01') === '01')) {
      leftOut.push({ plan, reason: typeof premium === 'number' ? 'missing-variant' : premium });
      continue;
    }
    // A credit pays only for essential health benefits, and never for a tobacco surcharge (26 CFR 1.36B-3(d), (j)).
    const canGetCredit = isOnExchange && metal !== 'catastrophic';
    const getsCredit = amount > 0 && canGetCredit;
    const share = getsCredit ? (plan.ehbShare ?? (credit?.given === undefined ? 0 : 1)) : 0;
    const base = nonSmokers === undefined ? premium : priceCard(card, place, nonSmokers);
    const forAll = typeof base === 'number' ? Math.min(amount, takeShare(base, share), premium) : 0;
    const own = eligible && priceCard(card, place, eligible);
    // A plan without a rate for the eligible members alone, such as a family tier, is shared by head.
    const part = typeof own === 'number' ? own : (premium * (eligible ?? household).size) / household.size;
    const cap = takeShare(part, share);
    isCreditCapped ||= cap < forAll;
    offers.push({
      plan,
      premium,
      credit: Math.min(forAll, cap),
      canGetCredit,
      missingVariant: isWanted ? undefined : wanted,
      lacksEhbShare: getsCredit && plan.ehbShare === undefined,
    });
  }
  return { offers, leftOut, household, hidesCatastrophic, isCreditCapped };
}

type Choice = Required<Pick<QuoteRequest, 'market' | 'coverage' | 'exchange'>>;

const cardsByChoice = oncePerMarket(() => new Map<string, readonly RateCard[]>());

/** Returns the variant of each plan that applies to a household, whether or not it has a rate for them. */
export function listCards(request: QuoteRequest, plans: Market, silverVariant: Variant): readonly RateCard[] {
  const { market = 'individual', coverage = 'medical', exchange = 'on' } = request;
  const known = cardsByChoice(plans);
  const key = `${market} ${coverage} ${exchange} ${silverVariant}`;
  const cards = known.get(key) ?? chooseCards({ market, coverage, exchange }, plans, silverVariant);
  known.set(key, cards);
  return cards;
}

/** Returns one card for each plan: the household's variant, or else the standard one, or else any other. */
function chooseCards(
  { market, coverage, exchange }: Choice,
  { cards }: Market,
  silverVariant: Variant,
): RateCard[] {
  const rank = ({ plan: { kind } }: RateCard): number => {
    const { variant = '01' } = kind;
    if (variant === chooseVariant(kind, silverVariant)) return 0;
    if (variant === '01') return 1;
    return variant === '00' ? 3 : 2;
  };
  const chosen = new Map<string, RateCard>();
  for (const card of cards) {
    const { kind, objectId } = card.plan;
    if (kind.market !== market || kind.isDental !== (coverage === 'dental')) continue;
    if (exchange === (kind.variant === '00' ? 'on' : 'off')) continue;
    const other = chosen.get(kind.standardId);
    const order =
      other === undefined ? -1 : rank(card) - rank(other) || (objectId < other.plan.objectId ? -1 : 1);
    if (order < 0) chosen.set(kind.standardId, card);
  }
  return [...chosen.values()].map((card) => {
    const plan = withHsaOfExchange(card.plan, cards);
    return plan === card.plan ? card : { ...card, plan };
  });
}
