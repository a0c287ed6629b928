import { ageBands } from '../../src/plan/rating/premium.ts';
import { ageCurve } from './age-curve.ts';

/** Deductible, out-of-pocket maximum and specialist's copay. */
const designs = {
  '00': [5000, 8600, 80],
  '01': [5000, 8600, 80],
  '02': [0, 0, 0],
  '03': [5000, 8600, 80],
  '04': [3000, 7000, 70],
  '05': [500, 3000, 40],
  '06': [0, 1500, 10],
};

export const byAge = (rate) =>
  Object.fromEntries(ageBands.map((age, band) => [age, Math.round((rate * ageCurve[band]) / 10) / 100]));

/** The seven variants of a legal silver plan of 2026. `edit` gets each of them with its variant. */
export function makeVariants(edit = (_plan, _variant) => {}, { number = 1, org = 'example.com' } = {}) {
  return Object.keys(designs)
    .sort()
    .map((variant) => {
      const [deductible, outOfPocketLimit, copay] = designs[variant];
      const objectId = `${org}:11111TX${String(number).padStart(7, '0')}-${variant}:2026`;
      const part = (name, objectType) => ({ _org: org, objectId: `${objectId}:${name}`, objectType });
      const plan = {
        _org: org,
        objectId,
        objectType: 'plan',
        planName: `Silver ${number}`,
        planType: 'HMO',
        creationDate: '2026-01-01',
        planYear: 2026,
        state: 'TX',
        metalLevel: 'Silver',
        planCostShares: {
          ...part('costs', 'membercostshare'),
          copay,
          deductible,
          familyDeductible: 2 * deductible,
          outOfPocketLimit,
          familyOutOfPocketLimit: 2 * outOfPocketLimit,
        },
        linkedPlanServices: [],
        benefits: [
          {
            ...part('specialist', 'benefit'),
            code: 'specialist',
            name: 'Specialist Visit',
            covered: true,
            copay,
            deductibleApplies: 'no',
          },
        ],
        premiums: [{ ratingArea: 1, counties: ['48201'], prices: byAge(400.1) }],
      };
      edit(plan, variant);
      return plan;
    });
}

/** Returns an `edit` for only these variants. */
export const inVariants = (variants, edit) => (plan, variant) => variants.includes(variant) && edit(plan);

export const setLimits = (limits) => (plan) => Object.assign(plan.planCostShares, limits);
