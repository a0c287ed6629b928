import { expect, test } from 'bun:test';
import { holdSearches } from '../../../test/support/elasticsearch-proxy.ts';
import { scrape } from '../../../test/support/metrics.ts';
import { newPlan, startPlanbase, waitMs } from '../../../test/support/own-planbase.ts';
import { call, until } from '../../../test/support/planbase.ts';
import { RawConnection } from '../../../test/support/raw-connection.ts';

/* Anonymous visitors load markets and send quotes next to the signed-in staff of the public organization. */
const planbase = await startPlanbase();
const counties = ['48001', '48003', '48005', '48007'];
await planbase.create({
  ...newPlan(),
  planYear: 2027,
  premiums: [{ ratingArea: 1, counties, prices: { 0: 400 } }],
});
await planbase.untilAtRest();

// Searches for the counties 99000 and up wait in the proxy.
const proxy = holdSearches(/"99\d{3}"/);
const { url } = await planbase.start('api', {
  PUBLIC_ORG: 'example.com',
  TRUSTED_PROXIES: '127.0.0.1',
  ELASTICSEARCH_URLS: proxy.url,
});

const toQuote = (county: string) => ({ county, planYear: 2027, people: [{ age: 40 }] });
const quoteAsStaff = (county: string) => call('POST', '/v1/quotes', { base: url, body: toQuote(county) });
const quoteAs = (address: string, body: string) =>
  fetch(`${url}/v1/quotes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-forwarded-for': address },
    body,
  });
const listAs = (address: string, county: number | string, signal?: AbortSignal) =>
  fetch(`${url}/v1/plans?county=${county}&planYear=2027`, {
    headers: { 'x-forwarded-for': address },
    signal,
  });
const untilMetric = (name: string, value: number, labels?: Record<string, string>) =>
  until(`${name} is ${value}`, waitMs, async () => (await scrape(url)).value(name, labels) === value);
const untilSearches = (count: number) =>
  untilMetric('planbase_limited_requests', count, { limit: 'searches' });

test('abandoned lists leave no work behind', async () => {
  const release = proxy.hold();
  for (let round = 0; round < 5; round++) {
    const client = new AbortController();
    const lists = Array.from({ length: 8 }, (_, at) =>
      listAs('192.0.2.1', 99_000 + 8 * round + at, client.signal),
    );
    await untilSearches(8);
    client.abort();
    await Promise.allSettled(lists);
    await untilSearches(0);
  }
  release();
  const searched = proxy.searches.length;
  // This load would come after any that is still queued.
  expect((await listAs('192.0.2.1', '48001')).status).toBe(200);
  expect(proxy.searches.slice(searched).filter((search) => /"99\d{3}"/.test(search))).toEqual([]);
});

test('visitors who wait for markets hold up neither staff nor another address', async () => {
  expect((await quoteAsStaff('48001')).status).toBe(200);
  const release = proxy.hold();
  const lists = Array.from({ length: 8 }, (_, at) => listAs('192.0.2.1', 99_100 + at));
  await untilSearches(8);
  lists.push(listAs('192.0.2.2', 99_108), listAs('192.0.2.2', 99_109));
  await untilSearches(10);
  expect((await listAs('192.0.2.1', '48001')).status).toBe(429);
  expect((await listAs('192.0.2.2', '48001')).status).toBe(503);
  expect((await listAs('192.0.2.3', '48001')).status).toBe(200);

  const quote = quoteAsStaff('48003');
  await untilSearches(11);
  release();
  expect(await (await quote).json()).toMatchObject({ items: [{ premium: 400 }] });
  await Promise.all(lists);
  const findFirst = (county: string) => proxy.searches.findIndex((search) => search.includes(`"${county}"`));
  expect(findFirst('48003')).toBeLessThan(findFirst('99108'));
});

test('addresses that only announce quotes lock nobody out', async () => {
  const silent = Array.from({ length: 200 }, (_, at) => {
    const connection = new RawConnection(url);
    const head = ['POST /v1/quotes HTTP/1.1', 'Host: a', 'Content-Type: application/json'];
    const more = [`X-Forwarded-For: 198.51.100.${at % 2}`, 'Content-Length: 390000'];
    connection.socket.write([...head, ...more, '', '{'].join('\r\n'));
    return connection;
  });
  await untilMetric('planbase_body_bytes', silent.length);
  expect((await quoteAs('192.0.2.3', JSON.stringify(toQuote('48001')))).status).toBe(200);
  for (const { socket } of silent) socket.destroy();
  await untilMetric('planbase_body_bytes', 0);
});

test.each([
  ['valid', JSON.stringify(toQuote('48001')).padEnd(393_216), 200],
  ['invalid', '{"people":[{}]}'.padEnd(393_216), 422],
  ['malformed', '{"people":'.padEnd(393_216), 400],
  ['one byte too long', JSON.stringify(toQuote('48001')).padEnd(393_217), 413],
])('a quote at the size limit gets its usual response: %s', async (_, body, status) => {
  expect((await quoteAs('192.0.2.4', body)).status).toBe(status);
});
