import { expect, test } from 'bun:test';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { groupSettings } from '../../src/store/sentinels/server.ts';
import { atEnd } from '../support/at-end.ts';
import { readSection } from '../support/manual.ts';
import { createRedisContainer } from '../support/redis-container.ts';
import { until } from '../support/until.ts';

/* Runs compose/redis/start.sh with a real Redis. */
const megabyte = 2 ** 20;
const gigabyte = 2 ** 30;

function createContainer(role: string, options = {}) {
  const container = createRedisContainer(role, options);
  atEnd(container.remove);
  const readLimit = async () => Number(await container.get('maxmemory'));
  const start = (memory: string, password?: string) => container.start({ memory, password });
  return { ...container, readLimit, start };
}

/** Does what Planbase would do. */
const allowCopies = (primary) => primary.set('repl-diskless-sync-delay', 0);

/** Returns a server with a saved file that records no REDIS_MEMORY. */
function createEarlierServer(limit: string) {
  const redis = createContainer('server');
  const lines = [
    `dir ${join(redis.file, '..')}`,
    'requirepass first',
    'masterauth first',
    'save ""',
    `port ${redis.port}`,
  ];
  writeFileSync(redis.file, [...lines, `maxmemory ${limit}`].join('\n'));
  return redis;
}

test('a changed REDIS_MEMORY raises and lowers the limit, and stays in the file', async () => {
  const redis = createContainer('server');
  await redis.start('1gb');
  expect(await redis.ask('config', 'rewrite')).toBe('OK');
  await redis.start('2gb');
  expect(await redis.readLimit()).toBe(2 * gigabyte);
  expect(await redis.start('500mb')).toEqual({ said: '', exitCode: null });
  expect(await redis.readLimit()).toBe(500 * megabyte);
  expect(readFileSync(redis.file, 'utf8').match(/^maxmemory .*/gm)).toEqual(['maxmemory 500mb']);
});

test("an operator's own limit lasts until REDIS_MEMORY names another size", async () => {
  const redis = createContainer('server');
  await redis.start('1gb');
  await redis.ask('config', 'set', 'maxmemory', '3gb');
  await redis.ask('config', 'rewrite');
  expect((await redis.start('1024MB')).said).toBe(
    'Redis keeps its limit of 3gb until REDIS_MEMORY changes.\n',
  );
  expect(await redis.readLimit()).toBe(3 * gigabyte);
  await redis.start('2gb');
  expect(await redis.readLimit()).toBe(2 * gigabyte);
});

test.each([
  { earlier: '8gb', wanted: '5gb', bytes: 8 * gigabyte },
  { earlier: '5gb', wanted: '8gb', bytes: 8 * gigabyte },
  { earlier: '6000000000', wanted: '5gb', bytes: 6e9 },
  { earlier: '1gb', wanted: '1050m', bytes: gigabyte },
  { earlier: '900mb', wanted: '1G', bytes: 1e9 },
  { earlier: '0', wanted: '5gb', bytes: 0 },
  { earlier: '5gb', wanted: '0', bytes: 0 },
  { earlier: '1.5gb', wanted: '500mb', bytes: 500 * megabyte },
])('an upgrade from the limit $earlier with REDIS_MEMORY=$wanted gives $bytes bytes', async (each) => {
  const redis = createEarlierServer(each.earlier);
  await redis.start(each.wanted);
  await redis.start(each.wanted);
  expect(await redis.readLimit()).toBe(each.bytes);
});

test('a REDIS_MEMORY that Redis would refuse is named, and stops only a server that has no limit yet', async () => {
  const redis = createContainer('server');
  const advice = expect.stringMatching(/REDIS_MEMORY=1\.5gb .* such as 1500mb/);
  expect(await redis.start('1.5gb')).toEqual({ said: advice, exitCode: 1 });
  await redis.start('1gb');
  expect(await redis.start('1.5gb')).toEqual({ said: advice, exitCode: null });
  expect(await redis.readLimit()).toBe(gigabyte);
});

test("Redis accepts every size in the manual's table", async () => {
  const redis = createContainer('server');
  await redis.start('0');
  const rows = [...readSection('redis', 'Memory').matchAll(/^\| \d[^|]*\| `?(.*?)`? \|/gm)];
  expect(rows).toHaveLength(4);
  for (const [, size] of rows) expect(await redis.ask('config', 'set', 'maxmemory', size)).toBe('OK');
});

test('a new password replaces the old one in files that a server, its replica, and Sentinels have rewritten', async () => {
  const primary = createContainer('server');
  const replica = createContainer('server', { primary });
  const sentinels = [1, 2].map(() => createContainer('sentinel', { primary }));
  const all = [primary, replica, ...sentinels];
  await Promise.all(all.map((each) => each.start('1gb')));
  await allowCopies(primary);
  await until(
    'the primary takes a write',
    30_000,
    async () => (await primary.ask('set', 'kept', 'yes')) === 'OK',
  );
  for (const server of [primary, replica]) expect(await server.ask('config', 'rewrite')).toBe('OK');
  for (const sentinel of sentinels) expect(await sentinel.ask('sentinel', 'flushconfig')).toBe('OK');

  await Promise.all(all.map((each) => each.stop()));
  for (const each of all) {
    await each.start('1gb', '-second');
    expect(await each.ask('ping')).toBe('PONG');
    expect(await each.ask('auth', 'first')).toStartWith('WRONGPASS');
    expect(readFileSync(each.file, 'utf8')).not.toMatch(/ "?first"?$/m);
  }
  await allowCopies(primary);
  await until('the replica has the data', 30_000, async () => (await replica.ask('get', 'kept')) === 'yes');
  // Sentinels find each other through the primary, so this needs both of their passwords.
  await until('the Sentinels have a quorum', 30_000, async () =>
    (await sentinels[0].ask('sentinel', 'ckquorum', 'planbase')).startsWith('OK 2'),
  );
});

test("an operator's own users and rules last while the password stays", async () => {
  const redis = createContainer('server');
  await redis.start('1gb');
  await redis.ask('acl', 'setuser', 'default', '-flushall');
  await redis.ask('acl', 'setuser', 'monitor', 'on', '>own');
  await redis.ask('config', 'rewrite');
  await redis.start('1gb');
  expect(await redis.ask('flushall')).toStartWith('NOPERM');
  await redis.start('1gb', 'second');
  expect(await redis.ask('auth', 'monitor', 'own')).toBe('OK');
});

test.each([
  { earlier: 1_000, now: 1_500 },
  { earlier: 10_000, now: 10_000 },
])('a Sentinel with down-after-milliseconds $earlier gets $now', async ({ earlier, now }) => {
  const sentinel = createContainer('sentinel', { primary: createContainer('server') });
  await sentinel.start('1gb');
  await sentinel.ask('sentinel', 'set', 'planbase', 'down-after-milliseconds', earlier);
  await sentinel.start('1gb');
  const report = await sentinel.ask('sentinel', 'master', 'planbase');
  expect(report[report.indexOf('down-after-milliseconds') + 1]).toBe(`${now}`);
});

test("a server starts locked, also if a failover has saved a permission, and with BusyBox's programs", async () => {
  const redis = createContainer('server', { isAlpine: true });
  await redis.start('1gb');
  await allowCopies(redis);
  await redis.ask(
    'config',
    'set',
    'repl-diskless-sync',
    'no',
    'client-output-buffer-limit',
    'replica 8gb 0 0',
  );
  await redis.ask('config', 'rewrite');
  await redis.start('1gb');
  for (const [name, value] of Object.entries(groupSettings)) expect(await redis.get(name)).toBe(value);
  expect(await redis.get('client-output-buffer-limit')).toContain(`slave ${8 * gigabyte} 0 0`);
});

test('a server that had not caught up under 1.7.2 gets its priority back', async () => {
  const redis = createEarlierServer('1gb\nreplica-priority 0');
  writeFileSync(`${redis.file}.priority`, '7\n');
  await redis.start('1gb');
  expect(await redis.get('replica-priority')).toBe('7');
  expect(await redis.get('client-output-buffer-limit')).toContain(`slave ${gigabyte} 0 0`);
  expect(existsSync(`${redis.file}.priority`)).toBe(false);
});
