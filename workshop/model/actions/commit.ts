import type { Action, Model } from '../action.ts';
import { at } from '../at.ts';
import { objectCount } from '../bounds.ts';
import { numberName, planName, treeName } from '../format.ts';
import { lowestScore, nextNumber } from '../numbers.ts';
import { announce, has, lowerPending, treesFor } from '../plans.ts';
import { endRangeIfEmpty, isInDoubt, isInRange } from '../range.ts';
import { inHistory, relayed, type State } from '../state.ts';

/** Writes or deletes a plan in Redis, as a commit does. Returns the revision. */
export function write(state: State, p: number, tree: number, bad: number, model: Model): number {
  const { bounds, rules } = model;
  const plan = at(state.redis.plans, p);
  const revision = nextNumber(state, model);
  // Nothing follows the link from a creation to a deletion, so the model saves those states.
  const stored = plan.tree === 0 ? 0 : plan.revision;
  const base = rules.baseFromStore ? stored : findNewestInHistory(state, p);
  if (!rules.leavingSurvives && plan.tree === 0) plan.leaving.fill(0);
  for (let object = 0; object < objectCount(bounds); object++) {
    if (has(tree, object)) plan.leaving[object] = 0;
    else if (has(plan.tree, object)) plan.leaving[object] = revision;
  }
  if (isInRange(state.redis, plan)) {
    if (rules.commitLeavesRange) plan.backfill = 1;
    if (rules.commitKeepsDoubt && isInDoubt(state.redis, plan, rules)) lowerPending(plan, lowestScore);
  }
  plan.tree = tree;
  plan.bad = bad;
  plan.revision = revision;
  endRangeIfEmpty(state.redis);
  // Without search consumers, the model has no search projection.
  if (bounds.consumers > 0 && (plan.pending === 0 || !rules.pendingOldest)) plan.pending = revision;
  if (plan.failed !== 0 && rules.failedKeepsScore) lowerPending(plan, plan.failed);
  plan.failed = 0;

  const change = state.redis.changes.find((entry) => entry.revision === 0);
  if (change === undefined) throw new RangeError('more changes than the bounds foresee');
  change.revision = revision;
  change.base = base;
  change.plan = p;
  change.tree = tree;
  if (bounds.historyConsumers > 0) {
    change.history = inHistory.pending;
    change.relay = relayed.no;
  } else {
    // The relay is not modelled here, because its faults have the same effects as those of messages.
    announce(state, p);
  }
  return revision;
}

function findNewestInHistory({ redis, historyStored }: State, p: number): number {
  return redis.changes.findLast(({ plan }, i) => plan === p && has(historyStored, i))?.revision ?? 0;
}

export const commit: Action = {
  name: 'commit',
  // The plan, its new tree, and the value of `Plan.bad`.
  choices: ({ plans, children }) => [plans, 1 + (1 << children), 3],
  apply(state, [p, treeIndex, bad], model) {
    if (state.commitsLeft === 0 || (bad === 1 && state.refusalsLeft === 0)) return false;
    if (bad === 2 && state.nextRefusalsLeft === 0) return false;
    // Plans are interchangeable, so the first commit is always to the first one.
    if (state.commitsLeft === model.bounds.commits && p !== 0) return false;
    const tree = treesFor(state.redis, p, model.bounds)[treeIndex];
    if (tree === undefined || (bad !== 0 && tree === 0)) return false;
    state.commitsLeft--;
    if (bad === 1) state.refusalsLeft--;
    if (bad === 2) state.nextRefusalsLeft--;
    write(state, p, tree, bad, model);
    return true;
  },
  describe(before, after, [p, treeIndex, bad], { bounds }) {
    const tree = at(treesFor(before.redis, p, bounds), treeIndex);
    const revision = numberName(at(after.redis.plans, p).revision);
    return tree === 0
      ? `plan ${planName(p)} is deleted: revision ${revision}`
      : `plan ${planName(p)} is ${treeName(tree, bounds)}${at(['', ' with bad content', ' with content that only the first generation takes'], bad)}: revision ${revision}`;
  },
};
