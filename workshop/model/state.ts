import { at } from './at.ts';
import { type Bounds, changeCapacity, generationCount, objectCount } from './bounds.ts';

/*
 * The state of all processes and engines. Two conventions reduce the number of states without losing an interleaving:
 *
 * - Numbers (revisions, versions, horizons, scores) are even and only compared. So before a state is stored, they are
 *   replaced by 2, 4, 6 … in their order. The odd number after R is the score `R + 1`, which is above R but not above
 *   any later number. 1 is the lowest score, 0 means none.
 * - Tokens and epochs are only compared for equality, so they are replaced by a few names: see codec.ts.
 *
 * Flags are 0 or 1. The codec finds all fields by itself.
 */

const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);

/** A plan in Redis. */
export type Plan = ReturnType<typeof makePlan>;
const makePlan = (bounds: Bounds) => ({
  /** 0 if Redis has no hash for the plan. */
  revision: 0,
  searchable: 0,
  /** A bit for each object of the tree; 0 if the plan is deleted or unknown. */
  tree: 0,
  /** For each object: the revision that removed it. */
  leaving: times(objectCount(bounds), () => 0),
  /** Score in `pending`. */
  pending: 0,
  /** Token of the requested repair. */
  token: 0,
  /** The plan's score in `pending` when it failed; 0 if it has not failed. */
  failed: 0,
  /** Whether a rebuild must still write the plan. */
  backfill: 0,
  /** 1: the index rejects the content until its mapping is repaired. 2: only generations of rebuilds reject it. */
  bad: 0,
  /** The next generation rejected the plan, but the live one accepted it. */
  rejected: 0,
});

/** An entry of the stream. The model keeps trimmed entries. */
const makeChange = () => ({
  revision: 0,
  /** The revision that it replaced; 0 if there was no plan. */
  base: 0,
  plan: 0,
  tree: 0,
  relay: 0,
  history: 0,
  trimmed: 0,
  /** The change was only in a history index that was removed. */
  lost: 0,
});

export const relayed = { no: 0, read: 1, announced: 2, acknowledged: 3 } as const;
export const inHistory = { done: 0, pending: 1, failed: 2 } as const;

export type Redis = ReturnType<typeof makeRedis>;
const makeRedis = (bounds: Bounds) => ({
  plans: times(bounds.plans, () => makePlan(bounds)),
  changes: times(changeCapacity(bounds), makeChange),
  epoch: 1,
  /** Slot of the live generation, counted from 1. */
  live: 1,
  /** Slot of the generation that a rebuild fills; 0 without a rebuild. */
  next: 0,
  /** The next generation is complete and about to be live. */
  closed: 0,
  /** The rebuild is being abandoned. */
  abandoning: 0,
  /**
   * Existing plans with a revision above `seedFrom` and at most `seedTo` count as in `backfill`. 0 without such a
   * range.
   */
  seedFrom: 0,
  seedTo: 0,
  /** The live index was lost, so these plans also count as pending from the lowest score. */
  seedDoubts: 0,
  /** The live generation has its name, but its index does not exist yet. */
  isLiveUncreated: 0,
  /** Redis has lost all data and has no live generation. */
  hasNoLive: 0,
  /** The history index that Redis knows; 0 if none. */
  historyKnown: 0,
  /** Position in `changes`, counted from 1, where the replay to the history continues; 0 without a replay. */
  historyFrom: 0,
});

/** A document in a shard, with the state that searches see. Owners are plans, counted from 1; 0 if it is deleted. */
export type Place = ReturnType<typeof makePlace>;
const makePlace = () => ({ version: 0, owner: 0, seenVersion: 0, seenOwner: 0 });

const makeGeneration = (bounds: Bounds) => ({
  exists: 0,
  /** A rebuild created this generation. It rejects some content that the first one accepts. */
  strict: 0,
  /** By shard and object. */
  places: times(bounds.shards, () => times(objectCount(bounds), makePlace)),
});

/** A plan in a consumer's batch, with the data that the consumer has read from Redis and the index. */
export type InFlight = ReturnType<typeof makeInFlight>;
const makeInFlight = (bounds: Bounds) => ({
  /** Plans of a batch may be at different stages. */
  stage: 0,
  revision: 0,
  tree: 0,
  leaving: times(objectCount(bounds), () => 0),
  token: 0,
  horizon: 0,
  /** The repair has searched the index. */
  looked: 0,
  /** The index has a higher version than Redis. */
  ahead: 0,
  /** For each generation and object: the version at which to delete it. */
  found: times(generationCount(bounds), () => times(objectCount(bounds), () => 0)),
  /** Completed steps of the bulk: a bit for each generation and object. */
  sent: 0,
  /** See `Plan.bad`. */
  bad: 0,
  refused: 0,
  /** Only the next generation rejected the plan. */
  refusedByNext: 0,
  next: 0,
  epoch: 0,
  live: 0,
});

/** `again`: the plan must be read again, because a bulk failed after an unknown part of it was executed. */
export const stages = { idle: 0, again: 1, reading: 2, written: 3, refreshed: 4, marked: 5 } as const;

export type Consumer = ReturnType<typeof makeConsumer>;
const makeConsumer = (bounds: Bounds) => ({
  /** One for each plan. */
  inFlight: times(bounds.plans, () => makeInFlight(bounds)),
  /** The consumer has a joint message, which announces all plans. */
  joint: 0,
  /** The joint message was redelivered. */
  jointAgain: 0,
  /** Plans of the joint message that were not read yet, a bit for each. */
  unread: 0,
  /** Finished plans of the joint message, a bit for each. */
  acknowledged: 0,
});

const makeHistoryConsumer = () => ({
  stage: 0,
  /** Position in `changes`. */
  change: 0,
  /** A new epoch of the history has begun since this consumer claimed the change. */
  outdated: 0,
});

export const historyStages = { idle: 0, claimed: 1, created: 2, refused: 3 } as const;

export type State = ReturnType<typeof initialState>;

/** Returns the state without any plans, with one empty generation, and with idle processes. */
export function initialState(bounds: Bounds) {
  const state = {
    redis: makeRedis(bounds),
    /** The state that may replace the present one: on the disk of Redis, or in all replicas. If `epoch` is 0, none. */
    saved: { ...makeRedis(bounds), epoch: bounds.failovers > 0 ? 1 : 0 },
    rewound: 0,
    generations: times(generationCount(bounds), () => makeGeneration(bounds)),
    /** Slot of the generation that searches use. */
    alias: 1,
    /** Plans that the rebuilding process found correct in the next generation, a bit for each. */
    audited: 0,
    /** The rebuilding process has moved the alias. */
    swapped: 0,
    /** The generation that a process is about to drop; 0 if none. */
    dropping: 0,
    /** New messages for the search projection, a bit for each plan. */
    messages: 0,
    /**
     * Redelivered messages, a bit for each plan. The former consumer may have written the plan, but has not marked it.
     */
    redelivered: 0,
    jointMessagesLeft: bounds.jointMessages,
    /** The redelivered messages are one joint message. */
    together: 0,
    /** Revisions that the history has stored: a bit for each change. */
    historyStored: 0,
    commitsLeft: bounds.commits,
    repairsLeft: bounds.needlessRepairs,
    rebuildsLeft: bounds.rebuilds,
    refusalsLeft: bounds.refusals,
    nextRefusalsLeft: bounds.nextRefusals,
    /** The mapping was repaired, so the index accepts all content. */
    isMappingFixed: 0,
    historyRefusalsLeft: bounds.historyRefusals,
    historyWipesLeft: bounds.historyWipes,
    wipesLeft: bounds.wipes,
    emptiesLeft: bounds.empties,
    failoversLeft: bounds.failovers,
    /** Number of the existing history index, counted from 1. */
    historyIndex: 1,
    /** The history index that the index reconciler has seen but not handled yet; 0 if none. */
    historySeen: 0,
    /** A history index was removed, and the index reconciler has not detected it yet. */
    unnoticed: 0,
    tampersLeft: bounds.tampers,
    /** A revision was issued twice. */
    repeated: 0,
    historyConsumers: times(bounds.historyConsumers, makeHistoryConsumer),
    consumers: times(bounds.consumers, () => makeConsumer(bounds)),
    /** Highest number in use; derived. */
    top: 0,
  };
  at(state.generations, 0).exists = 1;
  return state;
}
