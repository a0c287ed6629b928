/** Which documents are checked together. */
import { allVariants, listVariantIds, splitVariant, toShownId, type Variant } from '../../src/plan/id.ts';
import { findKind } from '../../src/plan/kind.ts';
import type { Plan } from '../../src/plan/types.ts';

/** Returns what only the variants of one plan have in common. */
export const toPlanKey = (plan: Plan): string =>
  JSON.stringify([plan._org, findKind(plan).standardId, plan.planYear]);

/** These have the same cost sharing. */
export const standardVariants: readonly Variant[] = ['00', '01', '03'];

/** Returns the variants that a plan of this kind can have; none if it states no variant. */
export function listUsualVariants(plan: Plan): readonly Variant[] {
  const { variant, market, metal, isDental } = findKind(plan);
  if (variant === undefined) return [];
  if (market !== 'individual' || isDental || metal === 'catastrophic') return allVariants.slice(0, 2);
  return metal === 'silver' ? allVariants : allVariants.slice(0, 4);
}

/** Returns the `objectId`s that a plan's other variants would have; none unless its own ends in its variant. */
export function listSiblingIds(
  plan: Pick<Plan, 'objectId' | 'attributes'>,
  variants = allVariants,
): string[] {
  const own = splitVariant(toShownId(plan.objectId)).variant;
  if (own === undefined || own !== findKind(plan).variant) return [];
  return listVariantIds(
    plan.objectId,
    variants.filter((variant) => variant !== own),
  );
}
