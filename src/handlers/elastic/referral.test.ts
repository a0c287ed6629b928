import { expect, test } from 'bun:test';
import { checkSearchRequest } from '../../routes/generated/validators.js';
import { addRemediesAndReferral } from './referral.ts';

const refuse = (body) => addRemediesAndReferral(checkSearchRequest(body), body, checkSearchRequest)[0].detail;

test.each([
  { version: true },
  { post_filter: { term: { relation: 'plan' } } },
  { _source: ['*'] },
  { query: { multi_match: { query: 'a', fields: ['name^2'] } } },
  { query: { multi_match: { query: 'a', fields: ['name'], type: 'bool_prefix' } } },
  { query: { range: { validTo: { gte: 'now/d' } } } },
  { aggs: { 'by state': { terms: { field: 'state' } } } },
])('the refusal of %j names /v1/elastic/plans/_search once', (body) => {
  expect(refuse(body).split('POST /v1/elastic/plans/_search')).toHaveLength(2);
});

test.each([
  null,
  { size: 10_001 },
  { query: { regexp: { state: 'T.' } } },
  { query: { term: { stat: 'TX' } } },
])('the refusal of %j does not name /v1/elastic, which refuses it, too', (body) => {
  expect(refuse(body)).not.toContain('/v1/elastic');
});
