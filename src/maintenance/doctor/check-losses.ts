import type { Engines } from '../../engines.ts';
import { describeLostPlans, lossRemedy } from '../../lib/loss-warning.ts';
import { readStoreId } from '../../store/identity.ts';
import { readLossCheck } from '../../store/lost-writes.ts';
import { readBounds } from '../losses/survey.ts';
import { countLostPlans } from '../losses/watch.ts';
import type { Finding } from './finding.ts';

const checkMs = 30_000;

/** Looks for itself, because no history consumer may have run since the loss. Throws if Redis fails. */
export async function checkLosses(engines: Engines): Promise<Finding[]> {
  if ((await readStoreId(engines.store)) === undefined) return [];
  let plans: number;
  try {
    plans = await countLostPlans(engines, await readBounds(engines), AbortSignal.timeout(checkMs));
  } catch {
    // The history is very long, or Elasticsearch fails, which another check reports. The last result still holds.
    ({ plans } = await readLossCheck(engines.store));
  }
  return plans === 0 ? [] : [{ part: 'redis', problem: describeLostPlans(plans), fix: lossRemedy }];
}
