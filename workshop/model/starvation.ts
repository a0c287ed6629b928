import type { Model, Move } from './action.ts';
import { write } from './actions/commit.ts';
import { at } from './at.ts';
import { numberName, planName, treeName } from './format.ts';
import { treesFor } from './plans.ts';
import { needsBackfill } from './range.ts';
import { isIdle, takeFirst } from './rest.ts';
import { type State, stages } from './state.ts';

/**
 * Checks progress under writes that never stop, and returns the fault, if any. From a state with idle consumers, one of
 * them indexes the first plan, which is edited just before the mark. Whatever the edit, clients and rebuilds must then
 * no longer wait for the revision that was written, and an earlier rejection must no longer fail the rebuild. The
 * consumers are idle again afterward, so one round stands for any number of them.
 */
export function findStarvation(state: State, model: Model, fairMoves: readonly Move[]): string | undefined {
  const { bounds } = model;
  if (!bounds.endlessEdits || state.commitsLeft === 0 || !isIdle(state)) return undefined;
  // Consumers can write nothing between the drop of an abandoned generation and the end of its rebuild.
  if (state.redis.abandoning === 1) return undefined;
  const consumerMoves = fairMoves.filter(({ action }) => action.name.startsWith('consumer.'));
  const marks = consumerMoves.filter(({ action }) => action.name === 'consumer.mark');
  const beforeMark = structuredClone(state);
  const inFlight = at(at(beforeMark.consumers, 0).inFlight, 0);
  while (inFlight.stage !== stages.refreshed) {
    if (takeFirst(beforeMark, model, consumerMoves) === undefined) return undefined;
  }
  // A rejected write is no progress.
  if (inFlight.refused === 1 || inFlight.refusedByNext === 1) return undefined;
  for (const tree of treesFor(state.redis, 0, bounds)) {
    const edited = structuredClone(beforeMark);
    write(edited, 0, tree, 0, model);
    takeFirst(edited, model, marks);
    const plan = at(edited.redis.plans, 0);
    if (plan.pending <= inFlight.revision || needsBackfill(edited.redis, plan)) {
      return `${planName(0)} stays at revision ${numberName(inFlight.revision)} if it becomes ${treeName(tree, bounds)} during its write`;
    }
    if (plan.rejected === 1)
      return `${planName(0)} stays rejected after a write that every generation accepted, if it changes meanwhile`;
  }
  return undefined;
}
