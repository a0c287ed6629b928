import { afterAll, expect, test } from 'bun:test';
import { pino } from 'pino';
import { withStore } from '../../src/roles/engines.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { checkReadiness, readPlan } from '../../src/store/reads.ts';
import { hangOn } from '../support/proxy.ts';
import { freePort } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { everyone, request, startStore } from './own-store.ts';

const own = await startStore();
const proxy = await hangOn(new URL(own.redis.url), 'hanging');
const store = openStore(proxy.url, own.store.logger);
await untilReady(store.redis, 60_000);
afterAll(() => {
  closeStore(store);
  proxy.stop();
});

const create = (plan: string) => request(plan, { operation: 'create' });

/** Makes connections hang until the current one is closed. */
function hangUntilClosed(): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  store.redis.once('close', () => {
    proxy.recover();
    resolve();
  });
  proxy.hang();
  return promise;
}

test('replaces a silent connection and repeats the commit in flight once', async () => {
  // Loads the functions: without them, the first attempt would write nothing.
  await own.create('first');
  const closed = hangUntilClosed();
  const outcome = commit(store, create('hanging'), 10_000);
  await closed;
  expect(await outcome).toMatchObject({ outcome: 'committed', created: true });
  expect(await own.store.redis.xlen('{planbase}:changes')).toBe(2);
});

test('a read on a silent connection rejects as unavailable', async () => {
  await untilReady(store.redis, 60_000);
  const closed = hangUntilClosed();
  await expect(readPlan(store, everyone, 'hanging')).rejects.toMatchObject({ code: 'unavailable' });
  await closed;
});

test('a commit that was never sent is unavailable', async () => {
  const unreachable = openStore(`redis://127.0.0.1:${freePort()}`, store.logger);
  try {
    await expect(commit(unreachable, create('p'), 300)).rejects.toMatchObject({ code: 'unavailable' });
  } finally {
    closeStore(unreachable);
  }
});

test('Redis rejects a write after its deadline, which is sent again if the clock has changed', async () => {
  own.store.clockOffsetMs = -3_600_000;
  own.store.clockMeasuredMs = performance.now();
  await own.create('p');
  // Only the rejection makes the process measure the clock again.
  expect(Math.abs(own.store.clockOffsetMs)).toBeLessThan(60_000);
});

test.each([
  ['does not exist', '', '', 16, 'DB index is out of range'],
  ['the user may not select', 'confined:secret@', 'confined:***@', 1, 'NOPERM'],
])('never uses database 0 if the one in the URL %s', async (_title, user, shownUser, named, reason) => {
  await own.store.redis.acl('SETUSER', 'confined', 'on', '>secret', '~*', '+@all', '-select');
  const lines = [];
  const logger = pino({}, { write: (line) => lines.push(JSON.parse(line)) });
  const redisUrl = `${own.redis.url.replace('//', `//${user}`)}/${named}`;
  const other = openStore(redisUrl, logger);
  const remedy = `set REDIS_URL to ${own.redis.url.replace('//', `//${shownUser}`)}/0`;
  try {
    await expect(untilReady(other.redis, 60_000)).rejects.toThrow(reason);
    const refused = { code: 'unavailable', detail: expect.stringContaining('refuses the database') };
    await expect(commit(other, create('p'), 60_000)).rejects.toMatchObject(refused);
    const unready = await checkReadiness(other).catch((error) => error);
    expect(unready).toMatchObject(refused);
    // Anyone can read why a process is not ready.
    expect(unready.detail).not.toContain('127.0.0.1');
    expect(await own.store.redis.dbsize()).toBe(0);
    expect(lines).toMatchObject([
      { msg: 'redis refused the database', remedy: expect.stringContaining(remedy) },
    ]);
    expect(JSON.stringify(lines)).not.toContain('secret');
    await expect(withStore({ redisUrl }, async () => {})).rejects.toThrow(remedy);
  } finally {
    closeStore(other);
  }
});

test('uses the database in the URL once Redis accepts it', async () => {
  await own.store.redis.acl('SETUSER', 'confined', 'on', '>secret', '~*', '+@all', '-select');
  const other = openStore(`${own.redis.url.replace('//', '//confined:secret@')}/1`, store.logger);
  try {
    await expect(untilReady(other.redis, 60_000)).rejects.toThrow('NOPERM');
    await own.store.redis.acl('SETUSER', 'confined', '+select');
    await until('the connection is ready', 60_000, async () => other.redis.status === 'ready');
    expect(await other.redis.client('INFO')).toContain(' db=1 ');
    await checkReadiness(other);
  } finally {
    closeStore(other);
  }
});
