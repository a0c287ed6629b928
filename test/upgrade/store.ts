import { Names } from '../../src/names.ts';
import type { Store } from '../../src/store/connection.ts';
import { send } from '../support/indices.ts';
import { elasticsearch } from '../support/planbase.ts';
import { openStack, type Stack } from '../support/stack.ts';
import type { KeySecrets } from './record/company.ts';

/** A change of a recorded store: one revision of a plan. */
export interface Change {
  readonly revision: string;
  /** The plan's key, which is its ID below format 4. */
  readonly plan: string;
  readonly operation: string;
  readonly org: string;
  readonly actor: string;
  /** The reason that imports give since 06dd27fa, and the change set since 1.1.0. */
  readonly statedByClient?: { readonly reason?: string; readonly changeSet?: string };
  /** Milliseconds since 1970. */
  readonly at: string;
  /** Empty for a deletion. */
  readonly body: string;
}

/** How the store was recorded. */
interface Origin {
  readonly commit: string;
  /** Name of the commit's library of Redis functions. */
  readonly library: string;
  readonly issuer: string;
  /** Only in a recording that has what `record/company.ts` writes. */
  readonly keySecrets?: KeySecrets;
}

interface Key {
  readonly key: string;
  /** 0 if it does not expire. */
  readonly ttlMs: number;
  /** The result of Redis' DUMP, in base64. */
  readonly dump: string;
}

interface RecordedIndex {
  readonly index: string;
  readonly aliases: object;
  readonly mappings: object;
  readonly settings: object;
}

interface RecordedDocument {
  readonly index: string;
  readonly id: string;
  readonly routing: string;
  readonly version: number;
  readonly source: object;
}

/** A line of a recorded store. The first one is the origin. */
export type Line =
  Origin | { readonly change: Change } | Key | RecordedIndex | { readonly document: RecordedDocument };

/** A recorded store. */
interface Recording extends Origin {
  /** Every change that was ever committed, oldest first. */
  readonly changes: readonly Change[];
}

/** A recorded store on the engines of the instance, which no process has opened yet. */
export interface RecordedStore extends Recording, Stack, AsyncDisposable {}

/** Restores a recorded store under names of its own. */
export async function restore(file: string): Promise<RecordedStore> {
  const stack = await openStack({
    OUTDATED_INDEX: 'rebuild',
    DEAD_LETTER_EVERY_MS: '100',
    SWEEP_EVERY_MS: '500',
  });
  try {
    const recording = await load(file, stack.redis.store);
    return { ...stack, ...recording, [Symbol.asyncDispose]: stack.stop };
  } catch (error) {
    await stack.stop();
    throw error;
  }
}

export async function readLines(file: string): Promise<[Origin, ...Line[]]> {
  const packed = await Bun.file(`${import.meta.dir}/stores/${file}`).bytes();
  const text = new TextDecoder().decode(Bun.gunzipSync(packed));
  const lines = text.trimEnd().split('\n');
  // `record/store.ts` has written the lines.
  return lines.map((line) => JSON.parse(line)) as [Origin, ...Line[]];
}

/** Writes a recorded store into an empty Redis and Elasticsearch. */
async function load(file: string, { redis, names }: Store): Promise<Recording> {
  const [origin, ...rest] = await readLines(file);
  const recorded = new Names();
  const rename = (index: string) => index.replace(recorded.scope, names.scope);
  const bulk: object[] = [];
  for (const line of rest) {
    if ('key' in line) {
      const key = names.key(line.key.slice(recorded.key('').length));
      await redis.restore(key, line.ttlMs, Buffer.from(line.dump, 'base64'));
    } else if ('index' in line) {
      const { mappings, settings } = line;
      const aliases = Object.fromEntries(Object.keys(line.aliases).map((alias) => [rename(alias), {}]));
      await send('PUT', `/${rename(line.index)}`, { mappings, settings, aliases });
    } else if ('document' in line) {
      const { index, id, routing, version, source } = line.document;
      const external = { version, version_type: 'external_gte' };
      bulk.push({ index: { _index: rename(index), _id: id, routing, ...external } }, source);
    }
  }
  await sendBulk(bulk);

  // The new indices have other names and UUIDs.
  const live = rename((await redis.hget(names.state, 'live')) ?? '');
  const found = (await send('GET', `/${live},${names.history}/_settings`)) as Record<string, Settings>;
  const readUuid = (index: string) => found[index]?.settings.index.uuid ?? '';
  await redis.hset(names.state, { live, liveUuid: readUuid(live), historyUuid: readUuid(names.history) });
  return { ...origin, changes: rest.flatMap((line) => ('change' in line ? [line.change] : [])) };
}

interface Settings {
  readonly settings: { readonly index: { readonly uuid: string } };
}

async function sendBulk(lines: readonly object[]): Promise<void> {
  const response = await fetch(`${elasticsearch}/_bulk?refresh=true`, {
    method: 'POST',
    headers: { 'content-type': 'application/x-ndjson' },
    body: lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  });
  const text = await response.text();
  if (!response.ok || JSON.parse(text).errors) throw new Error(`the bulk failed: ${text.slice(0, 1_000)}`);
}
