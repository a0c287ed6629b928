/** What this version does with a recorded store of format 3 before it converts it, which cannot be undone. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { openSearch } from '../../src/es/client.ts';
import { createLogger } from '../../src/lib/log.ts';
import { IdentityGate } from '../../src/maintenance/identity/identity-gate.ts';
import { StoreIdentity } from '../../src/maintenance/identity/store-identity.ts';
import { readFormat } from '../../src/store/upgrade.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { elasticsearch, until } from '../support/planbase.ts';
import { freePort } from '../support/redis.ts';
import { releases } from './releases.ts';
import { restore } from './store.ts';

const recorded = await restore(releases.findLast(({ format }) => format === 3).file);
atEnd(recorded.stop);
const { names, settings } = recorded;
const { store } = recorded.redis;
const { redis } = store;

/** The order in which Redis' own `DUMP` lists a hash's fields can change with a read. */
const readers = {
  string: (key: string) => redis.get(key),
  hash: (key: string) => redis.hgetall(key),
  set: async (key: string) => new Set(await redis.smembers(key)),
  zset: (key: string) => redis.zrange(key, 0, -1, 'WITHSCORES'),
  stream: (key: string) => redis.xrange(key, '-', '+'),
};

/** Returns the value of every key, except the lease of a backup. */
async function dump() {
  const keys = (await redis.keys('*')).filter((key) => key !== names.key('lease:backup')).sort();
  return Promise.all(keys.map(async (key) => [key, await readers[await redis.type(key)](key)]));
}
const original = await dump();

test('doctor says what will happen, checks for lost writes, and changes nothing', async () => {
  const { lines } = await runCommand(['doctor', '--json'], settings);
  const output = lines.join('\n');
  expect(output).toContain('"note":"The store has format 3. The first API, relay, or consumer process');
  expect(output).not.toMatch(/Lost writes were not checked|being upgraded|FORMAT/);
  expect(await dump()).toEqual(original);
});

const folder = join(makeFolder(), 'backup');

test('backup writes the format that the earlier version reads, and changes nothing', async () => {
  expect(await runCommand(['backup', folder], settings)).toMatchObject({ code: 0 });
  expect(await Bun.file(join(folder, 'manifest.json')).json()).toMatchObject({ format: 1 });
  expect(await dump()).toEqual(original);
});

test.each([
  ['audit', []],
  ['rebuild', []],
  ['recover', ['--write']],
  ['dead-letters', ['list']],
  ['erase', ['--org', 'b.example']],
  ['restore', [folder]],
  ['restore', [folder, '--history']],
])('%s refuses the store, and changes nothing', async (command, args) => {
  const { code, errors } = await runCommand([command, ...args], settings);
  expect([code, errors]).toEqual([3, expect.stringContaining('Nothing was done. The store has format 3.')]);
  expect(await dump()).toEqual(original);
});

/** Makes the check with which every process begins. Returns why it refuses to work, if it does. */
async function checkAsProcess(url = elasticsearch): Promise<string | undefined> {
  const search = openSearch([url], 30_000, names);
  const gate = new IdentityGate(new StoreIdentity(store, search), createLogger('test', 'silent'));
  await gate.checkIfReachable().catch(() => {});
  await search.close();
  return gate.refusal;
}

test.each([
  ['appendfsync', 'everysec', 'always'],
  ['maxmemory-policy', 'allkeys-lru', 'noeviction'],
])('a process keeps the format if Redis has %s %s', async (name, unsafe, safe) => {
  await redis.config('SET', name, unsafe);
  const refusal = await checkAsProcess().finally(() => redis.config('SET', name, safe));
  expect(refusal).toMatch(new RegExp(`^The store keeps format 3.*${name} ${unsafe}`));
  expect(await dump()).toEqual(original);
});

test('a process keeps the format while Elasticsearch does not answer', async () => {
  expect(await checkAsProcess(`http://127.0.0.1:${freePort()}`)).toMatch(/keeps format 3.*Elasticsearch/);
  expect(await dump()).toEqual(original);
});

test("a process keeps the format of another installation's store", async () => {
  const id = await redis.hget(names.state, 'store');
  await redis.hset(names.state, 'store', 'other');
  const refusal = await checkAsProcess().finally(() => redis.hset(names.state, 'store', id));
  expect(refusal).toContain('This Redis has the store other');
  expect(await readFormat(store)).toBe(3);
});

test('an API process keeps the format if its identity provider refuses it', async () => {
  using provider = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: () => new Response('', { status: 404 }),
  });
  const api = recorded.launch('api', { AUTH_ISSUER: provider.url.origin });
  await until('the process has postponed the upgrade', 60_000, async () =>
    api.log().some(({ msg }) => msg === 'store not upgraded, not ready'),
  );
  expect((await fetch(`${api.url}/readyz`)).status).toBe(503);
  await api.stop();
  expect(await readFormat(store)).toBe(3);
});

test('a process converts the store once every check passes', async () => {
  expect(await checkAsProcess()).toBeUndefined();
  expect(await readFormat(store)).toBe(4);
  expect(await runCommand(['backup', folder], settings)).toMatchObject({ code: 0 });
  expect(await Bun.file(join(folder, 'manifest.json')).json()).toMatchObject({ format: 2 });
});
