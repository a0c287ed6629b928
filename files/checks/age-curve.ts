/** How rates may vary by age (45 CFR 147.102; CMS, Guidance Regarding Age Curves and State Reporting, December 16, 2016). */

import { type Dated, findInForce } from '../../src/plan/dated.ts';
import type { PlanKind } from '../../src/plan/kind.ts';
import type { Plan } from '../../src/plan/types.ts';

/** The federal default age curve for `ageBands`, in thousandths of a 21-year-old's premium. */
export const ageCurve: readonly number[] = [
  765, 833, 859, 885, 913, 941, 970, 1000, 1000, 1000, 1000, 1004, 1024, 1048, 1087, 1119, 1135, 1159, 1183,
  1198, 1214, 1222, 1230, 1238, 1246, 1262, 1278, 1302, 1325, 1357, 1397, 1444, 1500, 1563, 1635, 1706, 1786,
  1865, 1952, 2040, 2135, 2230, 2333, 2437, 2548, 2603, 2714, 2810, 2873, 2952, 3000,
];

/**
 * States with their own curve or without age rating, and the territories, where the federal rule does not apply. Before
 * 2018, the federal curve had other factors for children.
 */
export const ownCurves: Dated<Readonly<Record<'allMarkets' | 'smallGroupOnly', readonly string[]>>> = {
  2018: { allMarkets: 'AL DC MA MN MS NY OR UT VT AS GU MP PR VI'.split(' '), smallGroupOnly: ['NJ'] },
};

export function followsFederalCurve({ state, planYear = 0 }: Plan, { market }: PlanKind): boolean {
  const own = findInForce(ownCurves, planYear);
  if (state === undefined || own === undefined || market === 'other') return false;
  return own.smallGroupOnly.includes(state) ? market === 'individual' : !own.allMarkets.includes(state);
}
