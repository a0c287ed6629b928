import { afterEach, beforeAll, expect, test } from 'bun:test';
import { importAll, planLine } from '../support/imports.ts';
import { residentMiB } from '../support/memory.ts';
import { scrape } from '../support/metrics.ts';
import { call, token, until } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { RawConnection } from '../support/raw-connection.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

// A separate Redis without consumers, so that writes never become searchable.
const redis = await startRedis();
const limited = {
  REDIS_URL: redis.url,
  WAITS_PER_ORG: '2',
  FEED_STREAMS_PER_ORG: '2',
  EXPORTS_PER_ORG: '2',
  IMPORTS_PER_ORG: '2',
};
const [api, roomy] = await Promise.all([
  startApi(limited),
  // Allows more imports than the limit of bytes does.
  startApi({ REDIS_URL: redis.url, IMPORTS_PER_ORG: '100', BODY_TIMEOUT_MS: '120000' }),
]);
const own = await token();
const other = await token({ org: 'other.example' });

const open: RawConnection[] = [];
afterEach(() => {
  for (const { socket } of open.splice(0)) socket.destroy();
});

const newLargePlan = () => largePlan({ objectId: unique(), services: 250, bytes: 1_000_000 });

/** Begins a request and leaves it open, without reading more than the beginning of the response. */
function begin(base: string, head: string, bearer: string, part = ''): RawConnection {
  const connection = new RawConnection(base);
  open.push(connection);
  connection.socket.write(`${head}\r\nHost: a\r\nAuthorization: Bearer ${bearer}\r\n\r\n${part}`);
  return connection;
}

beforeAll(async () => {
  // More than the buffers of a connection can hold, so that exports without a reader do not end.
  const plans = Array.from({ length: 40 }, () => JSON.stringify(newLargePlan()));
  const answers = await importAll(`${roomy.url}/v1/imports`, own, plans.join('\n'));
  expect(answers.filter(({ status }) => status === 201)).toHaveLength(plans.length);
});

test.each([
  ['event streams', 'GET /v1/changes HTTP/1.1\r\nAccept: text/event-stream', ''],
  ['exports', 'GET /v1/exports HTTP/1.1', ''],
  [
    'imports',
    'POST /v1/imports HTTP/1.1\r\nContent-Type: application/x-ndjson\r\nContent-Length: 100000',
    `${planLine('limits')}\n`,
  ],
])('%s are limited per organization, until their clients disconnect', async (what, head, part) => {
  const request = async (bearer: string) => {
    const connection = begin(api.url, head, bearer, part);
    await until('the response begins', 30_000, async () => connection.statuses.length > 0);
    connection.socket.pause();
    return connection;
  };
  const [first] = await Promise.all([request(own), request(own)]);
  expect(open.map(({ statuses }) => statuses)).toEqual([[200], [200]]);
  const rejected = await request(own);
  expect(rejected.text).toStartWith('HTTP/1.1 429 ');
  expect(rejected.text.toLowerCase()).toContain('retry-after: 5');
  expect(rejected.text).toContain('urn:planbase:problem:too-many-requests');
  expect(rejected.text).toContain(`2 open ${what}`);
  expect((await request(other)).statuses).toEqual([200]);
  // Each administrator has a separate limit.
  const admin = await token({ scope: 'plans:read plans:write plans:admin', subject: 'somebody' });
  expect((await request(admin)).statuses).toEqual([200]);
  first.socket.destroy();
  await until('another request is accepted', 30_000, async () => (await request(own)).statuses[0] === 200);
});

test('writes that wait are limited, until their clients disconnect', async () => {
  const clients = Array.from({ length: 2 }, () => new AbortController());
  const waiting = async (signal?: AbortSignal) => {
    const headers = {
      authorization: `Bearer ${own}`,
      'content-type': 'application/json',
      prefer: 'wait=30',
    };
    const init = { method: 'POST', headers, body: planLine(unique()), ...(signal && { signal }) };
    return fetch(`${api.url}/v1/plans`, init);
  };
  const untilWaits = (count: number) =>
    until(`${count} writes wait`, 30_000, async () => {
      return (await scrape(api.url)).value('planbase_limited_requests', { limit: 'waits' }) === count;
    });
  const requests = clients.map(({ signal }) => waiting(signal).catch(() => undefined));
  await untilWaits(2);
  const beyond = await waiting();
  expect([beyond.status, beyond.headers.get('indexing-state')]).toEqual([201, 'pending']);
  await untilWaits(2);
  for (const client of clients) client.abort();
  await Promise.all(requests);
  await untilWaits(0);
});

test('imports of one organization take at most 64 MiB, until their clients disconnect', async () => {
  const bodyBytes = async () => (await scrape(roomy.url)).value('planbase_body_bytes') ?? 0;
  const before = residentMiB(roomy.pid);
  const head = 'POST /v1/imports HTTP/1.1\r\nContent-Type: application/x-ndjson\r\nContent-Length: 2000000';
  const part = `{"x":"${'x'.repeat(1_000_000)}`;
  const requests = Array.from({ length: 30 }, () => begin(roomy.url, head, own, part));
  const countRejected = () => requests.filter(({ text }) => text.startsWith('HTTP/1.1 503')).length;
  await until('surplus requests are rejected', 100_000, async () => countRejected() === 9);
  expect(await bodyBytes()).toBeLessThanOrEqual(64 * 1_048_576);
  expect(residentMiB(roomy.pid) - before).toBeLessThan(256);

  const theirs = planLine(unique()).replaceAll('example.com', 'other.example');
  const write = async (bearer: string, line: string) =>
    expect(await importAll(`${roomy.url}/v1/imports`, bearer, line)).toMatchObject([{ status: 201 }]);
  await write(other, theirs);
  for (const { socket } of requests) socket.destroy();
  await until('no bodies are in memory', 30_000, async () => (await bodyBytes()) === 0);
  await write(own, planLine(unique()));
});

test('patched plans count as bodies', async () => {
  const tight = await startApi({ REDIS_URL: redis.url, ORG_BODIES_BYTES: '4194304' });
  const plan = newLargePlan();
  const path = `/v1/plans/${plan.objectId}`;
  expect((await call('POST', '/v1/plans', { base: tight.url, body: plan })).status).toBe(201);
  const patch = () =>
    call('PATCH', path, { base: tight.url, body: { planType: 'patched' }, headers: { 'if-match': '*' } });
  const statuses = new Set<number>();
  // They compete only while they overlap.
  await until('a patch is rejected', 60_000, async () => {
    for (const { status } of await Promise.all(Array.from({ length: 10 }, patch))) statuses.add(status);
    return statuses.has(503);
  });
  expect(statuses).toEqual(new Set([200, 503]));
  expect((await patch()).status).toBe(200);
});
