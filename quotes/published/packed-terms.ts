/** What quotes read of plans. A shopper downloads it before the first results, so it is packed to compress well. */

import { fromCents, toCents } from '../../src/plan/money.ts';
import { ageBands, listBandRates } from '../../src/plan/rating/premium.ts';
import {
  type BenefitTerms,
  noCharge,
  type PlanCard,
  toPlanCard,
  toQuotedTerms,
} from '../../src/plan/rating/rate-card.ts';
import type { Benefit, Plan, Premium } from '../../src/plan/types.ts';
import { pick } from './packed-plans.ts';

export interface PackedTerms {
  /** Lists of service codes, with null for a benefit that has none. */
  readonly codes: readonly (readonly (string | null)[])[];
  readonly terms: readonly BenefitTerms[];
  /** The position of a list of codes, and then that of the terms for each code. */
  readonly designs: readonly (readonly number[])[];
  /** Each with the position of its design. */
  readonly plans: readonly (Omit<Plan, 'benefits' | 'premiums'> & { readonly design: number })[];
}

/**
 * The cards have no rates. They share equal terms and designs, as the file does, which would otherwise be most of their
 * memory, and of the time until a phone has its first results.
 */
export function toPlanCards({ codes, terms, designs, plans }: PackedTerms): PlanCard[] {
  const shared = terms.map(toQuotedTerms);
  function withDesign(plan: Plan, design: number): PlanCard {
    const [list, ...positions] = pick(designs, design);
    const names = pick(codes, list);
    const termsAt = (place: number) => pick(shared, positions[place]);
    // The card needs no more than this, because it gets the shared terms below.
    const listed = names.map(
      (code, place) => ({ code: code ?? undefined, covered: termsAt(place).covered }) as Benefit,
    );
    const card = toPlanCard({ ...plan, benefits: listed });
    const benefits: Record<string, BenefitTerms> = card.benefits;
    names.forEach((code, place) => {
      if (code !== null && benefits[code] !== noCharge) benefits[code] = termsAt(place);
    });
    return card;
  }
  const firsts = new Map<string, PlanCard>();
  return plans.map((plan) => {
    const card = toPlanCard(plan);
    // Only a medical plan has free preventive care.
    const key = `${plan.design} ${card.kind.isDental}`;
    const first = firsts.get(key) ?? withDesign(plan, plan.design);
    firsts.set(key, first);
    const { benefits, hasChildDental, hasAdultDental } = first;
    return Object.assign(card, { benefits, hasChildDental, hasAdultDental });
  });
}

/** For each of the `ageBands`, by how many cents the price exceeds that of the one before; null before the first price. */
export type PriceSteps = readonly (number | null)[];

export function toSteps(prices: Premium['prices']): PriceSteps | undefined {
  if (prices === undefined) return undefined;
  const cents = listBandRates(prices).map((rate) => (typeof rate === 'number' ? toCents(rate) : null));
  return cents.map((price, at) => (price === null ? null : price - (cents[at - 1] ?? 0)));
}

export function fromSteps(steps: PriceSteps = []): NonNullable<Premium['prices']> {
  const prices: Record<number, number> = {};
  let cents = 0;
  for (const [at, step] of steps.entries()) {
    if (step === null) continue;
    cents += step;
    prices[pick(ageBands, at)] = fromCents(cents);
  }
  return prices;
}
