export * from '../../../../../insurance/handlers/writes/patch-rates.ts';
export { UnclearRates } from '../../../../../src/handlers/patch/partial-plan.ts';
