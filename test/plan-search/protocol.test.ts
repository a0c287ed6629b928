import { describe, expect, test } from 'bun:test';
import { classify } from '../../packages/planbase-client/retries.ts';
import { makeOrg } from '../search/own-org.ts';
import { api, authorize, call } from '../support/planbase.ts';
import { chunk, RawConnection } from '../support/raw-connection.ts';
import { startApi } from '../support/role.ts';
import { createPlans } from '../support/searchable.ts';
import { openElastic, toLines } from './requests.ts';

const { org, plan, headers } = await makeOrg();
const { send, search } = openElastic(headers);
for (const state of ['TX', 'OH']) {
  const created = await call('POST', '/v1/plans', { headers, body: plan(state, { state }) });
  await search({}, { 'change-token': created.headers.get('change-token') });
}
const origin = 'https://shop.example';
const restricted = await startApi({
  PUBLIC_ORG: org,
  INSURANCE: 'off',
  CORS_ORIGINS: origin,
  REQUESTS_PER_ORG: '12',
});

const texas = { query: { term: { state: 'TX' } } };
const vendorType = 'application/vnd.elasticsearch+json';
const asClient = {
  accept: `${vendorType}; compatible-with=9`,
  'content-type': `${vendorType}; compatible-with=9`,
};
const operations = [
  ['POST', '/plans/_search', texas],
  ['GET', '/plans/_search', undefined],
  ['POST', '/plans/_count', texas],
  ['GET', '/plans/_count', undefined],
  ['POST', '/_msearch', toLines([texas])],
  ['POST', '/plans/_msearch', toLines([texas], {})],
  ['POST', '/_search', texas],
  ['GET', '/_count', undefined],
  ['POST', '/plans/_mget', { ids: ['a'] }],
  ['HEAD', '/plans', undefined],
  ['GET', '', undefined],
  ['GET', '/plans/_field_caps', undefined],
  ['POST', '/plans/_field_caps', { fields: 'custom.*' }],
  ['HEAD', '/', undefined],
];

describe.each(operations)('%s /v1/elastic%s', (method, path, body) => {
  test("answers in the vendor's media type with the product header, also without insurance", async () => {
    // One organization would exceed its rate.
    const answer = await openElastic((await makeOrg()).headers, restricted.url).send(method, path, body, {
      accept: asClient.accept,
    });
    expect(answer.status).toBe(200);
    expect(answer.headers.toJSON()).toMatchObject({
      'content-type': vendorType,
      'x-elastic-product': 'Elasticsearch',
    });
    expect(answer.headers.has('warning')).toBe(false);
  });

  test('needs a token that may read, even where plans are public', async () => {
    expect((await fetch(`${restricted.url}/v1/elastic${path}`, { method })).status).toBe(401);
    expect((await send(method, path, body, await authorize({ org, scope: 'plans:write' }))).status).toBe(403);
  });

  test('is a read that the typed client may repeat', () => {
    expect(classify(method, `/v1/elastic${path}`)).toBe('read');
  });
});

test("a search or a count without a body is about all of the caller's plans", async () => {
  for (const [method, body] of [['GET'], ['POST'], ['POST', '']]) {
    expect((await send(method, '/plans/_search', body)).body.hits.hits).toHaveLength(2);
    expect((await send(method, '/plans/_count', body)).body.count).toBe(2);
  }
  expect((await send('POST', '/plans/_count', texas, asClient)).body.count).toBe(1);
});

test.each([
  ['_search', 'Content-Length: 10', '{"size":1}'],
  ['_count', 'Transfer-Encoding: chunked', chunk(JSON.stringify(texas)) + chunk('')],
])('a GET of %s with %s is told to use POST', async (endpoint, framing, body) => {
  const connection = new RawConnection(api);
  const head = ['Host: a', 'Connection: close', `Authorization: ${headers.authorization}`, framing];
  connection.socket.write([`GET /v1/elastic/plans/${endpoint} HTTP/1.1`, ...head, '', body].join('\r\n'));
  await connection.closed;
  expect(connection.statuses).toEqual([400]);
  expect(connection.text).toContain('with POST');
});

test.each([
  ['POST', '/plans/_search', 400, '/size', { size: 10_001 }],
  ['POST', '/plans/_search', 400, 'JSON object', []],
  ['POST', '/plans/_search', 400, '_msearch', '{}\n{}'],
  ['POST', '/plans/_search', 413, '131072', ' '.repeat(131_073)],
  ['POST', '/plans/_search?analyzer=a', 400, 'in the body', {}],
  ['POST', '/plans/_search?typed_keys=yes', 400, 'true or false', {}],
  ['POST', '/plans/_count', 400, '/post_filter', { post_filter: texas.query }],
  ['POST', '/_msearch', 400, 'two lines', '{}\n'],
  ['POST', '/_msearch', 400, '1 to 10', toLines(Array(11).fill({}))],
  ['POST', '/_msearch', 400, 'Line 2', '{}\n{},{}\n'],
  ['POST', '/_msearch', 400, 'Line 1', 'null\n{}\n'],
  ['POST', '/_msearch', 400, 'twice', '{}\n{"size":1,"size":2}\n'],
  ['PUT', '/plans/_doc/1', 405, '/v1/plans', {}],
  ['DELETE', '/plans/_doc/1', 405, '/v1/plans', undefined],
  ['DELETE', '/products', 405, '/v1/plans', undefined],
  ['POST', '/plans/_update/1', 405, '/v1/plans', {}],
  ['POST', '/plans/_delete_by_query', 405, '/v1/plans', {}],
  ['GET', '/plans/_source/1', 405, '_doc', undefined],
  ['POST', '/plans/_search/template', 405, 'in your program', {}],
  ['POST', '/plans/_search?q=gold', 400, 'query_string', texas],
  ['POST', '/plans/_search?scroll=1m', 400, '/from', { from: 1 }],
  ['POST', '/plans/_pit', 400, 'keep_alive', {}],
  ['POST', '/_mget', 400, '/docs/0/_index', { docs: [{ _id: 'a', _index: 'products' }] }],
  ['POST', '/_mget', 400, '1 to 1000', { ids: Array(1_001).fill('a') }],
  ['POST', '/_msearch?filter_path=responses.hits', 400, '/size', toLines([{ size: -1 }])],
  ['POST', '/products/_search', 404, 'index, plans', {}],
  ['DELETE', '/plans/_search', 405, '/v1/plans', undefined],
])("%s %s gets %d in Elasticsearch's shape, and names %s", async (method, path, status, remedy, body) => {
  const cause = { type: expect.any(String), reason: expect.stringContaining(remedy) };
  const error = { ...cause, root_cause: [cause] };
  const strict = await send(method, path, body, { accept: asClient.accept });
  expect(strict.body).toEqual({ status, error });
  expect(strict.headers.get('content-type')).toBe(vendorType);
  const plain = await send(method, path, body);
  expect(plain).toMatchObject({ status, body: { title: expect.any(String), error } });
  expect(plain.headers.get('content-type')).toBe('application/problem+json');
});

test.each([
  ['/plans/_search', 404, '_search'],
  ['/v1/plans/_search', 405, '_search'],
  ['/v1/elasticsearch/_count', 404, '_count'],
])('POST %s gets a plain %d that names the right address', async (path, status, endpoint) => {
  const problem = await (await call('POST', path, { body: {}, headers: asClient })).json();
  expect(problem).toMatchObject({ status, detail: expect.stringContaining(`/v1/elastic/plans/${endpoint}`) });
  expect(problem).not.toHaveProperty('error');
});

test('pretty and typed_keys work without a value', async () => {
  const aggs = { states: { terms: { field: 'state' } } };
  expect((await send('POST', '/plans/_search?pretty&typed_keys', { aggs })).text).toContain(
    '\n    "sterms#states"',
  );
  expect((await send('POST', '/plans/_search?pretty=false&typed_keys=false', { aggs })).text).toContain(
    '{"states"',
  );
});

test('a warning is a valid header, whatever names the client has chosen', async () => {
  const filter = { bool: { filter: [texas.query, { term: { state: 'OH' } }] } };
  const answer = await search({ aggs: { '"医"\r\n\\': { filter } } });
  expect(answer.headers.get('warning')).toStartWith(`299 planbase "/aggs/'?'???/filter`);
});

test.each([
  'application/x-ndjson',
  'application/vnd.elasticsearch+x-ndjson; compatible-with=8',
  'application/json',
])('each search of an _msearch in %s succeeds or fails alone', async (type) => {
  const lines = [
    toLines([texas, { size: 10_001 }], { index: ['plans'], request_cache: true }),
    toLines([{}], { index: 'products' }),
    toLines([{}], { routing: 'a' }),
    '\r\n{}\r\n',
  ];
  const { body } = await send('POST', '/_msearch', lines.join(''), { 'content-type': type });
  expect(body.responses).toMatchObject([
    { status: 200, hits: { total: { value: 1 } } },
    { status: 400, error: { reason: expect.stringContaining('/size') } },
    { status: 400, error: { reason: expect.stringContaining('only index') } },
    { status: 400, error: { reason: expect.stringContaining('routing') } },
    { status: 200, hits: { total: { value: 2 } } },
  ]);
});

test("each search of an _msearch counts toward its organization's rate", async () => {
  const limited = openElastic((await makeOrg()).headers, restricted.url);
  const sendTen = () => limited.send('POST', '/_msearch', toLines(Array(10).fill({})));
  expect((await sendTen()).headers.get('ratelimit')).toContain('r=2;');
  // A new minute may begin before one of these.
  expect([(await sendTen()).status, (await sendTen()).status]).toContain(429);
});

test("a page of an allowed origin can send Search UI's headers, and read warnings and errors", async () => {
  const preflight = await fetch(`${restricted.url}/v1/elastic/plans/_search`, {
    method: 'OPTIONS',
    headers: { origin, 'access-control-request-method': 'POST' },
  });
  expect(preflight.status).toBe(204);
  expect(preflight.headers.get('access-control-allow-headers')).toContain('x-elastic-client-meta');
  const page = openElastic({ ...(await makeOrg()).headers, origin }, restricted.url);
  for (const path of ['/plans/_search', '/', '/products/_search']) {
    const answer = await page.send('GET', path);
    expect(answer.headers.get('access-control-allow-origin')).toBe(origin);
    const exposed = answer.headers.get('access-control-expose-headers').split(', ');
    expect(exposed).toEqual(expect.arrayContaining(['warning', 'x-elastic-product']));
  }
});

test('ApiKey stands for Bearer only below /v1/elastic', async () => {
  const withKey = { authorization: headers.authorization.replace('Bearer', 'ApiKey') };
  expect((await send('GET', '/_count?q=state:TX', undefined, withKey)).body.count).toBe(1);
  expect((await call('GET', '/v1/plans', { headers: withKey })).status).toBe(401);
});

test('a plan is found by its ID, but only by its organization', async () => {
  const _id = `${org}:TX`;
  const found = {
    _index: 'plans',
    _id,
    _version: expect.any(Number),
    found: true,
    _source: plan('TX', { state: 'TX' }),
  };
  expect((await send('GET', `/plans/_doc/${_id}`)).body).toEqual(found);
  expect((await send('HEAD', `/plans/_doc/${_id}`)).status).toBe(200);
  const docs = [{ _id: `${_id}:shares` }, { _id }, { _id, _source: false }];
  expect((await send('POST', '/_mget?_source=state', { docs })).body.docs).toEqual([
    { _index: 'plans', ...docs[0], found: false },
    { ...found, _source: { state: 'TX' } },
    { ...found, _source: undefined },
  ]);
  const stranger = openElastic((await makeOrg()).headers);
  const missing = { _index: 'plans', _id, found: false };
  expect(await stranger.send('GET', `/plans/_doc/${_id}`)).toMatchObject({
    status: 404,
    text: JSON.stringify(missing),
  });
  expect((await stranger.send('POST', '/_mget', { ids: [_id] })).body.docs).toEqual([missing]);
});

test('the names of custom fields are listed only for their organization', async () => {
  const other = await makeOrg();
  await createPlans([other.plan('oak', { custom: { secret: 1 } })], other.headers);
  const listNames = async (caller) =>
    Object.keys(
      (await openElastic(caller).send('POST', '/plans/_field_caps', { fields: 'custom.*' })).body.fields,
    );
  expect([await listNames(other.headers), await listNames(headers)]).toEqual([['custom.secret'], []]);
});

test('thirty simultaneous searches are all answered', async () => {
  const answers = await Promise.all(Array.from({ length: 30 }, () => search({ size: 1_000 })));
  expect(answers.map(({ status }) => status)).toEqual(Array(30).fill(200));
});
