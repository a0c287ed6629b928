import { explainCertificate } from '../packages/planbase-client/causes.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { isProduction, program } from '../src/lib/terminal/program.ts';

/** Handles a rejection of `fetch`. */
export function throwUnreachable(what: string, cause: unknown): never {
  const remedy = isProduction
    ? 'Check that it is running and that its address in the settings is correct.'
    : `Check it with ${program} status, or start it with ${program} up.`;
  const message = explainCertificate(what, cause) ?? `${what} is not responding. ${remedy}`;
  throw new ExplainedError(message, { cause });
}
