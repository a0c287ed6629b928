import * as today from '../../../../../../insurance/plan-files/review/review-plan.ts';
import type { StatedPlan } from '../../../../../../insurance/plan-files/stated-plan.ts';
import { settlePlan } from '../../../../../../insurance/plan-files/whole-plan.ts';

export * from '../../../../../../insurance/plan-files/review/review-plan.ts';

export interface Decided extends today.Decided {
  readonly stated: StatedPlan | undefined;
}

export async function reviewPlan(decided: readonly Decided[], store: today.ReviewStore) {
  const stated = decided.flatMap((each) => each.stated ?? []);
  const settled = stated.length === 0 ? decided : await settlePlan(decided, stated, store);
  const named = settled.map((decision, at) => ({ ...decision, name: decided[at]?.name }));
  return await today.reviewPlan(named, store);
}
