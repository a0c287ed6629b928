/** Passes a change of one variant on to another variant of the same plan, as far as the two must agree. */

import { toPrice } from '../../src/plan/care/cost-sharing.ts';
import { withCustomOf, withoutCustom } from '../../src/plan/custom.ts';
import { mergePlans, priceMembers } from '../../src/plan/document/merge.ts';
import { findKind } from '../../src/plan/kind.ts';
import type { Benefit, Plan } from '../../src/plan/types.ts';
import { sharedLabels } from './finding.ts';
import { standardVariants } from './variants.ts';

const sharedByAll = [...Object.keys(sharedLabels), 'planName', 'offeredTo', 'premiums'];
const sharedByStandard = [...sharedByAll, 'planCostShares', 'benefits', 'linkedPlanServices'];

const isStandard = (plan: Plan): boolean => standardVariants.some((each) => each === findKind(plan).variant);

/** Returns the sibling with the change. It keeps each value in which it already differs from `from`. */
export function shareChange(from: Plan, to: Plan, sibling: Plan): Plan {
  // Custom fields belong to one variant. They are not passed on, and do not keep a benefit from being removed.
  return withCustomOf(sibling, shareTerms(withoutCustom(from), withoutCustom(to), withoutCustom(sibling)));
}

function shareTerms(from: Plan, to: Plan, sibling: Plan): Plan {
  const shared = isStandard(to) && isStandard(sibling) ? sharedByStandard : sharedByAll;
  const own = Object.entries(sibling).filter(([name]) => !shared.includes(name));
  const asSibling = (plan: Plan): Plan => {
    const values = Object.entries(plan).filter(([name]) => shared.includes(name));
    // The ID of an object starts with that of its variant.
    const rename = (name: string, value: unknown) =>
      name === 'objectId' && `${value}`.startsWith(`${plan.objectId}:`)
        ? sibling.objectId + `${value}`.slice(plan.objectId.length)
        : value;
    return JSON.parse(JSON.stringify(Object.fromEntries([...own, ...values])), rename);
  };
  return mergeIgnoringWording(asSibling(from), asSibling(to), sibling).plan;
}

export function mergeIgnoringWording(base: Plan, mine: Plan, theirs: Plan): ReturnType<typeof mergePlans> {
  const benefits = theirs.benefits?.map((benefit) => rewordPrice(benefit, base, mine));
  return mergePlans(base, mine, { ...theirs, ...(benefits && { benefits }) });
}

/** A price that is about to change takes the wording of `from`, so that `$80.00` and `80` are no conflict. */
function rewordPrice(benefit: Benefit, from: Plan, to: Plan): Benefit {
  const [was, is] = [from, to].map(({ benefits }) =>
    benefits?.find(({ objectId }) => objectId === benefit.objectId),
  );
  if (
    was === undefined ||
    is === undefined ||
    toPrice(was) === toPrice(is) ||
    toPrice(was) !== toPrice(benefit)
  )
    return benefit;
  const isPrice = ([name]: [string, unknown]) => priceMembers.includes(name);
  const entries = [
    ...Object.entries(benefit).filter((each) => !isPrice(each)),
    ...Object.entries(was).filter(isPrice),
  ];
  // Both are benefits.
  return Object.fromEntries(entries) as Benefit;
}
