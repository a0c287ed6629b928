import { isDeepStrictEqual } from 'node:util';
import type { Action, Model } from '../action.ts';
import { at } from '../at.ts';
import type { Bounds } from '../bounds.ts';
import { freshToken } from '../numbers.ts';
import { initialState, type State } from '../state.ts';

/** Redis loses all data. Other processes keep the data that they have read. */
export const comeBackEmpty: Action = {
  name: 'redis.empty',
  when: ({ empties }) => empties > 0,
  apply(state, _choice, { bounds }) {
    if (state.emptiesLeft === 0) return false;
    state.emptiesLeft--;
    state.redis = initialState(bounds).redis;
    // No process has read in this epoch.
    state.redis.epoch = freshToken;
    state.redis.hasNoLive = 1;
    return true;
  },
  describe: () => 'Redis comes back empty',
};

/** Whether all replicas have the present state, so that no failover can lose it. */
export function isReplicated(state: State, { bounds, rules }: Model): boolean {
  return bounds.failovers === 0 || !rules.barrier || isDeepStrictEqual(state.redis, state.saved);
}

/** The replicas receive everything up to now. */
export const replicate: Action = {
  name: 'redis.replicate',
  when: ({ failovers }) => failovers > 0,
  apply(state) {
    if (isDeepStrictEqual(state.redis, state.saved)) return false;
    state.saved = structuredClone(state.redis);
    return true;
  },
  describe: () => 'the replicas have everything',
};

/** Redis dies, and a replica takes over. */
export const promote: Action = {
  name: 'redis.promote',
  when: ({ failovers }) => failovers > 0,
  apply(state, _choice, { bounds }) {
    if (state.failoversLeft === 0) return false;
    state.failoversLeft--;
    state.redis = structuredClone(state.saved);
    announcePending(state, bounds);
    return true;
  },
  describe: () => 'a replica takes over',
};

/** The relay announces changes again that it had not announced in the state that Redis has now. */
function announcePending(state: State, bounds: Bounds): void {
  for (let p = 0; p < bounds.plans; p++) {
    if (at(state.redis.plans, p).pending !== 0) state.messages |= 1 << p;
  }
}

/** Redis writes its state to disk for the last time. */
export const save: Action = {
  name: 'redis.save',
  when: ({ rewinds }) => rewinds,
  apply(state) {
    if (state.saved.epoch !== 0 || state.rewound === 1) return false;
    state.saved = structuredClone(state.redis);
    return true;
  },
  describe: () => 'Redis reaches its disk for the last time',
};

/** Redis dies and restarts with the state on its disk. */
export const rewind: Action = {
  name: 'redis.rewind',
  when: ({ rewinds }) => rewinds,
  apply(state, _choice, { bounds }) {
    if (state.saved.epoch === 0) return false;
    state.redis = state.saved;
    state.saved = initialState(bounds).saved;
    state.rewound = 1;
    announcePending(state, bounds);
    return true;
  },
  describe: () => 'Redis loses everything since',
};
