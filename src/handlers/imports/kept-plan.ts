/** Compares a line with a stored plan that the import keeps. */
import { canonical } from '../../lib/json/canonical.ts';
import { toCompared } from '../../plan/guessed-copay.ts';
import type { WriteTerms } from '../complete-plan.ts';

/**
 * Whether a line has the values of the stored plan. What writing the line would only clean up is no difference: a
 * guessed copay that the line lacks, and a price's text that every write drops.
 *
 * @param line the plan of the line, as it would be stored
 */
export function agreesWithStored(line: string, stored: string, { tidy }: Pick<WriteTerms, 'tidy'>): boolean {
  return line === stored || line === canonical(tidy(toCompared(JSON.parse(stored), JSON.parse(line))));
}
