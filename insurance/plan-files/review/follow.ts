/** Gives all variants of a plan what a file changes in one of them. */

import type { Plan } from '../../../src/plan/types.ts';
import type { PlanChange } from '../../rules/checks/plan-change.ts';
import { shareChange } from '../../rules/checks/share-change.ts';
import { areSamePlans } from '../decide.ts';
import type { Mark, Revisions } from '../revisions.ts';
import { mergeStated, type StatedPlan } from '../stated-plan.ts';

/** A variant that stays as it is has the same object on both sides. */
export interface VariantChange extends PlanChange {
  readonly objectId: string;
  /** That of `before`; 0 if there is none. */
  readonly revision: number;
  readonly marks?: readonly Mark[] | undefined;
  /** Undefined if the files lack it. */
  readonly stated?: StatedPlan | undefined;
}

const applyFile = (stated: StatedPlan, plan: Plan): Plan =>
  mergeStated(stated, plan, { isConfirmed: true }).plan ?? plan;

export async function followVariants(
  variants: readonly VariantChange[],
  revisions: Pick<Revisions, 'readPlan'>,
): Promise<readonly VariantChange[]> {
  if (variants.length < 2) return variants;
  const edits = await Promise.all(variants.map((variant) => findEditsSinceExport(variant, revisions)));
  return variants.map((variant, own) => {
    const { before, stated } = variant;
    if (before === undefined || variant.after === undefined) return variant;
    let after = variant.after;
    for (const [at, other] of variants.entries()) {
      // If a workbook is imported again, the rows that followed last time still have their old values. They are no edit.
      const { before: from, after: to } = (edits[own] && edits[at]) ?? other;
      if (at !== own && from !== undefined && to !== undefined && from !== to)
        after = shareChange(from, to, after);
    }
    // Without a revision, nothing tells a value that was left alone from one that is meant.
    if (stated !== undefined && stated.revision === undefined && after !== variant.after)
      after = applyFile(stated, after);
    return { ...variant, after: areSamePlans(before, after) ? before : after };
  });
}

/** Returns undefined unless the file is a copy of an earlier revision. */
async function findEditsSinceExport(
  { objectId, revision, stated }: VariantChange,
  revisions: Pick<Revisions, 'readPlan'>,
): Promise<PlanChange | undefined> {
  if (stated?.revision === undefined || stated.revision === revision) return undefined;
  const before = await revisions.readPlan(objectId, stated.revision);
  return before && { before, after: applyFile(stated, before) };
}
