import { expect, test } from 'bun:test';
import { respellBody } from '../handlers/compiler/spellings.ts';
import { judgeBody } from './body-verdict.ts';
import { checkSearchRequest } from './generated/validators.js';

const encode = (search) => new TextEncoder().encode(JSON.stringify(search));
const judge = (search) => judgeBody(encode(search), checkSearchRequest, undefined, respellBody);
const created = (range) => ({ range: { creationDate: range } });

test.each([
  [{ match_phrase: { state: 'OK' } }, { match: { state: 'OK' } }],
  [{ match_phrase: { 'planName.keyword': 'Oak' } }, { match: { 'planName.keyword': 'Oak' } }],
  [{ match_phrase: { planYear: { query: '2026' } } }, { match: { planYear: { query: 2026 } } }],
  [
    { match_phrase: { name: { query: '24', boost: '2' } } },
    { match_phrase: { name: { query: '24', boost: 2 } } },
  ],
  [{ range: { copay: { gte: '-1', lt: '20.5' } } }, { range: { copay: { gte: -1, lt: 20.5 } } }],
  [{ terms: { copay: ['1', 2] } }, { terms: { copay: [1, 2] } }],
  [{ term: { covered: 'false' } }, { term: { covered: false } }],
  [{ term: { 'objectId.keyword': '007' } }, { term: { objectId: '007' } }],
  [{ term: { 'attributes.tier.keyword': '1' } }, { term: { 'attributes.tier': '1' } }],
  [{ term: { 'attributes.keyword': 'a' } }, { term: { 'attributes.keyword': 'a' } }],
  [{ exists: { field: 'state.keyword' } }, { exists: { field: 'state' } }],
  [
    { match: { name: { query: 'A', operator: 'AND' } } },
    { match: { name: { query: 'A', operator: 'and' } } },
  ],
  [{ term: { validTo: '2026-06-01T00:00:00Z' } }, { term: { validTo: '2026-06-01' } }],
  [
    created({ gte: '2026-06-01T00:00:00.000Z', format: 'strict_date_optional_time' }),
    created({ gte: '2026-06-01' }),
  ],
  [
    created({ gte: '2026-06-01T00:01', lte: '2026-06-09T23:59' }),
    created({ gte: '2026-06-02', lte: '2026-06-09' }),
  ],
  [
    created({ gt: '2026-06-01T12:00', lt: '2026-06-09T12:00' }),
    created({ gt: '2026-06-01', lt: '2026-06-10' }),
  ],
  [created({ lte: '2026-06-01T20:00:00-05:00' }), created({ lte: '2026-06-02' })],
])('the clause %j is normalized to %j, wherever a query is allowed', (given, plain) => {
  const around = (query, size) => ({
    size,
    query: { bool: { filter: [{ has_child: { type: 'benefit', query } }], must_not: query } },
    aggs: { some: { filter: query } },
  });
  expect(judge(around(given, '5'))).toEqual({ value: around(plain, 5) });
});

test('sorts and aggregations are respelled, but never the names of aggregations', () => {
  const inner = { aggregations: { max: { field: 'copay' } }, sort: { min: { field: 'copay' } } };
  const given = {
    sort: { 'state.keyword': { order: 'DESC', unmapped_type: 'boolean' } },
    aggregations: { 2: { terms: { field: 'state.keyword', order: { _key: 'ASC' } }, aggregations: inner } },
  };
  const value = {
    sort: [{ state: { order: 'desc' } }],
    aggs: { 2: { terms: { field: 'state', order: { _key: 'asc' } }, aggs: inner } },
  };
  expect(judge(given)).toEqual({ value });
});

test.each([
  { aggs: {}, aggregations: {} },
  { query: { term: { state: 'OK', 'state.keyword': 'TX' } } },
  { query: { match: { state: 'OK' }, match_phrase: { state: 'TX' } } },
  { query: { term: { copay: '' } } },
  { query: { term: { copay: '1,000' } } },
  { query: { term: { validTo: '2026-06-01T12:00:00Z' } } },
  { query: created({ gte: '2026-02-30T00:00:00Z' }) },
  { query: created({ gte: '2026-13-01T00:00:00Z' }) },
  { query: created({ gte: '9999-12-31T12:00:00Z' }) },
  { query: created({ gte: '01-02-2026', format: 'dd-MM-yyyy' }) },
  { query: created({ gte: '2026-06-01', time_zone: 'America/Chicago' }) },
  { query: { match_phrase: null }, sort: null, aggs: [null] },
])('the search %j has no exact equivalent, and is refused', (search) => {
  expect(judge(search)).toHaveProperty('faults');
});
