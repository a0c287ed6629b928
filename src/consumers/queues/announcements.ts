import type { Message } from 'rascal';
import type { Announcement, AnnouncementBatch } from '../generated/messages.ts';
import { checkAnnouncement, checkAnnouncementBatch } from '../generated/validators.js';

/** Maximum number of changes in one message; the contract has the same limit. */
export const maxBatchChanges = 100;

/** Content and properties of a message. */
export type MessageData = Pick<Message, 'content' | 'properties'>;

/** Returns the content of a message with these changes, at least one. */
export function toMessageContent(announcements: readonly Announcement[]): Announcement | AnnouncementBatch {
  const [first] = announcements;
  if (first === undefined) throw new RangeError('a message announces at least one change');
  return announcements.length === 1 ? first : { changes: [...announcements] };
}

/** Returns the changes in a message, at least one; or a text that says why it is not an announcement. */
export function readAnnouncements(content: unknown): readonly Announcement[] | string {
  const isBatch = typeof content === 'object' && content !== null && 'changes' in content;
  const faults = isBatch ? checkAnnouncementBatch(content) : checkAnnouncement(content);
  if (faults.length > 0)
    return `not an announcement: ${faults.map(({ pointer, detail }) => `${pointer || 'it'} ${detail}`).join(', ')}`;
  // The validators have checked the type.
  return isBatch ? (content as AnnouncementBatch).changes : [content as Announcement];
}

/**
 * Extracts the change at `index` into a message of its own. The new message's id is deterministic, so that its dead
 * letter is stored only once, even after a redelivery.
 */
export function toSingleMessage(
  message: MessageData,
  changes: readonly Announcement[],
  index: number,
): MessageData {
  if (changes.length === 1) return message;
  const { messageId = digest(message.content) } = message.properties;
  return {
    content: Buffer.from(JSON.stringify(changes[index])),
    properties: { ...message.properties, messageId: digest(`${messageId}\n${index}`) },
  };
}

/** Returns a hash that identifies a message without an id by its content. */
export function digest(content: string | Buffer): string {
  return new Bun.CryptoHasher('sha256').update(content).digest('hex');
}
