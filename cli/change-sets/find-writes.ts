import { findChangeSet } from '../../files/change-sets/find.ts';
import type { Send, Written } from '../../files/change-sets/history.ts';
import { ProgressBar } from '../../src/commands/progress-bar.ts';
import { count } from '../../src/lib/count.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { program } from '../../src/lib/terminal/program.ts';

/** Returns the writes of the change set that the user has named, newest first. Throws if that is not exactly one. */
export async function findWrites(send: Send, changeSet: string, org: string | undefined): Promise<Written[]> {
  const bar = new ProgressBar();
  const { writes, orgs } = await findChangeSet(send, changeSet, org, (done) =>
    bar.at({ done, total: undefined, text: `Reading the history: ${count(done, 'write')}` }),
  ).finally(() => bar.end());
  if (orgs.length === 0)
    throw new ExplainedError(
      `There is no change set ${changeSet}. To list them, run ${program} change-sets.`,
    );
  if (orgs.length > 1)
    throw new ExplainedError(`${orgs.join(' and ')} each have such a change set. Choose one with --org.`);
  return writes;
}
