import { afterAll, expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSearch } from '../../src/es/client.ts';
import { tree } from '../../src/es/generated/tree.ts';
import {
  type BackupRecord,
  backup,
  readFirstChanges,
  readStore,
} from '../../src/maintenance/backup/backup.ts';
import { readManifest, readRecords, verifyFiles } from '../../src/maintenance/backup/folder.ts';
import { writeToStore } from '../../src/maintenance/backup/restore.ts';
import { findUnknown } from '../../src/maintenance/backup/unknown-records.ts';
import { Names } from '../../src/names.ts';
import { listNodes } from '../../src/plan/document/tree.ts';
import { beginRestore, finishRestore, readIdempotencyKeys } from '../../src/store/backup.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, type Store, untilReady } from '../../src/store/connection.ts';
import { listDeadLetters, storeDeadLetter } from '../../src/store/dead-letters.ts';
import { readDrugLists, readDrugNames, writeDrugLists, writeDrugNames } from '../../src/store/drugs.ts';
import { readGap } from '../../src/store/history-gap.ts';
import { identifyStore, readBirth } from '../../src/store/identity.ts';
import { takeLease, trim } from '../../src/store/indexing/changes.ts';
import { readKnown } from '../../src/store/indexing/index-loss.ts';
import { readDeclaration, writeDeclaration } from '../../src/store/markets.ts';
import { readPlan as readStored } from '../../src/store/reads.ts';
import { upgradeStore } from '../../src/store/upgrade.ts';
import { makeFolder } from '../support/at-end.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { freePort } from '../support/redis.ts';
import { markRevisions, readStream } from '../support/store.ts';
import { everyone, request, startStore } from './own-store.ts';

const { redis, store, send, replace, remove, relayAll, create, transact } = await startStore();

const text = (plan: Plan) => ({
  body: JSON.stringify(plan),
  objects: listNodes(tree, plan).map(({ id }) => id),
});

/** Empties the stream up to the last change. */
async function trimAll(): Promise<void> {
  await relayAll();
  await markRevisions(
    store,
    (await readStream(store)).map(({ revision }) => `${revision}`),
  );
  await trim(store, 0, Number.MAX_SAFE_INTEGER);
}

/** Reads a backup, and calls `meanwhile` after each page. */
async function read(meanwhile = async () => {}): Promise<BackupRecord[]> {
  const records: BackupRecord[] = [];
  for await (const page of readStore(store, await readFirstChanges(store))) {
    records.push(...page);
    await meanwhile();
  }
  return records;
}

/** Returns what a store has of its plans, objects, changes and keys, and the counts that the audit compares. */
async function contents({ redis, names }: Store) {
  const plans = await redis.zrange(names.key('plans'), '0', '-1', 'WITHSCORES');
  const hashes = plans.filter((_, i) => i % 2 === 0).map((plan) => redis.hgetall(names.key(`plan:${plan}`)));
  const buckets = Object.entries(await redis.hgetall(names.key('buckets'))).filter(
    ([, value]) => value !== '0',
  );
  return {
    plans,
    ofOrg: await redis.zrange(names.key('plans:o'), '0', '-1', 'WITHSCORES'),
    hashes: (await Promise.all(hashes)).map(({ relayedAt: _, ...stored }) => stored),
    objects: await redis.hgetall(names.key('objects')),
    buckets: Object.fromEntries(buckets),
    state: await redis.hmget(names.state, 'head', 'born', 'format'),
  };
}

/** An empty store beside the other one. */
const copy = openStore(redis.url, store.logger, new Names('copy'));
await untilReady(copy.redis, 60_000);
afterAll(() => closeStore(copy));

/** Begins or continues a restore, and writes the records. */
async function write(records: readonly BackupRecord[], backup = 'this'): Promise<string> {
  const { position } = await readFirstChanges(store);
  const state = await beginRestore(copy, backup, { id: 'copy', born: await readBirth(store), position });
  if (state === 'ready') await writeToStore(copy, records);
  return state;
}

/** Writes plans of which the stream has lost some and still has others. */
async function writePlans(): Promise<Plan[]> {
  const plans = Array.from({ length: 450 }, (_, i) => planNumber(`${i}`));
  await Promise.all(plans.map((plan) => create(plan.objectId, text(plan))));
  await remove(plans.pop()?.objectId ?? '');
  await trimAll();
  for (const plan of plans.slice(0, 20)) await replace(plan.objectId, text({ ...plan, planType: 'changed' }));
  await remove(plans.shift()?.objectId ?? '');
  return plans;
}

test('a backup during writes has the state at its end', async () => {
  const plans = await writePlans();
  let number = 0;
  const records = await read(async () => {
    // The last pages have no plans or changes.
    if (number === 5) return;
    // Move a service from one plan to another, and delete a third one.
    const [giver, heir, gone] = [plans[number], plans[number + 100], plans[number + 200]];
    if (giver === undefined || heir === undefined || gone === undefined) throw new Error('too few plans');
    number += 1;
    const [moved, ...kept] = giver.linkedPlanServices;
    if (moved === undefined) throw new Error('the fixture has services');
    await replace(giver.objectId, text({ ...giver, linkedPlanServices: kept }));
    await replace(heir.objectId, text({ ...heir, linkedPlanServices: [...heir.linkedPlanServices, moved] }));
    await remove(gone.objectId);
  });
  expect(number).toBe(5);
  expect(await write(records)).toBe('ready');
  await finishRestore(copy);
  expect(await contents(copy)).toEqual(await contents(store));
  expect(await readStream(copy)).toEqual(await readStream(store));
});

// A plan that is edited leaves its place among the old ones, so only its change can bring it into the backup.
test.each([1, 2, 3, 4])('a backup has an old plan that is edited after page %d', async (page) => {
  const plans = ['a', 'b', 'c'].map(planNumber);
  for (const plan of plans) await create(plan.objectId, text(plan));
  await remove(plans[2].objectId);
  await trimAll();
  let pages = 0;
  const records = await read(async () => {
    pages += 1;
    // This makes a page of changes before the plans are read.
    if (pages === 1) await create(plans[2].objectId, text(plans[2]));
    if (pages !== page) return;
    for (const plan of plans) await replace(plan.objectId, text({ ...plan, planType: 'edited' }));
  });
  await write(records);
  await finishRestore(copy);
  expect(await contents(copy)).toEqual(await contents(store));
});

test('a restored store replays the writes that the backup has, and no later one', async () => {
  const requestOf = (key: string) => {
    const plan = planNumber(key);
    const idempotency = { key, fingerprint: 'f', owner: 'o' };
    return request(plan.objectId, { operation: 'create', ...text(plan), idempotency });
  };
  for (const key of ['older', 'newest']) await commit(store, requestOf(key), 5_000);
  const records = await read();
  await commit(store, requestOf('later'), 5_000);
  const position = records.findLast(({ kind }) => kind === 'change').revision;
  const keys = (await Array.fromAsync(readIdempotencyKeys(store, position))).flat();
  expect(keys).toHaveLength(2);

  await write(records);
  await finishRestore(copy);
  const isReplayed = async (key: string) => (await commit(copy, requestOf(key), 5_000)).replayed === true;
  expect(await Promise.all(['older', 'newest', 'later'].map(isReplayed))).toEqual([true, true, false]);
});

test('a backup fails if changes are trimmed before it has read them', async () => {
  await create('first');
  const writeAndTrim = async () => {
    for (const plan of ['a', 'b']) await replace(plan, { body: JSON.stringify(unique()) });
    await trimAll();
  };
  await expect(read(writeAndTrim)).rejects.toThrow('trimmed from the stream before they were read');
});

test('a restore keeps the links of changes, and invents none', async () => {
  const plan = planNumber('1');
  const base = Number(await create(plan.objectId, text(plan)));
  await trimAll();
  await replace(plan.objectId, { ...text({ ...plan, planType: 'a' }), facts: `{"copyOf":${base - 1}}` });
  await remove(plan.objectId);
  const records = await read();
  // As in a backup whose revisions have no facts.
  delete records.at(-1).base;
  await write(records);
  await finishRestore(copy);
  expect(records.at(-2)).toMatchObject({ base, copyOf: base - 1 });
  expect((await readFirstChanges(copy)).records).toEqual(records);
});

test('drug lists and names are restored', async () => {
  const market = { org: 'o', state: 'TX', planYear: 2027 };
  const lists = {
    date: '2026-11-01',
    rxcuiSteps: [7],
    terms: [{ tiers: ['GENERIC'] }],
    lists: [{ planIds: ['11111TX0010001'], terms: [1] }],
  };
  const drugNames = { items: [{ name: 'Velostatin (Oral Pill)', products: [{ rxcui: '7' }] }] };
  await writeDrugLists(store, market, '11111', lists);
  await writeDrugNames(store, 'o', drugNames);
  await write(await read());
  await finishRestore(copy);
  const restored = [await readDrugLists(copy, market, '11111'), await readDrugNames(copy, 'o')];
  expect(restored).toEqual([JSON.stringify(lists), JSON.stringify(drugNames)]);
});

test("a restore has every organization's declarations, and every page of dead letters", async () => {
  const markets = ['a', 'b', 'c'].flatMap((org) =>
    ['OK', 'TX'].map((state) => ({ org, state, planYear: 2027 })),
  );
  for (const market of markets)
    await writeDeclaration(store, market, { optionalPlans: [market.org, market.state] });
  const bounds = { deadLetters: 1_000, deadLetterBytes: 1_000_000 };
  for (let id = 0; id < 201; id++) await storeDeadLetter(store, { id: `${id}`, queue: 'search' }, {}, bounds);
  await write(await read());
  await finishRestore(copy);
  const describe = async (of: Store) => ({
    declared: await Promise.all(
      markets.map(async (market) => (await readDeclaration(of, market)).optionalPlans),
    ),
    letters: (await listDeadLetters(of, undefined, '0', 1_000)).map(({ id }) => id),
  });
  expect(await describe(copy)).toEqual(await describe(store));
  // Declarations are data, even without a plan.
  expect(await write([])).toBe('data');
});

test('an interrupted restore can only be continued, and blocks the store', async () => {
  await writePlans();
  const records = await read();
  await write(records.slice(0, records.length / 2));
  expect(await write(records, 'another')).toBe('other');
  await expect(trim(copy, 0)).rejects.toThrow('FORMAT 0');
  await expect(upgradeStore(copy)).rejects.toThrow('being restored from a backup');
  expect(await write(records)).toBe('ready');
  await finishRestore(copy);
  expect(await contents(copy)).toEqual(await contents(store));
  expect(await write(records)).toBe('data');
});

test('a restored store gives its whole stream to the history, and assumes that the history has a gap', async () => {
  await write(await read());
  await finishRestore(copy);
  expect({ restores: (await readKnown(copy)).restores, gap: await readGap(copy) }).toEqual({
    restores: true,
    gap: expect.any(Number),
  });
});

test('a plan is in the backup although its change in the stream is damaged', async () => {
  const plan = planNumber('1');
  const revision = await create(plan.objectId, text(plan));
  // Only a new stream accepts the id of its one entry again.
  await store.redis.del(store.names.changes);
  await store.redis.xadd(store.names.changes, `${revision}-0`, 'bytes', '9', 'change', '{');
  const next = planNumber('2');
  await create(next.objectId, text(next));
  await write(await read());
  await finishRestore(copy);
  expect((await contents(copy)).hashes).toEqual((await contents(store)).hashes);
});

// The history is not read while the stream has all changes.
const search = openSearch([`http://127.0.0.1:${freePort()}`], 1_000);
const backUp = (folder: string) => backup({ store, search }, folder, new AbortController().signal, () => {});

test('a folder keeps its backup if the store is another one or has lost its data, or another backup is running', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'planbase-backup-'));
  const run = () => backUp(folder);
  try {
    await identifyStore(store, 'id');
    await create('p');
    const first = await run();
    // The lease of the first run ends a millisecond later.
    while (!(await takeLease(store, 'backup', 'another process', 60_000)));
    await expect(run()).rejects.toThrow('Another backup');
    await store.redis.flushall();
    await identifyStore(store, 'id');
    await create('p');
    await expect(run()).rejects.toThrow('lost its data');
    await store.redis.flushall();
    await identifyStore(store, 'another');
    await expect(run()).rejects.toThrow('another store');
    expect(await readManifest(folder)).toEqual(first);
  } finally {
    await rm(folder, { recursive: true });
  }
});

test.each([
  ['the key {planbase}:formularies:o', () => store.redis.set(store.names.key('formularies:o'), '[]')],
  ['the field lock of {planbase}:plan:p', () => store.redis.hset(store.names.key('plan:p'), 'lock', '1')],
  ['the property ticket of revision', addChangeWithTicket],
])('a folder keeps its backup if a newer version has stored %s', async (unknown, write) => {
  const folder = makeFolder();
  await identifyStore(store, 'id');
  await create('p');
  const first = await backUp(folder);
  await write();
  // The lease of the first run ends a millisecond later.
  await store.redis.del(store.names.key('lease:backup'));
  await expect(backUp(folder)).rejects.toThrow(`would leave out: ${unknown}`);
  expect(await readManifest(folder)).toEqual(first);
});

async function addChangeWithTicket(): Promise<void> {
  const [[id, fields]] = await store.redis.xrange(store.names.changes, '-', '+');
  // Only a new stream accepts the id of its one entry again.
  await store.redis.del(store.names.changes);
  const changed = fields.map((field) => field.replace('"previous"', '"ticket":1,"previous"'));
  await store.redis.xadd(store.names.changes, id, ...changed);
}

const formats = join(import.meta.dir, 'backups');

test.each(readdirSync(formats))('a backup of format %s can be restored', async (format) => {
  const folder = join(formats, format);
  const manifest = await readManifest(folder);
  if (manifest === undefined) throw new Error('the folder has no manifest');
  await verifyFiles(folder, manifest, new AbortController().signal);
  expect(await findUnknown(folder, manifest, new AbortController().signal)).toBeUndefined();
  await beginRestore(store, manifest.at, { ...manifest, id: manifest.store });
  const read = async (kind: string) => {
    const name = manifest.files.find((file) => file.name.startsWith(kind))?.name ?? '';
    return (await Array.fromAsync(readRecords(join(folder, name)))).flat();
  };
  await writeToStore(store, (await read('store')) as BackupRecord[]);
  await finishRestore(store);

  const plan = (suffix: string) => `12xvxc345ssdsds-508-${suffix}`;
  const created = { plan: plan('a'), revision: 1_797_797_966_215_272 };
  expect((await read('history'))[0]).toMatchObject({ ...created, operation: 'create', actor: 'developer' });
  expect(await readStored(store, everyone, plan('a'))).toMatchObject({ revision: `${created.revision}` });
  expect((await readStored(store, everyone, plan('b')))?.body).toContain('"planType":"changed"');
  expect(await readStored(store, everyone, plan('c'))).toBeUndefined();
  const idempotency = { key: 'k'.repeat(64), fingerprint: 'f', owner: 'example.com' };
  const again = { ...text(planNumber('a')), operation: 'create', org: 'example.com', idempotency } as const;
  expect(await send(plan('a'), again)).toMatchObject({ replayed: true, revision: `${created.revision}` });
  expect(await listDeadLetters(store, undefined, '0', 10)).toMatchObject([{ id: 'letter', plan: plan('d') }]);
});

test('a backup never ends within a transaction', async () => {
  // A page of changes has fewer than one transaction, and more are written after each.
  const body = JSON.stringify('x'.repeat(200_000));
  let rounds = 0;
  const writeSeven = async () => {
    rounds += 1;
    await transact(Array.from({ length: 7 }, (_, at) => [`p${rounds}-${at}`, { body }]));
  };
  await writeSeven();
  const records = await read(writeSeven);
  expect(records.length).toBeGreaterThan(7);
  expect(records.length % 7).toBe(0);
});

test('a backup fails if Redis loses its data meanwhile', async () => {
  await create('a');
  await expect(read(() => store.redis.flushall())).rejects.toThrow('Redis lost changes');
});

test('a backup has the plans and changes that exceed the bytes left in their pages', async () => {
  // A page has 1 MiB. The second large plan does not fit, although the plan after it would.
  const sizes = { a: 600_000, b: 1, c: 600_000, d: 1, e: 1 };
  for (const [plan, size] of Object.entries(sizes))
    await create(plan, { body: JSON.stringify('x'.repeat(size)) });
  const list = async () => (await read()).map(({ kind, plan }) => `${kind} ${plan}`);
  expect(await list()).toEqual(['change a', 'change b', 'change c', 'change d', 'change e']);
  await trimAll();
  expect(await list()).toEqual(['change e', 'plan a', 'plan b', 'plan c', 'plan d']);
});

test('a backup has all pages of idempotency keys', async () => {
  const value = JSON.stringify({ answer: { revision: await create('p') } });
  // A scan looks at about 1,000 keys at a time.
  const keys = Array.from({ length: 1_500 }, (_, number) => `k${number}`);
  await store.redis.mset(keys.flatMap((key) => [store.names.key(`idempotency:${key}`), value]));
  const records = (await read()).filter(({ kind }) => kind === 'key');
  expect(new Set(records.map(({ name }) => name))).toEqual(new Set(keys));
});

test('a backup has the records of sources, of old plans, recent changes, and deletions', async () => {
  const plans = ['old', 'edited', 'cleared', 'deleted', 'without'].map(planNumber);
  const [, edited, cleared, deleted, without] = plans;
  for (const plan of plans)
    await create(plan.objectId, { ...text(plan), sources: plan === without ? '' : `said=/${plan.objectId}` });
  await trimAll();
  await replace(edited.objectId, text({ ...edited, planType: 'edited' }));
  await replace(cleared.objectId, { ...text(cleared), sources: 'said=again' });
  await replace(cleared.objectId, { ...text(cleared), sources: '' });
  await remove(deleted.objectId);
  const records = await read();
  await write(records);
  await finishRestore(copy);
  const restored = await contents(copy);
  expect(restored).toEqual(await contents(store));
  expect(restored.hashes.filter((hash) => 'sources' in hash)).toHaveLength(2);
  const listRecords = async (from: Store) =>
    (await readFirstChanges(from)).records.map(({ sources }) => sources);
  expect(await listRecords(copy)).toEqual(await listRecords(store));
  expect((await listRecords(copy)).at(-1)).toBe(`said=/${deleted.objectId}`);
});
