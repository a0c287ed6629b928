export * from '../../../../cli/import/read-plans.ts';
export { PlanFile } from '../../../../src/client/files/plan-file.ts';
