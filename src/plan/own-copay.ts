import { hasPrice } from './has-price.ts';
import { parseObjectId } from './id.ts';
import type { Plan } from './types.ts';

/**
 * Whether a plan's own copay of 0 only stands in for an unknown one. The contract requires the property, and imports
 * set it to the highest copay of the benefits, even if their files state no prices. If a plan's ID is not that of an
 * import, its 0 is a real price.
 */
export function hasUnknownCopay({ objectId, planCostShares, benefits }: Plan): boolean {
  if (planCostShares.copay !== 0 || benefits === undefined) return false;
  return parseObjectId(objectId) !== undefined && !benefits.some(hasPrice);
}
