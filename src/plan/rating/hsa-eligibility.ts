/**
 * Which plans are HSA-eligible by law. From 2026, an individual bronze or catastrophic plan is, whatever its design, if it is
 * available through an exchange (26 USC 223(c)(2)(H)). It need not be bought there (IRS Notice 2026-5).
 */
import type { PlanKind } from '../kind.ts';

const firstYear = 2026;

export const isExemptFromHsaRules = ({ market, metal }: PlanKind, planYear = 0): boolean =>
  planYear >= firstYear && market === 'individual' && (metal === 'bronze' || metal === 'catastrophic');

/** The variants for tribal members keep what they state. The off-exchange one depends on the others: see below. */
export const isHsaEligibleByLaw = (kind: PlanKind, planYear: number | undefined): boolean =>
  (kind.variant ?? '01') === '01' && isExemptFromHsaRules(kind, planYear);

/** The part of a `PlanCard` that decides it. */
interface Card {
  readonly kind: PlanKind;
  readonly planYear: number | undefined;
  readonly isHsaEligible: boolean | undefined;
}

/** Makes an off-exchange plan HSA-eligible if it is so by law on the exchange. Returns any other plan as it is. */
export function withHsaOfExchange<Plan extends Card>(
  plan: Plan,
  others: readonly { readonly plan: Card }[],
): Plan {
  const { kind, planYear } = plan;
  if (kind.variant !== '00' || plan.isHsaEligible || !isExemptFromHsaRules(kind, planYear)) return plan;
  const isOnExchange = others.some(
    ({ plan: { kind: other } }) => other.standardId === kind.standardId && other.variant === '01',
  );
  return isOnExchange ? { ...plan, isHsaEligible: true } : plan;
}
