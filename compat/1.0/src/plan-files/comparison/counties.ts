export * from '../../../../../src/insurance/plan-files/comparison/counties.ts';
export { findCheck } from '../../../../../src/insurance/plan-files/comparison/evidence.ts';
