import { expect, test } from 'bun:test';
import { storeFormat } from '../../src/format.ts';
import { qualify } from '../../src/keys.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { parseEntry } from '../../src/store/feed/stream.ts';
import { readIndexing, readPlan } from '../../src/store/reads.ts';
import { atEnd } from '../support/at-end.ts';
import { cutAfter } from '../support/proxy.ts';
import { callerOf, request, startStore } from './own-store.ts';

const { redis, store, send, create, replace, remove, read } = await startStore();

const mine = callerOf('o');
const theirs = callerOf('other.example');

test('a create updates all data of a plan atomically', async () => {
  const revision = await create('p', { objects: ['p', 'c1', 'c2'], body: '{"a":1}', caller: mine });
  expect(await readPlan(store, mine, 'p')).toEqual({
    plan: 'p',
    key: 'p',
    body: '{"a":1}',
    revision,
    org: 'o',
  });
  expect(await store.redis.hgetall('{planbase}:objects')).toEqual({ p: 'p', c1: 'p', c2: 'p' });
  expect(await store.redis.zscore('{planbase}:pending', 'p')).toBe(revision);
  expect(await store.redis.zscore('{planbase}:plans', 'p')).toBe(revision);
  const changes = (await store.redis.xrange('{planbase}:changes', '-', '+')).map(parseEntry);
  const change = { revision: Number(revision), previous: '0', plan: 'p', operation: 'create' };
  expect(changes).toMatchObject([change]);
});

test('a delete stores the removed objects with its revision', async () => {
  await create('p', { objects: ['p', 'c1', 'c2'] });
  const deleted = await remove('p');
  expect(Number(await create('p', { objects: ['p', 'c2', 'c3'] }))).toBeGreaterThan(Number(deleted));
  expect((await read('p')).leaving).toEqual({ c1: deleted });
  expect(await store.redis.hgetall('{planbase}:objects')).toEqual({ p: 'p', c2: 'p', c3: 'p' });
});

test('a delete is reported as pending, but only to its organization', async () => {
  await create('p');
  const committed = Number(await remove('p'));
  expect(await readIndexing(store, mine, 'p')).toMatchObject({ committed, searchable: 0, state: 'pending' });
  expect(await readIndexing(store, theirs, 'p')).toBeUndefined();
});

test('revisions increase even if the clock is behind', async () => {
  const future = String((Date.now() + 60_000) * 1_000);
  await store.redis.hset('{planbase}:state', { number: future, born: future, format: storeFormat });
  expect(Number(await create('p'))).toBe(Number(future) + 1);
});

test.each([
  ['replace', {}, 'not-found', 'precondition-required'],
  ['replace', { ifNoneMatch: ['1'] }, 'not-found', 'precondition-required'],
  ['replace', { ifMatch: ['1'] }, 'not-found', 'precondition-failed'],
  ['replace', { ifMatch: [] }, 'not-found', 'precondition-failed'],
  ['replace', { ifMatch: '*' }, 'not-found', 'committed'],
  ['replace', { ifNoneMatch: '*' }, 'committed', 'precondition-failed'],
  ['patch', { ifNoneMatch: '*' }, 'not-found', 'precondition-failed'],
  ['check', { ifNoneMatch: '*' }, 'not-found', 'precondition-failed'],
  ['patch', { ifMatch: ['1'] }, 'not-found', 'precondition-failed'],
  ['delete', {}, 'not-found', 'precondition-required'],
  ['delete', { ifMatch: ['1'] }, 'not-found', 'precondition-failed'],
  ['delete', { ifMatch: '*' }, 'not-found', 'committed'],
  ['delete', { ifNoneMatch: '*' }, 'not-found', 'precondition-failed'],
] as const)(
  'a %s with the conditions %j gives %s for a missing plan, and %s for a stored one',
  async (operation, conditions, ...expected) => {
    const [without, otherwise] = expected;
    const attempt = async (plan: string, caller = mine) =>
      (await send(plan, { operation, ...conditions, caller })).outcome;
    expect(await attempt('none')).toBe(without);
    await create('p', { body: '{"a":1}' });
    // For others, there is no plan, and they cannot create one for this organization.
    expect(await attempt('p', theirs)).toBe(without === 'committed' ? 'foreign-org' : without);
    expect(await attempt('p')).toBe(otherwise);
  },
);

test('a patch of an old revision returns `base-changed`, unless its precondition fails', async () => {
  const first = await create('p', { body: '{"a":1}' });
  const revision = await replace('p', { body: '{"a":2}' });
  const patch = { operation: 'patch', ifMatch: '*' } as const;
  const failed = { outcome: 'precondition-failed', revision } as const;
  expect(await send('p', { ...patch, base: first })).toEqual({ outcome: 'base-changed' });
  expect(await send('p', { ...patch, base: first, ifMatch: [first] })).toEqual(failed);
  expect(await send('p', { ...patch, base: revision, ifNoneMatch: [revision] })).toEqual(failed);
  expect(await send('p', { ...patch, base: revision, operation: 'check' })).toEqual({ outcome: 'checked' });
  expect(await send('p', { ...patch, base: revision })).toMatchObject({ outcome: 'committed' });
});

test('an idempotency key does not store rejections', async () => {
  const idempotency = { key: 'k', fingerprint: 'f', owner: 'o' };
  await create('p', { body: '{"a":1}' });
  expect(await send('p', { operation: 'create', idempotency })).toEqual({ outcome: 'already-exists' });
  const equal = await send('p', { operation: 'create', idempotency, body: '{"a":1}' });
  expect(equal.outcome).toBe('unchanged');
  expect(await store.redis.exists('{planbase}:idempotency:o:k')).toBe(0);
  await remove('p');
  expect(await send('p', { operation: 'create', idempotency })).toMatchObject({ created: true });
});

test('an idempotency key stores for a day that a replacement has changed nothing', async () => {
  const idempotency = { key: 'k', fingerprint: 'f', owner: 'o' };
  const same = { operation: 'replace', ifMatch: '*', idempotency } as const;
  const revision = await create('p');
  expect(await send('p', same)).toEqual({ outcome: 'unchanged', revision });
  await replace('p', { body: '{"a":1}' });
  expect(await send('p', same)).toEqual({ outcome: 'unchanged', revision, replayed: true });
  expect(await store.redis.ttl('{planbase}:idempotency:o:k')).toBeWithin(86_000, 86_401);
});

test('only the newest 100 000 idempotency keys of an organization are kept', async () => {
  const write = (key: string) => create(key, { idempotency: { key, fingerprint: 'f', owner: 'o' } });
  const kept = () => store.redis.exists('{planbase}:idempotency:o:a');
  await write('a');
  // On a busy machine, one call for all keys would block Redis for so long that its client gives up.
  const fill =
    "for i = ARGV[2], math.min(ARGV[2] + 1999, 99998) do redis.call('ZADD', KEYS[1], ARGV[1], i) end";
  for (let from = 1; from < 100_000; from += 2_000)
    await store.redis.eval(fill, 1, '{planbase}:idempotency-keys:o', Number.MAX_SAFE_INTEGER, from);
  await write('b');
  expect(await kept()).toBe(1);
  await write('c');
  expect(await kept()).toBe(0);
});

test('a write cannot take the objects of another plan, and is told the first 100 of them', async () => {
  const objects = Array.from({ length: 101 }, (_, i) => `c${i}`);
  await create('p', { objects: ['p', ...objects] });
  await create('q');
  const taking = { operation: 'patch', ifMatch: '*', body: '{"a":1}', objects: ['q', ...objects] } as const;
  const clashes = objects.slice(0, 100).map((objectId) => ({ objectId, owner: 'p' }));
  expect(await send('q', taking)).toEqual({ outcome: 'object-owned', clashes });
});

test('of many objects, only the one in the middle that another organization uses gets a qualified key', async () => {
  await create('theirs', { org: 'other.example', objects: ['theirs', 'taken'] });
  // Redis checks a thousand objects at a time.
  const objects = Array.from({ length: 2_500 }, (_, i) => `c${i}`).with(1_500, 'taken');
  await create('p', { objects: ['p', ...objects], caller: mine });
  const key = qualify('taken', 'o');
  expect(await store.redis.zrange('{planbase}:qualified:objects', '0', '-1')).toEqual([key]);
  expect(await store.redis.hmget('{planbase}:objects', 'taken', key, 'c2499')).toEqual(['theirs', 'p', 'p']);
});

test('a commit whose answer was lost is sent again, and made only once', async () => {
  await create('p');
  const proxy = await cutAfter(new URL(redis.url), 'only once');
  const client = openStore(proxy.url, store.logger);
  atEnd(() => closeStore(client));
  await untilReady(client.redis, 60_000);
  const deletion = request('p', { operation: 'delete', ifMatch: '*', actor: 'only once' });
  expect(await commit(client, deletion, 60_000)).toMatchObject({ outcome: 'committed' });
  expect({ cuts: proxy.cuts(), changes: await store.redis.xlen(store.names.changes) }).toEqual({
    cuts: 1,
    changes: 2,
  });
});
