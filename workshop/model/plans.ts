import { at } from './at.ts';
import { type Bounds, objectCount } from './bounds.ts';
import { lowestScore } from './numbers.ts';
import type { Plan, Redis, State } from './state.ts';

/** Returns the shard that a plan's documents are routed to. */
export const findShard = (plan: number, bounds: Bounds): number => (bounds.shards === 1 ? 0 : plan);

export const has = (tree: number, object: number): boolean => (tree & (1 << object)) !== 0;

/** Whether an object can be part of a plan's tree: its own root, or a child. */
export const mayHave = (plan: number, object: number, bounds: Bounds): boolean =>
  object === plan || object >= bounds.plans;

/** Makes a plan pending, with the lower of `score` and its current score. */
export function lowerPending(plan: Plan, score: number): void {
  plan.pending = plan.pending === 0 ? score : Math.min(plan.pending, score);
}

/** Requests a repair, and makes the plan pending from the lowest score. */
export function requestRepair(plan: Plan, token: number): void {
  lowerPending(plan, lowestScore);
  plan.token = token;
}

/** Returns the object that is a plan's own document. As in `keys.lua`, that never changes while the plan exists. */
function chooseRoot({ plans }: Redis, plan: number, bounds: Bounds): number {
  if (!bounds.sharesId || has(at(plans, plan).tree, plan)) return plan;
  const bare = bounds.plans;
  return plans.some((other, p) => p !== plan && has(other.tree, bare)) ? plan : bare;
}

/** Returns the possible trees of a commit: a deletion if the plan exists, or its root with any available children. */
export function treesFor(redis: Redis, plan: number, bounds: Bounds): number[] {
  const present = at(redis.plans, plan);
  const trees = present.tree === 0 ? [] : [0];
  const root = chooseRoot(redis, plan, bounds);
  const firstChild = bounds.plans + (bounds.sharesId ? 1 : 0);
  for (let children = 0; children < 1 << (objectCount(bounds) - firstChild); children++) {
    const tree = (1 << root) | (children << firstChild);
    if (redis.plans.every((other, p) => p === plan || (other.tree & tree) === 0)) trees.push(tree);
  }
  return trees;
}

/** Deletes a plan's hash. This keeps its repair token, which is stored separately. */
export function forgetHash(plan: Plan): void {
  plan.revision = 0;
  plan.searchable = 0;
  plan.tree = 0;
  plan.leaving.fill(0);
}

/** Adds a new message for a plan to the search queue. */
export function announce(state: State, plan: number): void {
  state.messages |= 1 << plan;
}

/** Adds a redelivered message for a plan. Its former consumer may have written the plan. */
export function redeliver(state: State, plan: number): void {
  state.redelivered |= 1 << plan;
}

/** Whether there are messages for all plans. */
export const isForAll = (messages: number, { plans }: Bounds): boolean => messages === (1 << plans) - 1;

/** Whether there is a message for a plan. */
export const isAnnounced = ({ messages, redelivered }: State, plan: number): boolean =>
  ((messages | redelivered) & (1 << plan)) !== 0;
