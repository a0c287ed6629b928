import { expect, test } from 'bun:test';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { $ } from 'bun';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { admin, readPipeline } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { freePort, runRedis, startRedis } from '../support/redis.ts';
import { openStack } from '../support/stack.ts';

/* An operator meets a Redis with its own defaults, and follows the remedies. Each test continues the one before. */

const [port, volume, backups] = [freePort(), makeFolder(), makeFolder()];
const stack = await openStack({ REDIS_URL: `redis://127.0.0.1:${port}` });
const defaults = ['--appendonly', 'no', '--appendfsync', 'everysec'];
const serve = (options) => runRedis(port, stack.names, ['--dir', volume, ...defaults, ...options]);
let redis = await serve([]);
atEnd(async () => {
  await stack.stop();
  await redis.stop();
});

async function crashAndStart(options) {
  process.kill(redis.pid, 'SIGKILL');
  await redis.stop();
  redis = await serve(options);
}

let api = stack.launch('api');
const send = (method, path, body?, headers = {}) =>
  call(method, path, { body, headers: { ...admin, 'cache-control': 'no-cache', ...headers }, base: api.url });
const create = (plan) => send('POST', '/v1/plans', plan);
const run = (...args) => runCommand(args, stack.settings);
const readArguments = (remedy) => /`(--[^`]+)`/.exec(remedy)[1].split(' ');
const untilCreated = (plan) => until('a write is confirmed', 60_000, async () => (await create(plan)).ok);
const untilRead = ({ objectId }) =>
  until('the plan is read', 60_000, async () => (await send('GET', `/v1/plans/${objectId}`)).ok);

async function readRefusal(request) {
  const response = await request;
  const { detail } = await response.json();
  expect([response.status, detail]).toEqual([503, expect.stringContaining('refuses writes')]);
  return detail;
}

const [first, second] = [planNumber(unique()), planNumber(unique())];

test('a new store is not ready, until Redis is started with the arguments in the refusal', async () => {
  await until('the API has checked Redis', 60_000, async () =>
    (await (await fetch(`${api.url}/readyz`)).text()).includes('appendonly'),
  );
  await readRefusal(fetch(`${api.url}/readyz`));
  const remedy = await readRefusal(create(first));
  expect(remedy).not.toContain('backup');
  await crashAndStart(readArguments(remedy));
  await untilCreated(first);
  await crashAndStart(readArguments(remedy));
  await untilRead(first);
});

test('an existing store refuses every kind of write, and can be read', async () => {
  await api.stop();
  await redis.store.redis.save();
  await crashAndStart([]);
  await rm(join(volume, 'appendonlydir'), { recursive: true });
  [api] = await Promise.all([stack.start('api'), stack.start('history-consumer')]);
  const path = `/v1/plans/${first.objectId}`;
  const any = { 'if-match': '*' };
  await readRefusal(create(second));
  await readRefusal(send('PUT', path, { ...first, planType: 'HMO' }, any));
  await readRefusal(send('PATCH', path, { planType: 'HMO' }, any));
  await readRefusal(send('DELETE', path, undefined, any));
  await readRefusal(
    send('POST', '/v1/transactions', {
      writes: [{ action: 'put', objectId: second.objectId, revision: 0, plan: second }],
    }),
  );
  await readRefusal(send('POST', '/v1/imports', second, { 'content-type': 'application/x-ndjson' }));
  expect(await (await send('GET', path)).json()).toEqual(first);
  expect((await fetch(`${api.url}/readyz`)).status).toBe(200);
  expect((await readPipeline(api.url)).durability.warnings.join()).toContain('refuses writes');
  expect(api.log()).toContainEqual(
    expect.objectContaining({ msg: 'redis would lose writes, refusing them' }),
  );
});

test('the remedy for a Redis with data keeps that data, in its order', async () => {
  const remedy = await readRefusal(create(second));
  expect(remedy).toMatch(/planbase backup.*planbase doctor.*wait until.*--appendonly yes/);
  expect(await run('backup', join(backups, 'first'))).toMatchObject({ code: 0 });
  const findings = (await run('doctor', '--json')).lines.map((line) => JSON.parse(line));
  const { fix } = findings.find(({ problem }) => problem === remedy);
  expect(await $`sh -c ${fix}`.text()).toBe('OK\n');
  const awaited = remedy.match(/aof_\w+:\w+/g);
  await until('the rewrite has ended', 60_000, async () => {
    const info = await redis.store.redis.info('persistence');
    return awaited.every((field) => info.includes(field));
  });
  await untilCreated(second);
  await crashAndStart(readArguments(remedy));
  for (const plan of [first, second]) await untilRead(plan);
});

test('notices settings that change while nobody writes, in both directions', async () => {
  const countLines = (message) => api.log().filter(({ msg }) => msg === message).length;
  for (const [fsync, message, status] of [
    ['everysec', 'redis would lose writes, refusing them', 503],
    ['always', 'redis keeps writes again', 201],
  ]) {
    const before = countLines(message);
    await redis.store.redis.config('SET', 'appendfsync', fsync);
    await until('the change is logged', 60_000, async () => countLines(message) > before);
    expect((await create(planNumber(unique()))).status).toBe(status);
  }
});

test('restore and recover write nothing to such a Redis', async () => {
  const empty = await startRedis(undefined, stack.names, ['--appendfsync', 'no']);
  const commands = [
    ['restore', join(backups, 'first')],
    ['recover', '--write'],
    ['recover', '--accept'],
  ];
  for (const ran of await Promise.all(
    commands.map((args) => runCommand(args, { ...stack.settings, REDIS_URL: empty.url })),
  ))
    expect(ran).toMatchObject({ code: 3, errors: expect.stringContaining('--appendfsync always') });
  expect(await empty.store.redis.dbsize()).toBe(0);
});
