import type { Engines } from '../../engines.ts';
import { indexExists } from '../../es/stored-documents.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { LeaseWatch } from '../../store/indexing/lease-watch.ts';
import type { Rebuild } from '../../store/indexing/rebuild.ts';

/*
 * A rebuild is deserted if no search consumer of its version runs any more. Such a consumer takes the rebuild's lease
 * every second, and controllers of other versions never do. So each use of the lease is a sign of life.
 */

/** Twice the longest `SWEEP_EVERY_MS`, which is how long a living controller may take to notice a new rebuild. */
const minSilenceMs = 10_000;

/**
 * Returns a function that tells whether another version's rebuild is deserted. It counts its calls instead of reading
 * the clock, so that time in which the whole machine was paused does not count. An engine's failure restarts the count,
 * because that may be what holds up the other version.
 *
 * @param everyMs the interval at which the function is called
 */
export function watchForDesertion(
  { store, search, leaseMs }: Engines & { readonly leaseMs: number },
  everyMs: number,
): (rebuild: Rebuild) => Promise<boolean> {
  const lease = new LeaseWatch(store, 'rebuild');
  let silence: { readonly rebuildId: string; readonly ms: number } | undefined;
  return async ({ id, generation }) => {
    const before = silence;
    silence = undefined;
    const isSilent = await failpoint('rebuild.watch', async () => {
      // Only whether Elasticsearch answers matters here.
      await indexExists(search, generation);
      return lease.hasStayedFree();
    });
    silence = { rebuildId: id, ms: isSilent && before?.rebuildId === id ? before.ms + everyMs : 0 };
    return silence.ms >= Math.max(2 * leaseMs, minSilenceMs);
  };
}
