export * from '../../../../../src/insurance/plan-files/comparison/market-change.ts';
export type { PlanMove } from '../../../../../src/insurance/plan-files/comparison/plan-moves.ts';
