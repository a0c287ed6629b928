/** All the checks that come before a change: those of `checkPlan`, and those that only an editor needs. */
import { groupBy } from '../../src/lib/group-by.ts';
import type { Plan } from '../../src/plan/types.ts';
import { locateFindings } from './check-plan.ts';
import { findContradictions, findDisagreements } from './contradictions.ts';
import { type Doubt, type EditFinding, mergeFindings } from './finding.ts';
import { findGaps } from './gaps.ts';
import { findLargeChanges } from './large-changes.ts';
import { listSides, type PlanChange } from './plan-change.ts';
import { toPlanKey } from './variants.ts';

/**
 * Returns the findings of any number of plans as they would be, plan by plan. Deleted variants have none.
 *
 * @param changes with a plan's unchanged variants, too, or they are not compared
 */
export function checkChanges(changes: readonly PlanChange[]): EditFinding[] {
  const plans = groupBy(changes, (change) => listSides(change).map(toPlanKey).at(-1));
  return [...plans.values()].flatMap(checkVariants);
}

/** Like `checkChanges`, without the findings that the stored plans already have. */
export function listNewFindings(changes: readonly PlanChange[]): EditFinding[] {
  const toKeys = ({ objectIds, text }: EditFinding) => objectIds.map((objectId) => `${objectId} ${text}`);
  const known = new Set(
    checkChanges(changes.map(({ before }) => ({ before, after: before }))).flatMap(toKeys),
  );
  return checkChanges(changes).filter((finding) => toKeys(finding).some((key) => !known.has(key)));
}

function checkVariants(changes: readonly PlanChange[]): EditFinding[] {
  const variants = changes.flatMap(({ after }) => after ?? []);
  return mergeFindings<EditFinding>([
    ...locateFindings(variants),
    ...variants.flatMap((plan) => about([plan], 'contradiction', findContradictions(plan))),
    ...about(variants, 'contradiction', findDisagreements(variants)),
    ...changes.flatMap(({ before, after }) =>
      before && after && before !== after
        ? about([after], 'large-change', findLargeChanges(before, after))
        : [],
    ),
    ...variants.flatMap((plan) => about([plan], 'incomplete', findGaps(plan))),
  ]);
}

const about = (plans: readonly Plan[], code: EditFinding['code'], doubts: Iterable<Doubt>): EditFinding[] =>
  Array.from(doubts, (doubt) => ({
    ...doubt,
    code,
    severity: 'unusual',
    objectIds: plans.map(({ objectId }) => objectId),
  }));
