import type { Action, Model } from '../action.ts';
import { at } from '../at.ts';
import type { Bounds } from '../bounds.ts';
import { consumerName, numberName, planName } from '../format.ts';
import { after, freshToken, lowestScore } from '../numbers.ts';
import { announce, lowerPending, redeliver } from '../plans.ts';
import { needsBackfill } from '../range.ts';
import type { Rules } from '../rules.ts';
import { exists, refresh } from '../search-index.ts';
import { type Consumer, type InFlight, type Plan, type Redis, stages } from '../state.ts';
import { targetGenerations } from './consumer-read.ts';
import { empty, listBatch, partAt, release, requeue, tryAgain } from './in-flight.ts';

const choices = ({ consumers }: Bounds): readonly number[] => [consumers];

/** Step 4: makes all earlier writes searchable. Plans that are written later need another refresh. */
export const refreshIndex: Action = {
  name: 'consumer.refresh',
  choices,
  apply(state, [c]) {
    const written = partAt(at(state.consumers, c), stages.written);
    if (written.length === 0) return false;
    const slots = new Set(written.flatMap(({ inFlight }) => targetGenerations(inFlight)));
    if ([...slots].some((slot) => !exists(state, slot))) {
      for (const { inFlight } of written) tryAgain(inFlight);
      return true;
    }
    for (const slot of slots) refresh(state, slot);
    for (const { inFlight } of written) inFlight.stage = stages.refreshed;
    return true;
  },
  describe: (_before, after, [c]) =>
    listBatch(at(after.consumers, c)).some(({ inFlight }) => inFlight.stage === stages.again)
      ? `${consumerName(c)} misses a generation, and will read again`
      : `${consumerName(c)} refreshes the index`,
};

/** Returns the plans that one call of the function `mark` marks together. */
function toMark(consumer: Consumer, { bounds, rules }: Model): { p: number; inFlight: InFlight }[] {
  const refreshed = partAt(consumer, stages.refreshed);
  const written = partAt(consumer, stages.written);
  if (!rules.refreshBeforeMark && bounds.refreshes) return written;
  if (refreshed.length === 0) return [];
  return [
    ...refreshed,
    ...(rules.writtenBeforeRefresh ? [] : written),
    ...(rules.onlyCompleteMarked ? [] : partAt(consumer, stages.reading)),
  ];
}

/** Step 5: marks the plans in Redis. */
export const mark: Action = {
  name: 'consumer.mark',
  choices,
  apply(state, [c], model) {
    const marked = toMark(at(state.consumers, c), model);
    for (const { p, inFlight } of marked) {
      markPlan(state.redis, at(state.redis.plans, p), inFlight, model.rules);
      empty(inFlight, stages.marked);
    }
    return marked.length > 0;
  },
  describe(before, after, [c], model) {
    const marks = toMark(at(before.consumers, c), model).map(({ p, inFlight }) => {
      const plan = at(after.redis.plans, p);
      const rest =
        plan.pending === 0
          ? 'done'
          : `pending from ${numberName(plan.pending)}${plan.token === 0 ? '' : ', a repair is wanted'}`;
      return `${planName(p)} at ${numberName(inFlight.revision)} (${rest})`;
    });
    return `${consumerName(c)} marks ${marks.join(' and ')}`;
  },
};

/** Step 6: acknowledges the messages of marked plans, except those that also announce other plans. */
export const acknowledge: Action = {
  name: 'consumer.acknowledge',
  choices,
  apply(state, [c]) {
    const consumer = at(state.consumers, c);
    const marked = partAt(consumer, stages.marked);
    for (const { p } of marked) release(consumer, p);
    return marked.length > 0;
  },
  describe(before, _after, [c]) {
    const marked = partAt(at(before.consumers, c), stages.marked);
    return `${consumerName(c)} acknowledges its messages for ${marked.map(({ p }) => planName(p)).join(' and ')}`;
  },
};

/** A consumer dies. Its unacknowledged messages are redelivered. */
export const crash: Action = {
  name: 'process.crash',
  when: ({ crashes }) => crashes,
  choices,
  apply(state, [c], { rules }) {
    const consumer = at(state.consumers, c);
    if (listBatch(consumer).length === 0 && consumer.joint === 0) return false;
    requeue(state, consumer, rules);
    return true;
  },
  describe: (_before, _after, [c]) => `${consumerName(c)} dies; its messages come back`,
};

/**
 * Marks a rejected plan as failed; its message becomes a dead letter. If the plan has changed since it was read, the
 * message returns from the retry queues instead.
 */
export const failPlan: Action = {
  name: 'dead-letter.fail',
  when: ({ refusals, nextRefusals }) => refusals + nextRefusals > 0,
  choices: ({ consumers, plans }) => [consumers, plans],
  apply(state, [c, p], { rules }) {
    const consumer = at(state.consumers, c);
    const inFlight = at(consumer.inFlight, p);
    if (inFlight.refused === 0 || inFlight.stage <= stages.reading) return false;
    const plan = at(state.redis.plans, p);
    const same = compare(state.redis, plan, inFlight, rules);
    const isSame = same.revision && same.epoch && same.token;
    if ((canFail(state.redis, plan, rules) && isSame) || !rules.failCompares) {
      fail(state.redis, plan, inFlight, rules);
    } else if (!isSame) {
      // Other documents of the plan may have been written late, and nobody has requested a repair.
      if (rules.retriedDeletesAll) redeliver(state, p);
      else announce(state, p);
    }
    if (rules.rejectedDoesNotBlock) release(consumer, p);
    else empty(inFlight, stages.idle);
    return true;
  },
  describe(_before, after, [c, p]) {
    const isFailed = at(after.redis.plans, p).failed !== 0;
    return `${consumerName(c)} gives ${planName(p)} up${isFailed ? ': it is failed' : ''}`;
  },
};

/** Compares revision, epoch and repair token with those that the consumer has read. */
function compare(redis: Redis, plan: Plan, inFlight: InFlight, rules: Rules) {
  const isRepairOver = plan.token === 0 && rules.endedRepairIsNotNew;
  return {
    revision: inFlight.revision === plan.revision,
    epoch: !rules.epochAtMark || inFlight.epoch === redis.epoch,
    token: !rules.tokenAtMark || inFlight.token === plan.token || isRepairOver,
  };
}

/** Moves a plan from pending to failed, with its score. */
function fail(redis: Redis, plan: Plan, inFlight: InFlight, rules: Rules): void {
  plan.failed = plan.pending === 0 ? inFlight.revision : plan.pending;
  plan.pending = 0;
  plan.token = 0;
  // The next generation has no revision of the plan that could be reported as searchable.
  if (needsBackfill(redis, plan) && rules.failForgets) {
    plan.searchable = 0;
    plan.failed = lowestScore;
  }
  if (rules.failEndsBackfill) plan.backfill = 0;
}

/** Whether a plan can fail: it is pending, or a rebuild must still write it. */
function canFail(redis: Redis, plan: Plan, rules: Rules): boolean {
  return plan.pending !== 0 || needsBackfill(redis, plan) || !rules.failOnlyPending;
}

/** The function `mark`, for one plan. */
function markPlan(redis: Redis, plan: Plan, inFlight: InFlight, rules: Rules): void {
  const same = compare(redis, plan, inFlight, rules);
  if (same.revision && same.epoch && same.token) {
    if (inFlight.refusedByNext === 1 && redis.closed === 1 && rules.closedRejectionFails) {
      if (canFail(redis, plan, rules)) fail(redis, plan, inFlight, rules);
      return;
    }
    plan.rejected = inFlight.refusedByNext;
    plan.pending = 0;
    plan.token = 0;
    plan.backfill = 0;
    if (plan.revision !== 0) plan.searchable = inFlight.revision;
    if (rules.markClearsFailed) plan.failed = 0;
    return;
  }
  // A new repair was requested meanwhile, so the plan stays pending.
  if (same.revision && same.epoch) return;

  const afterwards = rules.scoreAfter || plan.revision === 0 ? after(inFlight.revision) : plan.revision;
  const needsRepair = !same.epoch || mayHaveRestored(plan, inFlight.revision, rules);
  const isAccepted = inFlight.refusedByNext === 0 || !rules.lateRejectionKeepsSearchable;
  // The lowest score means that the index may lack the plan, which only the requested repair can rule out. This
  // matters only after outside changes to the index, which suspend the invariants, so it is not listed in `rules`.
  const isTrusted = same.token || plan.pending > lowestScore;
  if (same.epoch && isAccepted && isTrusted && inFlight.revision < plan.revision && rules.overtakenAdvances) {
    const isNewer = inFlight.revision > plan.searchable || !rules.lateWriteKeepsRejection;
    if (isNewer && rules.overtakenEndsRejection) plan.rejected = 0;
    plan.searchable = Math.max(plan.searchable, inFlight.revision);
    if (plan.pending !== 0 && plan.pending <= inFlight.revision) plan.pending = afterwards;
    if (same.token || !rules.overtakenKeepsNewerRepair) plan.token = 0;
    plan.backfill = 0;
  }
  if (!needsRepair) return;
  lowerPending(plan, same.epoch ? afterwards : lowestScore);
  plan.token = freshToken;
}

/** Whether the write of an earlier revision may have restored an object that a later write had deleted. */
function mayHaveRestored(plan: Plan, written: number, rules: Rules): boolean {
  return (
    (rules.repairAfterRemoval && plan.leaving.some((removedAt) => removedAt > written)) ||
    (rules.repairAfterNewerMark && plan.searchable > written) ||
    (rules.repairWithoutSearchable && plan.searchable === 0) ||
    // Redis has lost the revision. Anti-entropy would also find that, so this is no rule of its own.
    written > plan.revision
  );
}
