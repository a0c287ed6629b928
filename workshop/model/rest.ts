import type { Model, Move } from './action.ts';
import { differs } from './actions/anti-entropy.ts';
import { isRebuilding } from './actions/rebuild.ts';
import { at } from './at.ts';
import { isLiveLost, objectCount } from './bounds.ts';
import { numberName, objectName, planName } from './format.ts';
import { has, mayHave } from './plans.ts';
import { exists, findPlace } from './search-index.ts';
import { historyStages, inHistory, type Redis, relayed, type State, stages } from './state.ts';

/** More steps than the system ever needs to come to rest. */
const maxSteps = 400;

export const isIdle = (state: State): boolean =>
  state.consumers.every(({ inFlight }) => inFlight.every(({ stage }) => stage === stages.idle)) &&
  state.historyConsumers.every(({ stage }) => stage === historyStages.idle);

/** Whether a consumer is about to write to a dropped generation. Names of generations are never reused. */
export const isLeftBehind = (state: State): boolean =>
  state.consumers.some(({ inFlight }) =>
    inFlight.some(
      ({ stage, live, next }) => stage === stages.reading && Math.max(live, next) > state.generations.length,
    ),
  );

/** Whether all processes are idle, all messages were processed and nothing is pending. */
export function isAtRest(state: State, model: Model): boolean {
  const { redis } = state;
  if (state.consumers.some(({ joint }) => joint === 1)) return false;
  if (!isIdle(state) || state.messages !== 0 || state.redelivered !== 0) return false;
  if (redis.plans.some(({ pending }) => pending !== 0)) return false;
  if (model.bounds.rebuilds > 0 && isRebuilding(state)) return false;
  if (redis.hasNoLive === 1 || redis.isLiveUncreated === 1) return false;
  if (isLiveLost(model.bounds) && (!exists(state, redis.live) || redis.seedDoubts === 1)) return false;
  if (model.bounds.historyConsumers > 0 && !isHistoryAtRest(redis)) return false;
  if (model.bounds.historyWipes > 0 && !isGuarded(state)) return false;
  return !model.bounds.antiEntropy || !redis.plans.some((_, p) => isSeenToDiffer(state, p, model));
}

function isHistoryAtRest({ changes }: Redis): boolean {
  return changes.every(
    ({ revision, relay, history }) =>
      revision === 0 || (relay === relayed.acknowledged && history !== inHistory.pending),
  );
}

/** Whether the index reconciler knows the history index, and has replayed the stream to it. */
function isGuarded({ redis, historyIndex, historySeen }: State): boolean {
  return redis.historyKnown === historyIndex && redis.historyFrom === 0 && historySeen === 0;
}

function isSeenToDiffer(state: State, p: number, model: Model): boolean {
  const { redis } = state;
  return at(redis.plans, p).failed === 0 && exists(state, redis.live) && differs(state, redis.live, p, model);
}

/** Returns a difference between Redis and the indices in a state at rest, if any. */
export function wrongAtRest(state: State, model: Model): string | undefined {
  return (
    (model.bounds.consumers > 0 ? wrongInIndex(state, model) : undefined) ??
    (model.bounds.historyConsumers > 0 ? wrongInHistory(state, model) : undefined)
  );
}

function wrongInIndex(state: State, { bounds }: Model): string | undefined {
  for (const [p, plan] of state.redis.plans.entries()) {
    if (plan.failed !== 0) {
      if (plan.searchable === plan.revision) return `${planName(p)} has failed, but is searchable`;
      continue;
    }
    for (let object = 0; object < objectCount(bounds); object++) {
      if (!mayHave(p, object, bounds)) continue;
      const place = findPlace(state, state.redis.live, p, object, bounds);
      const name = `document ${objectName(object, bounds)} of plan ${planName(p)}`;
      const isThere = place.owner === p + 1;
      if (!has(plan.tree, object)) {
        if (isThere)
          return `${name} is in the index at revision ${numberName(place.version)}, but not in Redis`;
      } else if (!isThere) return `${name} is missing from the index`;
      else if (place.version !== plan.revision)
        return `${name} is in the index at revision ${numberName(place.version)}, but in Redis at ${numberName(plan.revision)}`;
      if (place.seenOwner !== place.owner || (isThere && place.seenVersion !== place.version))
        return `${name} is in the index, but searches see another state of it`;
    }
    if (plan.revision !== 0 && plan.searchable !== plan.revision)
      return `${planName(p)} is indexed at ${numberName(plan.revision)}, but not reported searchable`;
  }
  return undefined;
}

function wrongInHistory(state: State, { bounds }: Model): string | undefined {
  for (const [i, { revision, history, lost }] of state.redis.changes.entries()) {
    const isStored = (state.historyStored & (1 << i)) !== 0;
    if (revision === 0 || lost === 1) continue;
    if (!isStored && history === inHistory.done)
      return `revision ${numberName(revision)} is not in the history`;
    // This is allowed if a consumer died before its mark, or marked in a new epoch. Redriving the dead letter repairs it.
    if (!bounds.crashes && bounds.historyWipes === 0 && isStored && history === inHistory.failed)
      return `revision ${numberName(revision)} is in the history, but has failed`;
  }
  return undefined;
}

/**
 * Runs steps without faults until the state is at rest. Returns false if that never happens: the protocol can get stuck
 * in this state.
 */
export function comesToRest(state: State, model: Model, fairMoves: readonly Move[]): boolean {
  for (let step = 0; step < maxSteps; step++) {
    if (isAtRest(state, model)) return true;
    if (takeFirst(state, model, fairMoves) === undefined) return false;
  }
  return false;
}

/** Takes the first possible step, and returns it; undefined if there is none. */
export function takeFirst(state: State, model: Model, moves: readonly Move[]): Move | undefined {
  return moves.find(({ action, choice }) => action.apply(state, choice, model));
}
