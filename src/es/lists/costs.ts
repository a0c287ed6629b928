/**
 * The costs of a plan for a household: the monthly premium, and yearly totals with little or much care. The index
 * cannot sort by these.
 */
export const costs = ['premium', 'yearWithoutCare', 'yearWithDiabetes', 'yearAtMost'] as const;
export type Cost = (typeof costs)[number];
