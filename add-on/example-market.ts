/** Extension point: the fictional market that `up` and `examples` write, so that a new store gives quotes at once. */
import type { Target } from '../cli/examples.ts';
import type { Plan } from '../src/plan/types.ts';

export interface ExampleMarket {
  /** Returns its plans. A store that has only examples still counts as new. */
  list(target: Target): Plan[];
  write(target: Target, signal: AbortSignal): Promise<void>;
  /** Runs instead of `write` if the store has plans of its own, so that stored examples never pass for real plans. */
  markAsFictional(target: Target): Promise<void>;
  /** Returns rows for the table that `up` prints last: what to try, and how. */
  listNextSteps(apiUrl: string, isPublic: boolean): string[][];
}

export const exampleMarket: ExampleMarket | undefined = undefined;
