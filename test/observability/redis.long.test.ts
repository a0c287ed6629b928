import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { scrape } from '../support/metrics.ts';
import { admin, readPipeline } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import type { OwnRole } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { appendEntry, brokenFields } from '../support/unreadable.ts';

/* All processes report what is wrong with their Redis. The second test uses the processes of the first one. */

const stack = await openStack({ SWEEP_EVERY_MS: '100', SWEEP_AFTER_MS: '200', RETRY_DELAYS_MS: '10' });
atEnd(stack.stop);
const { store } = stack.redis;

const logs = ({ log }: OwnRole, message: string) => log().filter(({ msg }) => msg === message);
const isReady = async ({ url }: OwnRole) => (await fetch(`${url}/readyz`)).ok;

await store.redis.config('SET', 'maxmemory-policy', 'allkeys-lru');
const api = stack.launch('api');
const relay = stack.launch('relay');
const history = stack.launch('history-consumer');

test('no process becomes ready while Redis evicts keys', async () => {
  const roles = [api, relay, history, stack.launch('search-consumer')];
  for (const role of roles) {
    await until('the reason is in the log', 60_000, async () => {
      return logs(role, 'redis would lose writes, refusing them').length === 1;
    });
    await until('the process responds', 60_000, async () => (await fetch(`${role.url}/livez`)).ok);
    expect(await isReady(role)).toBe(false);
  }
  expect(await (await fetch(`${api.url}/readyz`)).json()).toMatchObject({
    detail: expect.stringContaining('--maxmemory-policy noeviction'),
  });
  await store.redis.config('SET', 'maxmemory-policy', 'noeviction');
  for (const role of roles) await until('the process is ready', 60_000, () => isReady(role));

  // The separate Redis has no memory limit.
  for (const role of roles) expect(logs(role, 'redis may lose data').length).toBeGreaterThan(0);
  expect((await readPipeline(api.url)).durability).toMatchObject({
    evictionPolicy: 'noeviction',
    appendOnly: true,
    warnings: expect.arrayContaining([expect.stringContaining('Set maxmemory')]),
  });
});

test('all processes skip, count and log unreadable entries of the stream', async () => {
  const write = async () => {
    const body = planNumber(unique());
    const response = await call('POST', '/v1/plans', { body, headers: admin, base: api.url });
    expect(response.status).toBe(201);
    return response.headers.get('change-token') ?? '';
  };
  await write();
  const broken: number[] = [];
  for (const [, fields] of brokenFields) broken.push(await appendEntry(store, fields));
  const last = await write();

  const skipped = async ({ url }: OwnRole, reader: string) =>
    (await scrape(url)).value('planbase_unreadable_entries_total', { reader }) ?? 0;
  await until('every reader has counted the unreadable entries', 60_000, async () => {
    const counts = await Promise.all([skipped(relay, 'relay'), skipped(history, 'history')]);
    return counts.every((count) => count === broken.length);
  });
  await until('the API has counted them', 60_000, async () => (await skipped(api, 'tail')) > 0);
  const listLogged = () =>
    logs(relay, 'unreadable stream entry, skipped').map(({ revision }) => Number(revision));
  await until('the relay has written its log', 60_000, async () => listLogged().length >= broken.length);
  expect(listLogged().sort()).toEqual(broken);
  await until('the history has rejected only these entries', 60_000, async () => {
    const { pending, failed } = (await readPipeline(api.url)).history;
    return pending === 0 && failed === broken.length;
  });
  const feed = await call('GET', '/v1/changes?since=0', { headers: admin, base: api.url });
  expect([feed.status, feed.headers.get('change-token')]).toEqual([200, last]);
  expect(await isReady(await stack.start('api'))).toBe(true);
});
