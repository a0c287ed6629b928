/** Finds what is against the law or unusual in a plan. Findings warn and never block, because the law moves. */
import type { Plan } from '../../src/plan/types.ts';
import { checkAmounts } from './check-amounts.ts';
import { checkLimits } from './check-limits.ts';
import { checkRates } from './check-rates.ts';
import { compareVariants } from './compare-variants.ts';
import { type Finding, type LocatedFinding, mergeFindings } from './finding.ts';
import { type Subject, toSubject } from './subject.ts';

export type { Finding } from './finding.ts';

const metals = new Set(['catastrophic', 'bronze', 'silver', 'gold', 'platinum']);

/**
 * Returns each finding once, with all the variants that have it, and the illegal ones first. Dental plans have none.
 *
 * @param variants of one plan in one year, in any order. Missing ones are not compared.
 */
export function checkPlan(variants: readonly Plan[]): Finding[] {
  return locateFindings(variants).map(({ rate, validFrom, ...finding }) => finding);
}

export function locateFindings(variants: readonly Plan[]): LocatedFinding[] {
  const subjects = variants
    .map(toSubject)
    .filter(({ kind }) => !kind.isDental)
    .toSorted((a, b) => Number(a.kind.variant ?? 1) - Number(b.kind.variant ?? 1));
  const findings = mergeFindings([
    ...subjects.flatMap(checkVariant),
    ...compareVariants(subjects),
    ...checkRates(subjects),
  ]);
  // Without a metal level, it may be a kind of plan that the Affordable Care Act does not reach.
  const isRegulated = subjects.some(({ kind }) => metals.has(kind.metal ?? ''));
  return findings
    .map((finding): LocatedFinding => (isRegulated ? finding : { ...finding, severity: 'unusual' }))
    .toSorted((a, b) => Number(a.severity === 'unusual') - Number(b.severity === 'unusual'));
}

const checkVariant = (subject: Subject): Finding[] =>
  [...checkLimits(subject), ...checkAmounts(subject)].map((fault) => ({
    ...fault,
    objectIds: [subject.plan.objectId],
  }));
