import { makePlan } from '../market.fixture.ts';

const deductibles = { '01': 3500, '02': 0, '03': 3500, '04': 2800, '05': 600, '06': 50 };
const withVariants = (name, prices, variants, more = {}) =>
  variants.map((variant) =>
    makePlan(name, prices, {
      variant,
      attributes: { variant, hiosPlanId: `${name}-${variant}` },
      hasChildDental: true,
      planCostShares: { deductible: deductibles[variant], outOfPocketLimit: 9000 },
      ...more,
    }),
  );
const all = Object.keys(deductibles);

/** Two silver plans, of which the second is the benchmark, and a bronze plan, each in all its variants. */
export const plans = [
  ...withVariants('first', { 0: 250, 21: 330, 40: 650, 55: 1100 }, all),
  ...withVariants('second', { 0: 260, 21: 345, 40: 665, 55: 1161 }, all),
  ...withVariants('bronze', { 0: 150, 21: 200, 40: 400, 55: 600 }, ['01', '02', '03'], {
    metalLevel: 'Bronze',
    ehbShare: 0.98,
    rates: { tobaccoPrices: { 21: 720 } },
  }),
];
