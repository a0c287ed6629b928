import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { objectCount } from '../bounds.ts';
import { objectName, planName } from '../format.ts';
import { forgetHash } from '../plans.ts';
import { isInDoubt } from '../range.ts';

/** Removes an entry of `leaving`, or a deleted plan, when its documents have left the index. */
export const forget: Action = {
  name: 'sweep.forget',
  when: ({ sweepForgets }) => sweepForgets,
  // The plan; the plan itself or one of its objects.
  choices: (bounds) => [bounds.plans, 1 + objectCount(bounds)],
  apply(state, [p, what], { rules }) {
    const plan = at(state.redis.plans, p);
    if (plan.revision === 0 || plan.failed !== 0) return false;
    const isSettled = plan.pending === 0 && !isInDoubt(state.redis, plan, rules);
    if (what === 0) {
      const isSearchable = isSettled && plan.searchable === plan.revision;
      if (plan.tree !== 0 || (rules.tombstoneUntilSearchable && !isSearchable)) return false;
      forgetHash(plan);
      return true;
    }
    const left = at(plan.leaving, what - 1);
    const isSearchable = isSettled && plan.searchable >= left;
    if (left === 0 || (rules.leavingUntilSearchable && !isSearchable)) return false;
    plan.leaving[what - 1] = 0;
    return true;
  },
  describe: (_before, _after, [p, what], { bounds }) =>
    what === 0
      ? `the sweeper forgets the deleted ${planName(p)}`
      : `the sweeper forgets that ${objectName(what - 1, bounds)} is leaving ${planName(p)}`,
};
