export * from '../../../../cli/import/read-plans.ts';
export { PlanFile } from '../../../../src/insurance/plan-files/json/plan-file.ts';
