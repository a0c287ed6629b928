import { delay } from '../lib/delay.ts';
import { toReason } from '../lib/error-reason.ts';
import type { Store } from '../store/connection.ts';
import { noteHistoryConsumer } from '../store/indexing/pipeline.ts';

const reportEveryMs = 5_000;

/** Tells Redis every few seconds that a history consumer is running, so that its absence shows before the next write. */
export async function reportPresence(store: Store, signal: AbortSignal): Promise<void> {
  for (; !signal.aborted; await delay(reportEveryMs, signal)) {
    // The consumer's own loop reports an outage of Redis.
    await noteHistoryConsumer(store).catch((error) =>
      store.logger.debug({ reason: toReason(error) }, 'presence not reported'),
    );
  }
}
