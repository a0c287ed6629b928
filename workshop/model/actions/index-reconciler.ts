import type { Action } from '../action.ts';
import { type Bounds, isLiveLost } from '../bounds.ts';
import { numberName } from '../format.ts';
import { freshToken } from '../numbers.ts';
import { noteRange } from '../range.ts';
import { empty, exists, forgetSlot } from '../search-index.ts';
import { historyStages, inHistory, type Redis, type State } from '../state.ts';
import { forgetProgress, retryFailed } from './rebuild.ts';

/** Whether the live index is missing and Redis does not know it yet. */
export const isUnnoticed = (state: State): boolean =>
  !exists(state, state.redis.live) && state.redis.isLiveUncreated === 0 && state.alias === state.redis.live;

/**
 * The live index is missing. One Redis function gives the live generation a new name and a new epoch, makes all plans
 * pending from the lowest score, and ends a running rebuild. In the model, the generation keeps its slot.
 */
export const replaceLive: Action = {
  name: 'indices.replaceLive',
  when: isLiveLost,
  apply(state) {
    const { redis } = state;
    if (!isUnnoticed(state)) return false;
    forgetSlot(state, redis.live);
    redis.isLiveUncreated = 1;
    redis.epoch = freshToken;
    redis.next = 0;
    redis.closed = 0;
    redis.abandoning = 0;
    for (const plan of redis.plans) plan.rejected = 0;
    retryFailed(redis);
    redis.seedDoubts = 1;
    noteRange(redis);
    forgetProgress(state);
    return true;
  },
  describe: () =>
    'the index reconciler loses the live index: all plans must be written, and are pending from the very beginning',
};

/**
 * Redis has lost all data. One Redis function creates a live generation with a new name and a new epoch. Plans that
 * were written since must be written to this generation.
 */
export const beginLive: Action = {
  name: 'indices.begin',
  when: ({ empties }) => empties > 0,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    if (redis.hasNoLive === 0) return false;
    redis.hasNoLive = 0;
    redis.epoch = freshToken;
    if (rules.emptyStartsOver) {
      // Nobody writes to the existing index any more.
      forgetSlot(state, redis.live);
      empty(state, redis.live, false);
      redis.isLiveUncreated = 1;
    }
    redis.seedDoubts = 1;
    noteRange(redis);
    return true;
  },
  describe: () => 'the index reconciler begins a live generation in the empty Redis',
};

/** Creates the live index with its alias. */
export const createLive: Action = {
  name: 'indices.create',
  when: isLiveLost,
  apply(state) {
    const { redis } = state;
    if (redis.isLiveUncreated === 0) return false;
    redis.isLiveUncreated = 0;
    empty(state, redis.live, true);
    state.alias = redis.live;
    return true;
  },
  describe: () => 'the index reconciler creates the live index again, with its alias',
};

/** The reconciler is modelled for the history if its index may be removed. */
const when = ({ historyWipes }: Bounds): boolean => historyWipes > 0;

/** Begins a new epoch, so that marks based on earlier reads fail. */
function beginEpoch(state: State): void {
  for (const consumer of state.historyConsumers) {
    if (consumer.stage !== historyStages.idle) consumer.outdated = 1;
  }
}

/** The index reconciler reads which history index exists. If Redis knows it already, nothing follows. */
export const listIndices: Action = {
  name: 'indices.list',
  when,
  apply(state) {
    if (state.historySeen !== 0 || state.redis.historyKnown === state.historyIndex) return false;
    state.historySeen = state.historyIndex;
    return true;
  },
  describe: (before) => `the index reconciler sees that the history's index is number ${before.historyIndex}`,
};

/** The known index is missing: removes it from Redis, which keeps the stream for the next index. */
export const loseHistory: Action = {
  name: 'indices.replaceHistory',
  when,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    if (state.historySeen === 0 || redis.historyKnown === 0) return false;
    redis.historyKnown = 0;
    redis.historyFrom = 1;
    if (!rules.knownBeforeReplay) beginEpoch(state);
    state.historySeen = 0;
    state.unnoticed = 0;
    return true;
  },
  describe: (before) => `the index reconciler loses the history's index number ${before.redis.historyKnown}`,
};

/**
 * Records the new index in Redis and begins a new epoch. The whole stream must be replayed to this index, including
 * revisions that the earlier one rejected.
 */
export const noteHistory: Action = {
  name: 'indices.noteHistory',
  when,
  apply(state, _choice, { rules }) {
    const { redis } = state;
    if (state.historySeen === 0 || redis.historyKnown !== 0) return false;
    if (!rules.knownBeforeReplay && redis.historyFrom !== 0) return false;
    redis.historyKnown = state.historySeen;
    if (rules.knownBeforeReplay) {
      redis.historyFrom = 1;
      for (const change of redis.changes) {
        if (change.history === inHistory.failed) change.history = inHistory.pending;
      }
      beginEpoch(state);
    }
    state.historySeen = 0;
    if (redis.historyKnown === state.historyIndex) state.unnoticed = 0;
    return true;
  },
  describe: (_before, after) =>
    `the index reconciler notes the history's index number ${after.redis.historyKnown}`,
};

/** Replays the next entry of the stream to the history, unless the history has rejected it. */
export const restoreHistory: Action = {
  name: 'indices.restoreHistory',
  when,
  apply({ redis }, _choice, { rules }) {
    if (redis.historyFrom === 0 || (redis.historyKnown === 0) === rules.knownBeforeReplay) return false;
    const next = findNext(redis);
    const change = redis.changes[next];
    if (change !== undefined && change.history !== inHistory.failed) change.history = inHistory.pending;
    redis.historyFrom = change === undefined ? 0 : next + 2;
    return true;
  },
  describe({ redis }) {
    const change = redis.changes[findNext(redis)];
    return change === undefined
      ? 'the index reconciler has given all of the stream to the history'
      : `the index reconciler gives revision ${numberName(change.revision)} to the history once more`;
  },
};

/** Returns the position of the next entry that must be replayed; -1 if all were. */
function findNext({ changes, historyFrom }: Redis): number {
  return changes.findIndex(
    ({ revision, trimmed }, i) => i + 1 >= historyFrom && revision !== 0 && trimmed === 0,
  );
}
