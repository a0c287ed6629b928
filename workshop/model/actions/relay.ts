import type { Action } from '../action.ts';
import { at } from '../at.ts';
import { type Bounds, changeCapacity } from '../bounds.ts';
import { numberName } from '../format.ts';
import { announce as announceSearch } from '../plans.ts';
import { relayed, type State } from '../state.ts';

/** The relay is modelled only with a history, because trimming depends on its position in the stream. */
const when = ({ historyConsumers }: Bounds): boolean => historyConsumers > 0;
const choices = (bounds: Bounds): readonly number[] => [changeCapacity(bounds)];
const revisionName = (state: State, i: number): string => numberName(at(state.redis.changes, i).revision);

/** The relay reads an entry, unless it was trimmed. */
export const read: Action = {
  name: 'relay.read',
  when,
  choices,
  apply(state, [i]) {
    const change = at(state.redis.changes, i);
    if (change.revision === 0 || change.relay !== relayed.no || change.trimmed === 1) return false;
    change.relay = relayed.read;
    return true;
  },
  describe: (before, _after, [i]) => `the relay reads revision ${revisionName(before, i)}`,
};

/** The relay announces an entry. It may do so repeatedly if it dies before it acknowledges. */
export const announce: Action = {
  name: 'relay.announce',
  when,
  choices,
  apply(state, [i], { bounds }) {
    const change = at(state.redis.changes, i);
    if (change.relay !== relayed.read) return false;
    change.relay = relayed.announced;
    if (bounds.consumers > 0) announceSearch(state, change.plan);
    return true;
  },
  describe: (before, _after, [i]) => `the relay announces revision ${revisionName(before, i)}`,
};

export const acknowledge: Action = {
  name: 'relay.acknowledge',
  when,
  choices,
  apply(state, [i]) {
    const change = at(state.redis.changes, i);
    if (change.relay !== relayed.announced) return false;
    change.relay = relayed.acknowledged;
    return true;
  },
  describe: (before, _after, [i]) => `the relay acknowledges revision ${revisionName(before, i)}`,
};
