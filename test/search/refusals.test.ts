import { expect, test } from 'bun:test';
import type { components } from '../../src/routes/generated/types.ts';
import { token } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';
import { searchWith } from './world.ts';

const bearer = await token({ scope: 'plans:read' });
type Problem = components['schemas']['Problem'];

async function readErrors(body: unknown): Promise<readonly { pointer: string; detail: string }[]> {
  const response = await searchWith(bearer, body);
  const problem = (await response.json()) as Problem;
  expect({ body, status: response.status, type: problem.type }).toEqual({
    body,
    status: 422,
    type: 'urn:planbase:problem:invalid-body',
  });
  return problem.errors ?? [];
}

const nested = (levels: number): object =>
  levels === 0 ? { match_all: {} } : { bool: { must: [nested(levels - 1)] } };
const many = (count: number) => Array.from({ length: count }, (_, i) => `x${i}`);
const child = (query: object, more: object = {}) => ({
  has_child: { type: 'linkedPlanService', query, ...more },
});
const histogram = (interval: number, max: number) => ({
  histogram: { field: 'copay', interval, hard_bounds: { min: 0, max } },
});
const terms = (aggs: object = {}) => ({ terms: { field: 'objectId', size: 100 }, aggs });
const fewTerms = (aggs: object = {}) => ({ terms: { field: 'planType', size: 2 }, aggs });
const filters = (levels: number): object => ({
  a: { filter: { match_all: {} }, ...(levels > 1 && { aggs: filters(levels - 1) }) },
});
const stats = (count: number) =>
  Object.fromEntries(many(count).map((name) => [name, { stats: { field: 'copay' } }]));
const ranges = (range: object) => ({ range: { field: 'copay', ranges: [range] } });
const allDays = {
  field: 'creationDate',
  calendar_interval: 'day',
  hard_bounds: { min: '0001-01-01', max: '12-31-9999' },
};

/** Requests with one error, by the position of the error. */
const rejected: readonly (readonly [pointer: string, body: unknown])[] = [
  // Members, clauses and aggregations that only Elasticsearch has, and those of every JavaScript object.
  ['/script_fields', { script_fields: {} }],
  ['/query/bool/must/0/script', { query: { bool: { must: [{ script: {} }] } } }],
  ['/query/bool/must/0/constructor', { query: { bool: { must: [{ constructor: {} }] } } }],
  ['/query/bool/must/0/__proto__', '{"query":{"bool":{"must":[{"__proto__":{}}]}}}'],
  ['/aggs/a/scripted_metric', { aggs: { a: { scripted_metric: {} } } }],
  // Scripts, other indices and internal data.
  [
    '/query/terms/objectId',
    { query: { terms: { objectId: { index: 'planbase-history', id: '1', path: 'x' } } } },
  ],
  ['/sort/0/_script', { sort: [{ _script: { type: 'number', script: '1' } }] }],
  ['/aggs/a/terms/script', { aggs: { a: { terms: { script: '1' } } } }],
  ['/query/term/checksum', { query: { term: { checksum: 1 } } }],
  ['/query/term/_routing', { query: { term: { _routing: 'x' } } }],
  ['/query/term/_index', { query: { term: { _index: 'x' } } }],
  ['/query/exists/field', { query: { exists: { field: '*' } } }],
  ['/_source/0', { _source: ['*'] }],
  ['/query/multi_match/fields/0', { query: { multi_match: { query: 'a', fields: ['na*'] } } }],
  ['/query/multi_match/fields/0', { query: { multi_match: { query: 'a', fields: ['name^9'] } } }],
  ['/query/match/name/fuzziness', { query: { match: { name: { query: 'a', fuzziness: 3 } } } }],
  ['/query/match/name/analyzer', { query: { match: { name: { query: 'a', analyzer: 'x' } } } }],
  // Structure and types.
  ['/query', { query: {} }],
  ['/query', { query: { match_all: {}, ids: { values: ['a'] } } }],
  ['/query/term', { query: { term: { objectId: 'a', planId: 'b' } } }],
  ['/query/has_child/type', { query: { has_child: { type: 'x', query: { match_all: {} } } } }],
  ['/query/bool/filter/term/name.secret', { query: { bool: { filter: { term: { 'name.secret': 'x' } } } } }],
  ['/query/has_child/query/range/copay/gte', { query: child({ range: { copay: { gte: 'one' } } }) }],
  ['/query/range/copay/gte', { query: { range: { copay: { gt: 1, gte: 1 } } } }],
  ['/query/range/copay/lte', { query: { range: { copay: { lt: 1, lte: 1 } } } }],
  ['/query/range/copay', { query: { range: { copay: { boost: 2 } } } }],
  ['/query/range/planYear/lt', { query: { range: { planYear: { lt: 2 ** 31 } } } }],
  ['/query/terms/planYear/0', { query: { terms: { planYear: [2 ** 31] } } }],
  [
    '/query/has_child/max_children',
    { query: child({ match_all: {} }, { min_children: 2, max_children: 1 }) },
  ],
  ['/query/has_child/boost', { query: child({ match_all: {} }, { score_mode: 'sum', boost: 2 }) }],
  [
    '/query/has_parent/boost',
    { query: { has_parent: { parent_type: 'plan', query: { match_all: {} }, score: true, boost: 2 } } },
  ],
  ['/query/range/creationDate/gte', { query: { range: { creationDate: { gte: 'now-1d' } } } }],
  ['/query/term/revision', { query: { term: { revision: 1.5 } } }],
  ['/query/term/objectId', { query: { term: { objectId: '\ud83d' } } }],
  ['/size', { size: 101 }],
  ['/size', { size: 1.5 }],
  ['/track_total_hits', { track_total_hits: 'yes' }],
  ['/highlight/fields/planType', { highlight: { fields: { planType: {} } } }],
  ['/aggs/a', { aggs: { a: {} } }],
  ['/aggs/a', { aggs: { a: { stats: { field: 'copay' }, ...terms() } } }],
  ['/aggs/a/terms/field', { aggs: { a: { terms: { field: 'name' } } } }],
  ['/aggs/a/stats/field', { aggs: { a: { stats: { field: 'planType' } } } }],
  ['/aggs/a/aggs', { aggs: { a: { stats: { field: 'copay' }, aggs: stats(1) } } }],
  ['/aggs/a/range/ranges/0', { aggs: { a: ranges({ key: 'all' }) } }],
  ['/aggs/a/range/ranges/0/to', { aggs: { a: ranges({ from: 2, to: 1 }) } }],
  ['/aggs/a/histogram/hard_bounds/max', { aggs: { a: histogram(1, -1) } }],
  // Only benefits have this field.
  ['/aggs/a', { query: { term: { relation: 'plan' } }, aggs: { a: { terms: { field: 'code' } } } }],
  ['/aggs/a/terms/missing', { aggs: { a: { terms: { field: 'planYear', missing: 'none' } } } }],
  ['/query/term/attributes.a*', { query: { term: { 'attributes.a*': 'x' } } }],
  ['/aggs/a/terms/field', { aggs: { a: { terms: { field: 'attributes..*' } } } }],
  ['/aggs/a/terms/missing', { aggs: { a: { terms: { field: 'attributes.a', missing: 'none' } } } }],
  ['/aggs/a/aggs', { aggs: { a: { max: { field: 'copay' }, aggs: stats(1) } } }],
  ['/query/match/_id', { query: { match: { _id: { query: 'a', fuzziness: 1 } } } }],
  [
    '/query/multi_match/query',
    { query: { multi_match: { query: 'a', fields: ['name'], type: 'phrase', fuzziness: 1 } } },
  ],
  ['/from', { from: 1, paged: true }],
  // Costs.
  ['/from', { from: 9_901 }],
  ['/highlight', { highlight: { fields: { name: {} }, pre_tags: ['<b>'] } }],
  [
    '/aggs/a/range/ranges/0/from',
    { aggs: { a: { range: { field: 'planYear', ranges: [{ from: 2026.5 }] } } } },
  ],
  ['/aggs/a/terms/missing', { aggs: { a: { terms: { field: 'validTo', missing: '0000-01-01' } } } }],
  ['/aggs/a/terms/missing', { aggs: { a: { terms: { field: 'validTo', missing: '2026-02-30' } } } }],
  ['/query/wildcard/name', { query: { wildcard: { name: '*a????????' } } }],
  ['/query/fuzzy/name', { query: { fuzzy: { name: 'a'.repeat(65) } } }],
  ['/query/fuzzy/issuer', { query: { fuzzy: { issuer: 'абвгдежзиклмн' } } }],
  [
    '/query/bool/should/10/fuzzy/name',
    { query: { bool: { should: many(11).map((name) => ({ fuzzy: { name } })) } } },
  ],
  [
    '/query/multi_match/query',
    {
      query: {
        multi_match: { query: 'a'.repeat(51), fields: ['name', 'planName', 'issuer', 'code'], fuzziness: 1 },
      },
    },
  ],
  ['/query/prefix/attributes.a', { query: { prefix: { 'attributes.a': 'a'.repeat(999) } } }],
  [
    '/aggs/a/aggs/b/cardinality',
    { aggs: { a: { ...histogram(1, 500), aggs: { b: { cardinality: { field: 'copay' } } } } } },
  ],
  ['/query/terms/objectId', { query: { terms: { objectId: many(1_001) } } }],
  [
    '/query/bool/should/2/terms/objectId',
    { query: { bool: { should: many(3).map(() => ({ terms: { objectId: many(400) } })) } } },
  ],
  [`/query${'/bool/must/0'.repeat(8)}`, { query: nested(8) }],
  [
    `/query${'/has_child/query'.repeat(8)}`,
    { query: many(8).reduce<object>((inner) => child(inner), { match_all: {} }) },
  ],
  ['/query/bool/should/99', { query: { bool: { should: many(100).map(() => ({ match_all: {} })) } } }],
  [
    '/query/bool/should/1/ids/values',
    { query: { bool: { should: many(2).map(() => ({ ids: { values: many(501) } })) } } },
  ],
  [
    '/query/bool/should/1/match_phrase/name',
    { query: { bool: { should: many(2).map(() => ({ match_phrase: { name: 'a'.repeat(501) } })) } } },
  ],
  ['/query/match/name', { query: { match: { name: 'a '.repeat(501) } } }],
  [
    '/query/multi_match/query',
    { query: { multi_match: { query: 'a'.repeat(600), fields: ['name', 'planType'] } } },
  ],
  ['/aggs/a/terms/min_doc_count', { aggs: { a: { terms: { field: 'planType', min_doc_count: 0 } } } }],
  ['/aggs/a/histogram/hard_bounds', { aggs: { a: { histogram: { field: 'copay', interval: 1 } } } }],
  ['/aggs/a/histogram/interval', { aggs: { a: histogram(1e-9, 1_000) } }],
  ['/aggs/a/histogram/interval', { aggs: { a: histogram(1, 1e300) } }],
  ['/aggs/a/date_histogram/calendar_interval', { aggs: { a: { date_histogram: allDays } } }],
  ['/aggs/a/aggs/b/terms', { aggs: { a: terms({ b: terms() }) } }],
  ['/aggs/a/aggs/b/aggs/c/terms', { aggs: { a: fewTerms({ b: fewTerms({ c: fewTerms() }) }) } }],
  ['/aggs/a'.repeat(6), { aggs: filters(6) }],
  ['/aggs/x4/aggs/x5', { aggs: Object.fromEntries(many(5).map((name) => [name, fewTerms(stats(10))])) }],
  [
    '/aggs/a/aggs/b/percentiles',
    { aggs: { a: { ...histogram(1, 500), aggs: { b: { percentiles: { field: 'copay' } } } } } },
  ],
  // Inner hits.
  [
    '/aggs/a/filter/has_child/inner_hits',
    { aggs: { a: { filter: child({ match_all: {} }, { inner_hits: {} }) } } },
  ],
  [
    '/query/has_child/query/has_child/inner_hits',
    { query: child({ has_child: { type: 'linkedService', query: { match_all: {} }, inner_hits: {} } }) },
  ],
  [
    '/query/bool/must/1/has_child/inner_hits/name',
    {
      query: {
        bool: { must: many(2).map(() => child({ match_all: {} }, { inner_hits: { name: 'a' } })) },
      },
    },
  ],
  ['/size', { size: 100, query: child({ match_all: {} }, { inner_hits: { size: 10 } }) }],
];

test.each(rejected)('an invalid search is refused with an error at %s', async (pointer, body) => {
  expect((await readErrors(body)).map((error) => error.pointer)).toContain(pointer);
});

test.each<[string, object]>([
  ['levels of clauses', { query: nested(7) }],
  ['clauses', { query: { bool: { should: many(99).map(() => ({ match_all: {} })) } } }],
  ['values', { query: { terms: { objectId: many(1_000) } } }],
  ['skipped hits', { from: 9_900, size: 100 }],
  ['wildcards', { query: { wildcard: { name: '*a???????' } } }],
  ['levels of aggregations', { aggs: filters(5) }],
  [
    'hits and inner hits',
    { size: 100, query: child({ ids: { values: ['none'] } }, { inner_hits: { size: 9 } }) },
  ],
])('a search may have the maximum number of %s', async (_, body) => {
  expect((await searchWith(bearer, body)).status).toBe(200);
});

test.each([0, 200_000])('takes the spellings of Kibana in a body with %i spaces', async (spaces) => {
  const search = { size: '0', aggregations: { 2: { terms: { field: 'state.keyword' } } } };
  const response = await searchWith(bearer, JSON.stringify(search) + ' '.repeat(spaces));
  expect(await response.json()).toMatchObject({
    hits: [],
    aggregations: { 2: { buckets: expect.any(Array) } },
  });
});

test('a search rejects a Change-Token from the future', async () => {
  expect((await searchWith(bearer, {}, { 'change-token': '9007199254740991' })).status).toBe(400);
});

test.each([0, 200_000])('an error gives the remedy in a body with %i spaces', async (spaces) => {
  const [error] = await readErrors(JSON.stringify({ sort: ['planName'] }) + ' '.repeat(spaces));
  expect(error?.detail).toContain('planName.keyword');
});

test('special characters of query languages have no effect', async () => {
  // Other suites store IDs with such characters for example.com.
  const org = `${unique()}.example`;
  const own = await token({ org });
  await createPlans([largePlan({ objectId: unique(), services: 1, org })], {
    authorization: `Bearer ${own}`,
  });
  for (const text of ['*', '?', '.*', 'a OR b', '_all', '../..', '{{x}}', '%%', '\u0000']) {
    for (const query of [
      { term: { _id: text } },
      { ids: { values: [text] } },
      { match: { name: text } },
      { prefix: { objectId: text } },
      { parent_id: { type: 'linkedService', id: text } },
    ]) {
      const response = await searchWith(own, { query });
      expect({ query, status: response.status, result: await response.json() }).toMatchObject({
        query,
        status: 200,
        result: { total: { value: 0 } },
      });
    }
  }
});

test('does not repeat long names in its errors', async () => {
  const members = Object.fromEntries(Array.from({ length: 1_000 }, (_, i) => [`x${i}`, 0]));
  expect(await readErrors({ aggs: { ['a'.repeat(100_000)]: members } })).toEqual([
    { pointer: '', detail: 'has errors under property names that are too long' },
  ]);
});

test('lists at most 1 000 errors', async () => {
  // Each clause has 100 errors.
  const clause = { bool: { should: Array.from({ length: 100 }, () => ({ term: { revision: 0.5 } })) } };
  const should = Array.from({ length: 11 }, () => clause);
  expect(await readErrors({ query: { bool: { should } } })).toHaveLength(1_000);
});
