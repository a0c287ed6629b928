/** How the words of a text are found among custom fields, some of which are timestamps. */
import { expect, test } from 'bun:test';
import { makeOrg } from '../search/own-org.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { openElastic } from './requests.ts';

const { plan, object, headers } = await makeOrg();
const [inUtc, inTexas] = ['2026-08-05T14:30:00Z', '2026-08-05T09:30:00-05:00'];
const customs = {
  ash: { employer: 'Acme Tools', city: 'Dayton', at: inUtc, note: 'Wait 30 days', on: '2026-03-01' },
  elm: { employer: 'Birch Foods', city: 'Round Rock', at: inTexas, status: 'Open' },
  oak: { employer: 'Acme Foods', at: '2026-05-08 11:05:00', log: ['1999-01-01T00:00:00Z', 'Room 77'] },
};
await createPlans(
  Object.entries(customs).map(([name, custom]) =>
    plan(name, {
      custom,
      attributes: { at: custom.at },
      benefits: [
        { ...object(`${name}:care`, 'benefit'), code: 'massage', name: 'Massage', covered: true, custom },
      ],
    }),
  ),
  headers,
);
const { search, listHits } = openElastic(headers);
const toName = (id: string) => id.split(':')[1];

async function find(query: object) {
  const { status, text, body, headers: answered } = await search({ query, sort: '_doc' });
  expect(status, text).toBe(200);
  return { names: body.hits.hits.map(({ _id }) => toName(_id)), warning: answered.get('warning') };
}

const across = { type: 'cross_fields', operator: 'and' };

test.each([
  ['30', {}, ['ash']],
  ['30', { type: 'phrase' }, ['ash']],
  ['30', { type: 'bool_prefix' }, ['ash']],
  ['2027', { fuzziness: 1 }, []],
  ['daytin', { fuzziness: 1 }, ['ash']],
  ['2026-01x', {}, []],
  ['77', {}, ['oak']],
  ['2026-08-05', {}, ['ash', 'elm']],
  ['2026-05-08 11:05:00', across, ['oak']],
  ['acme dayton', across, ['ash']],
  ['acme 2026-08-05', across, ['ash']],
  ['acme dayton zinc', { type: 'cross_fields', minimum_should_match: 2 }, ['ash']],
  ['acme dayton', { operator: 'and' }, []],
  ['acme dayton foods', { minimum_should_match: 2 }, ['oak']],
  ['acme daytin fouds', { minimum_should_match: 2, fuzziness: 1 }, ['oak']],
  ['round op', { type: 'phrase_prefix' }, []],
  ['round roc', { type: 'phrase_prefix' }, ['elm']],
  ['acme day', { type: 'bool_prefix', operator: 'and' }, []],
  ['acme foo', { type: 'bool_prefix', operator: 'and' }, ['oak']],
  ['acme dayton foo', { type: 'bool_prefix', minimum_should_match: 2 }, ['oak']],
  ['birch day', { type: 'bool_prefix' }, ['ash', 'elm']],
])('in all custom fields, "%s" with %j finds %j', async (query, options, names) => {
  for (const fields of [['custom.*'], ['benefits.custom.*'], ['planName', 'custom.*^2']])
    expect(await find({ multi_match: { query, fields, ...options } }), fields.join()).toEqual({
      names,
      warning: null,
    });
});

test('combined_fields finds its words in different custom fields', async () => {
  const { names } = await find({
    combined_fields: { query: 'acme dayton', fields: ['custom.*'], operator: 'and' },
  });
  expect(names).toEqual(['ash']);
});

test('a search of all custom fields highlights no part of a timestamp', async () => {
  const [hit] = await listHits({
    query: { multi_match: { query: '30 wai', type: 'bool_prefix', fields: ['custom.*'] } },
    highlight: { fields: { 'custom.*': {} } },
  });
  expect(hit.highlight).toEqual({ 'custom.note': ['<em>Wait</em> <em>30</em> days'] });
});

test.each([
  ['30', ['ash']],
  ['2026-08-05', []],
  ['room 77', ['oak']],
  [inTexas, ['elm']],
])('a list with customWords takes "%s" for no part of a timestamp, and finds %j', async (q, names) => {
  const response = await call('GET', `/v1/plans?customWords=true&q=${encodeURIComponent(q)}`, { headers });
  expect((await response.json()).items.map(({ objectId }) => toName(objectId))).toEqual(names);
});

test.each([
  [{ query_string: { query: 'custom.at:2026-01' } }, ['ash', 'elm', 'oak']],
  [{ match_phrase: { 'custom.at': '2026 05' } }, ['oak']],
  [{ match_bool_prefix: { 'custom.at': '2026-01' } }, ['ash', 'elm', 'oak']],
  [{ term: { 'custom.at': '2026-08-05' } }, []],
  [{ terms: { 'benefits.custom.at': ['2020-01-01', '2026-05-08'] } }, []],
  [{ term: { 'attributes.at': '2026-08-05' } }, []],
])('%j on timestamps finds %j, and recommends range', async (query, names) => {
  expect(await find(query)).toEqual({ names, warning: expect.stringContaining('use range') });
});

test('terms with 1,000 dates recommends range for timestamps, but not for dates', async () => {
  const dates = Array.from({ length: 1_000 }, (_, day) =>
    new Date(Date.UTC(2026, 0, day)).toJSON().slice(0, 10),
  );
  expect((await find({ terms: { 'custom.at': dates } })).warning).toContain('use range');
  expect(await find({ terms: { 'custom.on': dates } })).toEqual({ names: ['ash'], warning: null });
});

test.each([
  [{ match: { 'custom.at': '30' } }, ['ash', 'elm']],
  [{ match: { 'custom.at': '2026-08-05' } }, ['ash', 'elm']],
  [{ match: { 'custom.note': '30 days' } }, ['ash']],
  [{ term: { 'custom.on': '2026-03-01' } }, ['ash']],
  [{ terms: { 'custom.at': ['2026-08-04', '2026-08-06'] } }, []],
  [{ term: { 'custom.at.keyword': '2026-08-05' } }, []],
  [{ term: { 'attributes.at': inUtc } }, ['ash', 'elm']],
  [{ term: { 'attributes.at.keyword': inUtc } }, ['ash']],
  [{ terms: { 'attributes.at.keyword': [inTexas] } }, ['elm']],
  [{ match: { 'attributes.at.keyword': inUtc } }, ['ash']],
  [{ query_string: { query: `attributes.at.keyword:"${inUtc}"` } }, ['ash']],
  [{ query_string: { query: 'attributes.at.keyword:*' } }, ['ash', 'elm', 'oak']],
  [{ wildcard: { 'attributes.at.keyword': '*Z' } }, ['ash']],
  [{ range: { 'attributes.at.keyword': { lt: '2026-06-01' } } }, ['oak']],
])('%j on a named field finds %j without a warning', async (query, names) => {
  expect(await find(query)).toEqual({ names, warning: null });
});
