import { hasPrice } from './has-price.ts';
import { parseObjectId } from './id.ts';
import type { Plan } from './types.ts';

/**
 * Whether a plan-level copay of 0 is only a placeholder for an unknown copay. The schema requires the property, so
 * imports default it to the highest copay of the benefits. That gives 0 if the files state no prices. If the ID does
 * not have the form `ORG:ID:YEAR`, which imports generate, the 0 is a real price.
 */
export function hasUnknownCopay({ objectId, planCostShares, benefits }: Plan): boolean {
  if (planCostShares.copay !== 0 || benefits === undefined) return false;
  return parseObjectId(objectId) !== undefined && !benefits.some(hasPrice);
}
