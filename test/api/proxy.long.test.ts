import { expect, test } from 'bun:test';
import { feedSettings, requestSettings } from '../../src/config/api-settings.ts';
import { parseEntry } from '../../src/store/feed/stream.ts';
import { openEvents } from '../support/events.ts';
import { planLine } from '../support/imports.ts';
import { startIssuer } from '../support/issuer.ts';
import { scrape } from '../support/metrics.ts';
import { startNginx, startSite } from '../support/nginx.ts';
import { planNumber } from '../support/plans.ts';
import { chunk, RawConnection } from '../support/raw-connection.ts';
import { startRedis } from '../support/redis.ts';
import { type OwnRole, startApi } from '../support/role.ts';
import { until } from '../support/until.ts';

// Two API processes on a separate Redis, without consumers: directly, and behind nginx with the settings of
// `compose/proxy`.
const redis = await startRedis();
const issuer = await startIssuer();
const env = {
  REDIS_URL: redis.url,
  AUTH_ISSUER: issuer.url,
  BODY_TIMEOUT_MS: '1000',
  IMPORT_HEARTBEAT_MS: '200',
};
const apis = [await startApi(env), await startApi(env)] as const;
const proxy = await startNginx([apis[0].url, apis[1].url]);
const authorization = `Bearer ${await issuer.sign()}`;

const head = (line: string, headers: readonly string[] = []) =>
  [`${line} HTTP/1.1`, 'Host: a', `Authorization: ${authorization}`, ...headers, '', ''].join('\r\n');

const json = 'Content-Type: application/json';

function post(plan: string): string {
  return head('POST /v1/plans', [json, `Content-Length: ${Buffer.byteLength(plan)}`]) + plan;
}

function postInChunks(plan: string): string {
  return head('POST /v1/plans', [json, 'Transfer-Encoding: chunked', 'Trailer: X-Sum']) + chunk(plan);
}

/** Returns how often a plan was written. */
async function countWrites(plan: string): Promise<number> {
  const entries = await redis.store.redis.xrange('{planbase}:changes', '-', '+');
  return entries.filter((entry) => parseEntry(entry).plan === plan).length;
}

/** Sends all bytes in one segment, and waits for `answers` responses. */
async function sendAtOnce(url: string, bytes: string, answers: number): Promise<RawConnection> {
  const connection = new RawConnection(url);
  connection.socket.setNoDelay(true);
  connection.socket.write(bytes);
  let isClosed = false;
  void connection.closed.then(() => {
    isClosed = true;
  });
  await until(
    'all responses have arrived',
    20_000,
    async () => isClosed || connection.statuses.length >= answers,
  );
  connection.socket.destroy();
  return connection;
}

/** Creates that are followed by other bytes in the same segment, and the expected statuses. */
const pipelined: readonly (readonly [string, (plan: string) => string, readonly number[]])[] = [
  ['a line break after the body', (plan) => `${post(plan)}\r\n`, [201]],
  ['a second request', (plan) => post(plan) + head('GET /livez'), [201, 200]],
  ['a trailer field', (plan) => `${postInChunks(plan)}0\r\nX-Sum: 1\r\n\r\n`, [201]],
];

// The API alone does not respond to these writes: `src/routes/bare-answers.test.ts`.
test.each(pipelined)(
  'a proxied write succeeds once, although %s follows on its connection',
  async (name, makeRequest, expected) => {
    const plan = planNumber(`proxied-${name.replaceAll(' ', '-')}`);
    const { statuses } = await sendAtOnce(proxy, makeRequest(JSON.stringify(plan)), expected.length);
    expect(statuses).toEqual([...expected]);
    expect(await countWrites(plan.objectId)).toBe(1);
  },
);

test('the proxy forwards heartbeats and events immediately', async () => {
  const importing = new RawConnection(proxy);
  importing.socket.write(
    head('POST /v1/imports', ['Content-Type: application/x-ndjson', 'Transfer-Encoding: chunked']),
  );
  importing.sendChunk(`${planLine('paused-1')}\n`);
  await until('three heartbeats have arrived', 20_000, async () =>
    /(\r\n1\r\n\n.*){3}/s.test(importing.text),
  );
  const events = await openEvents(`${proxy}/v1/changes`, { authorization });
  importing.sendChunk(`${planLine('paused-2')}\n`);
  for (let event = await events.next(); !event?.data.includes('-paused-2"'); event = await events.next()) {
    expect(event).toBeDefined();
  }
  await events.close();
  const countStreams = async ({ url }: OwnRole) => (await scrape(url)).value('planbase_event_streams_open');
  await until('the API has ended the event stream', 20_000, async () => {
    return (await Promise.all(apis.map(countStreams))).every((count) => !count);
  });
  importing.socket.write('0\r\n\r\n');
  await until('the import has ended', 20_000, async () => importing.text.endsWith('\r\n0\r\n\r\n'));
  importing.socket.destroy();
});

test('the proxy forwards a response that comes before the end of the body', async () => {
  const large = 'x'.repeat(8_000_000);
  const length = `Content-Length: ${large.length}`;
  // More often than a server may fail before nginx stops using it.
  for (let i = 0; i < 4; i++) {
    const tooLarge = await sendAtOnce(proxy, head('POST /v1/plans', [json, length]) + large, 1);
    expect(tooLarge.statuses).toEqual([413]);
    expect(tooLarge.text).toContain('urn:planbase:problem:body-too-large');
    const unknown = `POST /v1/imports HTTP/1.1\r\nHost: a\r\nContent-Type: application/x-ndjson\r\n${length}\r\n\r\n`;
    expect((await sendAtOnce(proxy, unknown + large, 1)).statuses).toEqual([401]);
  }
  const slow = new RawConnection(proxy);
  slow.socket.write(`${head('POST /v1/plans', [json, 'Content-Length: 100'])}{"`);
  await until('all responses have arrived', 20_000, async () => slow.statuses.length > 0);
  expect(slow.text).toStartWith('HTTP/1.1 408 ');
  expect(slow.text).toContain('urn:planbase:problem:body-timeout');
  slow.socket.destroy();
  // Neither API counts as failed.
  for (let i = 0; i < 4; i++) expect((await fetch(`${proxy}/livez`)).status).toBe(200);
});

const manyHeaders = Array.from({ length: 201 }, (_, i) => `h${i}: 1`);
test.each([
  ['metrics', 404, head('GET /metrics')],
  ['a header without a colon', 400, head('GET /livez', ['no colon'])],
  ['a length and chunks', 400, head('POST /v1/plans', ['Content-Length: 3', 'Transfer-Encoding: chunked'])],
  ['TRACE', 405, head('TRACE /livez')],
  ['a header of more than 16 KB', 431, head('GET /livez', [`a: ${'a'.repeat(16_384)}`])],
  ['more than 200 headers', 431, head('GET /livez', manyHeaders)],
])('the proxy responds with a problem to %s: %i', async (_, status, request) => {
  const { text, statuses } = await sendAtOnce(proxy, request, 1);
  expect(statuses).toEqual([status]);
  expect(text.toLowerCase()).toContain('content-type: application/problem+json');
  expect(JSON.parse(text.slice(text.indexOf('\r\n\r\n')))).toMatchObject({ status });
});

test('the site in docs/operate/systemd.md serves the API with TLS', async () => {
  const site = await startSite(apis[0].url);
  const tls = { rejectUnauthorized: false };
  const plan = planNumber('tls');
  const written = await fetch(`${site}/v1/plans`, {
    method: 'POST',
    headers: { authorization, 'content-type': 'application/json' },
    body: JSON.stringify(plan),
    tls,
  });
  expect(written.status).toBe(201);
  expect((await fetch(`${site}/metrics`, { tls })).status).toBe(404);
});

test('timeouts of the proxy are compatible with those of the API', async () => {
  const files = ['nginx.conf', 'planbase.conf'].map((name) => Bun.file(`compose/proxy/${name}`).text());
  const text = (await Promise.all(files)).join('');
  const toSeconds = (name: string) => Number(new RegExp(`^ *${name} (\\d+)s;`, 'm').exec(text)?.[1]);
  const { connectionIdleS, streamIdleMs, bodyTimeoutMs, importHeartbeatMs } = requestSettings;
  expect(toSeconds('keepalive_timeout')).toBeLessThan(Number(connectionIdleS.fallback));
  for (const name of ['client_body_timeout', 'send_timeout', 'proxy_send_timeout'])
    expect(toSeconds(name)).toBeGreaterThan(Number(streamIdleMs.fallback) / 1_000);
  const heartbeats = [importHeartbeatMs, feedSettings.feedHeartbeatMs];
  const silencesMs = [...heartbeats, bodyTimeoutMs].map(({ fallback }) => Number(fallback));
  // 30 s is the longest `Prefer: wait`.
  expect(toSeconds('proxy_read_timeout')).toBeGreaterThan(Math.max(30_000, ...silencesMs) / 1_000);
});

// The last test, because it kills both processes.
test('a write is 503 and applied once if its API process is killed', async () => {
  const plan = planNumber('killed');
  const path = `/v1/plans/${plan.objectId}`;
  const writing = fetch(proxy + path, {
    method: 'PUT',
    headers: { authorization, 'content-type': 'application/json', 'if-none-match': '*', prefer: 'wait=30' },
    body: JSON.stringify(plan),
  });
  const waits = async ({ url }: OwnRole) =>
    (await scrape(url)).value('planbase_limited_requests', { limit: 'waits' }) === 1;
  await until('a write waits', 20_000, async () => (await Promise.all(apis.map(waits))).includes(true));
  const [first, second] = (await waits(apis[0])) ? apis : [apis[1], apis[0]];
  first.signal('SIGKILL');
  await first.exited;
  const answer = await writing;
  expect([answer.status, answer.headers.get('content-type'), answer.headers.get('retry-after')]).toEqual([
    503,
    'application/problem+json',
    '1',
  ]);
  expect(await answer.json()).toMatchObject({ type: 'urn:planbase:problem:outcome-unknown', status: 503 });
  expect(await countWrites(plan.objectId)).toBe(1);
  const read = () => fetch(proxy + path, { headers: { authorization } });
  await until('the other API process returns the plan', 20_000, async () => (await read()).status === 200);

  second.signal('SIGKILL');
  await second.exited;
  const unread = await read();
  expect([unread.status, await unread.json()]).toMatchObject([
    503,
    { type: 'urn:planbase:problem:unavailable' },
  ]);
});
