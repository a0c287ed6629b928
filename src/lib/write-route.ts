/** When a write reached these stages, as `getIndexing` reports it. */
export interface Timeline {
  readonly committed?: string;
  readonly relayed?: string;
  readonly delivered?: string;
}

/** The way that a write took to the search index. */
export interface WriteRoute {
  readonly isQueue: boolean;
  readonly text: string;
}

/**
 * The longest delay between commit and delivery for which a write is assumed to have gone through RabbitMQ. If no
 * message arrives within `SWEEP_AFTER_MS`, a consumer takes the write directly from Redis, so a late delivery does not
 * prove that the queue works. This limit is half of that setting's default.
 */
const maxQueuedMs = 4_000;

/** @param timeline the timeline of a write that has become searchable */
export function findWriteRoute({ committed, relayed, delivered }: Timeline): WriteRoute {
  if (committed === undefined || delivered === undefined) {
    const text =
      'the API gave no timeline for the write, so it is unknown whether the queue works. Check GET /v1/pipeline.';
    return { isQueue: false, text };
  }
  const waitedMs = Date.parse(delivered) - Date.parse(committed);
  const waited = `${(waitedMs / 1_000).toFixed(1)} s`;
  if (relayed === undefined) {
    const text =
      'the write did not go through the queue. No relay announced it, so a search consumer took it from Redis after ' +
      `${waited}. Check the relay and RabbitMQ.`;
    return { isQueue: false, text };
  }
  if (waitedMs > maxQueuedMs) {
    const text =
      'the write may not have gone through the queue. A relay announced it, but a search consumer got it only after ' +
      `${waited}. Check for a backlog, and that the search consumers can reach RabbitMQ.`;
    return { isQueue: false, text };
  }
  return { isQueue: true, text: 'the write went through the queue: Redis, relay, RabbitMQ, search consumer' };
}
