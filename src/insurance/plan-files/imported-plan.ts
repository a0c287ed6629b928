/** Uses a plan's history to separate people's edits from imported CMS values. */
import { mergePlans } from '../../plan/document/merge.ts';
import type { Plan } from '../../plan/types.ts';
import { isCmsImport, type NewestPlan, type RevisionSummary, type Revisions } from './revisions.ts';

export interface ImportedPlan {
  /** The plan without edits. Undefined if it was never imported. */
  readonly plan: Plan | undefined;
  /** Who made the last edit; undefined if there is none. */
  readonly editor: string | undefined;
}

/** Whether a plan says that it comes from CMS files. */
export const isFromCms = ({ attributes }: Pick<Plan, 'attributes'>): boolean =>
  attributes?.['source'] === 'cms-puf';

/**
 * Returns undefined while the history is not available.
 *
 * @param subject who imports now
 */
export async function readImportedPlan(
  newest: NewestPlan,
  revisions: Revisions,
  subject: string | undefined,
): Promise<ImportedPlan | undefined> {
  const history = await revisions.listSinceCreation(newest);
  const [first] = history;
  if (first === undefined) return undefined;
  // Up to c89f9deb, imports gave no reason. Only an account that created a plan could import it again.
  const isOwnImport = ({ operation, actor }: RevisionSummary) =>
    !isCmsImport(first) && operation !== 'patch' && actor === subject && first.actor === subject;
  const isImport = (each: RevisionSummary) =>
    isCmsImport(each) ||
    isOwnImport(each) ||
    (each.operation === 'create' && isFromCms(newest.plan)) ||
    (each.operation === 'repair' && each !== first);
  const editor = history.findLast((each) => !isImport(each))?.actor;
  if (editor === undefined) return { plan: newest.plan, editor };
  if (!isImport(first)) return { plan: undefined, editor };

  const read = (at: number) => revisions.readPlan(newest.plan.objectId, history[at]?.revision);
  const firstEdit = history.findIndex((each) => !isImport(each));
  let plan = await read(firstEdit - 1);
  for (const [at, each] of history.entries()) {
    if (at < firstEdit || !isImport(each)) continue;
    const [before, after] = [await read(at - 1), await read(at)];
    plan = plan && before && after && mergePlans(before, plan, after).plan;
  }
  return { plan, editor };
}
