/** Few plans and values, so that equal bodies recur. */
import type { Random } from './random.ts';

/** CMS files never have these, so a plan shows whether it has an edit. */
export const editedDeductibles = [700, 750];
export const ownNames = ['own-a', 'own-b', 'own-c'];

/** All organizations give these plans the same IDs. Those from CMS files have the organization in theirs. */
export function makeOwnPlan(org: string, name: string, random: Random) {
  const node = (ending, objectType) => ({ objectId: `${name}${ending}`, objectType, _org: org });
  return {
    ...node('', 'plan'),
    planType: random.pick(['HMO', 'PPO']),
    creationDate: '2027-01-01',
    linkedPlanServices: [],
    planCostShares: {
      ...node('-costs', 'membercostshare'),
      deductible: random.pick(editedDeductibles),
      copay: 10,
    },
  };
}

export const isFiled = (id: string): boolean => id.endsWith(':2027');
export const isOnExchange = (id: string): boolean => id.endsWith('-01:2027');
export const withoutVariant = (id: string): string => id.replace(/-\d\d:2027$/, '');

/** Returns a plan with another deductible or, unless CMS has filed it, another type. */
export function editPlan(plan, random: Random) {
  if (!isFiled(plan.objectId) && random.oneIn(2))
    return { ...plan, planType: plan.planType === 'HMO' ? 'PPO' : 'HMO' };
  const deductible = random.pick(editedDeductibles.filter((each) => each !== plan.planCostShares.deductible));
  return { ...plan, planCostShares: { ...plan.planCostShares, deductible } };
}

/** At the age of 40. */
export const readPremium = (plan): number | undefined => plan?.premiums?.[0].prices[40];

export const describePlan = (plan): string =>
  plan === undefined ? 'none' : `${plan.planCostShares.deductible}/${readPremium(plan) ?? plan.planType}`;
