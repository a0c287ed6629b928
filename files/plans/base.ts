/**
 * Finds the version of a plan that the files are based on. Files change only what differs from that base, and every
 * other write since then is an edit, which stays.
 */

import type { Plan } from '../../src/plan/types.ts';
import { withoutUndo } from '../change-sets/names.ts';
import type { Note, Rules } from './decision.ts';
import { readImportedPlan, readOwnImports, replayImports } from './imported-plan.ts';
import type { NewestPlan, RevisionSummary, Revisions } from './revisions.ts';
import type { StatedPlan } from './stated-plan.ts';

export interface Base {
  /** The same object as the stored plan if there are no edits, or if the files may replace them. */
  readonly plan: Plan;
  /** The writes since `plan` that must stay. */
  readonly edits: readonly RevisionSummary[];
  /** The plan as earlier imports alone have left it, even if the files may replace its edits. Absent if unknown. */
  readonly imported?: Plan | undefined;
  /** Whether `--overwrite` would replace the edits. It never replaces a colleague's edits after an export. */
  readonly isReplaceable?: boolean;
  /** The version that the file was exported from. Set only if the import may revert what was written since then. */
  readonly exported?: Plan;
}

/** Returns the base for a three-way merge, or a note that says why the stored plan must stay unchanged. */
export function findBase(
  stated: StatedPlan,
  newest: NewestPlan,
  revisions: Revisions,
  rules: Rules,
): Promise<Base | Note> {
  return stated.revision === undefined
    ? findImportedBase(stated, newest, revisions, rules)
    : findExportedBase(stated.revision, newest, revisions, rules);
}

const historyUnavailable: Note = { text: 'its history is not available yet. Try again later' };

/** Returns the plan as earlier imports of such files have left it. */
async function findImportedBase(
  { isPublished }: Pick<StatedPlan, 'isPublished'>,
  newest: NewestPlan,
  revisions: Revisions,
  rules: Rules,
): Promise<Base | Note> {
  if (rules.overwrites && isPublished) return { plan: newest.plan, edits: [] };
  const imported = await (isPublished
    ? readImportedPlan(newest, revisions, rules.subject)
    : readOwnImports(newest, revisions, rules));
  // A file that overwrites somebody else's plan takes it over as it is. Otherwise, it would be held up every time.
  if (rules.overwrites)
    return { plan: newest.plan, edits: [], imported: imported && (imported.plan ?? newest.plan) };
  if (imported === undefined) return historyUnavailable;
  const { plan, adopted, edits, gap } = imported;
  if (plan !== undefined) return { plan: adopted ?? plan, edits, imported: plan, isReplaceable: true };
  const editor = edits.at(-1)?.actor ?? 'someone else';
  return { text: gap ?? `${editor} has imported or edited it`, remedy: 'overwrite' };
}

/**
 * Returns the revision that a file was exported from. People edit and import the same file repeatedly, so its earlier
 * imports are applied to that revision, and are no edits.
 */
async function findExportedBase(
  revision: number,
  newest: NewestPlan,
  revisions: Revisions,
  { subject, overwrites, reason }: Rules,
): Promise<Base | Note> {
  const { objectId } = newest.plan;
  const current = { plan: newest.plan, edits: [] };
  if (revision === newest.revision) return current;
  const exported = await revisions.readPlan(objectId, revision);
  if (exported === undefined)
    return { text: `it never had revision r${revision}. Export it again, or clear that column` };
  const history = await revisions.listFrom(objectId, revision, newest.revision);
  if (history === undefined) return { plan: exported, edits: [newest] };
  const isNoEdit = (each: RevisionSummary) =>
    each.revision === revision ||
    each.operation === 'repair' ||
    (each.actor === subject && withoutUndo(each.statedByClient?.reason ?? '') === reason);
  const edits = history.filter((each) => !isNoEdit(each));
  if (edits.length === 0) return { ...current, exported };
  const replayed = await replayImports(history, { isImport: isNoEdit, isClean: () => false }, (at) =>
    revisions.readPlan(objectId, at),
  );
  const plan = replayed ?? exported;
  const isReplaceable = edits.every(({ actor }) => actor === subject);
  return overwrites && isReplaceable ? { ...current, exported: plan } : { plan, edits, isReplaceable };
}
