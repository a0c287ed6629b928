/** Calculates the inverse of any number of writes: the intermediate plan versions, and the transactions to store. */

import { tree } from '../../src/es/generated/tree.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { replaceIds } from '../../src/plan/document/replace-ids.ts';
import { type Reversed, reverseChange } from '../../src/plan/document/reverse.ts';
import { listIds } from '../../src/plan/document/tree.ts';
import type { Plan } from '../../src/plan/types.ts';
import { newId } from './names.ts';

/** A plan at some point in its history; undefined if it did not exist then. */
export type Version = Plan | undefined;

/** A version of each plan, by `objectId`. */
export type Versions = ReadonlyMap<string, Version>;

export interface Change {
  readonly before: Version;
  readonly after: Version;
}

export const isSame = (a: Version, b: Version): boolean => canonical(a ?? null) === canonical(b ?? null);

export const listObjects = (plan: Version): string[] => (plan === undefined ? [] : listIds(tree, plan));

/**
 * Returns, for each change, the plan with that change and all newer ones reversed.
 *
 * Consecutive changes are reversed as one. Suppose that they took a copay from 10 to 20 to 30, and someone later set it
 * to 20. Reversed one at a time, that edit would look like a half-finished undo instead of a conflict.
 *
 * @param changes of one plan, newest first
 */
export function rewind(changes: readonly Change[], present: Version): Reversed[] {
  const results: Reversed[] = [];
  let from: Reversed = { plan: present };
  let after = changes[0]?.after;
  for (const [at, change] of changes.entries()) {
    const newer = results.at(-1);
    if (newer !== undefined && !isSame(changes[at - 1]?.before, change.after))
      [from, after] = [newer, change.after];
    if ('reason' in from || isSame(change.before, after)) results.push(from);
    else results.push(reverseChange(change.before, after, from.plan));
  }
  return results;
}

/** An intermediate result of an undo: the plan once the write `revision` and the change's newer writes are reversed. */
export interface Stop {
  readonly objectId: string;
  readonly revision: number;
  readonly plan: Version;
}

/**
 * Returns the steps that bring each plan to its oldest `Stop`; undefined if two plans would share an object, such as a
 * benefit. An object cannot move between plans within one transaction. So each step goes back as far as it can without
 * needing an object that another plan still has.
 */
export function findSteps(present: Versions, stops: readonly Stop[]): Versions[] | undefined {
  const left = stops.toSorted((a, b) => b.revision - a.revision);
  const results = new Map(left.map(({ objectId, plan }) => [objectId, plan]));
  const own = new Set([
    ...present.keys(),
    ...[...present.values(), ...results.values()].flatMap(listObjects),
  ]);
  const state = new Map(present);
  const steps: Versions[] = [];
  while (left.length > 0) {
    const reached = left.splice(0, countReachable(state, left));
    if (reached.length === 0) return undefined;
    const step = new Map(reached.map(({ objectId, plan }) => [objectId, withOnly(own, plan)]));
    for (const [objectId, plan] of step) {
      if (isSame(state.get(objectId), plan)) step.delete(objectId);
      state.set(objectId, plan);
    }
    steps.push(step);
  }
  return steps;
}

/** An object that exists only between two steps gets a new ID, because any other plan may have taken its old ID. */
function withOnly(own: ReadonlySet<string>, plan: Version): Version {
  const passing = new Set(listObjects(plan).filter((id) => !own.has(id)));
  if (plan === undefined || passing.size === 0) return plan;
  return replaceIds(plan, (id) => (passing.has(id) ? `undo-${newId()}` : id));
}

function countReachable(state: Versions, stops: readonly Stop[]): number {
  const owners = new Map([...state].flatMap(([owner, plan]) => listObjects(plan).map((id) => [id, owner])));
  const waiting = new Set<string>();
  let count = 0;
  for (const [at, { objectId, plan }] of stops.entries()) {
    if (listObjects(plan).some((id) => (owners.get(id) ?? objectId) !== objectId)) waiting.add(objectId);
    else waiting.delete(objectId);
    if (waiting.size === 0) count = at + 1;
  }
  return count;
}
