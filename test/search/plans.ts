import type { Random } from '../../workshop/chaos/random.ts';
import type { Plan } from '../support/plans.ts';

export const words = ['yearly', 'physical', 'well', 'baby', 'eye', 'exam', 'dental'];
export const planTypes = ['inNetwork', 'outOfNetwork', 'premium'];
export const dates = ['01-15-2017', '2017-01-15', '12-12-2017', '2018-02-28', '06-30-2019', '2020-02-29'];
export const amounts = [0, 10, 10.5, 23, 175, 2000];

/** Makes a plan with random content, whose ids begin with `prefix`. */
export function randomPlan(random: Random, org: string, prefix: string, ownWord: string): Plan {
  let ids = 0;
  const base = (objectType: string) => ({ _org: org, objectId: `${prefix}-${ids++}`, objectType });
  const share = () => ({
    deductible: random.pick(amounts),
    copay: random.pick(amounts),
    ...base('membercostshare'),
  });
  const name = () => {
    const chosen = Array.from({ length: random.integer(1, 3) }, () => random.pick(words));
    return (random.chance(0.2) ? [...chosen, ownWord] : chosen).join(' ');
  };
  return {
    ...base('plan'),
    planType: random.pick(planTypes),
    creationDate: random.pick(dates),
    attributes: { focus: random.pick([...words, ownWord]) },
    planCostShares: share(),
    linkedPlanServices: Array.from({ length: random.integer(0, 3) }, () => ({
      linkedService: { ...base('service'), name: name() },
      planserviceCostShares: share(),
      ...base('planservice'),
    })),
  } as unknown as Plan;
}
