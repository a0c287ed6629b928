import type { Bounds } from './bounds.ts';
import type { Rules } from './rules.ts';
import type { State } from './state.ts';

/** The size of the world to explore, and the enabled rules. */
export interface Model {
  readonly bounds: Bounds;
  readonly rules: Rules;
}

/** What a step is about: a consumer, a plan, a change …, each numbered from 0. Unused places are 0. */
export type Choice = readonly [number, number, number, number];

/** An atomic step of the protocol. */
export interface Action {
  /** The step's name in src/store/PROTOCOL.md and in the failpoints of the code. */
  readonly name: string;
  /** Whether the step exists with these bounds. Default: always. */
  readonly when?: (bounds: Bounds) => boolean;
  /** Returns the number of values for each place of a choice. Default: there is nothing to choose. */
  readonly choices?: (bounds: Bounds) => readonly number[];
  /** Takes the step and returns true. If the step is not possible now, returns false and does not change the state. */
  apply(state: State, choice: Choice, model: Model): boolean;
  /** Describes the step in one line, given the states before and after it. */
  describe(before: State, after: State, choice: Choice, model: Model): string;
}

/** A step with one of its choices. */
export interface Move {
  readonly action: Action;
  readonly choice: Choice;
}

export function listMoves(actions: readonly Action[], bounds: Bounds): readonly Move[] {
  return actions.flatMap((action) => {
    if (action.when?.(bounds) === false) return [];
    const [a = 1, b = 1, c = 1, d = 1] = action.choices?.(bounds) ?? [];
    return Array.from({ length: a * b * c * d }, (_, i) => {
      const rest = Math.floor(i / a / b);
      return { action, choice: [i % a, Math.floor(i / a) % b, rest % c, Math.floor(rest / c)] as const };
    });
  });
}
