/**
 * Reads plans that were imported into a store of format 3 or earlier. A plan's own copay was required there, so imports
 * filled in the highest copay of the benefits, or 0 if they had none. Such a guess is stored just like a stated copay.
 * That is why only an import removes it, and only if its files state no copay for the plan, and the copay looks like a
 * guess both in the stored plan and in the version that the files are based on.
 */
import { hasPrice } from './has-price.ts';
import { findHighestCopay, hasUnknownCopay } from './own-copay.ts';
import type { Plan } from './types.ts';

export function mayHaveGuessedCopay(plan: Plan): boolean {
  if (!plan.benefits?.some(hasPrice)) return hasUnknownCopay(plan);
  return plan.planCostShares.copay === (findHighestCopay(plan) ?? 0);
}

/** Returns the plan with the copay that such an import would have guessed for it. */
export const withGuessedCopay = (plan: Plan): Plan => ({
  ...plan,
  planCostShares: { ...plan.planCostShares, copay: findHighestCopay(plan) ?? 0 },
});

/** Returns the plan without its own copay if that may be a guess, and otherwise the same object. */
export function withoutGuessedCopay(plan: Plan): Plan {
  if (!mayHaveGuessedCopay(plan)) return plan;
  const { copay: _, ...planCostShares } = plan.planCostShares;
  return { ...plan, planCostShares };
}

/** Returns a stored plan as an import compares it with the imported one. Removing a guess is no difference. */
export const toCompared = (stored: Plan, imported: Plan): Plan =>
  imported.planCostShares.copay === undefined ? withoutGuessedCopay(stored) : stored;
