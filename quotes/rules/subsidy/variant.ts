/** Which variant of a plan a household gets (42 USC 18071(c) and (d)). */

import type { Variant } from '../../../src/plan/id.ts';
import type { PlanKind } from '../../../src/plan/kind.ts';
import { isAtMost, type Means } from './contribution.ts';

/** @param means undefined unless the household's income qualifies for a tax credit */
export function findSilverVariant(areAllTribalMembers: boolean, means: Means | undefined): Variant {
  if (areAllTribalMembers) return means !== undefined && isAtMost(means, 300) ? '02' : '03';
  if (means === undefined || !isAtMost(means, 250)) return '01';
  if (isAtMost(means, 150)) return '06';
  return isAtMost(means, 200) ? '05' : '04';
}

/** Returns the on-exchange variant of any plan for a household that gets `silverVariant` of silver plans. */
export function chooseVariant({ market, isDental, metal }: PlanKind, silverVariant: Variant): Variant {
  if (market !== 'individual' || isDental || metal === 'catastrophic') return '01';
  const isTribal = silverVariant === '02' || silverVariant === '03';
  return isTribal || metal === 'silver' ? silverVariant : '01';
}
