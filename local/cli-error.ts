import { ExplainedError } from '../src/lib/explained-error.ts';
import { isProduction, program } from './program.ts';

/** Commands print its message without a stack. */
export { ExplainedError as CliError };

/** Handles a rejection of `fetch`. */
export function throwUnreachable(what: string, cause: unknown): never {
  const remedy = isProduction
    ? 'Check that it is running and that its address in the settings is correct.'
    : `Check it with ${program} status, or start it with ${program} up.`;
  throw new ExplainedError(`${what} is not responding. ${remedy}`, { cause });
}
