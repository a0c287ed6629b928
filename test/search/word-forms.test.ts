import { afterAll, expect, test } from 'bun:test';
import { openSearch } from '../../src/es/client.ts';
import { measureSearch } from '../../src/es/cost/search-cost.ts';
import { sendWithFallbacks } from '../../src/es/send-with-fallbacks.ts';
import { call, elasticsearch } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const [checkUp, crutches, lens, xray] = [
  'Dental Check-Up for Children',
  'Crutches & eye glasses',
  'Contact lens fitting fees',
  'Chest Xray scan',
];
const names = [
  checkUp,
  crutches,
  lens,
  xray,
  'Imaging (e.g., MRI)',
  "Kid's $2,500.50 add-ons for O'Shea clinics",
];
const { org, object, plan, headers } = await makeOrg();
const benefits = names.map((name, at) => ({ ...object(`${at}`, 'benefit'), name, covered: true, copay: 5 }));
await createPlans([plan('oak', { planName: 'Oak Classes', issuer: 'Finches', benefits })], headers);

const client = openSearch([elasticsearch], 30_000);
afterAll(() => client.close());

async function search(query: object, more = {}) {
  const answer = await call('POST', '/v1/search', { body: { query, ...more }, headers });
  expect(answer.status).toBe(200);
  return answer.json();
}
const find = async (query: object) => (await search(query)).hits.map(({ source }) => source.name);

test.each([
  ...names.map((name) => [name, [name]]),
  ['chest x-ray scan', [xray]],
  ['crutch & eye glasses', [crutches]],
  ['lenses fitting fee', [lens]],
  ['dental check-up children', []],
  ['glass eye', []],
])('the phrase "%s" finds %j', async (query, found) => {
  expect(await find({ match_phrase: { name: query } })).toEqual(found);
  expect(await find({ multi_match: { query, fields: ['name', 'code'], type: 'phrase' } })).toEqual(found);
});

test.each([
  ['& glasses & crutch &', 'and', [4]],
  ['crutch lenses', 'and', []],
  ['eye glass crutches lenses', 'or', [6, 2]],
])('each word of "%s" scores once with the operator %s', async (query, operator, scores) => {
  const options = { query, operator, boost: 2 };
  for (const clause of [
    { match: { name: options } },
    { multi_match: { ...options, fields: ['name', 'code'] } },
    { multi_match: { ...options, fields: ['name', 'code'], type: 'most_fields' } },
  ])
    expect((await search(clause)).hits.map(({ score }) => score)).toEqual(scores);
});

test('a keyword beside a text still needs its exact value', async () => {
  const fields = ['planName', 'issuer'];
  expect(await find({ multi_match: { query: 'Finch', fields } })).toHaveLength(0);
  expect(await find({ multi_match: { query: 'Finches', fields } })).toHaveLength(1);
});

test('paths and the filters of aggregations find plurals', async () => {
  const aggs = { named: { filter: { match: { planName: 'class' } } } };
  const { aggregations } = await search({ match: { 'benefits.name': 'crutch' } }, { aggs });
  expect(aggregations.named.docCount).toBe(1);
});

test.each([
  ['q=crutch+eye', { highlights: ['<em>Crutches</em> &amp; <em>eye</em> glasses'] }],
  ['serviceName=lenses&sort=serviceCopay', { serviceCopay: 5 }],
])('a list with %s matches both singular and plural', async (parameters, item) => {
  expect(await (await call('GET', `/v1/plans?${parameters}`, { headers })).json()).toMatchObject({
    items: [item],
  });
});

test('a search that fits its memory budget only as written is still answered', async () => {
  const filter = [{ term: { _org: org } }, { match: { name: 'crutches' } }];
  const request = { index: client.names.plans, query: { bool: { filter } } };
  client.budget = { maxBytes: measureSearch(request, client.shards).neededBytes, take: async () => () => {} };
  const { hits } = await sendWithFallbacks(client, request, {
    owner: org,
    signal: new AbortController().signal,
  });
  expect(hits.hits).toHaveLength(1);
});
