import { afterAll, expect, test } from 'bun:test';
import { openSearch } from '../../src/es/client.ts';
import { sendSearch } from '../../src/es/cost/send-search.ts';
import { planClauses } from '../../src/es/lists/plan-filter.ts';
import { searchDocuments } from '../../src/es/search-documents.ts';
import { Compilation } from '../../src/handlers/compiler/compilation.ts';
import { compileSearch } from '../../src/handlers/compiler/request.ts';
import { call, elasticsearch } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const { org, object, plan, headers } = await makeOrg();
const chinese = (length: number) => Array.from({ length }, (_, i) => String.fromCodePoint(0x4e00 + i));
const longId = chinese(40).join('');
await createPlans(
  [
    plan('large', {
      attributes: Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`a${i}`, 'x'.repeat(1_000)])),
      premiums: Array.from({ length: 50 }, (_, i) => ({
        ratingArea: i,
        counties: ['01001'],
        prices: { 0: 1 },
      })),
      benefits: [{ ...object('benefit', 'benefit'), name: 'Visit', covered: true }],
    }),
    plan('named', { planName: chinese(256).join(''), issuer: chinese(30).join('') }),
    plan(longId),
  ],
  headers,
);
const client = openSearch([elasticsearch], 10_000);
afterAll(() => client.close());

test.each([[true], [false], [[]], [{ excludes: ['name'] }]])(
  'with _source %j, Elasticsearch returns no attributes and premiums of hits and inner hits',
  async (_source) => {
    const children = { has_child: { type: 'benefit', query: { match_all: {} } } };
    const parent = { has_parent: { parent_type: 'plan', query: children, inner_hits: { _source } } };
    const request = { query: { bool: { should: [children, parent] } }, _source };
    const search = compileSearch(new Compilation({ org, all: false }), request, 4_000, true);
    const { hits } = await searchDocuments(client, search, undefined, new AbortController().signal);
    expect(hits.hits).toHaveLength(3);
    expect(JSON.stringify(hits).length).toBeLessThan(10_000);
  },
);

const search = (body: object) => call('POST', '/v1/search', { headers, body });

test('refuses a search whose highlights could be too large, but not one with the usual tags', async () => {
  const withTag = (tag: string) => {
    const highlight = { fields: { name: {} }, pre_tags: [tag], post_tags: [tag] };
    const inner_hits = { size: 9, highlight };
    return search({
      size: 100,
      query: { has_child: { type: 'benefit', query: { match_all: {} }, inner_hits } },
    });
  };
  expect((await withTag('<mark>')).status).toBe(200);
  const refused = await withTag('x'.repeat(64));
  expect([refused.status, (await refused.json()).errors]).toEqual([
    422,
    [{ pointer: '/size', detail: expect.stringContaining('32 MB') }],
  ]);
});

test('a phrase with too many spellings is refused, with advice', async () => {
  const answer = await search({
    query: { match_phrase: { name: { query: 'x-rays '.repeat(12), slop: 2 } } },
  });
  expect([answer.status, (await answer.json()).detail]).toEqual([400, expect.stringContaining('hyphenated')]);
});

test.each([
  ['one word', chinese(256).join('')],
  ['the length of an id', `a${chinese(127).join('')}`],
  ['many words', chinese(128).join(' ')],
])('a Chinese text of %s becomes only short patterns', (_, q) => {
  const patterns: string[] = [];
  JSON.stringify(planClauses({ org, q, issuer: [q.slice(0, 255)] }), (_key, clause) => {
    if (clause?.case_insensitive === true) patterns.push(clause.value);
    return clause;
  });
  expect(patterns.join('').replaceAll(/[^\p{Script=Han}]/gu, '').length).toBeLessThanOrEqual(12);
});

test.each([
  ['name', chinese(256).join(''), 'named'],
  ['insurer', chinese(30).join(''), 'named'],
  ['id', longId, longId],
])('a long Chinese text still finds a plan by its %s', async (_, q, name) => {
  const { items } = await (await call('GET', `/v1/plans?${new URLSearchParams({ q })}`, { headers })).json();
  expect(items.map(({ objectId }) => objectId)).toContain(`${org}:${name}`);
});

test('a prefix may have 1,000 bytes, but no more', async () => {
  const withPrefix = async (text: string) => (await search({ query: { prefix: { issuer: text } } })).status;
  expect([await withPrefix('é'.repeat(500)), await withPrefix('é'.repeat(501))]).toEqual([200, 422]);
});

test('a costly pattern is answered, but not with the copies that many inner hits would need', async () => {
  const value = `*a???????${'a'.repeat(29)}cegikmoqsuwy02468ln`;
  let query = { bool: { should: [{ wildcard: { name: value } }, { wildcard: { code: value } }] } };
  expect((await search({ query: { wildcard: { name: '*a???????aaaa' } } })).status).toBe(200);
  for (const name of 'abc') {
    query = { has_child: { type: 'benefit', query, inner_hits: { name, size: 1 } } };
    query = { has_parent: { parent_type: 'plan', query, inner_hits: { name: `${name}-plan`, size: 1 } } };
  }
  const refused = await search({ query });
  expect([refused.status, (await refused.json()).detail]).toEqual([
    400,
    expect.stringContaining('SEARCH_BYTES'),
  ]);
});

test.each(['/v1/plans?q=', '/v1/suggestions?prefix='])(
  'a costly text in %s is refused because of SEARCH_BYTES',
  async (path) => {
    const refused = await call('GET', `${path}${'rays-'.repeat(12)}a`, { headers });
    expect([refused.status, (await refused.json()).detail]).toEqual([
      400,
      expect.stringContaining('SEARCH_BYTES'),
    ]);
  },
);

test('a late page is answered if there are few hits to skip, however long their names could be', async () => {
  const answer = await search({ from: 9_900, sort: ['name.keyword', 'name.keyword', 'name.keyword'] });
  expect(await answer.json()).toMatchObject({ hits: [], total: { value: 7 } });
});

test('a search that could exceed the budget runs alone, unless the buckets that it really fills exceed it', async () => {
  const maxBytes = 100_000;
  const turns = [];
  const take = async (_owner, bytes) => () => turns.push(bytes > maxBytes ? 'alone' : 'shared');
  const limited = Object.assign(openSearch([elasticsearch], 60_000), {
    budget: { maxBytes, take },
    shards: 3,
  });
  const countBy = (field: string) => {
    const aggs = {
      first: { terms: { field, size: 1 }, aggs: { count: { cardinality: { field: 'copay' } } } },
    };
    const request = { index: limited.names.plans, size: 0, query: { term: { _org: org } }, aggs };
    return sendSearch(limited, request, { owner: org, signal: new AbortController().signal });
  };
  expect((await countBy('_org')).aggregations.first.buckets).toMatchObject([{ count: { value: 1 } }]);
  // The result would have one bucket, too, but the shards fill seven.
  await expect(countBy('objectId')).rejects.toThrow('SEARCH_BYTES');
  expect(turns).toEqual(['alone', 'alone']);
  await limited.close();
});
