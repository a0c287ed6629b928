import { afterAll, beforeAll, expect, test } from 'bun:test';
import { readBlock, readCommand } from '../support/manual.ts';
import { until } from '../support/until.ts';
import { type Engine, startEngine } from './engine.ts';
import { type Installation, prepareInstallation, sentinels, servers, standIns, tar } from './installation.ts';

/*
 * One installation with Redis replicas goes through the later changes of the manual, with the manual's own commands.
 * Each test continues with the volumes of the one before it, and ends by looking for every write that was confirmed.
 */
const files = `es-cluster.yml:compose.yml:dev-issuer.yml:redis-replicas.yml:${standIns}`;
const raisedLimits = servers.map(() => 8 * 2 ** 30);
let engine: Engine;
let site: Installation;

beforeAll(async () => {
  engine = await startEngine(tar);
  site = await prepareInstallation(engine, {
    COMPOSE_FILE: files,
    REDIS_MEMORY: '12mb',
    PUBLIC_ORG: 'example.com',
    REQUESTS_PER_ADDRESS: '5',
  });
  await site.shell('docker compose up -d --wait');
});
afterAll(() => engine?.stop());

const follow = (page: string, heading: string, words: string) => site.shell(readBlock(page, heading, words));

test("visitors behind the operator's proxy have separate rate limits", async () => {
  const visit = async (address: string) => (await site.visit('/v1/plans/none', address)).status;
  await until('the first visitor is limited', 60_000, async () => (await visit('198.51.100.1')) === 429);
  // Each of the two API processes has its own limit, so these requests reach the one that has refused.
  expect([await visit('198.51.100.2'), await visit('198.51.100.2')]).toEqual([404, 404]);
});

test("a full Redis is cured, the cure survives a failover, and the operator's own file applies", async () => {
  await site.untilReplicated();
  const custom = Object.fromEntries(
    Array.from({ length: 40 }, (_, n) => [`note${n}`, 'filler '.repeat(100)]),
  );
  // Redis's buffers grow and shrink, so a write can succeed again right after the first refusal.
  await until('Redis is full, even for a small plan', 300_000, async () => {
    const isFull = /almost full/.test((await site.write({ custom })).body);
    return isFull && (await site.write()).status === 503;
  });

  site.save('own.yml', readBlock('compose', 'More memory or processes', 'save this'));
  site.set({ COMPOSE_FILE: `${files}:own.yml` });
  await site.whileWriting(() => follow('maintain', 'Give Redis more memory', 'With Compose'));
  await site.whileWriting(site.failOver);
  expect(await site.readLimits()).toEqual(raisedLimits);
  expect(await site.shell('docker inspect --format {{.HostConfig.Memory}} planbase-api-1')).toBe(
    `${3 * 2 ** 30}\n`,
  );
  expect(await site.shell('docker compose ps --quiet search-consumer | wc -l')).toBe('3\n');
  expect(await site.listLost()).toEqual([]);
});

test("Redis's password changes on every server and Sentinel, which still fail over", async () => {
  const old = site.read('secrets/redis_password');
  await site.whileWriting(() => follow('maintain', 'Passwords with Compose', '**Redis,**'));
  for (const service of [...servers, ...sentinels])
    expect(await site.ask(service, `auth ${old}`)).toStartWith('WRONGPASS');
  await site.whileWriting(site.failOver);
  expect(await site.readLimits()).toEqual(raisedLimits);
  expect(await site.listLost()).toEqual([]);
});

test("RabbitMQ's password changes, and writes go through its queues again", async () => {
  const signIn = async (password: string) =>
    (await site.send('http://127.0.0.1:15672/api/whoami', '--user', `planbase:${password}`)).status;
  const old = site.read('secrets/rabbitmq_password');
  await site.whileWriting(() => follow('maintain', 'Passwords with Compose', '**RabbitMQ,**'));
  expect({ old: await signIn(old), new: await signIn(site.read('secrets/rabbitmq_password')) }).toEqual({
    old: 401,
    new: 200,
  });
  await until('a write goes through the queue', 120_000, async () =>
    (await site.shell('docker compose run --rm cli verify')).includes('the write went through the queue'),
  );
  expect(await site.listLost()).toEqual([]);
});

test("the shell for doctor's commands reaches Elasticsearch, and has the folder of its CA", async () => {
  const open = readCommand('compose', "Run doctor's commands", '--entrypoint');
  const typed = 'test -d /certificates && curl -fsS es01:9200';
  expect(await site.shell(`echo '${typed}' | ${open}`)).toContain('es-docker-cluster');
});

test('the daily backup is restored after the loss of all volumes', async () => {
  await site.shell(
    `ln -s /planbase /opt/planbase; ${readCommand('compose', '4. Back up', 'install').replace('sudo ', '')}`,
  );
  await site.shell(readBlock('compose', '4. Back up', 'run its command').split(' root ')[1]);
  await site.shell('docker compose down --volumes');
  for (const step of ['start the engines', 'With Redis replicas', 'Restore the backup'])
    await follow('compose', '4. Back up', step);
  expect(await site.listLost()).toEqual([]);
});

test('the replicas are removed while the remaining server is one of them', async () => {
  await site.whileWriting(site.failOver);
  expect(await site.ask('redis', 'role')).toStartWith('slave');
  await site.whileWriting(async () => {
    await site.shell(readCommand('compose', 'Remove the Redis replicas', 'docker compose'));
    site.set({ COMPOSE_FILE: files.replace('redis-replicas.yml:', '') });
    await follow('compose', 'Remove the Redis replicas', 'out of');
  });
  expect(await site.shell('docker volume ls --quiet')).not.toMatch(/redis\d|sentinel/);
  expect(await site.listLost()).toEqual([]);
});
