/** Edits of values that somebody else has also changed, and how the user decides them. */
import type { PlanChange } from '../../../files/checks/plan-change.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Draft, type Edit, isIn, mergeSlots, putBack, readParts } from './edits.ts';
import { isSame, readSlot, type Slot } from './field.ts';

export interface Conflict extends Edit {
  readonly theirs: unknown;
  /** The first slot that both have changed. */
  readonly slot?: Slot;
}

const isContested = (from: unknown, to: unknown, theirs: unknown): boolean =>
  !isSame(from, to) && !isSame(theirs, from) && !isSame(theirs, to);

/** Returns the edits whose stored value is now neither what the user saw nor what they typed. */
export function findConflicts(current: Plan, edits: readonly Edit[]): Conflict[] {
  return edits
    .filter(({ objectId }) => objectId === current.objectId)
    .flatMap((edit): Conflict | [] => {
      const { field, from, to } = edit;
      const theirs = field.read(current);
      const removes = to === undefined && theirs !== undefined && !edit.isSettled;
      if (removes && !isSame(readParts(field, current), edit.parts)) return { ...edit, theirs };
      if (!isContested(from, to, theirs)) return [];
      if (field.slots === undefined || [from, to, theirs].includes(undefined)) return { ...edit, theirs };
      const slot = field.slots.find((each) =>
        isContested(readSlot(each, from), readSlot(each, to), readSlot(each, theirs)),
      );
      return slot === undefined ? [] : { ...edit, theirs, slot };
    });
}

/** Whether a save has changed the value that a conflict is about. */
export function changesCell({ before, after }: PlanChange, { field, slot }: Conflict): boolean {
  const read = (plan: Plan | undefined) => plan && [readSlot(slot, field.read(plan)), readParts(field, plan)];
  return JSON.stringify(read(before)) !== JSON.stringify(read(after));
}

/** Resolves a conflict: either the edit replaces the other person's value, or its whole row of that column is reverted. */
export function settle(draft: Draft, plans: readonly Plan[], conflict: Conflict, keepsMine: boolean): Draft {
  const { field, objectId, cellIds = [objectId], theirs } = conflict;
  if (!keepsMine) return putBack(draft, plans, { field, objectIds: cellIds });
  const keep = (edit: Edit) => ({ ...edit, from: theirs, to: mergeSlots(edit, theirs), isSettled: true });
  return {
    ...draft,
    edits: draft.edits.map((edit) => (isIn({ field, objectIds: [objectId] }, edit) ? keep(edit) : edit)),
  };
}
