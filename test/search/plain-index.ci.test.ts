import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { openCatalog, toComparable } from './plain-index.ts';
import { makeCatalogSearch, makeCopaySearch, makeSort } from './random-catalog.ts';
import { runCases } from './run-cases.ts';

const searches = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1_500 : 75;
const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 1);
// Both have the same words and values, and share Planbase's shards. Each plain index has only one of them.
const catalogs = [await openCatalog(seed, 40), await openCatalog(seed + 1, 15)];
const [{ search, searchPlain }] = catalogs;

const toIds = (hits) => hits.map(({ _id }) => _id);

test('random searches have the hits and aggregations of a plain index', async () => {
  const random = makeRandom(seed);
  let withHits = 0;
  await runCases(searches, async () => {
    const catalog = random.pick(catalogs);
    const body = makeCatalogSearch(random, catalog.times);
    const shown = JSON.stringify(body);
    // A custom field has no type, so its buckets are always named as those of texts.
    const hasTypedKeys = random.chance(0.5) && !shown.includes('"terms":{"field":"custom.rating');
    const query = `?typed_keys=${hasTypedKeys}`;
    const [found, expected] = await Promise.all([
      catalog.search(body, query),
      catalog.searchPlain(body, query),
    ]);
    if (found.status !== 200) {
      expect(found.error.reason, shown).toMatch(/has several conditions on the list|exceeds the limit/);
      return;
    }
    if (found.warning?.includes('without typos')) return;
    expect(toComparable(found), shown).toEqual(toComparable(expected));
    if (found.hits.hits.length > 0) withHits++;
  });
  expect(withHits).toBeGreaterThan(searches / 3);
});

test('searches by the overall copay, which some plans lack, have the results of a plain index', async () => {
  const random = makeRandom(seed);
  const lacking = await searchPlain({
    query: { bool: { must_not: { exists: { field: 'planCostShares.copay' } } } },
  });
  expect(lacking.hits.hits).not.toBeEmpty();
  await runCases(searches / 5, async () => {
    const body = makeCopaySearch(random);
    expect(toComparable(await search(body)), JSON.stringify(body)).toEqual(
      toComparable(await searchPlain(body)),
    );
  });
});

test('search_after gives each plan once and in order, despite ties and missing values', async () => {
  const random = makeRandom(seed);
  const sorts = Array.from({ length: searches / 15 }, () => makeSort(random));
  for (const sort of [['_score'], [{ _updated: 'desc' }], ...sorts]) {
    const hits = [];
    for (let page = 0; page < 6; page++) {
      const found = await search({ sort, size: 7, _source: false, search_after: hits.at(-1)?.sort });
      expect(found.error, JSON.stringify(sort)).toBeUndefined();
      hits.push(...found.hits.hits);
    }
    const expected = await searchPlain({ sort: [...sort, 'objectId'], size: 100 });
    expect(toIds(hits), JSON.stringify(sort)).toEqual(toIds(expected.hits.hits));
  }
});

test('search_after without an ID skips all ties', async () => {
  const body = { sort: ['planType'], search_after: ['EPO'], size: 100 };
  const expected = toIds((await searchPlain(body)).hits.hits);
  expect(toIds((await search(body)).hits.hits).toSorted()).toEqual(expected.toSorted());
});

const byState = { collapse: { field: 'state' }, sort: ['custom.rating', 'objectId'] };

test('collapse keeps the group without a value, also in the snapshot of a histogram', async () => {
  const body = { ...byState, aggs: { years: { histogram: { field: 'planYear', interval: 1 } } } };
  const found = await search(body);
  expect(found.hits.hits).toHaveLength(4);
  expect(toComparable(found)).toEqual(toComparable(await searchPlain(body)));
});

test('collapse without a sort keeps the best match of each group', async () => {
  const body = { query: { match: { planName: 'cedar gold' } }, collapse: { field: 'planType' } };
  const expected = await searchPlain({ ...body, sort: ['_score', 'objectId'] });
  expect(toComparable(await search(body))).toEqual(toComparable(expected));
});

test('collapse is refused in a scroll', async () => {
  expect(await search(byState, '?scroll=1m')).toMatchObject({
    status: 400,
    error: { reason: expect.stringContaining('/collapse is not supported in a scroll') },
  });
});

const weighted = { query: 'cedar massage', fields: ['planName^5', 'issuer^3', 'benefits.name^2'] };

test.each([
  { multi_match: weighted },
  { multi_match: { ...weighted, type: 'most_fields', boost: 2 } },
  { multi_match: { ...weighted, type: 'cross_fields' } },
  { multi_match: { ...weighted, tie_breaker: 0.5 } },
  { simple_query_string: weighted },
  {
    dis_max: {
      queries: [{ match: { planName: 'gold' } }, { terms: { state: ['TX'], boost: 4 } }],
      tie_breaker: 0.25,
    },
  },
])('%j has the scores and highlights of a plain index', async (query) => {
  const body = { query, size: 100, highlight: { fields: { planName: {} } } };
  const byId = ({ hits }) =>
    Object.fromEntries(hits.hits.map(({ _id, _score, highlight }) => [_id, { _score, highlight }]));
  expect(byId(await search(body))).toEqual(byId(await searchPlain(body)));
});
