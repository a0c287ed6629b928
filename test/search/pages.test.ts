import { afterAll, beforeAll, expect, test } from 'bun:test';
import { decodeJwt } from 'jose';
import { openCursor, sealCursor } from '../../src/handlers/compiler/cursors.ts';
import { closeStore } from '../../src/store/connection.ts';
import { readCursorKey } from '../../src/store/cursor-key.ts';
import { failSearches } from '../support/elasticsearch-proxy.ts';
import { call, token, until } from '../support/planbase.ts';
import { listIds } from '../support/plans.ts';
import { startApi } from '../support/role.ts';
import { openInstanceStore } from '../support/store.ts';
import { adminToken, makeWorld, type SearchResult, searchWith, toResult, type World } from './world.ts';

let world: World;
beforeAll(async () => {
  world = await makeWorld(25);
});
afterAll(() => world?.clear());

test('pages contain each document once, even if plans are deleted meanwhile', async () => {
  const { ours } = world.tokens;
  const search = { size: 7, paged: true, sort: [{ copay: 'desc' }, 'name.keyword'] };
  const found: string[] = [];
  let cursor: string | undefined;
  const removed = world.plans.ours.slice(0, 3).map(({ objectId }) => objectId);
  for (let page = 0; ; page += 1) {
    const result = await toResult(ours, { ...search, ...(cursor !== undefined && { cursor }) });
    found.push(...result.hits.map(({ objectId }) => objectId));
    cursor = result.cursor;
    if (cursor === undefined) break;
    const id = removed[page];
    if (id === undefined) continue;
    const headers = { authorization: `Bearer ${ours}`, 'if-match': '*', prefer: 'wait=20' };
    expect((await call('DELETE', `/v1/plans/${id}`, { headers })).status).toBe(204);
  }
  expect(found.toSorted()).toEqual(world.plans.ours.flatMap(listIds).toSorted());
  const after = await toResult(ours, { size: 100, query: { ids: { values: removed } } });
  expect(after.hits).toEqual([]);
});

test('only the first page has aggregations, and a full last page has no cursor', async () => {
  const query = { ids: { values: world.plans.ours.slice(-2).map(({ objectId }) => objectId) } };
  const search = { query, size: 1, paged: true, aggs: { types: { terms: { field: 'planType' } } } };
  const { aggregations, cursor } = await toResult(world.tokens.ours, search);
  expect(aggregations).toHaveProperty('types');
  const last = await toResult(world.tokens.ours, { ...search, cursor });
  expect([last.hits.length, last.aggregations, last.cursor]).toEqual([1, undefined, undefined]);
});

/** Decrypts a cursor of ours as the API does. Also returns a function that encrypts another in its place. */
async function decrypt(search, text: string) {
  const store = await openInstanceStore();
  const key = await readCursorKey(store).finally(() => closeStore(store));
  // The local issuer sets both claims.
  const { iss, sub } = decodeJwt(world.tokens.ours);
  const principal = { issuer: iss, subject: sub };
  const owner = { principal, caller: { org: world.orgs.ours, all: false }, request: search };
  return { cursor: openCursor(key, owner, text), encrypt: (other) => sealCursor(key, owner, other) };
}

test.each([[undefined], [['planType']]])(
  "a cursor for the sort %j is unreadable, and ends with the hit's ID, not its position",
  async (sort) => {
    const search = { size: 1, paged: true, ...(sort && { sort }) };
    const { hits, cursor: text } = await toResult(world.tokens.ours, search);
    await toResult(world.tokens.ours, { ...search, cursor: text, closeCursor: true });
    const { cursor } = await decrypt(search, text);
    expect(cursor.after.at(-1)).toBe(hits[0].objectId);
    for (const secret of [hits[0].objectId, cursor.pointInTime])
      expect(Buffer.from(text, 'base64url').toString('latin1')).not.toContain(secret);
  },
);

test('rejects a cursor of another search or caller, and a forged one', async () => {
  const { ours, theirs } = world.tokens;
  const search = { size: 3, paged: true };
  const { cursor = '' } = await toResult(ours, search);
  expect(cursor).not.toBe('');
  const flipped = `${cursor.slice(0, 50)}${cursor[50] === 'A' ? 'B' : 'A'}${cursor.slice(51)}`;
  for (const [bearer, body] of [
    [theirs, { ...search, cursor }],
    [adminToken, { ...search, cursor }],
    [await token({ org: world.orgs.ours, scope: 'plans:read', subject: 'another' }), { ...search, cursor }],
    [ours, { ...search, size: 4, cursor }],
    [ours, { ...search, query: { match_all: {} }, cursor }],
    [ours, { ...search, cursor: flipped }],
    [ours, { ...search, cursor: `${cursor}=` }],
    [ours, { ...search, cursor: 'x' }],
  ] as const) {
    const response = await searchWith(bearer, body);
    expect(response.status).toBe(400);
    expect(await response.json()).toMatchObject({ type: 'urn:planbase:problem:foreign-cursor' });
  }
  expect((await toResult(ours, { ...search, cursor })).hits).toHaveLength(3);
});

test('an expired cursor is 410', async () => {
  const { ours } = world.tokens;
  const search = { size: 3, paged: true };
  const { cursor: text = '' } = await toResult(ours, search);
  const { cursor, encrypt } = await decrypt(search, text);
  const response = await searchWith(ours, {
    ...search,
    cursor: encrypt({ ...cursor, expiresAtMs: Date.now() - 1 }),
  });
  expect(response.status).toBe(410);
  expect(await response.json()).toMatchObject({ type: 'urn:planbase:problem:cursor-expired' });
});

test('a search does not count as open after a failed first page, or after its last page', async () => {
  const failing = failSearches();
  const own = await startApi({ ELASTICSEARCH_URLS: failing.url, SEARCH_CURSORS_PER_ORG: '1' });
  const search = () => searchWith(world.tokens.ours, { size: 3, paged: true }, {}, own.url);
  expect((await search()).status).toBe(503);
  failing.recover();
  const onePage = { paged: true, query: { ids: { values: ['none'] } } };
  expect((await searchWith(world.tokens.ours, onePage, {}, own.url)).status).toBe(200);
  expect((await search()).status).toBe(200);
  expect((await search()).status).toBe(429);
});

test('the last page can be read again, in case its response was lost', async () => {
  const query = { ids: { values: world.plans.ours.slice(-2).map(({ objectId }) => objectId) } };
  const search = { query, size: 1, paged: true };
  const { cursor } = await toResult(world.tokens.ours, search);
  const { hits } = await toResult(world.tokens.ours, { ...search, cursor });
  expect((await toResult(world.tokens.ours, { ...search, cursor })).hits).toEqual(hits);
});

test('closeCursor ends a search, can be repeated, and needs a cursor of the caller', async () => {
  const { ours, theirs } = world.tokens;
  const search = { size: 3, paged: true };
  const next = { ...search, cursor: (await toResult(ours, search)).cursor };
  const closing = { ...next, closeCursor: true };
  expect((await searchWith(ours, { ...search, closeCursor: true })).status).toBe(422);
  expect((await searchWith(theirs, closing)).status).toBe(400);
  expect((await toResult(ours, { ...next, closeCursor: false })).hits).toHaveLength(3);
  for (const _ of [1, 2])
    expect(await toResult(ours, closing)).toEqual({ tookMs: 0, partial: false, hits: [] });
  await until('the snapshot is closed', 20_000, async () => (await searchWith(ours, next)).status === 410);
});

test('an administrator finds documents of all organizations', async () => {
  const query = { terms: { _org: Object.values(world.orgs) } };
  const all = await toResult(adminToken, { size: 0, query, track_total_hits: true });
  const count = world.plans.theirs.flatMap(listIds).length;
  expect(all.total?.value).toBeGreaterThan(count);
  const theirs = await toResult(world.tokens.theirs, { size: 0, query, track_total_hits: true });
  expect(theirs.total?.value).toBeGreaterThanOrEqual(count);
});

test('scores do not reveal the number of documents of others', async () => {
  const { theirs } = world.tokens;
  const search = { query: { match: { name: 'physical baby' } }, size: 100 };
  const scores = ({ hits }: SearchResult) => hits.map(({ objectId, score }) => [objectId, score]);
  const before = scores(await toResult(theirs, search));
  const more = await makeWorld(15);
  expect(scores(await toResult(theirs, search))).toEqual(before);
  await more.clear();
});

test('returns inner hits and highlights', async () => {
  // An earlier test has deleted the first plans.
  const plan = world.plans.ours.findLast(({ linkedPlanServices }) => linkedPlanServices.length > 0);
  const parent = plan?.linkedPlanServices[0];
  const { objectId, name = '' } = parent?.linkedService ?? {};
  const { hits } = await toResult(world.tokens.ours, {
    query: {
      has_child: {
        type: 'linkedPlanServices',
        query: {
          has_child: {
            type: 'linkedService',
            query: { bool: { must: [{ match: { name } }], filter: { term: { _id: objectId } } } },
            inner_hits: { name: 'service', _source: ['name'], highlight: { fields: { name: {} } } },
          },
        },
        inner_hits: { _source: false },
      },
    },
    _source: { includes: ['objectId', 'planType'], excludes: ['planType'] },
  });
  const [word = ''] = name.split(' ');
  expect(hits).toMatchObject([
    {
      relation: 'plan',
      source: { objectId: plan?.objectId },
      innerHits: {
        linkedPlanService: {
          hits: [
            {
              objectId: parent?.objectId,
              parentId: plan?.objectId,
              innerHits: {
                service: {
                  total: { value: 1 },
                  hits: [{ objectId, source: { name } }],
                },
              },
            },
          ],
        },
      },
    },
  ]);
  expect(Object.keys(hits[0]?.source ?? {})).toEqual(['objectId']);
  expect(JSON.stringify(hits)).toContain(`<em>${word}</em>`);
});
