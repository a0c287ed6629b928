import type { Engines } from '../../engines.ts';
import { describeLostPlans, lossRemedy } from '../../lib/loss-warning.ts';
import { program } from '../../lib/terminal/program.ts';
import { readStoreId } from '../../store/identity.ts';
import { readLossCheck } from '../../store/lost-writes.ts';
import { readBounds } from '../losses/survey.ts';
import { countLostPlans } from '../losses/watch.ts';
import type { Finding, Note } from './finding.ts';

const checkMs = 30_000;

/**
 * Checks for confirmed writes that Redis has lost. It reads the history instead of trusting the stored result, because
 * no history consumer may have run since the loss. Throws if Redis fails.
 */
export async function checkLosses(engines: Engines): Promise<(Finding | Note)[]> {
  if ((await readStoreId(engines.store)) === undefined) return [];
  try {
    return toFindings(await countLostPlans(engines, await readBounds(engines), AbortSignal.timeout(checkMs)));
  } catch {
    // The history is very long, or Elasticsearch fails, which another check reports. So fall back on the stored result.
    // If that has no losses, it proves nothing, because a Redis that was rolled back also has an older result.
    const { plans } = await readLossCheck(engines.store);
    return plans > 0 ? toFindings(plans) : [notChecked];
  }
}

const toFindings = (plans: number): Finding[] =>
  plans === 0 ? [] : [{ part: 'redis', problem: describeLostPlans(plans), fix: lossRemedy }];

const notChecked: Note = {
  part: 'redis',
  note: `Lost writes were not checked, because the history could not be read in time. To check, run ${program} recover.`,
};
