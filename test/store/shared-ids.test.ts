/** The store's functions translate between IDs and keys. `keys.test.ts` covers how keys are chosen. */
import { expect, spyOn, test } from 'bun:test';
import { readLastPlan } from '../../src/handlers/lists/list-cursor.ts';
import { qualify, toDocumentId } from '../../src/keys.ts';
import { Cache } from '../../src/store/cache/cache.ts';
import { readThroughCache } from '../../src/store/cache/read-through-cache.ts';
import { commit } from '../../src/store/commit.ts';
import { readCurrent } from '../../src/store/current-revisions.ts';
import { readOwners } from '../../src/store/indexing/audit.ts';
import { mayHaveRejected, readRevision } from '../../src/store/indexing/history.ts';
import { readUnindexed } from '../../src/store/markets.ts';
import { readPlan } from '../../src/store/reads.ts';
import { transact } from '../../src/store/transaction.ts';
import { readStream, rejectRevision } from '../support/store.ts';
import { callerOf, request, startStore } from './own-store.ts';

const { store, create } = await startStore();
const late = { org: 'late', caller: callerOf('late') };

/** Returns the revision of the plan with the qualified key. */
async function createTwins(id = 'p'): Promise<string> {
  await create(id, { org: 'early' });
  return create(id, { org: 'late', objects: [id, 'child'], body: '"late"' });
}

/** Returns the store with an empty cache, which stays fresh and follows no changes by itself. */
function addCache() {
  const cache = new Cache(1_000_000);
  cache.restart({
    position: 1,
    run: [],
    plans: [],
    sentMs: Number.POSITIVE_INFINITY,
    hasQualifiedKeys: false,
  });
  return { ...store, cache };
}

const readCached = (cached) => readThroughCache(cached, late.caller, 'p', { revalidate: false });

test('a plan with a qualified key is read, and listed as unindexed, by its ID', async () => {
  await createTwins();
  expect(await readPlan(store, late.caller, 'p')).toMatchObject({ plan: 'p', key: qualify('p', 'late') });
  expect([...(await readUnindexed(store, 'late'))]).toEqual(['p']);
});

test('a write that changes nothing names the key, for which its client may wait', async () => {
  await createTwins();
  const write = { operation: 'replace', upsert: true, objects: ['p', 'child'], body: '"late"', ...late };
  expect(await commit(store, request('p', write), 5_000)).toMatchObject({
    outcome: 'unchanged',
    key: qualify('p', 'late'),
  });
});

test('a write removes only the qualified objects that its plan no longer has', async () => {
  await createTwins();
  await commit(store, request('p', { operation: 'replace', upsert: true, body: '1', ...late }), 5_000);
  expect(await store.redis.zrange(store.names.key(`leaving:${qualify('p', 'late')}`), '0', '-1')).toEqual([
    'child',
  ]);
});

test('Redis finds a qualified key by its ID and revision, for a search', async () => {
  const revision = Number(await createTwins());
  const [body] = await readCurrent(store, late.caller, [{ plan: 'p', revision }], 100);
  expect(String(body)).toBe('"late"');
});

test('its rejected revision is found by its ID', async () => {
  const revision = Number(await createTwins());
  await rejectRevision(store, `${revision}`);
  expect(await mayHaveRejected(store, 'p', revision - 1, `${revision + 1}`)).toBe(true);
});

test('the owner of a document is found even if its _id is packed', async () => {
  const id = '😀'.repeat(128);
  await createTwins(id);
  const key = qualify(id, 'late');
  expect(await readOwners(store, [id, toDocumentId(key)])).toEqual([id, key]);
});

test('the size of a deletion is that of the plan that it deletes', async () => {
  await createTwins();
  const sending = spyOn(store.commits, 'send');
  await commit(store, request('p', { operation: 'delete', ifMatch: '*', caller: late.caller }), 5_000);
  expect(sending.mock.calls).toMatchObject([[{ storedObjects: 2 }]]);
  sending.mockRestore();
});

test('the cache serves a qualified key that the stream has delivered, also to searches', async () => {
  const revision = Number(await createTwins());
  const cached = addCache();
  for (const entry of await readStream(store)) cached.cache.apply(entry);
  await store.redis.flushall();
  expect(await readCached(cached)).toMatchObject({ body: '"late"', status: 'planbase; hit' });
  expect(await readCurrent(cached, late.caller, [{ plan: 'p', revision }], 1)).toEqual(['"late"']);
});

test('a qualified key is cached like any other, and its writes remove it from the cache', async () => {
  await create('p', { org: 'early' });
  const cached = addCache();
  const put = (body: string) =>
    commit(cached, request('p', { operation: 'replace', upsert: true, body, ...late }), 5_000);
  await put('1');
  expect((await readCached(cached)).status).toBe('planbase; fwd=miss; stored');
  expect((await readCached(cached)).status).toBe('planbase; hit');
  await put('2');
  expect((await readCached(cached)).body).toBe('2');
  const writes = [{ operation: 'delete', plan: 'p', ifMatch: '*' }];
  const author = { caller: late.caller, actor: '', trace: '', statedByClient: { changeSet: 'set' } };
  await transact(cached, { ...author, writes, optionalPlans: [], isDryRun: false }, 5_000);
  expect(await readCached(cached)).toBeUndefined();
});

test('the stream has its revision under both its ID and its key', async () => {
  const revision = await createTwins();
  for (const plan of ['p', qualify('p', 'late')])
    expect(await readRevision(store, late.caller, plan, revision)).toMatchObject({ body: '"late"' });
});

test('a cursor that names a qualified key is refused', async () => {
  const revision = Number(await createTwins());
  const reading = readLastPlan({ store }, late.caller, qualify('p', 'late'), revision);
  await expect(reading).rejects.toMatchObject({ code: 'malformed-parameter' });
});
