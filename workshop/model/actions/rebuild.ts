import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, generationCount } from '../bounds.ts';
import { generationName, planName } from '../format.ts';
import { freshToken } from '../numbers.ts';
import { lowerPending } from '../plans.ts';
import { endRange, firstInRange, noteRange } from '../range.ts';
import type { Rules } from '../rules.ts';
import { empty, exists, forgetSlot, refresh } from '../search-index.ts';
import type { Redis, State } from '../state.ts';
import { differs } from './anti-entropy.ts';

/*
 *   begin ──► consumers write all plans in `backfill` ──► audit ──► close ──► swapAlias ──► finish ──► drop the old one
 *                          │ at any moment before finish
 *                          └──► abandon ──► drop the next one, its alias put back ──► clear
 *
 * The process may die or freeze after any step. Another one then continues or abandons the rebuild.
 */
const when = ({ rebuilds }: Bounds): boolean => rebuilds > 0;

const allPlans = (bounds: Bounds): number => (1 << bounds.plans) - 1;
const isBackfillEmpty = ({ redis }: State): boolean => redis.plans.every(({ backfill }) => backfill === 0);
const isRangeEmpty = ({ redis }: State): boolean => firstInRange(redis) === undefined;
const hasNoRejections = (state: State): boolean => state.redis.plans.every(({ rejected }) => rejected === 0);

/** Whether every plan has been written to the next generation. */
const isAllWritten = (state: State, rules: Rules): boolean =>
  (!rules.backfillBeforeSwap || isBackfillEmpty(state)) && (!rules.rangeBeforeSwap || isRangeEmpty(state));

/** Whether only plans that the next generation rejected prevent the end of the rebuild, which then fails. */
function isRefused(state: State): boolean {
  return isBackfillEmpty(state) && isRangeEmpty(state) && !hasNoRejections(state);
}

export const begin: Action = {
  name: 'rebuild.begin',
  when,
  apply(state, _choice, { bounds }) {
    const { redis } = state;
    const free = state.generations.findIndex(({ exists }, i) => exists === 0 && i + 1 !== redis.live);
    if (redis.next !== 0 || state.rebuildsLeft === 0 || free < 0) return false;
    state.rebuildsLeft--;
    forgetSlot(state, free + 1);
    empty(state, free + 1, true);
    at(state.generations, free).strict = bounds.nextRefusals > 0 ? 1 : 0;
    redis.next = free + 1;
    redis.epoch = freshToken;
    noteRange(redis);
    for (const plan of redis.plans) plan.rejected = 0;
    forgetProgress(state);
    return true;
  },
  describe: (_before, after) => `a rebuild begins: ${generationName(after.redis.next)} is next`,
};

/** Compares all documents of a plan. If they differ and the plan is not pending, requests a repair. */
export const audit: Action = {
  name: 'rebuild.audit',
  when,
  choices: ({ plans }) => [plans],
  apply(state, [p], model) {
    const { redis } = state;
    if (redis.next === 0 || state.alias === redis.next || !exists(state, redis.next)) return false;
    if (redis.closed === 1 || !hasNoRejections(state)) return false;
    if (!isAllWritten(state, model.rules)) return false;
    if ((state.audited & (1 << p)) !== 0) return false;
    refresh(state, redis.next);
    const plan = at(redis.plans, p);
    const isWrong = plan.pending === 0 && plan.failed === 0 && differs(state, redis.next, p, model);
    if (isWrong) {
      plan.backfill = 1;
      plan.token = freshToken;
    } else {
      state.audited |= 1 << p;
    }
    return true;
  },
  describe: (before, after, [p]) =>
    before.audited === after.audited
      ? `the audit finds ${planName(p)} wrong in the next generation: it must be repaired`
      : `the audit has nothing against ${planName(p)} in the next generation`,
};

/** One Redis function. From now on, a plan that the next generation rejects has failed. */
export const close: Action = {
  name: 'rebuild.close',
  when,
  apply(state, _choice, { bounds, rules }) {
    const { redis } = state;
    if (redis.next === 0 || redis.abandoning === 1 || redis.closed === 1) return false;
    if (state.audited !== allPlans(bounds) || !isAllWritten(state, rules)) return false;
    if (rules.rejectionsStopSwap && !hasNoRejections(state)) return false;
    redis.closed = 1;
    return true;
  },
  describe: () => 'the next generation is complete: it is closed',
};

/** One atomic request to Elasticsearch, which fails unless both generations exist. */
export const swapAlias: Action = {
  name: 'rebuild.swapAlias',
  when,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    if (!rules.aliasBeforeFinish) return followLive(state);
    if (redis.next === 0 || state.alias === redis.next || redis.closed === 0) return false;
    if (!exists(state, redis.next) || !exists(state, state.alias)) return false;
    state.alias = redis.next;
    state.swapped = 1;
    return true;
  },
  describe: (_before, after) => `the alias moves to ${generationName(after.alias)}`,
};

/** The wrong order, for a disabled rule: moves the alias after Redis has changed the live generation. */
function followLive(state: State): boolean {
  if (state.alias === state.redis.live || !exists(state, state.redis.live)) return false;
  state.alias = state.redis.live;
  return true;
}

/** One Redis function. It does nothing if the rebuild has ended or is being abandoned. */
export const finish: Action = {
  name: 'rebuild.finish',
  when,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    const isSwapped = state.swapped === 1 || state.alias === redis.next;
    const isReady = rules.aliasBeforeFinish ? isSwapped : redis.closed === 1;
    if (redis.next === 0 || redis.abandoning === 1 || !isReady) return false;
    end(state, redis.next, rules);
    return true;
  },
  describe: (_before, after) => `Redis records that ${generationName(after.redis.live)} is live`,
};

/** The process that controls the rebuild dies. Another one continues from the state in Redis and Elasticsearch. */
export const crash: Action = {
  name: 'process.crash',
  when: (bounds) => when(bounds) && bounds.crashes,
  apply(state) {
    if (state.audited === 0) return false;
    forgetProgress(state);
    return true;
  },
  describe: () => 'the rebuild dies, and goes on in another process',
};

export function forgetProgress(state: State): void {
  state.audited = 0;
  state.swapped = 0;
}

/** Ends the rebuild: Redis has one generation again. The new epoch makes marks based on earlier reads fail. */
function end(state: State, live: number, rules: Rules): void {
  const { redis } = state;
  // After a loss of the live index, the range also makes plans pending, so it must remain.
  if (redis.seedDoubts === 0 || !rules.rangeOutlivesRebuild) endRange(redis);
  redis.live = live;
  redis.next = 0;
  redis.epoch = freshToken;
  redis.closed = 0;
  redis.abandoning = 0;
  for (const plan of redis.plans) {
    plan.backfill = 0;
    plan.rejected = 0;
  }
  retryFailed(redis);
  forgetProgress(state);
}

/** Retries failed plans, because another generation may accept them. */
export function retryFailed(redis: Redis): void {
  for (const plan of redis.plans) {
    if (plan.failed !== 0) lowerPending(plan, plan.failed);
    plan.failed = 0;
  }
}

/** Whether a rebuild still has work to do. */
export function isRebuilding(state: State): boolean {
  return (
    state.dropping !== 0 ||
    state.redis.next !== 0 ||
    state.alias !== state.redis.live ||
    state.generations.some((generation, i) => generation.exists === 1 && i + 1 !== state.redis.live)
  );
}

/** Drops a generation that is neither live nor next, or the next one of a rebuild that is being abandoned. */
export const drop: Action = {
  name: 'rebuild.drop',
  when,
  choices: (bounds) => [generationCount(bounds)],
  apply(state, [generation], { rules }) {
    const slot = generation + 1;
    const other = slot === 1 ? 2 : 1;
    const { redis } = state;
    if (!exists(state, slot)) return false;
    if (state.dropping === slot) {
      // A single request moves the alias back and drops this generation. It fails if the other one is missing.
      if (!exists(state, other)) return false;
      if (rules.abandonTakesAliasBack) state.alias = other;
    } else {
      const isLeft = slot !== redis.live && slot !== redis.next && state.alias !== slot;
      const isEarly = !rules.dropAfterFinish && state.alias === redis.next && slot === redis.live;
      if (!isLeft && !isEarly) return false;
    }
    empty(state, slot, false);
    forgetSlot(state, slot);
    return true;
  },
  describe: (before, after, [generation]) =>
    `${generationName(generation + 1)} is dropped` +
    (before.alias === after.alias ? '' : `, and the alias put back to ${generationName(after.alias)}`),
};

/** Begins to abandon the rebuild. From now on it cannot be finished. */
export const abandon: Action = {
  name: 'rebuild.abandon',
  when: (bounds) => when(bounds) && bounds.abandons,
  apply: (state, _choice, { rules }) => beginAbandoning(state, rules),
  describe: () => 'the rebuild is being abandoned',
};

/** Begins to abandon the rebuild if only plans that the next generation rejects prevent its end. */
export const giveUp: Action = {
  name: 'rebuild.abandon',
  when: (bounds) => when(bounds) && bounds.nextRefusals > 0,
  apply: (state, _choice, { rules }) => isRefused(state) && beginAbandoning(state, rules),
  describe: () => 'the rebuild fails for what its generation refuses',
};

function beginAbandoning(state: State, rules: Rules): boolean {
  const { redis } = state;
  if (redis.next === 0 || state.dropping !== 0) return false;
  if (rules.abandonFences) redis.abandoning = 1;
  state.dropping = redis.next;
  return true;
}

/** The next generation was dropped: removes it from Redis. */
export const clear: Action = {
  name: 'rebuild.clear',
  when,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    const isOver = state.dropping !== 0 && redis.next !== state.dropping;
    const isGone = redis.next !== 0 && !exists(state, redis.next);
    if (!isOver && !isGone) return false;
    if (isGone) end(state, redis.live, rules);
    state.dropping = 0;
    return true;
  },
  describe: () => 'Redis forgets the abandoned rebuild',
};

/** Redis has lost the end of a rebuild, and the alias points to a generation that it does not know: makes it live. */
export const adopt: Action = {
  name: 'rebuild.adopt',
  when: (bounds) => when(bounds) && bounds.rewinds,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    if (!rules.adoptsAlias || redis.next !== 0 || state.alias === redis.live) return false;
    end(state, state.alias, rules);
    return true;
  },
  describe: (_before, after) =>
    `Redis takes ${generationName(after.redis.live)}, where the alias is, for live`,
};
