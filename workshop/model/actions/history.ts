import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, changeCapacity } from '../bounds.ts';
import { consumerName, numberName } from '../format.ts';
import { historyStages, inHistory, relayed, type State } from '../state.ts';
import { isReplicated } from './redis.ts';

const eachConsumer = ({ historyConsumers }: Bounds): readonly number[] => [historyConsumers];
const revisionName = (state: State, change: number): string =>
  numberName(at(state.redis.changes, change).revision);
const name = (c: number): string => `history ${consumerName(c)}`;

/** A consumer without a revision. */
const idle = { stage: historyStages.idle, change: 0, outdated: 0 };

/**
 * Takes a pending revision from Redis, with its content. Others may take it at the same time, because a claim may expire
 * at any moment.
 */
export const claim: Action = {
  name: 'history.claim',
  choices: (bounds) => [bounds.historyConsumers, changeCapacity(bounds)],
  apply(state, [c, i], model) {
    const consumer = at(state.historyConsumers, c);
    const change = at(state.redis.changes, i);
    if (consumer.stage !== historyStages.idle || change.history !== inHistory.pending) return false;
    if (change.trimmed === 1 || !isReplicated(state, model)) return false;
    consumer.stage = historyStages.claimed;
    consumer.change = i;
    return true;
  },
  describe: (before, _after, [c, i]) => `${name(c)} claims revision ${revisionName(before, i)}`,
};

/** Creates the document of a revision, unless it exists. The index may reject it for its content. */
export const create: Action = {
  name: 'history.create',
  choices: ({ historyConsumers }) => [historyConsumers, 2],
  apply(state, [c, isRefused]) {
    const consumer = at(state.historyConsumers, c);
    if (consumer.stage !== historyStages.claimed) return false;
    if (isRefused === 1) {
      const isStored = (state.historyStored & (1 << consumer.change)) !== 0;
      if (isStored || state.historyRefusalsLeft === 0) return false;
      state.historyRefusalsLeft--;
      consumer.stage = historyStages.refused;
    } else {
      state.historyStored |= 1 << consumer.change;
      consumer.stage = historyStages.created;
    }
    return true;
  },
  describe(before, _after, [c, isRefused]) {
    const revision = revisionName(before, at(before.historyConsumers, c).change);
    return `${name(c)} ${isRefused === 1 ? 'is refused' : 'stores'} revision ${revision}`;
  },
};

/** Marks the revision as neither pending nor failed, unless a new epoch has begun since it was claimed. */
export const mark: Action = {
  name: 'history.mark',
  choices: eachConsumer,
  apply(state, [c], { rules }) {
    const consumer = at(state.historyConsumers, c);
    if (consumer.stage !== historyStages.created) return false;
    if (consumer.outdated === 0 || !rules.historyEpochAtMark)
      at(state.redis.changes, consumer.change).history = inHistory.done;
    Object.assign(consumer, idle);
    return true;
  },
  describe: (before, _after, [c]) =>
    `${name(c)} marks revision ${revisionName(before, at(before.historyConsumers, c).change)}`,
};

/** Marks a rejected revision as failed, and stores its dead letter. */
export const fail: Action = {
  name: 'history.fail',
  choices: eachConsumer,
  apply(state, [c], { rules }) {
    const consumer = at(state.historyConsumers, c);
    if (consumer.stage !== historyStages.refused) return false;
    const change = at(state.redis.changes, consumer.change);
    if (change.history === inHistory.pending || !rules.historyFailCompares) change.history = inHistory.failed;
    Object.assign(consumer, idle);
    return true;
  },
  describe: (before, _after, [c]) =>
    `${name(c)} gives revision ${revisionName(before, at(before.historyConsumers, c).change)} up`,
};

/** Removes the oldest entry of the stream if nobody needs it. */
export const trim: Action = {
  name: 'trim',
  when: ({ historyConsumers }) => historyConsumers > 0,
  apply(state, _choice, { rules }) {
    const oldest = state.redis.changes.find((change) => change.revision !== 0 && change.trimmed === 0);
    if (oldest === undefined) return false;
    if (rules.trimAfterRelay && oldest.relay !== relayed.acknowledged) return false;
    if (rules.trimAfterHistory && oldest.history === inHistory.pending) return false;
    if (rules.failedStopsTrim && oldest.history === inHistory.failed) return false;
    const { changes, historyFrom } = state.redis;
    const isGiven = historyFrom === 0 || changes.indexOf(oldest) + 2 < historyFrom;
    if (rules.replayBeforeTrim && !isGiven) return false;
    oldest.trimmed = 1;
    oldest.lost = state.unnoticed;
    return true;
  },
  describe(before) {
    const oldest = before.redis.changes.find((change) => change.revision !== 0 && change.trimmed === 0);
    return `the stream is trimmed of revision ${numberName(oldest?.revision ?? 0)}`;
  },
};

/** Another consumer can claim the revision when the claim has expired. */
export const crash: Action = {
  name: 'process.crash',
  when: ({ crashes }) => crashes,
  choices: eachConsumer,
  apply(state, [c]) {
    const consumer = at(state.historyConsumers, c);
    if (consumer.stage === historyStages.idle) return false;
    Object.assign(consumer, idle);
    return true;
  },
  describe: (_before, _after, [c]) => `${name(c)} dies`,
};
