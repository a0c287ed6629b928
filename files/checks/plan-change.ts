import type { Plan } from '../../src/plan/types.ts';

/** One variant as it is stored, and as it would be. A side is undefined if the variant does not exist there. */
export interface PlanChange {
  readonly before: Plan | undefined;
  readonly after: Plan | undefined;
}

export const listSides = ({ before, after }: PlanChange): Plan[] =>
  [before, after].filter((plan) => plan !== undefined);
