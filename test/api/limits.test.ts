import { expect, test } from 'bun:test';
import { hasQuotes } from '../support/has-quotes.ts';
import { Dialogue, importAll, ndjson, planLine, shortAnswer } from '../support/imports.ts';
import { call, token } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

const bodyBytes = 20_000;
const redis = await startRedis();
const api = await startApi({
  REDIS_URL: redis.url,
  BODY_BYTES: `${bodyBytes}`,
  SEARCHES_PER_ORG: '0',
  EXPORTS_PER_ORG: '0',
  FEED_STREAMS_PER_ORG: '0',
  IMPORTS_PER_ORG: '1',
});

const send = (method: string, path: string, body?: unknown, headers = {}) =>
  call(method, path, { base: api.url, body, headers });

type Services = Plan['linkedPlanServices'];

/** Makes services with exactly `bytes` bytes. */
function services(bytes: number): Services {
  const made: Services = [];
  while (JSON.stringify(made).length < bytes - 900) made.push(...planNumber(unique()).linkedPlanServices);
  const [first = expect.unreachable()] = made;
  const { name } = first.linkedService;
  first.linkedService.name = name.padEnd(name.length + bytes - JSON.stringify(made).length, '.');
  return made;
}

test.each<[string, Services, (all: Services) => unknown]>([
  ['application/json', services(12_000), (all) => ({ linkedPlanServices: all })],
  // A merge patch replaces the whole list, so only the rest of the plan can make the result longer than the patch.
  ['application/merge-patch+json', services(19_900), (all) => ({ linkedPlanServices: all })],
  [
    'application/json-patch+json',
    services(12_000),
    (all) => all.map((value) => ({ op: 'add', path: '/linkedPlanServices/-', value })),
  ],
])('a plan never exceeds the maximum body size through a patch, %s', async (type, more, makePatch) => {
  const plan = planNumber(unique());
  const path = `/v1/plans/${plan.objectId}`;
  expect((await send('POST', '/v1/plans', plan)).status).toBe(201);
  const patch = (all: Services) =>
    send('PATCH', path, makePatch(all), { 'content-type': type, 'if-match': '*' });
  expect((await patch(services(12_000))).status).toBe(200);
  expect(JSON.stringify(makePatch(more)).length).toBeLessThanOrEqual(bodyBytes);
  expect(await (await patch(more)).json()).toMatchObject({
    status: 422,
    type: 'urn:planbase:problem:invalid-result',
    errors: [{ pointer: '', detail: `must be at most ${bodyBytes} bytes in canonical form (RFC 8785)` }],
  });
  const read = await send('GET', path);
  const etag = read.headers.get('etag');
  const rewritten = await send('PUT', path, await read.text(), { 'if-match': etag });
  expect([rewritten.status, rewritten.headers.get('etag')]).toEqual([200, etag]);
});

test('a plan never exceeds the maximum body size through numbers whose canonical form is longer', async () => {
  const plan = { ...planNumber(unique()), linkedPlanServices: services(18_600) };
  const short = JSON.stringify(plan).replaceAll(/"(copay|deductible)":[0-9]+/g, '"$1":1e20');
  expect(short.length).toBeLessThanOrEqual(bodyBytes);
  expect(JSON.stringify(JSON.parse(short)).length).toBeGreaterThan(bodyBytes);
  const path = `/v1/plans/${plan.objectId}`;
  expect((await send('POST', '/v1/plans', short)).status).toBe(413);
  expect((await send('PUT', path, short, { 'if-none-match': '*' })).status).toBe(413);
  expect((await send('POST', '/v1/plans', { ...plan, linkedPlanServices: [] })).status).toBe(201);
  const headers = { 'content-type': 'application/merge-patch+json', 'if-match': '*' };
  expect((await send('PATCH', path, short, headers)).status).toBe(422);
  const [line] = await importAll(`${api.url}/v1/imports?existing=replace`, await token(), short);
  expect(shortAnswer(line)).toBe('1 413 body-too-large');
});

test.each([
  ['GET', '/v1/exports', 'exports', {}],
  ['GET', '/v1/changes', 'event streams', { accept: 'text/event-stream' }],
  ['GET', '/v1/plans/p/revisions', 'searches', {}],
  ['GET', '/v1/plans/p/difference', 'searches', {}],
  ...(hasQuotes ? [['GET', '/v1/plans/p/findings', 'searches', {}]] : []),
  ['GET', '/v1/plans/p?asOf=2026-03-01T00:00:00Z', 'searches', {}],
  ['POST', '/v1/plans/p/revisions/1/undo', 'searches', {}],
])('%s %s counts toward the limit on %s of an organization', async (method, path, what, headers) => {
  const response = await send(method, path, undefined, headers);
  expect(response.status).toBe(429);
  expect(await response.json()).toMatchObject({ detail: expect.stringContaining(`0 open ${what}`) });
});

test('an import counts among those of its organization until it ends', async () => {
  const another = () => send('POST', '/v1/imports', planLine(unique()), { 'content-type': ndjson });
  const dialogue = new Dialogue(`${api.url}/v1/imports`, await token(), planLine(unique()));
  expect(shortAnswer(await dialogue.answer())).toBe('1 201 created');
  expect((await another()).status).toBe(429);
  dialogue.end();
  expect(await dialogue.answer()).toBeUndefined();
  expect(await (await another()).json()).toMatchObject({ status: 201 });
});
