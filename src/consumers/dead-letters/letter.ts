import type { GetMessage } from 'amqplib';
import type { Names } from '../../names.ts';
import type { DeadLetterSummary, LetterQueue, StoredMessage } from '../../store/dead-letters.ts';
import type { Announcement } from '../generated/messages.ts';
import { digest, type MessageData, readAnnouncements, toSingleMessage } from '../queues/announcements.ts';
import { type RetryInfo, readRetryInfo } from '../queues/retry-info.ts';
import { deliveryLimit } from '../queues/topology.ts';

/** A dead letter as it is stored. */
export interface Letter {
  readonly summary: DeadLetterSummary;
  readonly message: StoredMessage;
}

/**
 * Converts a message to dead letters: one for each change of a batch, so that each can be redriven or dropped
 * separately, or one if the message is unreadable.
 */
export function toLetters(
  names: Names,
  queue: LetterQueue,
  { content, properties }: Pick<GetMessage, 'content' | 'properties'>,
  nowMs: number,
): Letter[] {
  const { messageId, contentType, headers = {} } = properties;
  const message: MessageData = { content, properties: { messageId, contentType, headers } };
  const changes = readChanges(content);
  const letters = changes.map((change, index) =>
    toLetter(names, queue, toSingleMessage(message, changes, index), change, nowMs),
  );
  return letters.length > 0 ? letters : [toLetter(names, queue, message, undefined, nowMs)];
}

function toLetter(
  names: Names,
  queue: LetterQueue,
  { content, properties }: MessageData,
  change: Announcement | undefined,
  nowMs: number,
): Letter {
  const { messageId, contentType, headers = {} } = properties;
  const text = decode(content);
  const { attempts, firstMs, lastMs, reason } = readRetryHistory(names, queue, headers, nowMs);
  return {
    summary: {
      id: digest(`${queue}\n${messageId ?? digest(content)}`).slice(0, 32),
      queue,
      reason,
      attempts,
      firstMs,
      lastMs,
      storedMs: nowMs,
      ...(change !== undefined && readIds(change)),
    },
    message: {
      ...(messageId !== undefined && { messageId }),
      ...(contentType !== undefined && { contentType }),
      headers: toJson(headers),
      ...(text === undefined
        ? { encoding: 'base64', content: content.toString('base64') }
        : { encoding: 'utf-8', content: text }),
    },
  };
}

/** Returns the retry information that consumers have recorded in the headers, updated with the broker's. */
function readRetryHistory(
  names: Names,
  queue: LetterQueue,
  headers: Readonly<Record<string, unknown>>,
  nowMs: number,
): RetryInfo {
  const noted = readRetryInfo(headers);
  const death = findDeath(names, queue, headers['x-death']);
  // Consumers forward messages without the broker's headers, so an `x-death` entry is newer than `noted`.
  if (death === undefined && noted !== undefined) return noted;
  const lastMs = death?.atMs ?? nowMs;
  const newAttempts = death?.reason === 'delivery_limit' ? deliveryLimit + 1 : 1;
  return {
    attempts: (noted?.attempts ?? 0) + newAttempts,
    firstMs: noted?.firstMs ?? lastMs,
    lastMs,
    reason: reasons[death?.reason ?? ''] ?? 'Moved to the dead letters by hand.',
  };
}

/** Reason in the header `x-death` → why the broker has dead-lettered the message. */
const reasons: Readonly<Record<string, string>> = {
  delivery_limit: `Delivered ${deliveryLimit + 1} times without an acknowledgment. The message may be crashing its consumer.`,
  rejected: 'Rejected by a consumer.',
  maxlen: 'The queue was full.',
  expired: 'The message expired in its queue.',
};

/**
 * Returns the `x-death` entry of a work queue. Retry queues add entries, too, but those only mean that a delay ended.
 */
function findDeath(
  names: Names,
  queue: LetterQueue,
  deaths: unknown,
): { readonly reason: string; readonly atMs?: number } | undefined {
  if (!Array.isArray(deaths)) return undefined;
  const queues = [queue, `${queue}.bulk`].map((name) => names.queue(name));
  for (const death of deaths) {
    if (typeof death !== 'object' || death === null || !queues.includes(death.queue)) continue;
    const seconds = death.time?.value;
    return { reason: String(death.reason), ...(Number.isSafeInteger(seconds) && { atMs: seconds * 1_000 }) };
  }
  return undefined;
}

/** Returns the changes in a message; none if it is unreadable. */
function readChanges(content: Buffer): readonly Announcement[] {
  try {
    const changes = readAnnouncements(JSON.parse(utf8.decode(content)));
    return typeof changes === 'string' ? [] : changes;
  } catch {
    return [];
  }
}

function readIds({ plan, revision }: Announcement): { readonly plan?: string; readonly revision?: string } {
  return { ...(plan !== undefined && { plan }), ...(revision !== '0' && { revision }) };
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function decode(content: Buffer): string | undefined {
  try {
    return utf8.decode(content);
  } catch {
    return undefined;
  }
}

/** Converts headers to JSON. Those with bytes become `{ base64 }`. */
function toJson(headers: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const text = JSON.stringify(headers, function (this: Record<string, unknown>, name, value) {
    const found = this[name];
    return Buffer.isBuffer(found) ? { base64: found.toString('base64') } : value;
  });
  return JSON.parse(text);
}
