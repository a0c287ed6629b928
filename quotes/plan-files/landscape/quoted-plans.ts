/**
 * The plans of a market that a landscape file can list, reduced to the values that it can check. The landscape file is
 * the government's list of plans and prices by county. A plan's variants are its versions with different cost sharing,
 * each stored under its own ID.
 */
import { splitVariant, toShownId, type Variant } from '../../../src/plan/id.ts';
import { findKind } from '../../../src/plan/kind.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import { type PlanCard, toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { Fingerprints, listedVariants } from '../../rules/rating/fingerprint.ts';

export interface QuotedPlan {
  readonly variants: Map<Variant, PlanCard>;
  /** Whether a rate has fractions of a cent. CMS may round the sum, where quotes round each rate. */
  isUnrounded: boolean;
}

export class QuotedPlans {
  /** Individual medical plans on the exchange, by their ID without a variant. */
  readonly plans = new Map<string, QuotedPlan>();
  /** The IDs of dental and small-group plans. */
  readonly others = new Set<string>();
  readonly fingerprints = new Fingerprints();
  /** Caches the last plan's rates, because the variants of a plan are adjacent and share them. */
  #last: { readonly premiums: Plan['premiums']; readonly rates: PlanCard['rates'] } | undefined;

  add(plan: Plan): void {
    const id = splitVariant(toShownId(plan.objectId)).standardId;
    const { market, isDental, variant = '01' } = findKind(plan);
    if (market !== 'individual' || isDental) this.others.add(id);
    if (market !== 'individual' || isDental || !listedVariants.includes(variant)) return;
    const { premiums = [], benefits: _benefits, documents: _documents, ...terms } = plan;
    const shared = this.#last?.premiums === premiums ? this.#last.rates : undefined;
    const card = shared ? { ...toPlanCard(terms), rates: shared } : toPlanCard({ ...terms, premiums });
    // Quotes leave out fictional example plans wherever there are real plans.
    if (card.isFictional) return;
    this.#last = { premiums, rates: card.rates };
    this.fingerprints.add(card);
    const quoted = this.plans.get(id) ?? { variants: new Map(), isUnrounded: false };
    quoted.variants.set(variant, card);
    quoted.isUnrounded ||=
      !shared && premiums.some(({ prices = {} }) => Object.values(prices).some(hasFraction));
    this.plans.set(id, quoted);
  }
}

const hasFraction = (dollars: number | undefined): boolean =>
  dollars !== undefined && fromCents(toCents(dollars)) !== dollars;
