/** Every kind that `/v1/elastic` translates needs an example here, whose answer no other organization can change. */

import { expect, test } from 'bun:test';
import { translatedAggregations } from '../../src/handlers/elastic/aggregations.ts';
import { translatedClauses } from '../../src/handlers/elastic/queries.ts';
import { openElastic } from '../plan-search/requests.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';
import { searchAs } from './plain-index.ts';

const [ours, theirs] = [await makeOrg(), await makeOrg()];

const makePlan = ({ plan, object }, name: string, amount: number) =>
  plan(name, {
    planName: `Gold ${name}`,
    issuer: `${name} Health`,
    custom: { fee: amount, town: name },
    benefits: [{ ...object(`${name}:exam`, 'benefit'), name: `${name} exam`, covered: true, copay: amount }],
  });

const gold = { match: { planName: 'gold' } };
const words = { query: 'gold exam', fields: ['planName', 'benefits.name', 'custom.town'] };
const clauses = {
  bool: { must_not: [{ term: { 'custom.town': 'Lakewood' } }] },
  dis_max: { queries: [gold, { exists: { field: 'custom.secret' } }] },
  nested: { path: 'benefits', query: { match: { 'benefits.name': 'exam' } }, inner_hits: {} },
  term: { planType: 'PPO' },
  terms: { 'custom.fee': [10, 15] },
  prefix: { 'custom.town': 'Lake' },
  wildcard: { issuer: 'lake*' },
  fuzzy: { issuer: 'helth' },
  range: { 'planCostShares.deductible': { gte: 0 } },
  exists: { field: 'custom.fee' },
  ids: { values: [`${ours.org}:Lakewood`, `${theirs.org}:Lake0`] },
  match_all: {},
  match_none: {},
  match: { planName: { query: 'golt lakewood', fuzziness: 1 } },
  match_phrase: { issuer: 'health' },
  match_bool_prefix: { planName: 'lake' },
  match_phrase_prefix: { planName: 'gold lake' },
  constant_score: { filter: gold, boost: 2 },
  combined_fields: words,
  multi_match: words,
  query_string: words,
  simple_query_string: words,
};

const fee = { field: 'custom.fee' };
const issuers = { terms: { field: 'issuer' } };
const inBenefits = (inner) => ({ nested: { path: 'benefits' }, aggs: { inner } });
const aggregations = {
  terms: { ...issuers, aggs: { towns: { terms: { field: 'custom.town' } } } },
  range: { range: { ...fee, ranges: [{ from: 0 }] } },
  histogram: { histogram: { ...fee, interval: 5, min_doc_count: 0, hard_bounds: { min: 0, max: 60 } } },
  date_histogram: {
    date_histogram: {
      field: 'creationDate',
      calendar_interval: 'month',
      hard_bounds: { min: '2026-01-01', max: '2026-03-01' },
    },
  },
  percentiles: { percentiles: fee },
  stats: { stats: fee },
  avg: { avg: fee },
  min: { min: fee },
  max: { max: fee },
  sum: { sum: fee },
  value_count: { value_count: fee },
  cardinality: { cardinality: fee },
  filter: { filter: gold, aggs: { issuers } },
  filters: { filters: { filters: { gold } }, aggs: { issuers } },
  missing: { missing: { field: 'state' } },
  nested: inBenefits({ terms: { field: 'benefits.name.keyword' } }),
  reverse_nested: inBenefits({ reverse_nested: {}, aggs: { issuers } }),
};

/** Options that read the dictionary, or take further requests. */
const furtherSearches = [
  { size: 10_000, sort: ['_shard_doc'] },
  { sort: { 'custom.secret': { missing: 3 } } },
  { query: { query_string: { query: 'lake* AND NOT custom.secret:* AND custom.fee:[0 TO *]' } } },
  { query: { multi_match: { ...words, query: 'gold lakewood exam', minimum_should_match: '67%' } } },
  ...[true, false].map((require_field_match) => ({
    query: { multi_match: { query: 'lake', type: 'bool_prefix', fields: ['custom.*', 'issuer'] } },
    highlight: { require_field_match, fields: { '*': {}, 'custom.*': {} } },
  })),
  ...['issuer', 'custom.town'].flatMap((field) =>
    [{ include: '[lL].*' }, { include: ['Lake0', 'Lake0 Health'] }, { exclude: ['Lakewood'] }].map(
      (chosen) => ({ aggs: { values: { terms: { field, size: 1_000, ...chosen } } } }),
    ),
  ),
  // With the other organization's fees, this would have too many intervals.
  { aggs: { fees: { histogram: { ...fee, interval: 0.05 } } } },
];

/** In Elasticsearch, these read past the query. Planbase may refuse them. */
const risky = [
  { aggs: { all: { global: {}, aggs: { issuers } } } },
  { aggs: { all: { terms: { field: 'issuer', min_doc_count: 0, size: 100 } } } },
  { aggs: { all: { significant_terms: { field: 'issuer', min_doc_count: 1 } } } },
  { query: { match_phrase_prefix: { planName: { query: 'gold lake', max_expansions: 1 } } } },
  { suggest: { similar: { text: 'lakes', term: { field: 'planName' } } } },
];

test('the isolation test has an example of every supported clause and aggregation', () => {
  expect(Object.keys(clauses).toSorted()).toEqual(translatedClauses.toSorted());
  expect(Object.keys(aggregations).toSorted()).toEqual(translatedAggregations.toSorted());
  for (const [kind, example] of Object.entries(aggregations))
    expect(JSON.stringify(example)).toContain(`"${kind}":`);
});

async function askAll() {
  const bodies = [
    ...Object.entries(clauses).map(([kind, options]) => ({ query: { [kind]: options } })),
    ...Object.values(aggregations).map((example) => ({ aggs: { example } })),
    ...furtherSearches,
    ...risky,
  ];
  const answers = [];
  for (const body of bodies) {
    const { status, warning, hits, aggregations, suggest } = await searchAs(ours.headers)(body);
    const shown = JSON.stringify(body);
    expect(status, shown).toBeOneOf(risky.includes(body) ? [200, 400] : [200]);
    if (status === 200 && !body.query?.match_none) expect(hits.hits, shown).not.toBeEmpty();
    answers.push({ body, status, warning, hits, aggregations, suggest });
  }
  const { send, listHits } = openElastic(ours.headers);
  const { id } = (await send('POST', '/plans/_pit?keep_alive=5s')).body;
  return {
    answers,
    pointInTime: await listHits({ pit: { id }, sort: ['_shard_doc'] }),
    scroll: (await send('POST', '/_search?scroll=1s', { sort: '_doc' })).body.hits.hits,
    byIds: (await send('POST', '/_mget', { ids: clauses.ids.values })).body.docs,
  };
}

test('every example has the same answer after another organization has written', async () => {
  await createPlans([makePlan(ours, 'Lakewood', 10), makePlan(ours, 'Lakeview', 20)], ours.headers);
  const before = await askAll();
  const similar = Array.from({ length: 12 }, (_, at) => makePlan(theirs, `Lake${at}`, 5 * at));
  await createPlans([...similar, theirs.plan('odd', { custom: { secret: 1, fee: 'n/a' } })], theirs.headers);
  expect(await askAll()).toEqual(before);
});
