import type { Engines } from '../../engines.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { noteRound, type Rebuild } from '../../store/indexing/rebuild.ts';
import { requestWrites } from '../../store/indexing/repair.ts';
import { compareBuckets } from '../audit/compare-buckets.ts';
import { repairDifferences } from '../audit/repair-differences.ts';

/**
 * Maximum number of audits that may find differences. Beyond it, more repairs would not help, and the rebuild fails.
 */
const maxRounds = 5;

/**
 * Compares a rebuild's new index with Redis, by the document count and checksum of each bucket (a group of plans, by
 * the hash of their IDs). Audits the buckets that differ or are changing, document by document. If too many plans await
 * indexing to compare checksums, it audits everything. Requests a repair of every plan that differs. Returns whether
 * there were no differences, or `never` after too many audits with differences.
 */
export async function isClean(
  { store, search, logger }: Engines & { readonly logger: Logger },
  { id, generation: index }: Rebuild,
  signal: AbortSignal,
): Promise<boolean | 'never'> {
  const repair = (plans: readonly string[]) => failpoint('rebuild.repair', () => requestWrites(store, plans));
  const found = await failpoint('rebuild.audit', async () => {
    const sums = await compareBuckets({ store, search }, index);
    const buckets = sums && [...sums.differing, ...sums.changing];
    if (buckets?.length === 0) return undefined;
    return repairDifferences({ store, search }, { index, signal, ...(buckets && { buckets }) }, repair);
  });
  if (found === undefined) return true;
  logger.warn({ rebuild: id, ...found }, 'rebuild audit found a difference');
  return (await failpoint('rebuild.round', () => noteRound(store, id))) > maxRounds ? 'never' : false;
}
