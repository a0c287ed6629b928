import type { PublicationOptions } from 'rascal';
import { failpoint } from '../../lib/failpoint.ts';
import type { ProjectionMeter } from '../../metrics/projection.ts';
import type { Store } from '../../store/connection.ts';
import { requestRepairs } from '../../store/indexing/repair.ts';
import type { Delivery } from '../batch-buffer.ts';
import type { Announcement } from '../generated/messages.ts';
import { digest, type MessageData } from './announcements.ts';
import type { Broker } from './broker.ts';
import { ownHeaders, type RetryInfo, readRetryInfo, retryInfoHeader } from './retry-info.ts';
import { deadQueue, retryQueue } from './topology.ts';

/*
 * A change that was rejected for its content is forwarded in a message of its own, so that the other changes of its
 * message can be acknowledged. Each attempt uses the next retry queue, which returns the message after its delay; after
 * the last one the message becomes a dead letter. A header has the number of attempts, the times of the first and the
 * last, and the reason. The change is acknowledged when the broker has confirmed the new message. On SIGKILL in between
 * there are two messages, which consumers and the store of dead letters tolerate.
 *
 * Rascal's recovery strategies `forward` and `republish` do not fit: they forward only a whole message, not one change
 * of a batch. If the publish fails, they reject the message without requeueing it, so that it becomes a dead letter at
 * once, without reason and retries.
 */
const retryDelayMs = 1_000;
/** The reason goes into a header, and all headers of a message must fit into one AMQP frame. */
const maxReasonBytes = 2_000;

/** A message to forward and then acknowledge. */
interface Held extends Pick<Delivery, 'ack' | 'lost'> {
  readonly message: MessageData;
}

/** Forwards a rejected change to the next retry queue, or to the dead letters after the last one. */
export function retryLater(
  { broker, projecting }: { readonly broker: Broker; readonly projecting: ProjectionMeter },
  held: Held,
  reason: string,
): Promise<void> {
  const retryInfo = nextAttempt(held.message, reason);
  const delayMs = broker.retryDelaysMs[retryInfo.attempts - 1];
  projecting.recordRejection(delayMs === undefined ? 'dead' : 'retry');
  const next = delayMs === undefined ? deadQueue : retryQueue(delayMs);
  return forward(broker, next, held, retryInfo);
}

/** Forwards a message to the dead letters without further attempts, which would fail in the same way. */
export function deadLetter(broker: Broker, held: Held, reason: string): Promise<void> {
  return forward(broker, deadQueue, held, nextAttempt(held.message, reason));
}

/**
 * Gives up on a message, and acknowledges it. First requests a repair of its plans, so that consumers get them directly
 * from Redis, without a message.
 */
export function leaveToClaims(
  store: Store,
  held: Pick<Held, 'ack' | 'lost'>,
  changes: readonly Announcement[],
): Promise<void> {
  const plans = changes.flatMap(({ plan }) => plan ?? []);
  return untilSent(held, async () => {
    await failpoint('consumer.giveUp', () => requestRepairs(store, plans));
    held.ack();
  });
}

function forward(broker: Broker, publication: string, held: Held, retryInfo: RetryInfo): Promise<void> {
  const { content, properties } = held.message;
  const { contentType, messageId = digest(content), headers } = properties;
  const options: PublicationOptions = {
    ...(contentType !== undefined && { contentType }),
    messageId,
    headers: { ...ownHeaders(headers), [retryInfoHeader]: { ...retryInfo } },
  };
  return untilSent(held, async () => {
    await failpoint('retry.forward', () => broker.publish(publication, content, options));
    await failpoint('retry.acknowledge', async () => held.ack());
  });
}

/** Retries `send` until it succeeds, or the broker has taken the message back. */
async function untilSent({ lost }: Pick<Held, 'lost'>, send: () => Promise<void>): Promise<void> {
  while (!lost()) {
    try {
      return await send();
    } catch {
      // Broker outages are reported elsewhere.
      await Bun.sleep(retryDelayMs);
    }
  }
}

function nextAttempt(message: MessageData, reason: string): RetryInfo {
  const nowMs = Date.now();
  const before = readRetryInfo(message.properties.headers);
  return {
    attempts: (before?.attempts ?? 0) + 1,
    firstMs: before?.firstMs ?? nowMs,
    lastMs: nowMs,
    reason: truncate(reason),
  };
}

function truncate(reason: string): string {
  const bytes = Buffer.from(reason);
  if (bytes.length <= maxReasonBytes) return reason;
  // A character that is cut in the middle becomes U+FFFD.
  return `${bytes.subarray(0, maxReasonBytes).toString()} …`;
}
