import { beforeAll, expect, test } from 'bun:test';
import { Follower } from '../../docs/follower.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { importAll, planLine, readLines } from '../support/imports.ts';
import { scrape } from '../support/metrics.ts';
import { call, token, until } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { hangOn } from '../support/proxy.ts';
import { RawConnection } from '../support/raw-connection.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

// A separate Redis, because an export returns all plans.
const redis = await startRedis();
const api = await startApi({ REDIS_URL: redis.url, COMMIT_DEADLINE_MS: '1000' });
const bearer = await token();
/** About 17 MB, more than the buffers of a connection can hold. */
const count = 10_000;
const numbered = (number: number) => planNumber(`export-${number}`);

const write = (lines: readonly string[]) =>
  importAll(`${api.url}/v1/imports?existing=replace`, bearer, lines.join('\n'));

async function remove(number: number): Promise<void> {
  const path = `/v1/plans/${numbered(number).objectId}`;
  const { status } = await call('DELETE', path, { base: api.url, headers: { 'if-match': '*' } });
  expect(status).toBe(204);
}

beforeAll(async () => {
  let lines = Array.from({ length: count }, (_, i) => planLine(`export-${i}`));
  while (lines.length > 0) {
    const answers = await write(lines);
    // On a busy machine, some miss the short deadline.
    lines = lines.filter((_, i) => answers[i]?.status !== 201);
  }
});

const get = (query = '', base = api.url) => call('GET', `/v1/exports${query}`, { base });
const stall = (query = '', base = api.url) =>
  RawConnection.stalled(base, `/v1/exports${query}`, [`Authorization: Bearer ${bearer}`]);

interface Mark {
  readonly token: string;
  readonly complete?: true;
  readonly problem?: { readonly type: string };
}

/** Reads the rest of an export with marks. */
async function readRest(lines: AsyncIterable<string>) {
  const plans: string[] = [];
  let mark: Mark | undefined;
  for await (const line of lines) {
    if (line.startsWith('{"token":')) mark = JSON.parse(line);
    else plans.push(line);
  }
  return { plans, mark };
}

/** Continues an export until it is complete, like a client. */
async function continueAfter(mark: Mark | undefined): Promise<string[]> {
  const found: string[] = [];
  for (let next = mark; next?.complete !== true;) {
    const rest = await readRest(readLines(await get(`?hasMarks=true&from=${next?.token}`)));
    found.push(...rest.plans);
    next = rest.mark;
  }
  return found;
}

/** Exports all plans, by objectId. */
async function exported(): Promise<Map<string, string>> {
  const lines = await Array.fromAsync(readLines(await get()));
  return new Map(lines.map((line) => [JSON.parse(line).objectId, line]));
}

test('an export with marks never has a plan that is newer than its token', async () => {
  const lines = readLines(await get('?hasMarks=true'));
  const received = [(await lines.next()).value];
  const [removed, last] = [numbered(count - 2), numbered(count - 1)];
  const changed = canonical({ ...last, planType: 'changed meanwhile' });
  await write([changed]);
  await remove(count - 2);
  received.push(...(await readRest(lines)).plans);
  // The server may have read these plans before the change.
  const originals = [last, removed].map((plan) => canonical(plan));
  const affected = received.filter(
    (line) => line?.includes(last.objectId) || line?.includes(removed.objectId),
  );
  expect(affected.filter((line) => !originals.includes(line ?? ''))).toEqual([]);
  expect(received).toHaveLength(count - 2 + affected.length);
  expect((await exported()).get(last.objectId)).toBe(changed);
});

test('a follower has every plan byte for byte, despite interrupted exports', async () => {
  const queries: string[] = [];
  // The first two exports end in the middle of a page, after a mark.
  const cutting = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const { pathname, search } = new URL(request.url);
      const answer = await fetch(`${api.url}${pathname}${search}`, { headers: request.headers });
      if (!search.includes('hasMarks')) return answer;
      queries.push(search);
      const text = await answer.text();
      const endOfMark = text.indexOf('\n', text.indexOf('\n{"token":') + 1);
      return new Response(queries.length > 2 ? text : text.slice(0, endOfMark + 20_000), {
        headers: answer.headers,
      });
    },
  });
  try {
    const follower = new Follower(cutting.url.href, bearer);
    await follower.begin();
    expect([...follower.plans.values()].toSorted()).toEqual([...(await exported()).values()].toSorted());
    expect(new Set(queries).size).toBe(3);
  } finally {
    await cutting.stop(true);
  }
});

test('an export to a stalled client ends with a mark that gives the reason', async () => {
  const own = await startApi({ REDIS_URL: redis.url, STREAM_IDLE_MS: '1000' });
  const slow = await stall('?hasMarks=true', own.url);
  // The server has ended the export when another one may start.
  await until('the export has ended', 60_000, async () => {
    return (await scrape(own.url)).value('planbase_limited_requests', { limit: 'exports' }) === 0;
  });
  const lines = (await slow.readRest()).trimEnd().split('\n');
  const last = JSON.parse(lines.at(-1) ?? '') as Mark;
  expect(last.problem?.type).toBe('urn:planbase:problem:stalled');
  const received = lines.filter((line) => !line.startsWith('{"token":'));
  expect(received.length + (await continueAfter(last)).length).toBe((await exported()).size);
});

test('an export with marks reports in its last line that Redis is unreachable', async () => {
  const proxy = await hangOn(new URL(redis.url), 'page');
  const own = await startApi({ REDIS_URL: proxy.url, COMMIT_DEADLINE_MS: '500' });
  const lines = readLines(await get('?hasMarks=true', own.url));
  await lines.next();
  proxy.hang();
  const { plans, mark } = await readRest(lines);
  expect(mark?.problem?.type).toBe('urn:planbase:problem:unavailable');
  expect(1 + plans.length + (await continueAfter(mark)).length).toBe((await exported()).size);
});

test('an export without marks is cut off when Redis becomes unreachable', async () => {
  const connection = await stall();
  await redis.stop();
  await connection.readRest();
  expect(connection.text).toStartWith('HTTP/1.1 200');
  expect(connection.text).not.toEndWith('\r\n0\r\n\r\n');
  expect((await get()).status).toBe(503);
});
