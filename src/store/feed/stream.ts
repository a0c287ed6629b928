import type { Redis } from 'ioredis';
import type { Names } from '../../names.ts';
import { type Facts, parseFacts } from '../../revision-facts.ts';
import { call } from '../library.ts';
import { UnreadableEntryError } from './unreadable.ts';

/**
 * An entry of the Redis stream of changes, which records one committed write. ioredis returns it as the ID, then
 * alternating field names and values.
 */
export type RawEntry = [id: string, fields: string[]];

/** What a client says about its change, unverified. A stored change of any format may lack it. */
export interface StatedByClient {
  /** The person for whom the client makes the change. */
  readonly onBehalfOf?: string;
  readonly reason?: string;
  /** The ID that groups related writes. Store format 3 keeps it in this object, and not beside `actor`. */
  readonly changeSet?: string;
}

/**
 * The metadata of a change: the field `change` of its entry, as JSON. It is one field because every API process reads
 * all entries, and a field for each member would be most of that cost. A body up to 2 KiB is the field `body`; a longer
 * one is stored elsewhere (`long_body` in `functions/common.lua`), so that the cost of reading the stream hardly
 * depends on the size of the plans.
 */
interface ChangeMetadata {
  /** Revision of the entry before this one; `0` for the first of all. */
  readonly previous: string;
  readonly plan: string;
  readonly operation: 'create' | 'replace' | 'patch' | 'delete' | 'touch';
  /** The plan's organization; empty if a repair (`touch`) wrote a plan that Redis does not know. */
  readonly org: string;
  /** The subject of the token with which it was written. */
  readonly actor: string;
  readonly statedByClient?: StatedByClient | undefined;
  /** Redis' time of the commit, in milliseconds since 1970. */
  readonly at: string;
  /** W3C traceparent of the request that made it. */
  readonly trace: string;
  /** Whether a client is waiting for the change to become searchable. */
  readonly waits?: true;
  /** Bytes of the body in UTF-8; 0 if the plan was deleted. */
  readonly size: number;
}

/** A complete change: its metadata and its body. */
export interface StreamEntry
  extends Pick<ChangeMetadata, 'plan' | 'operation' | 'org' | 'actor' | 'statedByClient'> {
  readonly revision: number;
  /** Revision of the entry before this one; 0 for the first of all. */
  readonly previous: number;
  /** Redis' time of the commit, in milliseconds since 1970. */
  readonly atMs: number;
  /** The plan as a read returns it; undefined if it is deleted. */
  readonly body: string | undefined;
  /** Estimated size in memory, rather too high than too low. */
  readonly bytes: number;
}

/** The metadata of an entry, and its revision. */
export interface ChangeEntry extends ChangeMetadata {
  readonly revision: number;
  /** The body, if it is in the entry: empty for a deletion. */
  readonly inline: string | undefined;
  /** The revision's `Facts` (src/revision-facts.ts). They stay JSON, because most readers do not need them. */
  readonly facts?: string | undefined;
}

/**
 * Parses an entry of the stream.
 *
 * @throws {UnreadableEntryError} if it is not in the form that the commit function writes
 */
export function parseEntry([id, fields]: RawEntry): ChangeEntry {
  const revision = toRevision(id);
  const change = parseChange(findField(fields, 'change') ?? '', revision);
  return { ...change, revision, inline: findField(fields, 'body'), facts: findField(fields, 'facts') };
}

/** Entries, some of which may be unreadable. */
interface ParsedEntries {
  readonly readable: readonly ChangeEntry[];
  readonly unreadable: readonly UnreadableEntryError[];
}

/** Parses entries of the stream independently of each other. */
export function parseEach(entries: readonly RawEntry[]): ParsedEntries {
  const readable: ChangeEntry[] = [];
  const unreadable: UnreadableEntryError[] = [];
  for (const entry of entries) {
    const parsed = tryParse(entry);
    if (parsed instanceof UnreadableEntryError) unreadable.push(parsed);
    else readable.push(parsed);
  }
  return { readable, unreadable };
}

/** Parses the entries before the first unreadable one. */
export function parsePrefix(entries: readonly RawEntry[]): {
  readonly readable: readonly ChangeEntry[];
  readonly unreadable: UnreadableEntryError | undefined;
} {
  const readable: ChangeEntry[] = [];
  for (const entry of entries) {
    const parsed = tryParse(entry);
    if (parsed instanceof UnreadableEntryError) return { readable, unreadable: parsed };
    readable.push(parsed);
  }
  return { readable, unreadable: undefined };
}

function tryParse(entry: RawEntry): ChangeEntry | UnreadableEntryError {
  try {
    return parseEntry(entry);
  } catch (error) {
    if (error instanceof UnreadableEntryError) return error;
    throw error;
  }
}

/** Combines a change with its body, which is empty for a deletion. */
export function toStreamEntry(entry: Omit<ChangeEntry, 'inline'>, text: string): StreamEntry {
  const { revision, previous, plan, operation, org, actor, statedByClient, at } = entry;
  const body = text === '' ? undefined : text;
  return {
    revision,
    previous: Number(previous),
    plan,
    operation,
    org,
    actor,
    statedByClient,
    atMs: Number(at),
    body,
    bytes: countBytes({ plan, org, actor, statedByClient, body }),
  };
}

/** A change as the history stores it. The operation `touch` is a repair: the same body again. */
export interface Revision
  extends Facts,
    Pick<ChangeMetadata, 'plan' | 'operation' | 'org' | 'actor' | 'statedByClient' | 'trace'> {
  readonly revision: number;
  readonly previous: number;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The exact bytes that were stored; absent for a deletion. */
  readonly body?: string;
}

/** Combines a change with its body, which is empty for a deletion. */
export function makeRevision(
  change: ChangeMetadata & Pick<ChangeEntry, 'facts'>,
  revision: number | string,
  body: string,
): Revision {
  const { plan, operation, org, actor, statedByClient, trace, previous, at } = change;
  const numbers = { revision: Number(revision), previous: Number(previous), at: Number(at) };
  const optional = { ...parseFacts(change.facts), ...(body !== '' && { body }) };
  return { plan, operation, org, actor, statedByClient, trace, ...numbers, ...optional };
}

/**
 * Returns the bodies of these changes; those that are not in their entries are read in one command. A body is undefined
 * if the entry was trimmed meanwhile, and empty for a deletion.
 */
export async function readBodies(
  redis: Redis,
  names: Names,
  entries: readonly Pick<ChangeEntry, 'revision' | 'plan' | 'inline'>[],
): Promise<(string | undefined)[]> {
  const wanted = entries.filter(({ inline }) => inline === undefined);
  const args = wanted.flatMap(({ revision, plan }) => [revision, plan]);
  const found = args.length === 0 ? [] : await call({ redis, names }, 'bodies', ...args);
  // The Lua function returns each wanted body, or null if it was trimmed.
  const bodies = (found as (string | null)[]).values();
  return entries.map(({ inline }) => inline ?? bodies.next().value ?? undefined);
}

/** Returns the longest prefix of the entries whose bodies are at most `maxBytes`, at least one entry. */
export function withinBytes<Entry extends Pick<ChangeEntry, 'size'>>(
  entries: readonly Entry[],
  maxBytes: number,
): readonly Entry[] {
  let bytes = 0;
  const end = entries.findIndex(({ size }, index) => {
    bytes += size;
    return index > 0 && bytes > maxBytes;
  });
  return end === -1 ? entries : entries.slice(0, end);
}

/** Returns the revision in an entry's id, `<revision>-0`. */
export function toRevision(id: string): number {
  return Number(id.slice(0, id.indexOf('-')));
}

/**
 * Parses the metadata of a change.
 *
 * @throws {UnreadableEntryError} if a member is missing or of another type: the entry may have been written by another
 * version of Planbase
 */
export function parseChange(text: string, revision: number | string): ChangeMetadata {
  let change: unknown;
  try {
    change = JSON.parse(text);
  } catch {
    throw new UnreadableEntryError(`${revision}`, 'its change is not JSON');
  }
  if (typeof change !== 'object' || change === null)
    throw new UnreadableEntryError(`${revision}`, 'its change is not an object');
  const members = change as Readonly<Record<string, unknown>>;
  for (const [name, isValid] of memberChecks) {
    if (!isValid(members[name]))
      throw new UnreadableEntryError(`${revision}`, `its ${name} is missing or invalid`);
  }
  // Every member has been checked.
  return change as ChangeMetadata;
}

export const operations: ReadonlySet<unknown> = new Set(['create', 'replace', 'patch', 'delete', 'touch']);
const isText = (value: unknown): boolean => typeof value === 'string';
const isDecimal = (value: unknown): boolean => typeof value === 'string' && /^\d{1,16}$/.test(value);

const memberChecks: readonly (readonly [keyof ChangeMetadata, (value: unknown) => boolean])[] = [
  ['previous', isDecimal],
  ['plan', (value) => isText(value) && value !== ''],
  ['operation', (value) => operations.has(value)],
  ['org', isText],
  ['actor', isText],
  ['statedByClient', (value) => value === undefined || (typeof value === 'object' && value !== null)],
  ['at', isDecimal],
  ['trace', isText],
  ['waits', (value) => value === undefined || value === true],
  ['size', (value) => Number.isSafeInteger(value)],
];

/** Finds a field among alternating names and values. `indexOf` could match a value that equals the name. */
function findField(fields: readonly string[], name: string): string | undefined {
  for (let index = 0; index < fields.length; index += 2) {
    if (fields[index] === name) return fields[index + 1];
  }
  return undefined;
}

/** Estimates an entry's size in memory. */
export function countBytes({
  plan,
  org,
  actor,
  statedByClient: { onBehalfOf = '', reason = '', changeSet = '' } = {},
  body = '',
}: Pick<StreamEntry, 'plan' | 'org' | 'actor' | 'statedByClient' | 'body'>): number {
  const texts = [plan, org, actor, onBehalfOf, reason, changeSet, body];
  return texts.reduce((bytes, text) => bytes + textBytes(text), overheadBytes);
}

const overheadBytes = 256;

/** JavaScriptCore takes one byte per character for Latin-1 texts, and two for others. */
function textBytes(text: string): number {
  return Buffer.byteLength(text) === text.length ? text.length : 2 * text.length;
}

/** Maximum bytes of bodies in one read, which blocks Redis and must end before its time-out. */
export const pageBytes = 1_048_576;
/** Maximum number of entries in one read. */
export const pageEntries = 256;
