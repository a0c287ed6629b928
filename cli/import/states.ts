import { ExplainedError } from '../../src/lib/explained-error.ts';
import { toState } from '../../src/plan/states.ts';

/** Reads the option `--state`: postal codes or names, separated by commas. Returns undefined for all states. */
export function readStates(option: string | undefined): ReadonlySet<string> | undefined {
  if (option === undefined) return undefined;
  const states = option.split(',').map((text) => {
    const state = toState(text);
    if (state === undefined)
      throw new ExplainedError(`There is no state "${text}". Give its code or name, such as TX or Texas.`);
    return state;
  });
  return new Set(states);
}
