/** Keeps every write's true before and after. It shares no code with the product. */
import type { Plan } from '../../src/plan/types.ts';

interface Stored {
  readonly revision: number;
  readonly plan: Plan;
}

export type State = ReadonlyMap<string, Stored>;

export interface Write {
  readonly id: string;
  readonly before: Stored | undefined;
  readonly after: Stored | undefined;
  /** A revision of the store from before the write. */
  readonly since: number;
}

export interface ChangeSet {
  readonly id: string;
  readonly writes: Write[];
  readonly undos: ChangeSet[];
  /** Whether it began as an import into an undeclared market, or undoes such a change set. */
  wasUndeclared?: boolean;
}

export const isSame = (a: unknown, b: unknown): boolean => Bun.deepEquals(a, b);

export const listWrites = (from: State, to: State, since: number): Write[] =>
  [...new Set([...from.keys(), ...to.keys()])]
    .sort()
    .map((id) => ({ id, before: from.get(id), after: to.get(id), since }))
    .filter(({ before, after }) => before?.revision !== after?.revision);

export const countWrites = (writes: readonly Write[]) => ({
  created: writes.filter(({ before }) => !before).length,
  replaced: writes.filter(({ before, after }) => before && after).length,
  deleted: writes.filter(({ after }) => !after).length,
});

export const conflict = Symbol('conflict');

/** Returns a plan without a change set's writes to it, or `conflict`. Consecutive writes count as one. */
export function invert({ writes }: ChangeSet, id: string, present: Plan | undefined) {
  const runs: Write[] = [];
  for (const write of writes.filter((each) => each.id === id)) {
    const follows =
      runs.length > 0 && write.before !== undefined && runs.at(-1).after?.revision === write.before.revision;
    runs.push(follows ? { ...runs.pop(), after: write.after } : write);
  }
  return runs.reduceRight((plan, { before, after }) => revert(before?.plan, after?.plan, plan), present);
}

/** Lists are single values, because the actions change all of a plan's rates together. */
export function revert(before, after, present) {
  if (isSame(before, after) || isSame(before, present)) return present;
  if (isSame(after, present)) return before;
  if (![before, after, present].every((each) => each?.constructor === Object)) return conflict;
  const names = Object.keys({ ...before, ...after, ...present });
  const entries = names.map((name) => [name, revert(before[name], after[name], present[name])]);
  return entries.some(([, value]) => value === conflict) ? conflict : Object.fromEntries(entries);
}

/** Returns the write by which a change set is undone in one plan, unless that was undone or overwritten in turn. */
export function findStandingUndo({ undos, writes }: ChangeSet, id: string): Write | undefined {
  // An interrupted import may go on after its undo.
  const last = writes.findLast((write) => write.id === id)?.since ?? 0;
  return undos
    .filter((undo) => findStandingUndo(undo, id) === undefined)
    .flatMap((undo) => undo.writes)
    .findLast((write) => write.id === id && write.since >= last);
}
