import type { Json, JsonObject } from '../json/value.ts';
import { maxChanges } from '../plan/document/difference.ts';
import { type Conflict, mergePlans } from '../plan/document/merge.ts';
import { problem } from '../routes/answer.ts';
import type { Revision } from '../store/feed/stream.ts';
import type { StoredPlan } from '../store/stored-plan.ts';
import { toResult } from './change-plan.ts';

/**
 * Merges the way back, from a revision to the one before it, into the present plan. That brings back only IDs that the
 * plan has had, so reserved ones are not refused.
 *
 * @param before the plan before that revision
 */
export function reverse(
  undone: Pick<Revision, 'plan' | 'org' | 'body'>,
  before: string | undefined,
  present: StoredPlan | undefined,
  { maxBytes, strict }: { readonly maxBytes: number; readonly strict: boolean },
) {
  const toPlan = (plan: Json) => toResult(plan, undone, maxBytes, strict);
  if (before === undefined) return { refused: missing('The history has no plan before this revision.') };
  if (undone.body === undefined) {
    // Only a create can follow a deletion.
    if (present !== undefined) return conflict('The plan has been re-created since this deletion.');
    return toPlan(JSON.parse(before));
  }
  if (present === undefined) return { refused: missing('The plan was deleted. Undo its deletion first.') };
  const { plan, conflicts } = mergePlans(
    JSON.parse(undone.body),
    JSON.parse(before),
    JSON.parse(present.body),
  );
  if (conflicts.length === 0) return toPlan(plan as JsonObject);
  return conflict('Later revisions have changed the same values; `errors` lists them.', conflicts);
}

export const noSuchRevision = () => missing('There is no such revision of this plan.');

const missing = (detail: string) => problem('not-found', { detail });

export function conflict(detail: string, conflicts: readonly Conflict[] = []) {
  const errors = conflicts.slice(0, maxChanges).map(({ path, base, theirs }) => {
    return { pointer: path, detail: `was ${show(base)} at this revision, and is ${show(theirs)} now` };
  });
  return { refused: problem('undo-conflict', { detail, ...(errors.length > 0 && { errors }) }) };
}

const maxShown = 100;

function show(value: unknown): string {
  const text = JSON.stringify(value) ?? 'absent';
  return text.length > maxShown ? `${text.slice(0, maxShown)}…` : text;
}
