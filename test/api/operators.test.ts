/** An ID is unique only in its organization, so a caller who sees them all must never get a guess. */

import { expect, test } from 'bun:test';
import { hasQuotes } from '../support/has-quotes.ts';
import { importAll } from '../support/imports.ts';
import { walk } from '../support/pages.ts';
import { api, authorize, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { startApi } from '../support/role.ts';

const scope = 'plans:read plans:write plans:admin';
const [own, a, b] = ['own', 'a', 'b'].map((name) => `${name}.${unique()}.example`);
const asOperator = await authorize({ org: own, scope });
const named = (org: string) => ({ organization: encodeURIComponent(org) });
const any = { 'if-match': '*' };

async function send(method: string, path: string, headers = {}, body = undefined, base = api) {
  const response = await call(method, path, { headers: { ...asOperator, ...headers }, body, base });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: text && JSON.parse(text) };
}

const get = (path: string, headers = {}) => send('GET', path, headers);

const toPlan = (objectId: string, _org: string | undefined, copay = 1) => ({
  objectId,
  _org,
  planType: 'HMO',
  planCostShares: { deductible: 0, copay },
  benefits: [{ code: 'care', name: 'Care', covered: true, copay, notes: `Referral number ${copay}` }],
});

/** Stores a plan with the same ID for each organization. Its copay is its position in the list, starting at 1. */
async function storeTwins(orgs = [a, b], id = unique()) {
  const revisions: string[] = [];
  for (const [index, org] of orgs.entries()) {
    const created = await send('POST', '/v1/plans', { prefer: 'wait=30' }, toPlan(id, org, index + 1));
    expect([created.status, created.headers.get('indexing-state')]).toEqual([201, 'searchable']);
    revisions.push(created.headers.get('change-token'));
  }
  return { id, path: `/v1/plans/${encodeURIComponent(id)}`, revisions };
}

const readCopays = (path: string, orgs = [a, b]) =>
  Promise.all(orgs.map(async (org) => (await get(path, named(org))).body.planCostShares?.copay));

const ambiguous = { status: 409, body: { type: 'urn:planbase:problem:ambiguous-id', orgs: [a, b] } };

test('every request for an ID that two other organizations have is refused, until the header names one', async () => {
  const { id, path, revisions } = await storeTwins();
  const revision = Number(revisions[1]);
  const requests = [
    ['GET', path],
    ...['?asOf=2999-01-01T00:00:00Z', '/revisions', '/indexing', ...(hasQuotes ? ['/findings'] : [])].map(
      (end) => ['GET', path + end],
    ),
    ['GET', `${path}/difference?with=${id}`],
    ['GET', `/v1/objects/${id}:care`],
    ['GET', `/v1/elastic/plans/_doc/${id}`],
    ['POST', '/v1/elastic/_mget', { ids: [unique(), id] }],
    ['POST', '/v1/transactions?isDryRun=true', { writes: [{ action: 'delete', objectId: id, revision }] }],
    ['PATCH', path, { planType: 'PPO' }],
    ['PUT', path, toPlan(id, undefined, 7)],
    ['DELETE', path],
  ];
  for (const [method, target, body] of requests) {
    expect({ target, ...(await send(method, target, any, body)) }).toMatchObject({ target, ...ambiguous });
    const chosen = await send(method, target, { ...any, ...named(b) }, body);
    expect({ target, status: chosen.status }).toEqual({ target, status: method === 'DELETE' ? 204 : 200 });
  }
  expect(await readCopays(path)).toEqual([1, undefined]);
});

test("without the header, an ID means the written plan's organization, the token's own, or the only one", async () => {
  const { id, path } = await storeTwins([a, own, b]);
  expect((await get(path)).body._org).toBe(own);
  expect((await send('PUT', path, any, toPlan(id, b, 30))).status).toBe(200);
  expect(await readCopays(path, [a, own, b])).toEqual([1, 2, 30]);
  await send('DELETE', path, any);
  await send('DELETE', path, { ...any, ...named(a) });
  expect((await send('PATCH', path, any, { planType: 'PPO' })).body).toMatchObject({
    _org: b,
    planType: 'PPO',
  });

  const deleted = await send('DELETE', path, any);
  // Nobody has the ID now, so the choice is among those that have had it.
  const history = await get(`${path}/revisions`, { 'change-token': deleted.headers.get('change-token') });
  expect(history.body.items.map(({ _org }) => _org)).toEqual([own, own]);
  expect((await get(`${path}/revisions`, await authorize({ org: 'none.example', scope }))).status).toBe(409);
});

test("a new plan is checked against its own organization's plan, although others have the ID", async () => {
  const { id, path } = await storeTwins();
  const mistaken = (org) => ({ ...toPlan(id, org), state: 'ZZ' });
  const writes = [{ action: 'put', objectId: id, revision: 0, plan: mistaken('new.example') }];
  const answers = [
    await send('POST', '/v1/plans', {}, mistaken('new.example')),
    await send('PUT', path, { 'if-none-match': '*' }, mistaken(undefined)),
    await send('POST', '/v1/transactions', {}, { writes }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([422, 422, 422]);
  const repeated = await send('POST', '/v1/plans', {}, toPlan(id, b, 9));
  expect(repeated.body.type).toBe('urn:planbase:problem:already-exists');
});

test('a revision says whose plan an undo means', async () => {
  const { id, path } = await storeTwins([own, b]);
  const undo = (changed) => `${path}/revisions/${changed.headers.get('change-token')}/undo`;
  const deleted = await send('DELETE', path, { ...any, ...named(b) });
  expect((await send('POST', undo(deleted))).body._org).toBe(b);

  const changed = await send('PUT', path, any, toPlan(id, b, 9));
  const writes = [{ action: 'undo', objectId: id, revision: Number(changed.headers.get('change-token')) }];
  expect((await send('POST', '/v1/transactions', {}, { writes })).status).toBe(200);
  expect(await readCopays(path, [own, b])).toEqual([1, 2]);
});

test("a line of an import goes by its _org, and a brief one never replaces another organization's plan", async () => {
  const [shared, theirs] = [await storeTwins(), await storeTwins([a])];
  const lines = [toPlan(shared.id, b, 5), toPlan(theirs.id, undefined, 6)].map((plan) =>
    JSON.stringify(plan),
  );
  await importAll(`${api}/v1/imports?existing=replace`, await token({ org: own, scope }), lines.join('\n'));
  expect([await readCopays(shared.path), await readCopays(theirs.path, [a, own])]).toEqual([
    [1, 5],
    [1, 6],
  ]);
});

test('an Idempotency-Key belongs to the header with which it was sent', async () => {
  const { path } = await storeTwins();
  const headers = { ...any, 'idempotency-key': unique() };
  for (const org of [a, b])
    await send('PATCH', path, { ...headers, ...named(org) }, { planCostShares: { copay: 8 } });
  expect(await readCopays(path)).toEqual([8, 8]);
});

test('the header is validated, and a member may name only its own organization', async () => {
  const org = `Zürich 100% ${unique()}`;
  const { path } = await storeTwins([a, org]);
  const read = await get(path, named(org));
  expect([read.body._org, read.headers.get('vary')]).toEqual([org, expect.stringContaining('Organization')]);
  for (const organization of ['', '%', '%FF', '%1F', '%ED%A0%80', 'Zürich', 'x'.repeat(256)])
    expect([organization, (await get(path, { organization })).status]).toEqual([organization, 400]);
  const asMember = await authorize({ org: a });
  expect((await get(path, { ...asMember, ...named(a) })).status).toBe(200);
  expect((await get(path, { ...asMember, ...named(org) })).status).toBe(403);
  expect((await send('POST', '/v1/plans', named(a), toPlan(unique(), b))).status).toBe(403);
});

test('pages of lists and searches can end between plans with the same ID', async () => {
  const orgs = [b, own, a];
  const { id } = await storeTwins(orgs);
  const expected = orgs.toSorted();
  const list = (query: string) => walk(`/v1/plans?objectId=${id}&${query}`, asOperator);
  expect((await list('limit=1')).map(({ _org }) => _org)).toEqual(expected);
  expect((await list('service=care&sort=serviceCopay')).map(({ serviceCopay }) => serviceCopay)).toEqual([
    1, 2, 3,
  ]);

  const query = { ids: { values: [id] } };
  const [byCursor, bySortValues] = [[], []];
  let [cursor, search_after] = [];
  while (byCursor.length < orgs.length) {
    const paged = await send('POST', '/v1/search', {}, { query, size: 1, paged: true, cursor });
    const sorted = await send(
      'POST',
      '/v1/elastic/_search',
      {},
      { query, size: 1, sort: ['planType'], search_after },
    );
    byCursor.push(paged.body.hits[0]?._org);
    bySortValues.push(sorted.body.hits.hits[0]?._source._org);
    [cursor, search_after] = [paged.body.cursor, sorted.body.hits.hits[0]?.sort];
  }
  expect({ byCursor, bySortValues }).toEqual({ byCursor: expected, bySortValues: expected });
});

/** Returns an ID of 128 characters with four bytes each. */
const toLongestId = (text: string) =>
  String.fromCodePoint(...[...text.padEnd(128)].map((each) => 0x1_f0_00 + each.charCodeAt(0)));

test('the cursor of a list stays within its limit, even for the longest ID and organization', async () => {
  const orgs = ['1', '2'].map((end) => '😀'.repeat(254) + end);
  const { id } = await storeTwins(orgs, toLongestId(unique()));
  const listed = await walk(`/v1/plans?objectId=${encodeURIComponent(id)}&limit=1&sort=planType`, asOperator);
  expect(listed.map(({ _org }) => _org)).toEqual(orgs);
});

test('each of two plans with the same ID gets its own highlights', async () => {
  const id = unique();
  for (const [org, tagline] of [
    [a, 'first choice'],
    [b, 'second choice'],
  ])
    await send('POST', '/v1/plans', { prefer: 'wait=30' }, { ...toPlan(id, org), custom: { tagline } });
  const query = {
    bool: { filter: { ids: { values: [id] } }, must: { match: { 'custom.tagline': 'choice' } } },
  };
  const found = await send(
    'POST',
    '/v1/elastic/_search',
    {},
    { query, highlight: { fields: { 'custom.tagline': {} } } },
  );
  expect(found.body.hits.hits.map(({ highlight }) => highlight?.['custom.tagline'])).toEqual([
    ['first <em>choice</em>'],
    ['second <em>choice</em>'],
  ]);
});

test("only an operator's manifest names the organizations", async () => {
  const { id } = await storeTwins();
  const listOrgs = async (headers) =>
    (await walk('/v1/manifest', headers)).filter(({ objectId }) => objectId === id).map(({ _org }) => _org);
  expect(await listOrgs(asOperator)).toEqual([a, b]);
  expect(await listOrgs(await authorize({ org: b }))).toEqual([undefined]);
});

test('with AUTH_ORGS=off, an ID that is already shared is refused, and no other becomes shared', async () => {
  const [shared, single] = [await storeTwins(), await storeTwins([a])];
  const { url } = await startApi({ AUTH_ORGS: 'off' });
  const asMember = await authorize({ org: a });
  const sendOff = (method, path, headers = {}, body = undefined) =>
    send(method, path, { ...asMember, ...headers }, body, url);
  expect(await sendOff('GET', shared.path)).toMatchObject(ambiguous);
  expect(await sendOff('DELETE', shared.path, any)).toMatchObject(ambiguous);
  expect(await sendOff('POST', '/v1/plans', {}, toPlan(shared.id, own))).toMatchObject(ambiguous);
  expect((await sendOff('DELETE', shared.path, { ...any, ...named(a) })).status).toBe(204);
  expect((await sendOff('GET', shared.path)).body._org).toBe(b);
  expect((await sendOff('GET', `${shared.path}/revisions`)).body.items.map(({ _org }) => _org)).not.toContain(
    a,
  );

  for (const { id } of [shared, single])
    for (const headers of [{}, named(own)])
      expect((await sendOff('POST', '/v1/plans', headers, toPlan(id, own))).status).toBe(409);
});
