/** Normalizes a column name: `Plan Year`, `plan_year` and `PLAN-YEAR` are `planyear`. */
export const squash = (name: string): string => name.toLowerCase().replaceAll(/[^a-z0-9]/g, '');
