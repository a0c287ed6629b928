/** Searches in the objects and lists of objects in `custom`. `plain-structure.ci.test.ts` compares random ones. */
import { describe, expect, test } from 'bun:test';
import { openElastic } from '../plan-search/requests.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const [own, other] = [await makeOrg(), await makeOrg()];
const { send, search, listHits } = openElastic(own.headers);

const makeTiers = (employee, family) => [
  {
    level: 'employee',
    share: employee,
    note: 'Dental checkups',
    rates: [{ age: 21, amount: 100 * employee }],
  },
  { level: 'family', share: family, note: 'Vision exams', rates: [{ age: 40, amount: 100 * family }] },
];
const visits = [
  { kind: 'virtual', fee: 0 },
  { kind: 'office', fee: 25 },
];
const benefit = { ...own.object('exam', 'benefit'), name: 'Exam', covered: true, custom: { visits } };
const longName = 'n'.repeat(64);
const longPath = `custom${`.${longName}`.repeat(5)}`;
const deepest = [1, 2, 3, 4, 5].reduce((inner) => ({ [longName]: inner }), 7);
await Promise.all([
  createPlans(
    [
      own.plan('generous', {
        custom: {
          tiers: makeTiers(0.9, 0.8),
          rider: { fee: 30, kind: 'dental' },
          contact: [{ name: 'Ada' }],
        },
        benefits: [benefit],
      }),
      own.plan('modest', {
        custom: {
          tiers: makeTiers(1, 0.5),
          rider: { fee: 12, kind: 'vision' },
          contact: { name: 'Bo' },
          ...deepest,
        },
      }),
    ],
    own.headers,
  ),
  // The same names have the opposite shapes in another organization.
  createPlans(
    [other.plan('neighbor', { custom: { tiers: { level: 'family' }, rider: [{ fee: 30 }] } })],
    other.headers,
  ),
]);

const toName = ({ _id }) => _id.split(':')[1];
const find = async (query) => (await listHits({ query })).map(toName).toSorted();
const all = (...filter) => ({ bool: { filter } });
const nested = (path, ...clauses) => ({ nested: { path, query: all(...clauses) } });
const atLeast = (field, gte) => ({ range: { [field]: { gte } } });
const isFamily = { term: { 'custom.tiers.level': 'family' } };
const isGenerous = atLeast('custom.tiers.share', 0.8);
const isCostly = atLeast('custom.tiers.rates.amount', 80);
const isDental = { term: { 'custom.rider.kind': 'dental' } };
const averageShare = { avg: { field: 'custom.tiers.share' } };
const byLevel = { terms: { field: 'custom.tiers.level' } };
const around = (outer, inner) => ({ ...outer, aggs: { a: inner } });
const inTiers = (inner) => around({ nested: { path: 'custom.tiers' } }, inner);
const aggregate = (aggregation, query) => ({ size: 0, query, aggs: { a: aggregation } });
const sortBy = (field, steps) => ({ sort: [{ [field]: { order: 'desc', nested: steps } }] });

describe('a query', () => {
  test("has several conditions on a single object, whatever another organization's shapes are", async () => {
    expect(await find(all(atLeast('custom.rider.fee', 20), isDental))).toEqual(['generous']);
  });

  test('means any item without nested, and the same item with it', async () => {
    expect(await find(isGenerous)).toEqual(['generous', 'modest']);
    expect(await find(nested('custom.tiers', isFamily, isGenerous))).toEqual(['generous']);
    const separate = all(nested('custom.tiers', isFamily), nested('custom.tiers', isGenerous));
    expect(await find(separate)).toEqual(['generous', 'modest']);
  });

  test("enters a benefit's list by its whole path, or by its short one inside benefits", async () => {
    const isVirtual = (list) => [{ term: { [`${list}.kind`]: 'virtual' } }];
    const whole = 'benefits.custom.visits';
    expect(await find(nested(whole, ...isVirtual(whole)))).toEqual(['generous']);
    expect(await find(nested(whole, ...isVirtual(whole), atLeast(`${whole}.fee`, 1)))).toEqual([]);
    expect(await find(nested('benefits', nested('custom.visits', ...isVirtual(whole))))).toEqual([
      'generous',
    ]);
  });

  test('can name the longest path', async () => {
    expect(await find({ term: { [longPath]: 7 } })).toEqual(['modest']);
  });

  test('from a search box may read a list beside a nested filter on it', async () => {
    const must = { multi_match: { query: 'dental', fields: ['planName', 'custom.tiers.note'] } };
    const filter = nested('custom.tiers', isFamily, isGenerous);
    expect(await find({ bool: { must, filter } })).toEqual(['generous']);
  });

  test.each([
    ['custom.tiers', { match: { 'custom.tiers.note': 'dental' } }],
    ['benefits.custom.visits', { match: { 'benefits.custom.visits.kind': 'office' } }],
    ['benefits.custom.visits', { term: { 'benefits.custom.visits.fee': 0 } }],
  ])('multiplies the score of a nested on %s by its boost', async (path, query) => {
    const score = async (boost) => (await listHits({ query: { nested: { path, query, boost } } }))[0]._score;
    const usual = await score(undefined);
    expect(usual).toBeGreaterThan(0);
    expect(await score(3)).toBe(3 * usual);
  });

  test('gets a warning for a misspelled list', async () => {
    const { headers } = await search({ query: nested('custom.tires') });
    expect(headers.get('warning')).toContain('names custom.tires, which none of your plans has');
  });
});

test('a sort by one item gives its value, and continues with search_after', async () => {
  const body = { ...sortBy('custom.tiers.share', { path: 'custom.tiers', filter: isFamily }), size: 1 };
  const [first] = await listHits(body);
  const [second] = await listHits({ ...body, search_after: first.sort });
  expect([first, second].map((hit) => [toName(hit), hit.sort[0]])).toEqual([
    ['generous', 0.8],
    ['modest', 0.5],
  ]);
});

test('the filter of an inner list in a sort also matches other forms of a word', async () => {
  const { plan, headers } = await makeOrg();
  const custom = { tiers: [{ rates: [{ note: 'Exams', amount: 5 }, { amount: 9 }] }] };
  await createPlans([plan('only', { custom })], headers);
  const inner = { path: 'custom.tiers.rates', filter: { match: { 'custom.tiers.rates.note': 'exam' } } };
  const body = sortBy('custom.tiers.rates.amount', { path: 'custom.tiers', nested: inner });
  expect((await openElastic(headers).listHits(body))[0].sort[0]).toBe(5);
});

test.each([
  ['custom.tiers.note', { match: { 'custom.tiers.note': 'vision' } }],
  ['custom.tiers.note', nested('custom.tiers', isFamily, { match: { 'custom.tiers.note': 'vision' } })],
  ['custom.tiers.*', nested('custom.tiers', { match: { 'custom.tiers.note': 'vision' } })],
  ['custom.*', nested('custom.tiers', { match: { 'custom.tiers.note': 'vision' } })],
])('%s is highlighted for the query %j', async (field, query) => {
  const hits = await listHits({ query, highlight: { fields: { [field]: {} } } });
  const highlight = { 'custom.tiers.note': ['<em>Vision</em> exams'] };
  expect(hits.map((hit) => hit.highlight)).toEqual([highlight, highlight]);
});

test("a selection in the plan's list does not restrict an aggregation on a benefit's list of the same name", async () => {
  const fees = around({ nested: { path: 'benefits' } }, { sum: { field: 'benefits.custom.visits.fee' } });
  const query = { bool: { should: [isFamily, { term: { 'custom.visits.kind': 'office' } }] } };
  expect((await search(aggregate(fees, query))).body.aggregations?.a.a.value).toBe(25);
});

describe('what could mislead is refused, and its remedy works:', () => {
  const inRates = { path: 'custom.tiers.rates' };
  const withMissing = { terms: { ...byLevel.terms, missing: 'none' } };

  test.each([
    {
      what: 'two conditions on one list',
      body: { query: all(isFamily, isGenerous) },
      pointer: '/query/bool',
      words: 'put them together in {"nested":{"path":"custom.tiers"',
      remedy: { query: nested('custom.tiers', isFamily, isGenerous) },
    },
    {
      what: 'those in a query string',
      body: { query: { query_string: { query: 'custom.tiers.level:family AND custom.tiers.share:>=0.8' } } },
      pointer: '/query/query_string',
      words: 'several conditions on the list custom.tiers',
      remedy: {
        query: nested('custom.tiers', {
          query_string: { query: 'custom.tiers.level:family AND custom.tiers.share:>=0.8' },
        }),
      },
    },
    {
      what: 'two conditions on an inner list',
      body: { query: nested('custom.tiers', isCostly, atLeast('custom.tiers.rates.age', 30)) },
      pointer: '/query/nested/query/bool',
      words: '{"nested":{"path":"custom.tiers.rates"',
      remedy: {
        query: nested('custom.tiers', nested(inRates.path, isCostly, atLeast('custom.tiers.rates.age', 30))),
      },
    },
    {
      what: "two conditions on a benefit's list, of which one has its short path",
      body: {
        query: nested('benefits', atLeast('custom.visits.fee', 1), {
          term: { 'benefits.custom.visits.kind': 'virtual' },
        }),
      },
      pointer: '/query/nested/query/bool',
      words: '{"nested":{"path":"benefits.custom.visits"',
      remedy: {
        query: nested('benefits', nested('benefits.custom.visits', atLeast('custom.visits.fee', 1))),
      },
    },
    {
      what: 'an aggregation over a list in which the query selects items',
      body: aggregate(averageShare, nested('custom.tiers', isFamily)),
      pointer: '/aggs/a/avg',
      words: 'would count all items of custom.tiers',
      remedy: aggregate(
        inTiers(around({ filter: isFamily }, averageShare)),
        nested('custom.tiers', isFamily),
      ),
    },
    {
      what: 'an aggregation over a list in a bucket of that list',
      body: aggregate(around(byLevel, averageShare)),
      pointer: '/aggs/a/aggs/a/avg',
      words: 'Put it in the aggs of {"nested":{"path":"custom.tiers"}}',
      remedy: aggregate(inTiers(around(byLevel, averageShare))),
    },
    {
      what: 'a filter on a list in a bucket of that list',
      body: aggregate(around(byLevel, { filter: isGenerous })),
      pointer: '/aggs/a/aggs/a/filter/range',
      words: 'would test all items of custom.tiers',
      remedy: aggregate(around(byLevel, { filter: nested('custom.tiers', isGenerous) })),
    },
    {
      what: 'nested on a single object',
      body: { query: nested('custom.rider', isDental) },
      pointer: '/query/nested/path',
      words: 'custom.rider is a single object in one of your plans; leave out this nested',
      remedy: { query: isDental },
    },
    {
      what: 'nested on a path that is a single object in only one plan',
      body: aggregate({ nested: { path: 'custom.contact' } }),
      pointer: '/aggs/a/nested',
      words: 'or store a list there',
      remedy: aggregate({ terms: { field: 'custom.contact.name' } }),
    },
    {
      what: 'nested on an inner list without its outer one',
      body: { query: nested(inRates.path, isCostly) },
      pointer: '/query/nested/path',
      words: 'put it inside a nested for that list',
      remedy: { query: nested('custom.tiers', nested(inRates.path, isCostly)) },
    },
    {
      what: 'the same in a sort',
      body: sortBy('custom.tiers.rates.amount', inRates),
      pointer: '/sort/0/custom.tiers.rates.amount/nested/path',
      words: 'put it inside a nested for that list',
      remedy: sortBy('custom.tiers.rates.amount', { path: 'custom.tiers', nested: inRates }),
    },
    {
      what: 'a foreign field inside nested',
      body: { query: nested('custom.tiers', isFamily, isDental) },
      pointer: '/query/nested/query/bool/filter/1/term',
      words: 'move it out of this nested',
      remedy: { query: all(nested('custom.tiers', isFamily), isDental) },
    },
    {
      what: 'a foreign field in a nested aggregation',
      body: aggregate(inTiers({ terms: { field: 'planType' } })),
      pointer: '/aggs/a/aggs/a/terms',
      words: 'reverse_nested',
      remedy: aggregate(inTiers(around({ reverse_nested: {} }, { terms: { field: 'planType' } }))),
    },
    {
      what: 'missing in a terms inside a list',
      body: aggregate(inTiers(withMissing)),
      pointer: '/aggs/a/aggs/a/terms/missing',
      words: 'with a missing aggregation',
      remedy: aggregate(inTiers({ missing: byLevel.terms })),
    },
    {
      what: 'inner hits',
      body: { query: { nested: { path: 'custom.tiers', query: isFamily, inner_hits: {} } } },
      pointer: '/query/nested/inner_hits',
      words: 'read its items in the _source',
      remedy: { query: nested('custom.tiers', isFamily), _source: ['custom.tiers.share'] },
    },
  ])('$what', async ({ body, pointer, words, remedy }) => {
    const [refused, answered] = await Promise.all([search(body), search(remedy)]);
    expect(refused.body).toMatchObject({
      status: 400,
      errors: [{ pointer, detail: expect.stringContaining(words) }],
    });
    expect({ status: answered.status, warning: answered.headers.get('warning') }).toEqual({
      status: 200,
      warning: null,
    });
  });
});

test('_field_caps lists objects, lists, and the paths in them', async () => {
  const { body } = await send(
    'GET',
    '/plans/_field_caps?fields=custom.tiers.r*,custom.rider*,custom.contact',
  );
  const types = Object.entries(body.fields).map(([path, byType]) => [path, Object.keys(byType).join()]);
  expect(Object.fromEntries(types)).toEqual({
    'custom.contact': 'nested',
    'custom.rider': 'object',
    'custom.rider.fee': 'double',
    'custom.rider.kind': 'text',
    'custom.tiers.rates': 'nested',
    'custom.tiers.rates.age': 'double',
    'custom.tiers.rates.amount': 'double',
  });
});

describe('the other routes', () => {
  const list = (query) => call('GET', `/v1/plans?${query}`, { headers: own.headers });
  const searchObjects = (body) => call('POST', '/v1/search', { headers: own.headers, body });

  test('refer to /v1/elastic for a path', async () => {
    for (const [response, status] of [
      [await list('custom=rider.fee:30'), 400],
      [await list('customSort=rider.fee'), 400],
      [await searchObjects({ query: isDental }), 422],
      [await searchObjects({ query: nested('custom.tiers') }), 422],
    ]) {
      expect(await response.text()).toContain('/v1/elastic');
      expect(response.status).toBe(status);
    }
  });

  test('find the words in items, page past objects, and show no items of the index', async () => {
    expect((await (await list('q=checkups&customWords=true')).json()).items).toHaveLength(2);
    const page = await (await list('customSort=tiers&limit=1')).json();
    expect((await (await list(`customSort=tiers&cursor=${page.cursor}`)).json()).items).toHaveLength(1);
    expect(await (await searchObjects({ size: 100 })).text()).not.toMatch(/customItems|checkups/i);
  });
});
