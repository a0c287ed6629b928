/** How the coverage of a household's drugs changes when its plan renews. */
import type { QuotedDrug } from '../../../src/plan/types.ts';
import { isCovered } from './coverage.ts';
import { readTier } from './tiers.ts';
import { type DrugChange, listNewRestrictions } from './wording.ts';

/**
 * Both lists have the same drugs, in the same order.
 *
 * @param mayBeOneFile whether neither year's files name a year. Finding no change then proves nothing.
 */
export const compareDrugs = (
  before: readonly QuotedDrug[],
  now: readonly QuotedDrug[],
  mayBeOneFile: boolean,
): DrugChange[] =>
  before.flatMap((previous, at) => {
    const next = now[at];
    if (next === undefined) return [];
    const change = findChange(previous, next);
    return { change: change === 'none' && mayBeOneFile ? 'unknown' : change, previous, next };
  });

function findChange(previous: QuotedDrug, next: QuotedDrug): DrugChange['change'] {
  if (previous.coverage === 'unknown' || next.coverage === 'unknown') return 'unknown';
  if (previous.coverage !== next.coverage)
    return previous.coverage === 'listed' || !isCovered(next) ? 'loses-coverage' : 'gains-coverage';
  if (!isCovered(next)) return 'none';
  if (previous.tier === undefined || next.tier === undefined) return 'unknown';
  if (!isSameTier(previous, next)) return 'other-tier';
  return listNewRestrictions(previous, next).length > 0 ? 'new-restriction' : 'none';
}

/** `SPECIALTY-DRUGS` and `FIVE-SPECIALTY` are the same tier. */
function isSameTier(previous: QuotedDrug, next: QuotedDrug): boolean {
  const [before, now] = [readTier(previous.tier ?? ''), readTier(next.tier ?? '')];
  if (before.words !== now.words) return false;
  return before.number === now.number || (next.service !== undefined && next.service === previous.service);
}

export type Drugs = readonly Pick<QuotedDrug, 'coverage'>[];

/** Whether no drug goes from covered to anything less, or from unknown to not covered. */
export const keepsDrugs = (held: Drugs, other: Drugs): boolean =>
  other.every((drug, at) => {
    const before = held[at] ?? drug;
    return isCovered(drug) || drug.coverage === before.coverage || before.coverage === 'not-listed';
  });
