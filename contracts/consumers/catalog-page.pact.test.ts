import { expect, test } from 'bun:test';
import { MatchersV3 } from '@pact-foundation/pact';
import { connect } from '../../packages/planbase-client/index.ts';
import { loadCatalogPage } from './catalog-page.ts';
import { anyToken, makePact } from './pact.ts';

const { integer } = MatchersV3;
const objectId = 'pact-catalog';
const types = [{ key: 'inNetwork', doc_count: 1 }];

test('the catalog page finds plans by their deductible, and counts their types', () =>
  makePact('catalog-page')
    .addInteraction()
    .given('a plan is searchable', { objectId })
    .uponReceiving('a search for whole plans, with a facet')
    .withRequest('POST', '/v1/elastic/plans/_search', (request) =>
      request.headers({ Authorization: anyToken, 'Content-Type': 'application/json' }).jsonBody({
        query: { range: { 'planCostShares.deductible': { lte: 2_500 } } },
        aggs: { types: { terms: { field: 'planType' } } },
      }),
    )
    .willRespondWith(200, (response) =>
      response.jsonBody({
        timed_out: false,
        _shards: { total: integer(1), successful: integer(1) },
        hits: {
          total: { value: 1 },
          hits: [{ _id: objectId, _version: integer(1), _source: { planCostShares: { deductible: 2_000 } } }],
        },
        aggregations: { types: { buckets: types } },
      }),
    )
    .executeTest(async ({ url }) => {
      const page = await loadCatalogPage(connect({ url, auth: 'token' }), 2_500);
      expect(page).toEqual({ total: 1, cards: [{ objectId, deductible: 2_000 }], types });
    }));
