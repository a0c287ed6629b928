export * from '../../../../../insurance/plan-files/comparison/counties.ts';
export { findCheck } from '../../../../../insurance/plan-files/comparison/evidence.ts';
