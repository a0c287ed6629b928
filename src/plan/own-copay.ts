import { hasPrice } from './has-price.ts';
import { parseObjectId } from './id.ts';
import type { Plan } from './types.ts';

/**
 * Whether a plan's own copay of 0 only stands in for an unknown one. The contract requires the property, and imports set
 * it to the highest copay of the benefits, even if their files state no prices.
 */
export function hasUnknownCopay({ objectId, planCostShares, benefits }: Plan): boolean {
  if (planCostShares.copay !== 0 || benefits === undefined) return false;
  if (benefits.length === 0) return parseObjectId(objectId) !== undefined;
  return !benefits.some(hasPrice);
}
