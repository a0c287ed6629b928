export * from '../../../../../insurance/plan-files/comparison/market-change.ts';
export type { PlanMove } from '../../../../../insurance/plan-files/comparison/plan-moves.ts';
