import type { Random } from '../../../workshop/chaos/random.ts';
import { randomAggregations, randomQuery, randomSort } from '../../search/generated-requests.ts';
import { amounts, words } from '../../search/plans.ts';
import { hasQuotes } from '../../support/has-quotes.ts';
import { planNumber } from '../../support/plans.ts';
import type { Client } from './client.ts';
import { importPlans, makePlan, market, org, planIds } from './writes.ts';

const vocabulary = { ids: planIds, orgs: [org], names: words, words };

type Read = (client: Client, random: Random, id: string) => Promise<unknown>;

const readsOfQuotes: Read[] = [
  (client) => client.get(`${market}/positions`),
  (client, random) => {
    const people = [{ age: random.integer(21, 64) }];
    return client.send('POST', '/v1/quotes', { county: '48201', planYear: 2027, people });
  },
];

/** Requests that change nothing. A program may send any of them between a write and its search for it. */
export const reads: Read[] = [
  (client) => client.get(market),
  ...(hasQuotes ? readsOfQuotes : []),
  async (client, _, id) => {
    const { etag = '"1"' } = (await client.send('HEAD', `/v1/plans/${id}`)).headers;
    await client.get(`/v1/plans/${id}`, { 'if-none-match': etag });
    await client.get(`/v1/objects/${id.replace(/0$/, '1')}`);
  },
  async (client, _, id) => {
    const path = `/v1/plans/${id}`;
    const [{ revision }] = (await client.get(`${path}/revisions?hasChangeSets=true`)).body.items;
    await client.get(`${path}/revisions/${revision}`);
    await client.get(`${path}/difference`);
    const writes = [{ action: 'undo', objectId: id, revision }];
    await client.send('POST', '/v1/transactions?isDryRun=true', { writes });
    await client.getPages('/v1/revisions?limit=4&hasLinks=true');
    await client.get('/v1/change-sets');
  },
  async (client) => {
    const position = (await client.get('/v1/exports?hasRevisions=true')).headers['change-token'];
    await client.get(`/v1/changes?since=${position}`);
    await client.getPages('/v1/manifest?limit=5');
  },
  async (client, random) => {
    const sort = random.pick(['objectId', '-planName', 'deductible', 'creationDate']);
    for (const filter of [
      `q=${random.pick(words)}`,
      `deductibleMax=${random.pick(amounts)}`,
      `service=${words[0]}&serviceCopayMax=${random.pick(amounts)}`,
      `serviceName=${random.pick(words)}&serviceDeductibleMax=${random.pick(amounts)}`,
      'state=TX&facets=metalLevel&include=total&include=plan',
    ])
      await client.getPages(`/v1/plans?${filter}&sort=${sort}&limit=3`);
  },
  async (client, random) => {
    const search = { size: 30, sort: randomSort(random), paged: true };
    let cursor: string | undefined;
    do cursor = (await client.send('POST', '/v1/search', { ...search, cursor })).body.cursor;
    while (cursor !== undefined);
  },
  async (client, random) => {
    const [{ objectId: id }] = (await client.get('/v1/manifest?limit=1')).body.items;
    const plan = makePlan(random, id, 'refused');
    await client.send('POST', '/v1/plans?isDryRun=true', plan);
    await client.send('POST', '/v1/plans', { ...plan, objectId: 'has-taken-ids' });
    await client.send('POST', '/v1/plans', { ...plan, color: 'red', creationDate: 'never' });
    await client.send('POST', '/v1/plans', makePlan(random, 'new-0', 'refused'), {
      'content-type': 'text/csv',
    });
    await client.send('DELETE', `/v1/plans/${id}`);
    await client.send('POST', '/v1/search', '{');
    await client.send('OPTIONS', `/v1/plans/${id}`);
    await client.get('/v1/plans', { authorization: '' });
    for (const path of [
      '/v1/plans?limit=101',
      '/v1/plans?cursor=x',
      '/v1/pipeline',
      '/v1/nothing',
      '/v1/search',
    ])
      await client.get(path);
  },
];

export const makeSearch = (random: Random) => ({
  query: randomQuery(random, vocabulary),
  sort: randomSort(random),
  ...(random.chance(0.5) && { aggs: randomAggregations(random, vocabulary) }),
});

const many = (length: number, make: (at: number) => unknown) => Array.from({ length }, (_, at) => make(at));
const by = (field: string, size: number, aggs = {}) => ({ [field]: { terms: { field, size }, aggs } });
const ofCosts = (metric: object) => ({ costs: { children: { type: 'planCostShare' }, aggs: { metric } } });
const withBenefits = (options: object) => ({
  has_child: { type: 'benefit', query: { match_all: {} }, ...options },
});
const median = { percentiles: { field: 'deductible', percents: [50] } };

/** Searches at the limits of docs/reference/limits.md, and just beyond. None could end a node with these few plans. */
export const largestSearches = [
  { from: 8_500, size: 100, sort: ['planName.keyword', 'name.keyword'] },
  { size: 0, aggs: by('state', 50, by('metalLevel', 7, ofCosts(median))) },
  { size: 0, aggs: by('state', 50, by('metalLevel', 7, ofCosts({ cardinality: { field: 'copay' } }))) },
  ...[0, 1].flatMap((excess) => [
    { from: 9_900 + excess, size: 100, sort: ['name.keyword', 'copay', 'state', 'planType', 'planId'] },
    { query: { bool: { should: many(99 + excess, (copay) => ({ term: { copay } })) } } },
    { query: { terms: { copay: many(1_000 + excess, (at) => at) } } },
    { query: { prefix: { issuer: 'a'.repeat(1_000 + excess) } } },
    {
      query: { bool: { should: many(10 + excess, (at) => ({ wildcard: { name: `*${words[at % 7]}*` } })) } },
    },
    { aggs: Object.fromEntries(many(10 + excess, (at) => [`sum${at}`, { sum: { field: 'copay' } }])) },
    { aggs: by('planId', 100, by('copay', 49 + excess)) },
    { size: 100, query: withBenefits({ inner_hits: { size: 9 + excess } }) },
  ]),
];

/** Searches that are easy to get wrong: the scores of joins, and conditions on fields that children lack. */
export const delicateSearches = [
  { query: { bool: { must: [withBenefits({ score_mode: 'sum' })], boost: 3 } } },
  { query: withBenefits({ score_mode: 'sum', inner_hits: {} }) },
  { query: { term: { planType: 'HMO' } } },
  { query: { bool: { must_not: [{ term: { state: 'TX' } }] } } },
];

/** Searches without any option that could widen them. */
export const defaultSearches = [
  { size: 0, query: { has_parent: { parent_type: 'plan', query: { match_all: {} } } } },
  { size: 0, query: { match: { metalLevel: 'gold' } } },
];

/** Lists a plan of which one service and three benefits match. That is more than a listed plan has highlights. */
export async function listManyHighlights(client: Client): Promise<void> {
  const benefits = many(3, (at) => ({
    _org: org,
    objectId: `highlighted-${at}`,
    objectType: 'benefit',
    name: 'Yearly physical',
    covered: true,
  }));
  await importPlans(client, [{ ...planNumber('highlighted'), benefits }]);
  await client.get('/v1/plans?q=yearly+physical&sort=objectId');
}
