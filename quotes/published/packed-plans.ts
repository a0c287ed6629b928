/** Plans without their repetitions: variants share their rates, and most benefits differ only in the ID of their plan. */
import type { Benefit, Plan, Premium } from '../../src/plan/types.ts';

/** An `objectId` in a list continues that of the plan. */
export type PackedBenefit = Omit<Benefit, 'objectId'> & { readonly objectId: string | readonly [string] };

export interface PackedPlans {
  readonly benefits: readonly PackedBenefit[];
  readonly premiums: readonly Premium[][];
  /** With positions in the two lists. */
  readonly plans: readonly (Omit<Plan, 'benefits' | 'premiums'> & {
    readonly benefits?: readonly number[];
    readonly premiums?: number;
  })[];
}

export function packBenefit(benefit: Benefit, planId: string): PackedBenefit {
  const { objectId } = benefit;
  return objectId.startsWith(planId) ? { ...benefit, objectId: [objectId.slice(planId.length)] } : benefit;
}

export function unpackPlans({ benefits, premiums, plans }: PackedPlans): Plan[] {
  const unpackBenefit = ({ objectId, ...benefit }: PackedBenefit, planId: string): Benefit => ({
    objectId: typeof objectId === 'string' ? objectId : planId + objectId[0],
    ...benefit,
  });
  return plans.map(({ benefits: positions, premiums: position, ...plan }) => ({
    ...plan,
    ...(positions && { benefits: positions.map((at) => unpackBenefit(pick(benefits, at), plan.objectId)) }),
    ...(position !== undefined && { premiums: pick(premiums, position) }),
  }));
}

/** Returns the item that a data file refers to by its position. */
export function pick<Item>(list: readonly Item[], position: number | undefined): Item {
  const item = list[position ?? -1];
  if (item === undefined) throw new RangeError('A published file refers to an item that it does not have.');
  return item;
}
