/** Decides how an import writes a line that leaves something out, so that it never stores outdated values. */
import type { StoredPlan } from '../../store/stored-plan.ts';
import type { WriteTerms } from '../complete-plan.ts';
import { agreesWithStored } from './kept-plan.ts';
import { type BriefLine, completeLine, type WholeLine } from './read-line.ts';

/** Whether to keep or replace an existing plan that differs. */
export type Existing = 'keep' | 'replace';

/**
 * Completes a line. If it takes values from the stored plan, it gets that plan's revision as its `base`, so that it is
 * refused if the plan changes before the commit. Otherwise, it can only create the plan.
 */
export function toConditionalLine(
  brief: BriefLine,
  stored: Pick<StoredPlan, 'body' | 'revision'> | undefined,
  existing: Existing,
  terms: WriteTerms,
): WholeLine & { readonly existing: Existing } {
  const asNew = () => ({
    ...completeLine({ ...brief, base: brief.base ?? '0' }, undefined, terms),
    existing,
  });
  if (stored === undefined) return asNew();
  const line = completeLine({ ...brief, base: stored.revision }, stored, terms);
  const mayReplace = existing === 'replace' && (brief.base ?? stored.revision) === stored.revision;
  if ('refused' in line || mayReplace || line.document.body === stored.body)
    return { ...line, existing: 'replace' };
  // Redis keeps the plan, and the line is then found to agree with it.
  if (existing === 'keep' && agreesWithStored(line.document.body, stored.body, terms))
    return { ...line, existing };
  // The line must not replace this plan. Redis refuses it for the same reason as a whole line.
  return asNew();
}
