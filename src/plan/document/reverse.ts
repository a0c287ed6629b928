import { canonical } from '../../lib/json/canonical.ts';
import { isObject, member } from '../../lib/json/value.ts';
import type { Plan } from '../types.ts';
import { type Conflict, mergePlans } from './merge.ts';
import { escapeStep } from './tree.ts';

/** The plan after a change is undone, or why later changes prevent the undo. */
export type Reversed =
  { readonly plan: Plan | undefined } | { readonly reason: string; readonly conflicts?: readonly Conflict[] };

export const obstacles = {
  edited: 'The plan has been edited since it was created. Undo those edits first, or delete it.',
  recreated: 'The plan has been re-created since this deletion.',
  deleted: 'The plan was deleted. Undo its deletion first.',
} as const;

/**
 * Undoes the change from `before` to `after` in the `present` plan, and keeps later changes. An argument is undefined
 * if the plan did not exist at that time.
 */
export function reverseChange(
  before: Plan | undefined,
  after: Plan | undefined,
  present: Plan | undefined,
): Reversed {
  const now = canonical(present ?? null);
  if (now === canonical(after ?? null) || now === canonical(before ?? null)) return { plan: before };
  if (before === undefined) return { reason: obstacles.edited };
  if (after === undefined) return { reason: obstacles.recreated };
  if (present === undefined) return { reason: obstacles.deleted };
  const { plan, conflicts } = mergePlans(after, before, present);
  if (conflicts.length === 0) return { plan };
  return { reason: 'Later revisions have changed the same values; `errors` lists them.', conflicts };
}

/** Returns what the other side of a conflict has changed. For a price or another object, those are its properties that differ. */
export function listTheirChanges({ path, base: from, theirs: to }: Conflict) {
  if (!isObject(from) || !isObject(to)) return [{ path, from, to }];
  return [...new Set([...Object.keys(from), ...Object.keys(to)])]
    .map((name) => ({ path: `${path}/${escapeStep(name)}`, from: member(from, name), to: member(to, name) }))
    .filter((change) => canonical(change.from ?? null) !== canonical(change.to ?? null));
}

export const describeValues = ({ base, theirs }: Conflict): string =>
  `was ${showValue(base)} at this revision, and is ${showValue(theirs)} now`;

const maxShown = 100;

export function showValue(value: unknown): string {
  const text = JSON.stringify(value) ?? 'absent';
  return text.length > maxShown ? `${text.slice(0, maxShown)}…` : text;
}
