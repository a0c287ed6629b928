import { listMoves, type Model } from './action.ts';
import { actions, fairActions } from './actions/all.ts';
import { Codec } from './codec.ts';
import { broken } from './invariants.ts';
import { comesToRest, isAtRest, isIdle, isLeftBehind, wrongAtRest } from './rest.ts';
import { findStarvation } from './starvation.ts';
import { initialState } from './state.ts';

export interface Fault {
  readonly what: string;
  /** Whether the fault is that the system never comes to rest from this state. */
  readonly isStuck: boolean;
  /** All states from the first to the faulty one, encoded. */
  readonly path: readonly string[];
}

interface Options {
  readonly maxStates?: number;
  /** Called from time to time. */
  readonly onProgress?: (states: number, waiting: number, depth: number) => void;
}

const progressEvery = 1 << 18;

/**
 * Explores all reachable states, breadth first, so that the trace to the first fault is as short as possible. Checks
 * the invariants in every state. In a state at rest, the index must match Redis. From a state in which all consumers
 * are idle, or one writes to a dropped generation, the system must come to rest without further faults.
 */
export function explore(model: Model, { maxStates = Number.POSITIVE_INFINITY, onProgress }: Options = {}) {
  const { bounds } = model;
  const codec = new Codec(bounds);
  const moves = listMoves(actions, bounds);
  const fairMoves = listMoves(fairActions, bounds);
  /** The names of the steps that were taken. */
  const taken = new Set<string>();
  const scratch = initialState(bounds);
  /** All states in the order of their discovery, each with its predecessor. */
  const states = new Map<string, string | undefined>([[codec.encode(scratch), undefined]]);
  let explored = 0;
  let steps = 0;
  /** Number of states at rest, in which index and Redis were compared. */
  let atRest = 0;
  /** Maximum number of steps from the first state. */
  let depth = 0;
  let levelEnd = 1;

  /** `isWhole` is whether all states were explored: neither the limit was reached nor a fault found. */
  const end = (isWhole: boolean, fault?: Fault) => {
    return { states: states.size, steps, depth, atRest, taken, isWhole, fault };
  };
  const faultAt = (state: string, what: string, isStuck = false) => {
    const path: string[] = [];
    for (let on: string | undefined = state; on !== undefined; on = states.get(on)) path.unshift(on);
    return end(false, { what, isStuck, path });
  };

  // This loop also gets the states that it adds.
  for (const here of states.keys()) {
    if (explored === levelEnd) {
      levelEnd = states.size;
      depth++;
    }
    if (explored % progressEvery === 0) onProgress?.(states.size, states.size - explored, depth);
    if (states.size >= maxStates) return end(false);
    explored++;
    let isFresh = false;
    for (const { action, choice } of moves) {
      // An impossible step does not change the state, so it need not be decoded again.
      if (!isFresh) codec.decode(here, scratch);
      isFresh = !action.apply(scratch, choice, model);
      if (isFresh) continue;
      steps++;
      taken.add(action.name);
      const next = codec.encode(scratch);
      if (states.has(next)) continue;
      states.set(next, here);
      const what = broken(scratch, model) ?? findStarvation(scratch, model, fairMoves);
      if (what !== undefined) return faultAt(next, what);
      if (isAtRest(scratch, model)) {
        atRest++;
        const wrong = wrongAtRest(scratch, model);
        if (wrong !== undefined) return faultAt(next, `when idle, ${wrong}`);
      } else if (isIdle(scratch) || isLeftBehind(scratch)) {
        codec.decode(next, scratch);
        if (!comesToRest(scratch, model, fairMoves))
          return faultAt(next, 'from here the system never becomes idle', true);
      }
    }
  }
  return end(true);
}
