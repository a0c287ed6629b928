import { expect, test } from 'bun:test';
import { checkSearchRequest } from '../../routes/generated/validators.js';
import { addRemedies } from './remedies.ts';

const refuse = (search) => addRemedies(checkSearchRequest(search), search, checkSearchRequest);
const term = (field) => ({ query: { term: { [field]: 1 } } });

test.each([
  [term('planCostShare.deductable'), 'did you mean planCostShares.deductible'],
  [term('linkedPlanServices.name'), 'did you mean linkedPlanServices.linkedService.name'],
  [term('plan_type'), 'did you mean planType?'],
  [term('hsaEligible'), 'attributes.NAME'],
  [term('constructor'), 'is not a field'],
  [term('benefits'), 'is an object'],
  [term('benefits.name'), 'benefits.name.keyword'],
  [term('benefits.notes.keyword'), 'match or match_phrase'],
  [term('benefits.limit.quantity'), '/v1/elastic'],
  ...[
    'custom.copay',
    'custom.a.b',
    'benefits.custom.a',
    'benefits.otherTiers.copay',
    'documents.brochure',
    'ehbShare',
    'premiums.counties',
  ].map((field) => [term(field), '/v1/elastic']),
  [{ query: { exists: { field: 'offeredTo' } } }, '/v1/elastic'],
  [{ query: { nested: { path: 'premiums', query: { match_all: {} } } } }, '/v1/elastic'],
  [term('custom.1a'), 'starts with a letter'],
  [term('premiums.prices.21'), 'GET /v1/plans'],
  [{ sort: ['planName'] }, 'planName.keyword'],
  [{ sort: [{ _id: 'asc' }] }, 'write objectId'],
  [{ aggs: { a: { terms: { field: 'name' } } } }, 'name.keyword'],
  [{ aggs: { a: { avg: { field: 'state' } } } }, 'aggregate it with terms'],
  [{ aggs: { a: { top_hits: {} } } }, 'inner_hits'],
  [{ _source: ['planCostShares.copay'] }, 'inner_hits'],
  [{ highlight: { fields: { 'benefits.name': {} } } }, 'inner_hits'],
  [{ query: { multi_match: { query: 'a', fields: ['name^2'] } } }, 'boost'],
  [{ query: { query_string: {} } }, 'multi_match'],
  [{ query: { rnage: {} } }, 'did you mean range?'],
  [{ query: { 'planCostShares.copay': 1 } }, '{"match":{"planCostShares.copay":'],
  [{ query: { must: [] } }, '{"bool":{"must":'],
  [{ query: { term: { state: 'TX', planType: 'HMO' } } }, '{"bool":{"must":'],
  [{ query: { nested: { path: 'benefit', query: { match_all: {} } } } }, 'benefits'],
  [
    { query: { nested: { path: 'benefits', query: { match_all: {} }, inner_hits: { szie: 1 } } } },
    'did you mean size?',
  ],
  [{ match: { state: 'TX' } }, 'put this clause in query'],
  [{ size: 101 }, 'paged and cursor'],
  [{ allRelations: true }, 'leave it out, because every search covers the objects of all relations'],
])('the search %j is refused with the remedy %s', (search, remedy) => {
  const [{ detail }] = refuse(search);
  expect(detail).toContain(remedy);
  expect(detail.length).toBeLessThan(250);
});

test('only the first ten of many unknown fields are compared with the known ones', () => {
  const faults = refuse({ query: { bool: { must: Array(12).fill(term('copya').query) } } });
  expect(faults.map(({ detail }) => detail).slice(9)).toEqual([
    expect.stringContaining('did you mean'),
    'is not an allowed property',
    'is not an allowed property',
  ]);
});

test('a text that is too long is refused with its limit', () => {
  const [{ detail }] = refuse({ query: { match: { 'benefits.notes': 'a'.repeat(1_001) } } });
  expect(detail).toBe('must have at most 1000 characters');
});
