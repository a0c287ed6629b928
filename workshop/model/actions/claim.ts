import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { isLiveReplaced } from '../bounds.ts';
import { planName } from '../format.ts';
import { announce, isAnnounced, redeliver } from '../plans.ts';
import { firstInRange, moveNext } from '../range.ts';
import type { Redis } from '../state.ts';

/**
 * A consumer claims a plan that stays pending, and writes it like one of a redelivered message, or one that `backfill` has.
 * If the consumer dies, the claim expires and returns the plan, like a message. The marks of others do not end it.
 */
export const claim: Action = {
  name: 'consumer.claim',
  choices: ({ plans }) => [plans],
  apply(state, [p], { rules }) {
    const { pending, backfill } = at(state.redis.plans, p);
    const isDue = backfill === 1 || (pending !== 0 && rules.pendingIsClaimed);
    // A claim of an announced plan has the same effect as another message.
    if (!isDue || isAnnounced(state, p)) return false;
    // Nobody else has written a plan that is not pending.
    if (pending === 0) announce(state, p);
    else redeliver(state, p);
    return true;
  },
  describe: (_before, _after, [p]) => `${planName(p)} is claimed`,
};

/** A claim moves the next plan of the range into `backfill`. */
export const move: Action = {
  name: 'consumer.claim',
  when: isLiveReplaced,
  apply({ redis }) {
    if (firstInRange(redis) === undefined) return false;
    moveNext(redis);
    return true;
  },
  describe: ({ redis }) => `${nextName(redis)} is moved from the range into backfill`,
};

function nextName(redis: Redis): string {
  const next = firstInRange(redis);
  return next === undefined ? 'nothing' : planName(redis.plans.indexOf(next));
}
