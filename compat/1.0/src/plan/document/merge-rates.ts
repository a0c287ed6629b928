export type { RatedPlan } from '../../../../../src/insurance/rules/document/match-rates.ts';
export * from '../../../../../src/insurance/rules/document/merge-rates.ts';
export { nameRates } from '../../../../../src/insurance/rules/document/rate-periods.ts';
