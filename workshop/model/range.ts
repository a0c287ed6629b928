import { lowestScore } from './numbers.ts';
import { lowerPending } from './plans.ts';
import type { Rules } from './rules.ts';
import type { Plan, Redis } from './state.ts';

/*
 * Moving all plans to `backfill` at once would block Redis. So Redis stores a range of revisions, and moves its plans
 * page by page. Plans in the range count as if they were already in `backfill`. In the model, a page has one plan.
 */

/** Whether a plan must still be moved: it exists, and its revision is in the range. */
export const isInRange = ({ seedFrom, seedTo }: Redis, { tree, revision }: Plan): boolean =>
  tree !== 0 && revision > seedFrom && revision <= seedTo;

/** Whether a plan must be written to the new generation, with or without a message. */
export const needsBackfill = (redis: Redis, plan: Plan): boolean =>
  plan.backfill === 1 || isInRange(redis, plan);

/** Whether a plan counts as pending from the lowest score because the live index was lost. */
export const isInDoubt = (redis: Redis, plan: Plan, rules: Rules): boolean =>
  redis.seedDoubts === 1 && rules.rangeIsPending && isInRange(redis, plan);

/** Sets the range to all existing plans, including those of an unfinished range. */
export function noteRange(redis: Redis): void {
  redis.seedFrom = 0;
  redis.seedTo = Math.max(0, ...redis.plans.filter(({ tree }) => tree !== 0).map(({ revision }) => revision));
  endRangeIfEmpty(redis);
}

/** Returns the plan that is moved next. */
export function firstInRange(redis: Redis): Plan | undefined {
  const [first] = redis.plans
    .filter((plan) => isInRange(redis, plan))
    .sort((one, other) => one.revision - other.revision);
  return first;
}

/** Moves the next plan to `backfill`. */
export function moveNext(redis: Redis): void {
  const next = firstInRange(redis);
  if (next === undefined) throw new RangeError('the range is empty');
  next.backfill = 1;
  if (redis.seedDoubts === 1) lowerPending(next, lowestScore);
  redis.seedFrom = next.revision;
  endRangeIfEmpty(redis);
}

/** Deletes the range when it has no plans. */
export function endRangeIfEmpty(redis: Redis): void {
  if (firstInRange(redis) === undefined) endRange(redis);
}

export function endRange(redis: Redis): void {
  redis.seedFrom = 0;
  redis.seedTo = 0;
  redis.seedDoubts = 0;
}
