/** Searches below `/v1/elastic`. */
import type { Random } from '../../../workshop/chaos/random.ts';
import type { Client } from './client.ts';
import { importPlans, makePlan, planIds } from './writes.ts';

/** Searches whose answers depend on how values and words are read. They are sent with every seed. */
const delicateSearches = {
  timestamp: { query: { range: { 'custom.signed': { gte: '2026-03-01' } } } },
  digits: { query: { match: { 'custom.zip': 'austin 78701' } } },
  quotedNumber: { query: { term: { 'custom.fee': '4.0' } } },
  issuer: { query: { wildcard: { issuer: 'lake*' } } },
  typo: { query: { match: { 'custom.town': { query: 'austen', fuzziness: 1 } } } },
  word: { query: { term: { 'custom.town': 'austin' } } },
  source: { _source: ['planname'] },
  unclosedTag: { highlight: { pre_tags: ['<b>'], fields: { issuer: {} } } },
};

const planSearches = [
  ...Object.values(delicateSearches),
  { query: { range: { 'planCostShares.deductible': { gt: 10 } } }, sort: { 'custom.name': 'desc' } },
  { query: { match: { 'custom.town': { query: 'austin', fuzziness: 1 } } }, _source: ['custom.*'] },
  { query: { match: { 'custom.zip': '78701' } }, aggs: { names: { terms: { field: 'custom.name' } } } },
  {
    query: { term: { 'custom.fee': '4' } },
    sort: 'custom.unknown',
    aggs: { most: { max: { field: 'custom.town' } } },
  },
];

/** Gives some plans custom fields, and searches for those. */
export async function searchPlanIndex(client: Client, random: Random): Promise<void> {
  const plans = planIds.slice(0, 3).map((id) => ({
    ...makePlan(random, id, 'customized'),
    issuer: 'Lake Care',
    custom: { name: id, town: 'Austin', zip: '78701', fee: 4, signed: '2026-03-02T09:30:00Z' },
  }));
  await importPlans(client, plans);
  for (const search of planSearches) await client.send('POST', '/v1/elastic/plans/_search', search);
}
