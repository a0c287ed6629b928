import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { seed } from '../support/seed.ts';
import { makeOrg } from './own-org.ts';
import { aggregate, matches, sortPlans, summarize, toItem } from './plain-parts.ts';
import { makePlan, makeSearch } from './random-parts.ts';
import { runCases } from './run-cases.ts';

const searches = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1_500 : 60;
const random = makeRandom(seed);

async function openCatalog(makePlans) {
  const org = await makeOrg();
  const plans = makePlans(org);
  await createPlans(plans, org.headers);
  async function search(body, path = '/v1/elastic/plans/_search') {
    const response = await call('POST', path, { headers: org.headers, body });
    const answer = await response.json();
    const ids = answer.hits?.hits?.map(({ _id }) => _id);
    return { ...answer, ids, status: response.status, warning: response.headers.get('warning') };
  }
  return { plans, search };
}

const makeRandomPlans = (org) => Array.from({ length: 30 }, (_, at) => makePlan(random, org, `p${at}`));
const catalogs = [await openCatalog(makeRandomPlans), await openCatalog(makeRandomPlans)];

test("random searches of custom fields and other parts agree with a calculation on the caller's plans", async () => {
  let withHits = 0;
  await runCases(searches, async () => {
    const body = makeSearch(random);
    const shown = JSON.stringify(body);
    const { plans, search } = random.pick(catalogs);
    const { status, error, ids, aggregations } = await search(body);
    if (status !== 200) {
      expect(error.reason, shown).toMatch(/several conditions|5000 buckets/);
      return;
    }
    const expected = plans.map(toItem).filter((item) => matches(item, body.query));
    expect(ids, shown).toEqual(sortPlans(expected, body.sort));
    expect(summarize(aggregations.inner), shown).toEqual(aggregate(expected, body.aggs.inner));
    if (ids.length > 0) withHits++;
  });
  expect(withHits).toBeGreaterThan(searches / 2);
});

test.each(['asc', 'desc'])(
  'search_after pages through values of all types in the order %s',
  async (order) => {
    const [{ plans, search }] = catalogs;
    const sort = [{ 'custom.mixed': { order } }];
    const seen = [];
    while (seen.length < plans.length) {
      const { hits } = await search({ size: 2, sort, search_after: seen.at(-1)?.sort });
      expect(hits.hits).toHaveLength(2);
      seen.push(...hits.hits);
    }
    expect(seen.map(({ _id }) => _id)).toEqual(sortPlans(plans.map(toItem), sort));
  },
);

const { search } = await openCatalog(({ plan }) => [
  plan('ash', {
    attributes: { fee: '4.50', tier: 'gold' },
    custom: { mixed: 1, stars: [4, 'n/a'], team: 'north', on: '2026-08-14', remark: 'Two legal reviews' },
  }),
  plan('elm', {
    attributes: { fee: '7', Tier: 'gold' },
    custom: { mixed: '7', stars: 5, team: 'south', on: '1969-12-31', filing: 'TAM-27-100' },
  }),
]);

test.each([
  [{ match: { 'custom.remark': 'REVIEW' } }, ['ash']],
  [{ match: { 'custom.remark.keyword': 'reviews' } }, []],
  [{ match: { 'custom.remark': { query: 'legl', fuzziness: 'AUTO' } } }, ['ash']],
  [{ match_phrase: { 'custom.remark': 'legal reviews' } }, ['ash']],
  [{ match: { 'custom.on': '2026-08-14' } }, ['ash']],
  [{ match: { 'custom.mixed': 7 } }, ['elm']],
  [{ multi_match: { query: 'sou', type: 'bool_prefix', fields: ['planName', 'custom.team^2'] } }, ['elm']],
  [{ term: { 'attributes.fee': 4.5 } }, ['ash']],
  [{ terms: { 'attributes.fee': [4.5, '7'] } }, ['ash', 'elm']],
  [{ match_phrase_prefix: { 'custom.on': '2026-08' } }, ['ash']],
  [{ match: { 'attributes.Tier': 'GOLD' } }, ['elm']],
  [{ wildcard: { 'custom.filing': 'TAM-2?-*' } }, ['elm']],
  [{ term: { 'custom.team': { value: 'NORTH', case_insensitive: true } } }, ['ash']],
  [{ range: { 'custom.on': { lt: 'now-10y/d' } } }, ['elm']],
  // Other organizations have texts under this name.
  [{ range: { 'custom.mixed': { gt: '1' } } }, ['elm']],
])('the query %j finds the plans %j without a warning', async (query, names) => {
  const { ids, warning } = await search({ query });
  expect({ names: ids.map((id) => id.split(':')[1]), warning }).toEqual({ names, warning: null });
});

test.each([
  [{ query: { range: { 'custom.stars': { gte: 4 } } } }, 'not a number, in 1 of your plans'],
  [{ aggs: { total: { sum: { field: 'custom.team' } } } }, 'not a number, in 2 of your plans'],
  // Only other organizations have these names.
  [{ sort: ['custom.copay'] }, 'none of your plans'],
  [{ query: { term: { 'attributes.rate': '9' } } }, 'none of your plans'],
  [{ post_filter: { term: { 'benefits.custom.mixed': 1 } } }, 'none of your benefits'],
])('the search %j is answered with the warning "%s"', async (body, words) => {
  expect(await search(body)).toMatchObject({ status: 200, warning: expect.stringContaining(words) });
});

test('min and max read numbers and dates, and order buckets', async () => {
  const aggs = { first: { min: { field: 'custom.on' } }, most: { max: { field: 'custom.mixed' } } };
  const teams = { terms: { field: 'custom.team', order: { most: 'desc' } }, aggs };
  expect((await search({ aggs: { teams } })).aggregations.teams.buckets).toMatchObject([
    { key: 'south', most: { value: 7 }, first: { value_as_string: expect.stringContaining('1969-12-31') } },
    { key: 'north', most: { value: 1 }, first: { value: Date.parse('2026-08-14') } },
  ]);
});

const inBenefits = (inner) => ({ aggs: { all: { nested: { path: 'benefits' }, aggs: { inner } } } });

test.each([
  [{ query: { range: { 'custom.on': { gte: 1, lt: '2026-01-01' } } } }, 'only numbers'],
  [{ query: { term: { 'benefits.otherTiers.deductible': 0 } } }, 'benefits.otherTiers.deductible'],
  [{ query: { match_phrase: { 'custom.remark': { query: 'a b', slop: 1 } } } }, 'slop'],
  [{ query: { nested: { path: 'premiums', query: { match_all: {} }, inner_hits: {} } } }, '_source'],
  [{ sort: ['premiums.ratingArea'] }, '/sort/0'],
  [inBenefits({ terms: { field: 'benefits.custom.mixed', missing: 'none' } }), 'missing aggregation'],
])('the search %j is refused with "%s"', async (body, words) => {
  expect(await search(body)).toMatchObject({
    status: 400,
    error: { reason: expect.stringContaining(words) },
  });
});

test.each(['custom.team', 'benefits.limit.unit', 'offeredTo'])(
  'the search for objects refuses %s, and names the route that has it',
  async (path) => {
    const { status, errors } = await search({ query: { term: { [path]: 'a' } } }, '/v1/search');
    expect({ status, detail: errors[0].detail }).toEqual({
      status: 422,
      detail: expect.stringContaining('/v1/elastic'),
    });
  },
);
