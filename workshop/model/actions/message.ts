import type { Action } from '../action.ts';
import { at } from '../at.ts';
import type { Bounds } from '../bounds.ts';
import { consumerName, planName } from '../format.ts';
import { freshToken } from '../numbers.ts';
import { announce, isForAll, requestRepair } from '../plans.ts';
import { listBatch } from './in-flight.ts';

const losesMessages = ({ hostileQueue, consumers }: Bounds): boolean => hostileQueue && consumers > 0;

/** The broker loses a new or a redelivered message for a plan. */
export const lost: Action = {
  name: 'message.lost',
  when: losesMessages,
  choices: ({ plans }) => [plans, 2],
  apply(state, [p, isAgain], { bounds }) {
    const messages = isAgain === 1 ? state.redelivered : state.messages;
    if ((messages & (1 << p)) === 0) return false;
    // If a consumer wrote a plan too late and then died, only its message or anti-entropy can reveal that.
    const isNeeded = isAgain === 1 || bounds.crashes || at(state.redis.plans, p).pending === 0;
    if (!bounds.antiEntropy && isNeeded) return false;
    if (isAgain === 1) {
      state.redelivered &= ~(1 << p);
      state.together = 0;
    } else state.messages &= ~(1 << p);
    return true;
  },
  describe: (_before, _after, [p]) => `a message for ${planName(p)} is lost`,
};

/** A relay whose work was taken over publishes an old message again. This counts as a new message. */
export const duplicated: Action = {
  name: 'message.duplicated',
  when: losesMessages,
  choices: ({ plans }) => [plans],
  apply(state, [p]) {
    const isKnown = state.redis.changes.some((change) => change.revision !== 0 && change.plan === p);
    if (!isKnown || (state.messages & (1 << p)) !== 0) return false;
    announce(state, p);
    return true;
  },
  describe: (_before, _after, [p]) => `an old message for ${planName(p)} comes again`,
};

const hasJoint = ({ jointMessages }: Bounds): boolean => jointMessages > 0;

/** An idle consumer receives a joint message, which announces all plans: a new or a redelivered one. */
export const delivered: Action = {
  name: 'message.delivered',
  when: hasJoint,
  choices: ({ consumers }) => [consumers, 2],
  apply(state, [c, isAgain], { bounds }) {
    const consumer = at(state.consumers, c);
    const all = (1 << bounds.plans) - 1;
    if (consumer.joint === 1 || listBatch(consumer).length > 0) return false;
    if (isAgain === 1) {
      if (state.together === 0) return false;
      state.redelivered = 0;
      state.together = 0;
    } else {
      if (state.jointMessagesLeft === 0 || !isForAll(state.messages, bounds)) return false;
      state.jointMessagesLeft--;
      state.messages = 0;
    }
    consumer.joint = 1;
    consumer.jointAgain = isAgain;
    consumer.unread = all;
    return true;
  },
  describe: (_before, _after, [c, isAgain]) =>
    `${consumerName(c)} gets a message for all plans${isAgain === 1 ? ', which comes again' : ''}`,
};

/** Acknowledges a joint message that was delivered too often, and requests repairs of its plans, which are claimed. */
export const givenUp: Action = {
  name: 'consumer.giveUp',
  when: hasJoint,
  apply(state, _choice, { rules }) {
    if (state.together === 0) return false;
    state.together = 0;
    state.redelivered = 0;
    if (!rules.givenUpIsRepaired) return true;
    for (const plan of state.redis.plans) if (plan.failed === 0) requestRepair(plan, freshToken);
    return true;
  },
  describe: () => 'a consumer gives the message for all plans up, and wants them repaired',
};
