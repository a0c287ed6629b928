import type { Action, Model } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, isAheadPossible, objectCount } from '../bounds.ts';
import { consumerName, numberName, planName, treeName } from '../format.ts';
import { nextNumber } from '../numbers.ts';
import { has, isForAll } from '../plans.ts';
import { isInDoubt, needsBackfill } from '../range.ts';
import type { Rules } from '../rules.ts';
import { exists, refresh, seen } from '../search-index.ts';
import { type Consumer, type InFlight, type Plan, type Redis, type State, stages } from '../state.ts';
import { write } from './commit.ts';
import { listBatch, release, tryAgain } from './in-flight.ts';
import { isReplicated } from './redis.ts';

const choices = ({ consumers, plans }: Bounds): readonly number[] => [consumers, plans];

/** Why a plan is read: a new message, a redelivered one, or a failed attempt. */
const causes = { message: 0, redelivery: 1, failure: 2 } as const;

/** Step 1: reads a plan atomically. The plans of a batch are read one after the other. */
export const read: Action = {
  name: 'consumer.read',
  choices: (bounds) => [...choices(bounds), 3],
  apply(state, [c, p, cause], model) {
    const { bounds, rules } = model;
    const consumer = at(state.consumers, c);
    const inFlight = at(consumer.inFlight, p);
    // Redis is empty and has no live generation.
    if (state.redis.hasNoLive === 1 || !isReplicated(state, model)) return false;
    if (cause === causes.failure) {
      if (inFlight.stage !== stages.again) return false;
      load(inFlight, state, p, true, rules.retryDeletesAll, model);
      return true;
    }
    const isAgain = cause === causes.redelivery;
    if (inFlight.stage !== stages.idle || listBatch(consumer).length >= bounds.batch) return false;
    if (!takeMessage(state, consumer, p, isAgain, bounds)) return false;
    if (!(isAgain && rules.redelivered) && isComplete(state.redis, at(state.redis.plans, p))) {
      release(consumer, p);
      return true;
    }
    load(inFlight, state, p, isAgain, isAgain && rules.redeliveredDeletesAll, model);
    return true;
  },
  describe(_before, after, [c, p, cause], { bounds }) {
    const inFlight = at(at(after.consumers, c).inFlight, p);
    const reads = at(['reads', 'is given again, and reads', 'tries again, and reads'], cause);
    if (inFlight.stage === stages.idle) return `${consumerName(c)} skips ${planName(p)}: it is searchable`;
    const what =
      inFlight.revision === 0
        ? 'nothing is known of it'
        : `${treeName(inFlight.tree, bounds)} at ${numberName(inFlight.revision)}`;
    return `${consumerName(c)} ${reads} ${planName(p)}: ${what}${inFlight.token === 0 ? '' : ', a repair is wanted'}`;
  },
};

/** Whether nothing is left to do for a plan. A first message for it comes after the write that it announces. */
const isComplete = (redis: Redis, plan: Plan): boolean =>
  plan.pending === 0 && plan.token === 0 && !needsBackfill(redis, plan);

/** Whether the live generation has the plan. */
const isInLive = (redis: Redis, plan: Plan, rules: Rules): boolean =>
  plan.pending === 0 &&
  plan.token === 0 &&
  plan.searchable === plan.revision &&
  !isInDoubt(redis, plan, rules);

/** Takes the plan's message from the queue, or its part of a joint message. Returns false if there is neither. */
function takeMessage(state: State, consumer: Consumer, p: number, isAgain: boolean, bounds: Bounds): boolean {
  const bit = 1 << p;
  if ((consumer.unread & bit) !== 0) {
    // The plans of a message are read in a fixed order, the last one first. This halves the number of states.
    if ((consumer.jointAgain === 1) !== isAgain || consumer.unread >= 2 * bit) return false;
    consumer.unread &= ~bit;
    return true;
  }
  const messages = isAgain ? state.redelivered : state.messages;
  const isJoint = isAgain ? state.together === 1 : state.jointMessagesLeft > 0 && isForAll(messages, bounds);
  if ((messages & bit) === 0 || isJoint) return false;
  if (isAgain) state.redelivered &= ~bit;
  else state.messages &= ~bit;
  return true;
}

/**
 * Reads the plan. A first attempt includes only leaving objects that searches may still find. An attempt after one that
 * may have written late includes all of them. A first one of a plan that the live generation has writes only to the next.
 */
function load(
  inFlight: InFlight,
  state: State,
  p: number,
  isAgain: boolean,
  takesAll: boolean,
  model: Model,
): void {
  const { redis } = state;
  const plan = at(redis.plans, p);
  inFlight.stage = stages.reading;
  inFlight.revision = plan.revision;
  inFlight.tree = plan.tree;
  for (let object = 0; object < objectCount(model.bounds); object++) {
    const left = at(plan.leaving, object);
    inFlight.leaving[object] = takesAll || left > plan.searchable ? left : 0;
  }
  inFlight.token = plan.token;
  inFlight.epoch = redis.epoch;
  const { rules } = model;
  inFlight.live =
    redis.next !== 0 && isInLive(redis, plan, rules) && !(isAgain && rules.repeatsWriteAll) ? 0 : redis.live;
  inFlight.next = model.rules.dualWriting || needsBackfill(redis, plan) ? redis.next : 0;
  inFlight.bad = plan.bad;
  inFlight.horizon = 0;
  if (plan.token !== 0) inFlight.horizon = plan.revision === 0 ? nextNumber(state, model) : plan.revision;
}

/** Step 2: a repair searches the index for all documents of the plan. */
export const find: Action = {
  name: 'consumer.find',
  choices,
  apply(state, [c, p], model) {
    const consumer = at(state.consumers, c);
    const inFlight = at(consumer.inFlight, p);
    if (inFlight.stage !== stages.reading || inFlight.token === 0 || inFlight.looked === 1) return false;
    const generations = targetGenerations(inFlight);
    if (!generations.every((slot) => exists(state, slot))) {
      tryAgain(inFlight);
      return true;
    }
    inFlight.looked = 1;
    for (const slot of generations) {
      refresh(state, slot);
      readIndex(state, slot, p, inFlight, model);
    }
    // If Redis was not rewound and nobody else wrote to the index, the plan must have changed since it was read.
    if (inFlight.ahead === 1 && !isAheadPossible(model.bounds)) leaveMoved(consumer, p, model);
    return true;
  },
  describe(_before, after, [c, p]) {
    const inFlight = at(at(after.consumers, c).inFlight, p);
    if (inFlight.stage < stages.reading)
      return `${consumerName(c)} looks for ${planName(p)} in the index: a generation is missing, or the plan has moved on`;
    const count = inFlight.found.flat().filter((version) => version !== 0).length;
    const surplus = inFlight.ahead === 1 ? 'a version that Redis has not reached' : `${count} surplus`;
    return `${consumerName(c)} looks for ${planName(p)} in the index: ${surplus}`;
  },
};

function readIndex(
  state: State,
  slot: number,
  p: number,
  inFlight: InFlight,
  { bounds, rules }: Model,
): void {
  const found = at(inFlight.found, slot - 1);
  for (let object = 0; object < objectCount(bounds); object++) {
    const version = seen(state, slot, p, object, bounds);
    if (version === 0) continue;
    const isSurplus = !has(inFlight.tree, object);
    if (version <= inFlight.horizon) {
      if (isSurplus) found[object] = version;
    } else {
      if (isSurplus && !rules.horizon) found[object] = version;
      if (rules.touch && rules.horizon) inFlight.ahead = 1;
    }
  }
}

/**
 * Rewrites a plan in Redis because the index is ahead. If the plan has changed since it was read, it is not rewritten:
 * it is marked as usual if its bulk was sent, and otherwise read again.
 */
export const touch: Action = {
  name: 'consumer.touch',
  choices,
  apply(state, [c, p], model) {
    const consumer = at(state.consumers, c);
    const inFlight = at(consumer.inFlight, p);
    const isSent = inFlight.stage > stages.reading;
    if (inFlight.ahead === 0 || (inFlight.sent !== 0 && !isSent)) return false;
    const plan = at(state.redis.plans, p);
    const isUnmoved = plan.revision === inFlight.revision;
    if (isUnmoved) write(state, p, plan.tree, plan.bad, model);
    if (isUnmoved) release(consumer, p);
    else if (isSent) inFlight.ahead = 0;
    else leaveMoved(consumer, p, model);
    return true;
  },
  describe(before, after, [c, p]) {
    const revision = at(after.redis.plans, p).revision;
    const isWritten = revision !== at(before.redis.plans, p).revision;
    const what = isWritten ? `is rewritten: revision ${numberName(revision)}` : 'has moved on';
    return `${consumerName(c)} touches ${planName(p)}, which ${what}`;
  },
};

/** Reads the plan again, because nothing of it was sent and its message may be a redelivery. */
function leaveMoved(consumer: Consumer, p: number, { rules }: Model): void {
  if (rules.movedIsReadAgain) tryAgain(at(consumer.inFlight, p));
  else release(consumer, p);
}

/** Returns the generations that a consumer writes to. */
export function targetGenerations(inFlight: InFlight): number[] {
  return [inFlight.live, inFlight.next].filter((slot) => slot !== 0);
}
