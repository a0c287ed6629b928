/** Custom fields and attributes with the untidy values that programs store. */
import { expect, test } from 'bun:test';
import { Names } from '../../src/names.ts';
import { send } from '../support/indices.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';
import { searchAs } from './plain-index.ts';

const { org, plan, object, headers } = await makeOrg();
const search = searchAs(headers);
const [early, late] = ['2026-08-15T01:00:00.001Z', '2026-08-14T23:30:00.123-05:00'];

const makeService = (id: string, name: string, copay: number) => ({
  ...object(id, 'planservice'),
  linkedService: { ...object(`${id}-service`, 'service'), name },
  planserviceCostShares: { ...object(`${id}-shares`, 'membercostshare'), deductible: 0, copay },
});

await createPlans(
  [
    plan('ash', {
      state: 'TX',
      attributes: { at: late, on: '2026-08-14' },
      custom: {
        at: late,
        on: '2026-08-14',
        zip: '78701',
        town: 'Austin',
        fee: 4,
        version: ['1.1', 7],
        renews: true,
      },
      linkedPlanServices: [makeService('a1', 'Exam', 5), makeService('a2', 'Scan', 50)],
    }),
    plan('elm', {
      attributes: { at: early },
      custom: { at: early, on: '14', zip: '02134', town: 'new york', fee: 5.5, version: '110' },
      linkedPlanServices: [makeService('e1', 'Exam', 30)],
    }),
  ],
  headers,
);

test.each([
  [{ match: { 'custom.zip': 'austin 78701' } }, ['ash']],
  [{ match: { 'custom.fee': '4.0 ' } }, ['ash']],
  [{ terms: { 'custom.fee': ['4.0', '5.50'] } }, ['ash', 'elm']],
  [{ term: { 'custom.fee.keyword': '4.0' } }, []],
  [{ term: { 'custom.version': '1.10' } }, []],
  [{ match: { 'custom.version': '1.10' } }, []],
  [{ match: { 'custom.on': '2026-08-14' } }, ['ash']],
  [{ term: { 'custom.on': '2026-08-14T00:00:00Z' } }, ['ash']],
  [{ match: { 'attributes.on': '2026-08-13T19:00:00-05:00' } }, ['ash']],
  [{ term: { 'custom.on': '2026-08-14T00:00:01Z' } }, []],
  [{ match: { 'custom.at': early } }, ['elm']],
  [{ match: { 'custom.at': '2026-08-15' } }, ['ash', 'elm']],
  [{ match: { 'custom.at': '2026-08-16' } }, []],
  [{ match: { 'custom.at': '2026' } }, ['ash', 'elm']],
  [{ range: { 'custom.at': { gt: early, lte: '2026-08-15' } } }, ['ash']],
  [{ range: { 'attributes.at': { lt: '2026-08-15||+2h' } } }, ['elm']],
  [{ term: { 'custom.town.keyword': 'austin' } }, []],
  [{ prefix: { 'custom.town': 'new' } }, ['elm']],
])('the query %j on stored values finds the plans %j without a warning', async (query, names) => {
  const { hits, warning } = await search({ query });
  expect({ names: hits.hits.map(({ _id }) => _id.split(':')[1]), warning }).toEqual({ names, warning: null });
});

test.each([
  { term: { 'custom.town': 'austin' } },
  { terms: { 'custom.town': ['Austin', 'york'] } },
  { prefix: { 'custom.town': 'aus' } },
])('%j warns about a value that matches only as a word', async (query) =>
  expect((await search({ query })).warning).toMatch(/only as a word.* in 1 of your plans/),
);

test.each(['custom.at', 'attributes.at'])('%s is an instant in sorts and aggregations', async (field) => {
  const days = {
    date_histogram: { field, calendar_interval: 'day', hard_bounds: { min: '2026-08-01', max: late } },
  };
  const aggs = { first: { min: { field } }, last: { max: { field } }, days };
  expect(await search({ sort: field, aggs })).toMatchObject({
    warning: null,
    hits: { hits: [early, late].map((time) => ({ sort: [time, expect.any(String)] })) },
    aggregations: {
      first: { value: Date.parse(early), value_as_string: early },
      last: { value: Date.parse(late), value_as_string: '2026-08-15T04:30:00.123Z' },
      days: { buckets: [{ key_as_string: '2026-08-15', doc_count: 2 }] },
    },
  });
});

test("a bucket of services' names can filter by their cost shares", async () => {
  const field = 'linkedPlanServices.planserviceCostShares.copay';
  const cheap = { filter: { range: { [field]: { lt: 20 } } }, aggs: { total: { sum: { field } } } };
  const names = {
    terms: { field: 'linkedPlanServices.linkedService.name.keyword' },
    aggs: { cheap, unknown: { missing: { field } } },
  };
  const { aggregations } = await search({
    aggs: { all: { nested: { path: 'linkedPlanServices' }, aggs: { names } } },
  });
  expect(aggregations.all.names.buckets).toMatchObject([
    { key: 'Exam', doc_count: 2, cheap: { doc_count: 1, total: { value: 5 } }, unknown: { doc_count: 0 } },
    { key: 'Scan', doc_count: 1, cheap: { doc_count: 0 } },
  ]);
});

test("a bucket of cost shares can read their plans' fields", async () => {
  const aggs = { texas: { filter: { term: { state: 'TX' } } }, fees: { sum: { field: 'custom.fee' } } };
  expect(
    await search({ aggs: { types: { terms: { field: 'planCostShares.objectType' }, aggs } } }),
  ).toMatchObject({
    warning: null,
    aggregations: { types: { buckets: [{ texas: { doc_count: 1 }, fees: { value: 9.5 } }] } },
  });
});

test("one aggregation in the index lists an organization's custom names and their types", async () => {
  const types = { terms: { field: 'entries.types', order: { _key: 'asc' } } };
  const names = { terms: { field: 'entries.name', include: 'custom[.].*' }, aggs: { types } };
  const { aggregations } = await send('POST', `/${new Names().plans}/_search`, {
    query: { term: { _org: org } },
    aggs: { entries: { nested: { path: 'entries' }, aggs: { names } } },
  });
  const found = aggregations.entries.names.buckets.map((name) => [
    name.key,
    name.types.buckets.map(({ key }) => key),
  ]);
  expect(Object.fromEntries(found)).toMatchObject({
    'custom.at': ['date'],
    'custom.fee': ['double'],
    'custom.renews': ['boolean'],
    'custom.zip': ['double', 'text'],
  });
});

test('a warning is only about the plans of its caller, and ends with the write that corrects it', async () => {
  const other = await makeOrg();
  const body = { sort: 'custom.town' };
  expect((await search(body)).warning).toBeNull();
  expect((await searchAs(other.headers)(body)).warning).toContain('none of your plans');
  await createPlans([other.plan('oak', { custom: { town: 'Boston' } })], other.headers);
  expect((await searchAs(other.headers)(body)).warning).toBeNull();
});
