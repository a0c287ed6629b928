/** A broker's clients, as the browser's storage and a downloaded copy have them. It has no quotes, which would go stale. */
import { ExplainedError } from '../../../lib/explained-error.ts';
import type { Ichra, NewPolicy } from '../../../people-files/book/client.ts';
import type { Member } from '../../../people-files/book/contact.ts';
import type { Client } from '../../../people-files/book/read-book.ts';
import type { Stated } from '../../../people-files/book/stated.ts';
import { findShoppingYear } from '../../../plan/enrollment/enrollment.ts';

/** What the latest export says about a client. */
export interface Listed extends Omit<Client, 'name' | 'coverageEnds' | 'household'> {
  readonly file: string;
  /** The year for which the ages hold. */
  readonly planYear: number;
  /** The household as parameters of the plan finder; empty if there are problems. */
  readonly query: string;
}

/** A household that was saved from the plan finder. */
export interface Saved {
  /** All its parameters, including the private ones. */
  readonly query: string;
  /** As yyyy-MM-dd. */
  readonly savedOn: string;
}

/** An export replaces `name` and `listed`. The rest is the broker's own, and comes first. */
export interface SavedClient {
  /** Stands for the client in the address. */
  readonly key: number;
  readonly name: string;
  readonly listed?: Listed | undefined;
  readonly saved?: Saved | undefined;
  readonly phone?: string | undefined;
  readonly language?: string | undefined;
  readonly notes?: string | undefined;
  /** The plan year whose renewal is done. */
  readonly doneFor?: number | undefined;
  /** Whether the latest export lacked this client, and the broker has not decided what to do. */
  readonly isMissing?: boolean | undefined;
}

export interface ClientList {
  /** The year to renew for. */
  readonly planYear: number;
  /** The highest key that a client has ever had. */
  readonly lastKey: number;
  /** The day of the latest export, as yyyy-MM-dd. */
  readonly importedOn?: string | undefined;
  /** What its reader remarked on, and whom it left out. */
  readonly remarks: readonly string[];
  readonly clients: readonly SavedClient[];
}

export const startList = (now: Date): ClientList => ({
  planYear: findShoppingYear(now),
  lastKey: 0,
  remarks: [],
  clients: [],
});

type Read<Value> = (value: unknown) => Value;

function refuse(): never {
  throw new ExplainedError('The list of clients is damaged.');
}

const text: Read<string> = (value) => (typeof value === 'string' ? value : refuse());
const whole: Read<number> = (value) => (Number.isSafeInteger(value) ? Number(value) : refuse());
const day: Read<string> = (value) =>
  /^\d{4}-\d\d-\d\d$/.test(text(value)) && !Number.isNaN(Date.parse(text(value))) ? text(value) : refuse();
const optional =
  <Value>(read: Read<Value>): Read<Value | undefined> =>
  (value) =>
    value === undefined ? undefined : read(value);
const each =
  <Value>(read: Read<Value>): Read<Value[]> =>
  (value) =>
    Array.isArray(value) ? value.map(read) : refuse();

/** Keeps the named fields, and no others. */
function fields<Value>(readers: { readonly [Name in keyof Value]-?: Read<Value[Name]> }): Read<Value> {
  const entries = Object.entries<Read<unknown>>(readers);
  return (value) => {
    if (typeof value !== 'object' || value === null) return refuse();
    const read = entries.map(([name, reader]) => [name, reader(Reflect.get(value, name))]);
    return Object.fromEntries(read.filter(([, field]) => field !== undefined));
  };
}

const amount: Read<number> = (value) => (Number.isFinite(value) ? Number(value) : refuse());

const flag: Read<boolean> = (value) => value === true;

const kinds: Read<Stated['kinds']> = (value) => {
  const known = ['premium', 'credit', 'netPremium'] as const;
  const [first = refuse(), ...others] = each((kind) => known.find((name) => name === kind) ?? refuse())(
    value,
  );
  return [first, ...others];
};

type Sharing = NonNullable<Client['sharesWith']>[number];

const readSaved = fields<Saved>({ query: text, savedOn: day });

/** Nothing else of an export is stored. The type check fails until a new field of a client is named here. */
export const readListed = fields<Listed>({
  file: text,
  row: whole,
  id: text,
  phone: text,
  language: text,
  notes: text,
  members: each(fields<Member>({ name: text, birthDate: optional(day) })),
  planId: text,
  insurer: optional(text),
  stated: optional(each(fields<Stated>({ column: text, kinds, amounts: each(amount) }))),
  newPolicy: optional(
    fields<NewPolicy>({
      isCanceled: flag,
      planId: text,
      planName: optional(text),
      insurer: optional(text),
      start: optional(day),
      netPremium: optional(amount),
      missingPeople: optional(whole),
    }),
  ),
  isOffExchange: optional(flag),
  ichra: optional(fields<Ichra>({ allowance: optional(amount) })),
  losesCredit: optional(flag),
  sharesWith: optional(each(fields<Sharing>({ row: whole, planId: text, insurer: optional(text) }))),
  remarks: optional(each(text)),
  planYear: whole,
  query: text,
  problems: each(text),
});

const readCurrent = fields<ClientList>({
  planYear: whole,
  lastKey: whole,
  importedOn: optional(day),
  remarks: each(text),
  clients: each(
    fields<SavedClient>({
      key: whole,
      name: text,
      listed: optional(readListed),
      saved: optional(readSaved),
      phone: optional(text),
      language: optional(text),
      notes: optional(text),
      doneFor: optional(whole),
      isMissing: optional(flag),
    }),
  ),
});

/** The first version had only households that were saved from the plan finder. */
function readFirstVersion(value: unknown, now: Date): ClientList {
  const read = (client: unknown) => ({ ...fields({ name: text })(client), saved: readSaved(client) });
  const clients = each(read)(value).map((client, at) => ({ key: at + 1, ...client }));
  return { ...startList(now), lastKey: clients.length, clients };
}

const format = 'planbase-clients';
const version = 2;

export const writeList = (list: ClientList): string => JSON.stringify({ format, version, ...list });

/** @throws {ExplainedError} if any of it cannot be used */
export function parseList(json: string, now: Date): ClientList {
  let stored: { format?: unknown; version?: unknown; clients?: unknown } | null = null;
  try {
    stored = JSON.parse(json);
  } catch {
    refuse();
  }
  if (Array.isArray(stored)) return readFirstVersion(stored, now);
  if (stored?.format !== format) throw new ExplainedError('This is not a copy of a client list.');
  if (stored.version === 1) return readFirstVersion(stored.clients, now);
  if (stored.version !== version) throw new ExplainedError('The list is from a later version of Planbase.');
  const list = readCurrent(stored);
  const keys = list.clients.map(({ key }) => key);
  return new Set(keys).size === keys.length && keys.every((key) => key <= list.lastKey) ? list : refuse();
}

/** More than browsers store for a host. */
export const maxCopyBytes = 20_000_000;

/** @throws {ExplainedError} if any of the file cannot be used */
export async function readCopy(file: Blob, now: Date): Promise<ClientList> {
  if (file.size > maxCopyBytes) throw new ExplainedError('This file is larger than 20 MB.');
  // Decoding drops the byte order mark that some editors write.
  return parseList(new TextDecoder().decode(await file.arrayBuffer()), now);
}
