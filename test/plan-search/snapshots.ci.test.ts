import { expect, test } from 'bun:test';
import { makeOrg } from '../search/own-org.ts';
import { holdSearches } from '../support/elasticsearch-proxy.ts';
import { authorize, call, until } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';
import { createPlans } from '../support/searchable.ts';
import { openElastic } from './requests.ts';

const { org, plan, headers } = await makeOrg();
const plans = Array.from({ length: 230 }, (_, at) => plan(`${100 + at}`, { custom: { rank: at % 7 } }));
const ids = plans.map(({ objectId }) => objectId);
await createPlans(plans, headers);
const one = openElastic(headers);
const proxy = holdSearches(/"ranges"/);
const other = openElastic(
  headers,
  (await startApi({ SEARCH_CURSORS_PER_ORG: '1', ELASTICSEARCH_URLS: proxy.url })).url,
);
const toIds = (hits) => hits.map(({ _id }) => _id);
const turn = (api, { body }, scroll?) =>
  api.send('POST', '/_search/scroll', { scroll_id: body._scroll_id, scroll });

test('a large size returns all hits in order, from any position', async () => {
  expect(toIds(await one.listHits({ size: 10_000 }))).toEqual(ids);
  const ranked = plans.toSorted((a, b) => a.custom.rank - b.custom.rank);
  const hits = await one.listHits({ from: 5, size: 210, sort: 'custom.rank' });
  expect(hits.map(({ _source }) => _source)).toEqual(ranked.slice(5, 215));
});

test('a scroll and a point in time keep their plans in any process, until they are closed', async () => {
  const first = await one.send('POST', '/_search?scroll=1m&size=200');
  const { id } = (await one.send('POST', '/plans/_pit?keep_alive=1m')).body;
  await call('DELETE', `/v1/plans/${ids.at(-1)}`, { headers: { ...headers, 'if-match': '*' } });
  await createPlans([plan('later')], headers);

  const second = await turn(other, first);
  expect(toIds([...first.body.hits.hits, ...second.body.hits.hits])).toEqual(ids);
  expect((await turn(one, first)).body.hits).toEqual(second.body.hits);
  expect((await turn(one, second)).body.hits.hits).toEqual([]);
  await other.send('DELETE', '/_search/scroll', { scroll_id: [second.body._scroll_id] });
  expect((await turn(one, first)).status).toBe(410);

  const body = { pit: { id }, sort: ['_shard_doc'] };
  const { sort } = (await other.listHits(body)).at(-1);
  expect(sort).toEqual([ids[9], ids[9]]);
  expect(toIds(await one.listHits({ ...body, size: 1_000, search_after: sort }))).toEqual(ids.slice(10));
  expect((await other.send('DELETE', '/_pit', { id })).body).toEqual({ succeeded: true, num_freed: 1 });
  expect((await one.search(body)).status).toBe(410);
});

test('an ID works only unchanged, for its owner, and for its kind', async () => {
  const first = await one.send('POST', '/_search?scroll=10s');
  const scroll_id = first.body._scroll_id;
  const { id } = (await one.send('POST', '/plans/_pit?keep_alive=10s')).body;
  const stranger = openElastic(await authorize({ org: `not-${org}` }));
  const answers = await Promise.all([
    turn(stranger, first),
    stranger.send('DELETE', '/_search/scroll', { scroll_id }),
    stranger.search({ pit: { id } }),
    stranger.send('DELETE', '/_pit', { id }),
    one.search({ pit: { id: scroll_id } }),
    one.send('POST', '/_search/scroll', { scroll_id: `AAAA${scroll_id.slice(4)}` }),
    one.send('DELETE', '/_search/scroll', { scroll_id: '_all' }),
  ]);
  expect(answers.map(({ status }) => status)).toEqual(answers.map(() => 400));
  expect((await turn(one, first)).status).toBe(200);
});

test("a scroll's first ID delivers hits twice in all processes together, and later IDs stay repeatable", async () => {
  const first = await one.send('POST', '/_search?scroll=1m');
  expect((await turn(one, first, 'no duration')).status).toBe(400);
  const second = await turn(one, first);
  expect(second.headers.get('warning')).toBeNull();
  const repeated = await turn(other, first);
  expect(repeated.body.hits).toEqual(second.body.hits);
  expect(repeated.headers.get('warning')).toContain('newest _scroll_id');
  expect(await turn(one, first)).toMatchObject({
    status: 410,
    text: expect.stringContaining('newest _scroll_id'),
  });
  for (const api of [one, other, one]) {
    const third = await turn(api, second);
    expect(toIds(third.body.hits.hits)).toEqual(ids.slice(20, 30));
    expect(third.headers.get('warning')).toBeNull();
  }
});

test.each([
  ['a full first page', { size: 4 }, 0],
  ['a short first page without a total', { size: 5, track_total_hits: false }, 0],
  ['a full page in another process', { size: 2 }, 1],
])(
  'a scroll that has ended with %s gives up its slot, and still returns its empty page',
  async (_, options, turns) => {
    const query = { ids: { values: ids.slice(0, 4) } };
    const first = await other.send('POST', '/_search?scroll=30m', { query, ...options });
    const last = turns === 0 ? first : await turn(one, first);
    await until('the slot is taken over', 10_000, async () => {
      const { id } = (await other.send('POST', '/plans/_pit?keep_alive=1m')).body;
      return id !== undefined && (await other.send('DELETE', '/_pit', { id })).status === 200;
    });
    for (const api of [one, other, one])
      expect((await turn(api, last)).body.hits).toEqual({
        total: first.body.hits.total,
        max_score: null,
        hits: [],
      });
  },
);

test("a page in another process sets a scroll's lifetime, after which its slot is free", async () => {
  const start = (body = {}) => other.send('POST', '/_search?scroll=30m', body);
  expect((await start({ query: 1 })).status).toBe(400);
  const first = await start();
  expect((await start()).status).toBe(429);
  expect((await turn(one, first, '1ms')).status).toBe(200);
  await until(
    'the slot is free',
    10_000,
    async () => (await other.send('POST', '/plans/_pit?keep_alive=1ms')).status === 200,
  );
  await until('the snapshot is gone', 10_000, async () => (await turn(one, first)).status === 410);
});

test('a value that is written between the two searches of a histogram does not vanish from it', async () => {
  const release = proxy.hold();
  const answer = other.search({
    query: { exists: { field: 'custom.rank' } },
    aggs: { ranks: { histogram: { field: 'custom.rank', interval: 10 } } },
  });
  await until('the second search waits', 10_000, async () =>
    proxy.searches.some((each) => each.includes('"ranges"')),
  );
  await createPlans([plan('outlier', { custom: { rank: 99 } })], headers);
  release();
  const { hits, aggregations } = (await answer).body;
  expect(aggregations.ranks.buckets).toEqual([{ key: 0, doc_count: hits.total.value }]);
});

test('a costly search that needs a trial run in the live index is refused in a point in time', async () => {
  const inner = {
    terms: { field: 'planType', size: 1 },
    aggs: { spread: { percentiles: { field: 'planYear' } } },
  };
  const aggs = { outer: { terms: { field: 'objectId', size: 500 }, aggs: { inner } } };
  const { id } = (await one.send('POST', '/plans/_pit?keep_alive=10s')).body;
  expect((await one.search({ aggs, pit: { id } })).body.error.reason).toContain('SEARCH_BYTES');
  expect((await one.search({ aggs })).status).toBe(200);
});
