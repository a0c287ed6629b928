/** What a few plans would cost a household at other incomes: `byIncome` in a quote. */

import { fromCents } from '../../../src/plan/money.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import { byPlanId } from '../../../src/plan/rating/rate-card.ts';
import type { PlanByIncome, QuoteRequest } from '../../../src/plan/types.ts';
import { findHouseholdLimit } from '../care/care-cost.ts';
import { findLowest } from '../find-lowest.ts';
import { type Assistance, isCoverageGap } from '../subsidy/assistance.ts';
import { findIncomeLimit } from '../subsidy/contribution.ts';
import { type Bounds, listIncomeRanges, toAssess, toHelpKey } from '../subsidy/income-ranges.ts';
import type { Law } from '../subsidy/law.ts';
import { findRepayment } from '../subsidy/repayment.ts';
import { findOffers, type Offer } from './offers.ts';
import { netPremium } from './quote-item.ts';

interface Quoted {
  readonly request: QuoteRequest;
  readonly market: Market;
  readonly place: Place;
  readonly state: string;
  readonly law: Law;
  readonly assistance: Assistance;
  /** All that the household can buy at its own income. */
  readonly offers: readonly Offer[];
}

/** Bounds the round incomes that are priced, besides the ends of each range. */
const maxSteps = 100;

/** One income, with the offers of the chosen plans there. */
interface Point {
  readonly income: number;
  readonly assistance: Assistance;
  readonly offers: readonly Offer[];
}

const isSamePlan = (a: Pick<Offer, 'plan'>, b: Pick<Offer, 'plan'>): boolean =>
  a.plan.kind.standardId === b.plan.kind.standardId;

/** Adds the cheapest silver plan to those that are `wanted`, because only a silver plan shows every limit. */
export function priceByIncome(quoted: Quoted, wanted: readonly Offer[]): PlanByIncome[] {
  const { request, market, place, state, law, assistance, offers } = quoted;
  const silver = offers.filter(({ plan, canGetCredit }) => canGetCredit && plan.kind.metal === 'silver');
  const chosen = [...new Set([...wanted, ...findLowest(silver, 1, ({ premium }) => premium, byPlanId)])];
  const few = {
    ...market,
    cards: market.cards.filter((card) => chosen.some((own) => isSamePlan(own, card))),
  };
  const assess = toAssess(request, market, place, state, law);
  const toPoint = (income: number): Point => {
    const there = assess(income);
    return { income, assistance: there, offers: findOffers(request, few, place, there).offers };
  };
  const ranges = listIncomeRanges(assess);
  const steps = listSteps(ranges);
  const { income } = request;
  const priced = ranges.map((range) => {
    const { from, to = Infinity } = range;
    const first = toPoint(from);
    // An income with cents can lie between two ranges.
    const isCurrent =
      income !== undefined &&
      income > from - 1 &&
      income < to + 1 &&
      toHelpKey(first.assistance) === toHelpKey(assistance);
    const within = [...steps, range.to ?? from].filter((each) => each >= from && each <= to);
    const incomes = [...new Set([from, ...within, ...(isCurrent ? [income] : [])])].sort((a, b) => a - b);
    return { range, isCurrent, first, points: incomes.map(toPoint) };
  });
  const { basis, amount = 0, householdAmount = amount } = assistance.credit ?? {};
  const hasLimit = basis !== undefined && findIncomeLimit(basis.law, basis) !== undefined;
  return chosen.map((offer) => {
    const { objectId, planName, issuer, metalLevel } = offer.plan;
    const advanced = offer.credit + householdAmount - amount;
    return {
      objectId,
      planName,
      issuer,
      metalLevel,
      repayment:
        hasLimit && advanced > 0 ? fromCents(findRepayment(advanced, request.effectiveDate)) : undefined,
      ranges: priced.map(({ range, isCurrent, first, points }) => ({
        ...range,
        isCurrent,
        ...describeHelp(first, offer),
        prices: points.map((point) => {
          const there = findKnownOffer(point, offer);
          return {
            income: point.income,
            credit: there && fromCents(there.credit),
            netPremium: there && fromCents(netPremium(there)),
          };
        }),
      })),
    };
  });
}

/** Returns round incomes from 0 until a quarter beyond the last limit. */
function listSteps(ranges: readonly Bounds[]): number[] {
  const top = 1.25 * (ranges.at(-1)?.from ?? 0);
  const step = 1000 * Math.max(1, Math.ceil(top / maxSteps / 1000));
  return Array.from({ length: Math.ceil(top / step) + 1 }, (_, at) => at * step);
}

/** A quote shows full prices if the credit is unknown or nobody needs a plan, but they are not what the household would pay. */
function findKnownOffer({ assistance: { credit }, offers }: Point, own: Offer): Offer | undefined {
  if (credit?.amount === undefined || credit.status === 'other-program') return undefined;
  return offers.find((offer) => isSamePlan(offer, own));
}

function describeHelp({ assistance, offers }: Point, own: Offer) {
  const { programs, enrollees, silverVariant, credit } = assistance;
  if (credit === undefined) throw new Error('A subsidized quote with an income has a credit.');
  const offer = credit.status === 'other-program' ? undefined : offers.find((each) => isSamePlan(each, own));
  const plan = offer?.missingVariant === undefined ? offer?.plan : undefined;
  return {
    status: credit.status,
    hasCredit: credit.amount === undefined ? undefined : credit.amount > 0,
    isCoverageGap: isCoverageGap(credit) || undefined,
    hasAffordableOffer: assistance.withOffer.length > 0 || undefined,
    programs,
    silverVariant,
    deductible: plan && findHouseholdLimit(plan, enrollees.length, 'deductible'),
    outOfPocketLimit: plan && findHouseholdLimit(plan, enrollees.length, 'outOfPocketLimit'),
  };
}
