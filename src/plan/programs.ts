import { isAtMost, type Means } from './contribution.ts';
import { childLimits, findAdultLimit, stateProgramLimits } from './law.ts';
import type { Program } from './types.ts';

export const medicareAge = 65;
/** CHIP and pediatric dental benefits end at this age. */
export const pediatricAgeLimit = 19;

/** Guesses from age and income alone which public program covers a person, who then gets no tax credit. */
export function guessProgram(age: number, state: string, means: Means): Program {
  if (age >= medicareAge) return 'medicare';
  if (age < pediatricAgeLimit && isAtMost(means, childLimits[state])) return 'medicaid-or-chip';
  if (isAtMost(means, findAdultLimit(state))) return 'medicaid';
  return isAtMost(means, stateProgramLimits[state]) ? 'state-program' : 'none';
}
