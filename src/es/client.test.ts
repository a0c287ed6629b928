import { afterAll, expect, test } from 'bun:test';
import { errors } from '@elastic/elasticsearch';
import { openSearch } from './client.ts';

/** Refuses other versions of the API like Elasticsearch 8, or answers like another product. */
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  async fetch({ headers, url }) {
    if (url.endsWith('/silent')) return new Promise<Response>(() => {});
    if (url.endsWith('/other')) return Response.json({});
    const types = `${headers.get('accept')} ${headers.get('content-type')}`;
    const status = types.includes('compatible-with=9') ? 400 : 200;
    return Response.json({ types }, { status, headers: { 'x-elastic-product': 'Elasticsearch' } });
  },
});
const search = openSearch([server.url.href], 60_000);
afterAll(async () => {
  await search.close();
  await server.stop(true);
});

test('sends requests that Elasticsearch 8 accepts', async () => {
  const request = { method: 'POST', path: '/_search' };
  expect(await search.transport.request({ ...request, body: {} })).toEqual({
    types: 'application/json application/json',
  });
  expect(await search.transport.request({ ...request, bulkBody: '{}\n' })).toEqual({
    types: 'application/json application/x-ndjson',
  });
});

test('sends a request to its preferred node, and to another once that has failed', async () => {
  const headers = { 'x-elastic-product': 'Elasticsearch' };
  await using preferred = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: () => Response.json({ isPreferred: true }, { headers }),
  });
  const ofBoth = openSearch([server.url.href, preferred.url.href], 5_000);
  const context = { preferredHosts: [preferred.url.host] };
  const send = () => ofBoth.transport.request({ method: 'GET', path: '/' }, { context });
  expect([await send(), await send()]).toEqual([{ isPreferred: true }, { isPreferred: true }]);
  await preferred.stop(true);
  expect(await send()).toHaveProperty('types');
});

test('spreads requests over all other nodes once one of the preferred nodes has failed', async () => {
  const headers = { 'x-elastic-product': 'Elasticsearch' };
  const serve = (name) =>
    Bun.serve({ hostname: '127.0.0.1', port: 0, fetch: () => Response.json({ name }, { headers }) });
  await using failing = serve('failing');
  await using holder = serve('holder');
  await using third = serve('third');
  const ofAll = openSearch([failing.url.href, holder.url.href, third.url.href], 60_000);
  const context = { preferredHosts: [failing.url.host, holder.url.host] };
  const listAnswering = async () => {
    const names = new Set();
    for (let count = 0; count < 10; count++)
      names.add((await ofAll.transport.request({ method: 'GET', path: '/' }, { context })).name);
    return names;
  };
  expect(await listAnswering()).toEqual(new Set(['failing', 'holder']));
  await failing.stop(true);
  expect(await listAnswering()).toEqual(new Set(['holder', 'third']));
});

test('names the supported versions if the server has another one', async () => {
  const other = openSearch([server.url.href], 5_000);
  await expect(other.transport.request({ method: 'GET', path: '/other' })).rejects.toThrow('7.17, 8, or 9');
  await other.close();
});

test('gives up a request in time, or when its client has gone', async () => {
  const silent = { method: 'GET', path: '/silent' };
  const impatient = openSearch([server.url.href], 20);
  await expect(impatient.transport.request(silent)).rejects.toThrow(errors.TimeoutError);
  const signal = AbortSignal.timeout(20);
  await expect(search.transport.request(silent, { signal })).rejects.toThrow(errors.RequestAbortedError);
});
