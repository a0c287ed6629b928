import { outdatedPlans } from '../../es/indexed-fields.ts';
import { scan } from '../../es/stored-documents.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { filterPendingRepairs, requestRepairs } from '../../store/indexing/repair.ts';
import { type IndexDeps, isPlanId } from './external-writes.ts';

/**
 * Requests a repair of each plan that an earlier version has written to this version's index, which happens during
 * that version's rebuild. Such a plan has the right revision and checksum, but lacks the newer fields, so every search
 * that needs them is refused.
 */
export async function repairOutdatedPlans(
  { store, search, logger }: IndexDeps,
  index: string,
  signal: AbortSignal,
): Promise<void> {
  let repairs = 0;
  await failpoint('antiEntropy.outdated', async () => {
    for await (const { documents } of scan(search, index, outdatedPlans, ['planId'])) {
      signal.throwIfAborted();
      const plans = documents.map(({ routing }) => routing).filter(isPlanId);
      // Skip plans whose repair is already requested, because a second request would make it start over.
      const pending = new Set(await filterPendingRepairs(store, plans));
      const unrequested = plans.filter((plan) => !pending.has(plan));
      repairs += await requestRepairs(store, unrequested);
    }
  });
  if (repairs > 0) logger.warn({ index, repairs }, 'repairing plans that an earlier version indexed');
}
