import { expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const { org, object, plan, headers } = await makeOrg();
const benefits = [{ ...object('massage', 'benefit'), code: 'massage', name: 'Massage', covered: true }];
const properties = { state: 'TX', issuer: 'Elm', attributes: { region: 'North' }, benefits };
await createPlans([plan('gold', properties)], headers);

test.each([
  [{ match: { planType: 'ppo' } }, 1],
  [{ match: { planType: { query: 'ppo', fuzziness: 1 } } }, 1],
  [{ match: { state: 'tx' } }, 1],
  [{ match: { issuer: 'ELM' } }, 1],
  [{ match: { objectType: 'Plan' } }, 1],
  [{ match: { 'benefits.code': 'Massage' } }, 1],
  [{ match: { 'attributes.region': 'north' } }, 1],
  [{ multi_match: { query: 'ppo', fields: ['planName', 'planType'] } }, 1],
  [{ multi_match: { query: 'ppo', fields: ['planType'], fuzziness: 1 } }, 1],
  [{ multi_match: { query: 'MASSAGE', fields: ['issuer', 'benefits.code'], type: 'most_fields' } }, 1],
  [{ match: { 'attributes.Region': 'north' } }, 0],
  [{ wildcard: { 'attributes.Region': { value: 'nor*', case_insensitive: true } } }, 0],
  [{ match: { objectId: `${org}:GOLD` } }, 0],
  [{ term: { planType: 'ppo' } }, 0],
])('both searches find for %j this many plans: %d', async (query, count) => {
  const search = async (path) => (await call('POST', path, { headers, body: { query } })).json();
  expect(await search('/v1/search')).toMatchObject({ total: { value: count } });
  expect(await search('/v1/elastic/plans/_search')).toMatchObject({ hits: { total: { value: count } } });
});

test.each([{}, { fuzziness: 1 }])('a match with .keyword and %j needs the exact case', async (options) => {
  const body = { query: { match: { 'planType.keyword': { query: 'ppo', ...options } } } };
  const response = await call('POST', '/v1/elastic/plans/_search', { headers, body });
  expect(await response.json()).toMatchObject({ hits: { total: { value: 0 } } });
});
