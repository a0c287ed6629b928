/** Where `/v1/elastic` differs from a plain index on purpose, or where that has nothing to compare with. */
import { expect, test } from 'bun:test';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';
import { searchAs } from './plain-index.ts';

const { org, object, plan, headers } = await makeOrg();
const benefit = (code, name) => ({ ...object(code, 'benefit'), code, name, covered: true });
const plans = [
  plan('ash', {
    planName: 'Gold Quizzical $2,500 Straße',
    issuer: 'Forest Health',
    state: 'TX',
    attributes: { region: 'North' },
    benefits: [benefit('eyes', "Children's eye exam"), benefit('imaging', 'X-ray visit')],
  }),
  plan('elm', { planName: "O'Brien Clínica", issuer: 'Lake Care', planType: 'HMO' }),
];
// In the dictionary, these come before "quizzical", and they are nearer to "quizzicxx". Each shard gets them.
const rivals = Array.from(
  { length: 60 },
  (_, number) => `quia${number} quizzicxx${String.fromCodePoint(0x430 + number)}`,
);
const other = await makeOrg();
const otherPlans = Array.from({ length: 90 }, (_, number) =>
  other.plan(`p${number}`, {
    planName: `Gold ${rivals
      .slice((number % 6) * 10)
      .slice(0, 10)
      .join(' ')}`,
    issuer: `Insurer ${number}`,
  }),
);
await Promise.all([createPlans(plans, headers), createPlans(otherPlans, other.headers)]);

const search = searchAs(headers);
const toNames = ({ hits, error }) => error ?? hits.hits.map(({ _id }) => _id.slice(org.length + 1));
const fields = ['planName', 'issuer', 'planType', 'benefits.name'];

test.each([
  [{ match: { issuer: 'forest' } }, ['ash']],
  [{ match: { 'issuer.keyword': 'forest health' } }, []],
  [{ term: { issuer: 'Forest' } }, []],
  [{ match: { state: 'tx' } }, ['ash']],
  [{ match: { 'attributes.region': 'NORTH' } }, ['ash']],
  [{ match: { 'benefits.code': 'EYES' } }, ['ash']],
  [{ match: { 'planType.keyword': 'hmo' } }, []],
  [{ term: { planType: 'hmo' } }, []],
  [{ multi_match: { query: 'hmo', fields, fuzziness: 'AUTO' } }, ['elm']],
  [{ multi_match: { query: 'hm', fields, type: 'bool_prefix' } }, ['elm']],
  [{ query_string: { query: 'h?o', fields } }, ['elm']],
  [{ match_bool_prefix: { 'benefits.name': { query: 'eye vis', operator: 'and' } } }, []],
  [
    {
      multi_match: {
        query: 'eye visit',
        fields: ['benefits.name', 'benefits.notes'],
        type: 'cross_fields',
        operator: 'and',
      },
    },
    ['ash'],
  ],
])('the text query %j finds the plans %j without a warning', async (query, names) => {
  const found = await search({ query });
  expect({ names: toNames(found), warning: found.warning }).toEqual({ names, warning: null });
});

test('match compares an ID with regard to case', async () => {
  expect(toNames(await search({ query: { match: { objectId: `${org}:ASH` } } }))).toEqual([]);
});

test.each([
  ['Quizzical $2,500 Straße', 'ash'],
  ["Children's eye", 'ash'],
  ['x-ray visits', 'ash'],
  ["O'Brien Clínica", 'elm'],
])('each beginning of "%s" finds its plan', async (text, name) => {
  for (let length = 1; length <= text.length; length++) {
    const query = text.slice(0, length);
    expect(
      toNames(await search({ query: { multi_match: { query, fields, type: 'phrase_prefix' } } })),
      query,
    ).toContain(name);
  }
});

test.each([
  { match_phrase_prefix: { planName: 'gold qui' } },
  { match_bool_prefix: { planName: 'qui' } },
  { match: { planName: { query: 'quizzicxx', fuzziness: 'AUTO:4,8' } } },
  { query_string: { query: 'qui*', fields } },
])("another organization's words do not displace those that %j finds", async (query) => {
  expect(toNames(await search({ query }))).toEqual(['ash']);
});

test("the error bound of buckets is true, and does not depend on another organization's values", async () => {
  const body = { size: 0, aggs: { insurers: { terms: { field: 'issuer', size: 1 } } } };
  expect((await search(body)).aggregations.insurers).toEqual({
    doc_count_error_upper_bound: 0,
    sum_other_doc_count: 1,
    buckets: [{ key: 'Forest Health', doc_count: 1 }],
  });
  // Each shard reports only its first eleven insurers.
  expect(
    (await searchAs(other.headers)(body)).aggregations.insurers.doc_count_error_upper_bound,
  ).toBeGreaterThan(0);
});

test('missing counts the plans without a list, and max gives a date as a text, too', async () => {
  const aggs = { bare: { missing: { field: 'benefits' } }, last: { max: { field: 'creationDate' } } };
  expect((await search({ aggs })).aggregations).toEqual({
    bare: { doc_count: 1 },
    last: { value: Date.UTC(2026, 0, 1), value_as_string: '2026-01-01' },
  });
});

test('a custom field keeps its types in buckets, in sort values, and through search_after', async () => {
  const owner = await makeOrg();
  const values = [4.5, '10', 'n/a', true];
  await createPlans(
    [...values, undefined].map((mixed, at) => owner.plan(`p${at}`, { custom: { mixed } })),
    owner.headers,
  );
  const searchOwn = searchAs(owner.headers);
  const sorts = [];
  while (sorts.length <= values.length) {
    const { hits } = await searchOwn({ size: 1, sort: 'custom.mixed', search_after: sorts.at(-1) });
    sorts.push(hits.hits[0].sort);
  }
  expect(sorts.map(([value]) => value)).toEqual([...values, null]);
  const { aggregations } = await searchOwn({ aggs: { all: { terms: { field: 'custom.mixed' } } } });
  expect(aggregations.all.buckets.map(({ key }) => key)).toEqual(values);
});

test('a text beyond the limits on patterns is matched without typos, with a warning', async () => {
  const found = await search({
    query: { multi_match: { query: `forest laek ${'word '.repeat(11)}`, fields, fuzziness: 'AUTO' } },
  });
  expect(toNames(found)).toEqual(['ash']);
  expect(found.warning).toContain('without typos');
});

test('a search box is not ambiguous beside a selected facet of a list', async () => {
  const filter = { nested: { path: 'benefits', query: { term: { 'benefits.code': 'imaging' } } } };
  expect(
    toNames(await search({ query: { bool: { must: { multi_match: { query: 'eye', fields } }, filter } } })),
  ).toEqual(['ash']);
});

test("a list's texts are highlighted in inner hits, and a warning says so", async () => {
  const highlight = { fields: { '*': {} } };
  const nested = {
    path: 'benefits',
    query: { match: { 'benefits.name': 'visit' } },
    inner_hits: { highlight },
  };
  const { hits, warning } = await search({ query: { nested }, highlight });
  expect(hits.hits[0].inner_hits.benefits.hits.hits[0].highlight).toEqual({
    'benefits.name': ['X-ray <em>visit</em>'],
  });
  expect(warning).toContain('leaves out benefits.name; highlight it in the inner_hits');
});
