import { untilNext } from '../../lib/delay.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { keepLease, releaseLease } from '../../lib/with-lease.ts';
import type { Store } from '../../store/connection.ts';
import { takeLease } from '../../store/indexing/changes.ts';

/** A process that may hold a lease. */
export interface Holder {
  readonly store: Store;
  /** Names this process. */
  readonly name: string;
  /** How long the lease lasts after its last renewal. */
  readonly leaseMs: number;
  readonly logger: Logger;
}

/**
 * Calls `round` every `everyMs` while this process holds the lease. Logs errors and continues. Runs until `signal` is
 * aborted, then releases the lease.
 */
export async function runUnderLease(
  { store, name, leaseMs, logger }: Holder,
  { lease, everyMs }: { readonly lease: string; readonly everyMs: number },
  signal: AbortSignal,
  round: () => Promise<void>,
): Promise<void> {
  const take = (ms: number) => failpoint('drift.lease', () => takeLease(store, lease, name, ms));
  const held = { take, leaseMs };
  while (!signal.aborted) {
    await untilNext(everyMs, signal);
    if (signal.aborted) break;
    try {
      await keepLease(held, signal, round);
    } catch (error) {
      logger.warn({ lease, reason: toReason(error) }, 'round failed, retrying');
    }
  }
  await releaseLease(held);
}
