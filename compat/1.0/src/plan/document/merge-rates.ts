export type { RatedPlan } from '../../../../../insurance/rules/document/match-rates.ts';
export * from '../../../../../insurance/rules/document/merge-rates.ts';
export { nameRates } from '../../../../../insurance/rules/document/rate-periods.ts';
