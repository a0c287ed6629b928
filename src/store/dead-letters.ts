import { inGroups } from '../lib/groups.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { call } from './library.ts';
import { namePlan } from './name-plans.ts';

/**
 * The index that a dead letter was meant for. Letters for the history do not come from RabbitMQ, except those that a
 * store of format 2 has left there.
 */
export const letterQueues = ['search', 'history'] as const;
export type LetterQueue = (typeof letterQueues)[number];

/** A message that failed every retry, and why. Times are in milliseconds since 1970. */
export interface DeadLetterSummary {
  /** Identifies the message in its queue. A redelivered message has the same ID. */
  readonly id: string;
  /** A `LetterQueue`. */
  readonly queue: string;
  readonly reason: string;
  /** Number of attempts, including all retries. */
  readonly attempts: number;
  readonly firstMs: number;
  readonly lastMs: number;
  readonly storedMs: number;
  /** The plan's key; absent if the message names no plan. */
  readonly plan?: string;
  /** Decimal digits; absent if the message names no revision. */
  readonly revision?: string;
}

/** The complete message. */
export interface StoredMessage {
  readonly messageId?: string;
  readonly contentType?: string;
  /** JSON values, with bytes as `{base64}`. */
  readonly headers: Readonly<Record<string, unknown>>;
  /** `utf-8` if the content is valid UTF-8. */
  readonly encoding: 'utf-8' | 'base64';
  readonly content: string;
}

/** A dead letter in the store. */
export interface StoredDeadLetter extends DeadLetterSummary {
  /** The plan's ID; absent if the message names no plan. */
  readonly plan?: string;
  /** The organization whose plan a redrive would index; absent if that plan has been deleted and forgotten. */
  readonly org?: string;
  /** A sequence number that orders letters by when they were stored. */
  readonly number: string;
  /** Always false, because a redriven letter is removed at once. It exists for `dead-letters list --json`. */
  readonly redriving: boolean;
}

/** Limits for all stored dead letters. */
export interface DeadLetterBounds {
  readonly deadLetters: number;
  readonly deadLetterBytes: number;
}

const redrivesAtOnce = 200;
const letterKey = ({ names }: Store, id: string) => names.key(`dead-letter:${id}`);

/** Stores a letter. Returns `kept` if it is already stored, and `full` if there is no room. */
export async function storeDeadLetter(
  store: Store,
  summary: DeadLetterSummary,
  message: StoredMessage,
  { deadLetters, deadLetterBytes }: DeadLetterBounds,
): Promise<'stored' | 'kept' | 'full'> {
  const { id, queue, plan = '', revision = '' } = summary;
  const texts = [JSON.stringify(summary), JSON.stringify(message)] as const;
  const args = [id, queue, plan, revision, ...texts, deadLetters, deadLetterBytes];
  // The Lua function returns one of the strings in this cast.
  return (await call(store, 'store_dead_letter', ...args)) as 'stored' | 'kept' | 'full';
}

/** Lists the letters whose `number` is above `after`, oldest first. Throws `Failure('unavailable')`. */
export async function listDeadLetters(
  store: Store,
  queue: string | undefined,
  after: string,
  limit: number,
): Promise<StoredDeadLetter[]> {
  // The Lua function returns two strings per letter.
  const answer = (await mapRedisErrors(
    call(store, 'list_dead_letters', queue ?? '', after, limit),
  )) as string[];
  return Promise.all(
    inGroups(answer, 2).map(([number = '', summary = '']) => toLetter(store, number, summary)),
  );
}

/** Reads a letter with its message. Throws `Failure('unavailable')`. */
export async function readDeadLetter(
  store: Store,
  id: string,
): Promise<(StoredDeadLetter & { readonly message: StoredMessage }) | undefined> {
  const [number, summary, message] = await mapRedisErrors(
    store.redis.hmget(letterKey(store, id), 'number', 'summary', 'message'),
  );
  if (!number || !summary || !message) return undefined;
  // The cast is safe, because Planbase itself stored this JSON.
  return { ...(await toLetter(store, number, summary)), message: JSON.parse(message) as StoredMessage };
}

/**
 * Redrives a letter: queues its plan or revision for indexing again, and removes the letter. Returns the letter;
 * `unreadable` if it names neither, so that it can only be dropped; undefined if there is none. Throws
 * `Failure('unavailable')`.
 */
export async function redriveDeadLetter(
  store: Store,
  id: string,
): Promise<StoredDeadLetter | 'unreadable' | undefined> {
  const letter = await readDeadLetter(store, id);
  if (letter === undefined) return undefined;
  return (await mapRedisErrors(call(store, 'redrive_dead_letter', id))) === 1 ? letter : 'unreadable';
}

/**
 * Redrives every readable letter, or those of a queue. Returns their number. Throws `Failure('unavailable')`.
 */
export async function redriveDeadLetters(store: Store, queue: string | undefined): Promise<number> {
  // Letters that are stored meanwhile are not redriven, since the index may reject the same plans again and again.
  const upTo = Number(await mapRedisErrors(store.redis.hget(store.names.state, 'number')));
  let redriven = 0;
  for (let after = '0'; ;) {
    const letters = await listDeadLetters(store, queue, after, redrivesAtOnce);
    const old = letters.filter(({ number }) => Number(number) <= upTo);
    const results = await mapRedisErrors(
      Promise.all(old.map(({ id }) => call(store, 'redrive_dead_letter', id))),
    );
    redriven += results.filter((result) => result === 1).length;
    const last = old.at(-1);
    if (last === undefined) return redriven;
    after = last.number;
  }
}

/** Removes a letter for good. Returns false if there is none. Throws `Failure('unavailable')`. */
export async function dropDeadLetter(store: Store, id: string): Promise<boolean> {
  return (await mapRedisErrors(call(store, 'drop_dead_letter', id))) === 1;
}

async function toLetter(store: Store, number: string, text: string): Promise<StoredDeadLetter> {
  // The cast is safe, because Planbase itself stored the summary.
  const summary = JSON.parse(text) as DeadLetterSummary;
  const name = summary.plan === undefined ? {} : await namePlan(store, summary.plan);
  return { ...summary, ...name, number, redriving: false };
}
