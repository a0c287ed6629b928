/** Finds the version of a plan that the files are based on, so that an import applies only the files' own changes. */
import type { Plan } from '../../src/plan/types.ts';
import type { Note, Rules } from './decision.ts';
import { readImportedPlan } from './imported-plan.ts';
import { isCreation, type NewestPlan, type Revisions } from './revisions.ts';
import type { StatedPlan } from './stated-plan.ts';

export interface Base {
  readonly plan: Plan;
  /** The note for a value that is kept because it was edited after this version. */
  readonly since: Note;
  /** Whether `plan` is known to be free of manual edits. */
  readonly isClean?: true;
  /** The version that the file was exported from. Set only if the import may revert the edits made since then. */
  readonly exported?: Plan;
}

/** Returns the base for a three-way merge, or a note that says why the stored plan must stay unchanged. */
export function findBase(
  stated: StatedPlan,
  newest: NewestPlan,
  revisions: Revisions,
  rules: Rules,
): Promise<Base | Note> {
  return stated.isPublished
    ? findImportedBase(newest, revisions, rules)
    : findExportedBase(stated, newest, revisions, rules);
}

const historyUnavailable: Note = { text: 'its history is not available yet. Try again later' };

const toChangedBy = (editor = 'someone else', verb = 'changed'): Note => ({
  text: `${editor} has ${verb} it`,
  remedy: 'overwrite',
});

/** Returns the plan as the last import of CMS files left it. CMS is the federal agency that publishes plan data. */
async function findImportedBase(
  newest: NewestPlan,
  revisions: Revisions,
  rules: Rules,
): Promise<Base | Note> {
  const since: Note = { text: 'it was edited', remedy: 'overwrite' };
  if (rules.overwrites) return { plan: newest.plan, since };
  const imported = await readImportedPlan(newest, revisions, rules.subject);
  if (imported === undefined) return historyUnavailable;
  const { plan, editor, gap } = imported;
  if (gap !== undefined) return { text: gap, remedy: 'overwrite' };
  return plan === undefined ? toChangedBy(editor) : { plan, since, isClean: true };
}

/**
 * Returns the revision that a file was exported from. If only the importing user has changed the plan since then,
 * returns the newest revision instead, unless `keepsEdits` is set. The reason is that people edit and import the same
 * file repeatedly, and scripts restore old files.
 */
async function findExportedBase(
  { objectId, revision, whole }: StatedPlan,
  newest: NewestPlan,
  revisions: Revisions,
  { subject, overwrites, keepsEdits }: Rules,
): Promise<Base | Note> {
  const since = { text: 'it was changed after the export' };
  const current = { plan: newest.plan, since };
  if (revision === newest.revision) return current;
  const editor = overwrites ? subject : await revisions.findEditor(newest);
  if (editor === undefined && !overwrites && revisions.isHistoryBehind) return historyUnavailable;
  // Without a revision, the last write may be the import of an earlier file. The history does not tell it from an edit.
  if (editor !== subject)
    return toChangedBy(editor, revision === undefined ? 'imported or edited' : 'changed');
  // Exported tables have revisions, but exported JSON may lack them.
  if (revision === undefined)
    return keepsEdits && whole !== undefined && !isCreation(newest)
      ? { text: 'it has been edited, and a file without revisions may lack those edits', isRevertible: true }
      : current;
  const exported = await revisions.readPlan(objectId, revision);
  if (exported === undefined)
    return { text: `it never had revision r${revision}. Export it again, or clear that column` };
  const isOwn =
    subject !== undefined && (await revisions.hasOnlyEditsBy(subject, objectId, revision, newest.revision));
  if (!isOwn) return { plan: exported, since };
  return keepsEdits ? { plan: exported, since: { ...since, isRevertible: true } } : { ...current, exported };
}
