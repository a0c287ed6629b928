export type { Day } from '../../../../../src/insurance/rules/enrollment/days.ts';
export * from '../../../../../src/insurance/rules/enrollment/periods.ts';
