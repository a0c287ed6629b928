export type { Day } from '../../../../../insurance/rules/enrollment/days.ts';
export * from '../../../../../insurance/rules/enrollment/periods.ts';
