import type { Action, Model } from '../action.ts';
import { at } from '../at.ts';
import { objectCount } from '../bounds.ts';
import { planName } from '../format.ts';
import { freshToken } from '../numbers.ts';
import { has, requestRepair } from '../plans.ts';
import { isInDoubt } from '../range.ts';
import { exists, seen } from '../search-index.ts';
import type { State } from '../state.ts';

/** Whether the index has another number of documents for a plan, or other revisions. */
export function differs(state: State, slot: number, p: number, { bounds, rules }: Model): boolean {
  const plan = at(state.redis.plans, p);
  let surplus = 0;
  for (let object = 0; object < objectCount(bounds); object++) {
    if (!rules.sumsOverAll && object !== p) continue;
    const version = seen(state, slot, p, object, bounds);
    if (version !== 0 && version !== plan.revision) return true;
    surplus += (version === 0 ? 0 : 1) - (has(plan.tree, object) ? 1 : 0);
  }
  return surplus !== 0;
}

/** Requests a repair of a plan that differs in the index although nothing of its bucket is pending. */
export const antiEntropy: Action = {
  name: 'antiEntropy',
  when: ({ antiEntropy, needlessRepairs }) => antiEntropy || needlessRepairs > 0,
  choices: ({ plans }) => [plans],
  apply(state, [p], model) {
    const plan = at(state.redis.plans, p);
    if (plan.pending !== 0 || plan.failed !== 0 || isInDoubt(state.redis, plan, model.rules)) return false;
    const isNeeded =
      model.bounds.antiEntropy &&
      exists(state, state.redis.live) &&
      differs(state, state.redis.live, p, model);
    if (!isNeeded) {
      if (state.repairsLeft === 0) return false;
      state.repairsLeft--;
    }
    requestRepair(plan, freshToken);
    return true;
  },
  describe: (before, after, [p]) =>
    before.repairsLeft === after.repairsLeft
      ? `anti-entropy sees a difference, and wants ${planName(p)} repaired`
      : `anti-entropy saw a difference a while ago, and wants ${planName(p)} repaired`,
};
