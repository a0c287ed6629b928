import type { Engines } from '../../engines.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { takeLease } from '../../store/indexing/changes.ts';

const flushEveryMs = 60_000;

/**
 * Flushes the index, unless a process has done so in the last minute. A failure is only logged.
 *
 * Elasticsearch cannot drop a replaced document before its next flush. Version 7.17 flushes a busy index only after
 * 512 MB of writes, and by then, the replaced documents nearly double the cost of refreshes and joins.
 */
export async function flushIfDue(
  { store, search, logger }: Engines & { readonly logger: Logger },
  index: string,
): Promise<void> {
  try {
    await failpoint('antiEntropy.flush', async () => {
      // Each call is a new holder, so the lease is never renewed, and only its expiration allows the next flush.
      if (await takeLease(store, 'flush', crypto.randomUUID(), flushEveryMs))
        await search.indices.flush({ index, wait_if_ongoing: false });
    });
  } catch (error) {
    logger.warn({ index, reason: toReason(error) }, 'flush failed');
  }
}
