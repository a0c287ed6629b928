import type { components } from '../../src/routes/generated/types.ts';
import { seconds } from '../../src/terminal/print.ts';

export type Timeline = components['schemas']['Timeline'];

/** The way that a write took to the search index. */
export interface WriteRoute {
  readonly isQueue: boolean;
  readonly text: string;
}

/** Half of the default `SWEEP_AFTER_MS`, after which consumers take a write from Redis without its message. */
const maxQueuedMs = 4_000;

/** @param timeline of a write that is searchable */
export function findWriteRoute({ committed, relayed, delivered }: Timeline): WriteRoute {
  if (committed === undefined || delivered === undefined) {
    const text =
      'the API gave no timeline for the write, so it is unknown whether the queue works. Check GET /v1/pipeline.';
    return { isQueue: false, text };
  }
  const waitedMs = Date.parse(delivered) - Date.parse(committed);
  if (relayed === undefined) {
    const text =
      'the write did not go through the queue. No relay announced it, so a search consumer took it from Redis after ' +
      `${seconds(waitedMs)}. Check the relay and RabbitMQ.`;
    return { isQueue: false, text };
  }
  if (waitedMs > maxQueuedMs) {
    const text =
      'the write may not have gone through the queue. A relay announced it, but a search consumer got it only after ' +
      `${seconds(waitedMs)}. Check for a backlog, and that the search consumers can reach RabbitMQ.`;
    return { isQueue: false, text };
  }
  return { isQueue: true, text: 'the write went through the queue: Redis, relay, RabbitMQ, search consumer' };
}
