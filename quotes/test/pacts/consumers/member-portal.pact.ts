/** `npm run pacts` runs this file, and writes its pact to `../written`. */
import { describe, expect, test } from 'bun:test';
import { anyToken, makePact } from '../../../../contracts/consumers/pact.ts';
import { quoteHousehold } from './household-quote.ts';

const pact = makePact('member-portal-quotes');

describe('the member portal', () => {
  test('quotes a household with its tax credit', () => {
    const household = { planYear: 2026, county: '48301', people: [{ age: 40 }], credit: 300 };
    return pact
      .addInteraction()
      .given('a plan with rates is searchable', { objectId: 'pact-quote' })
      .uponReceiving('a quote for a household that knows its credit')
      .withRequest('POST', '/v1/quotes', (request) =>
        request.headers({ Authorization: anyToken }).jsonBody(household),
      )
      .willRespondWith(200, (response) =>
        response.headers({ 'Cache-Control': 'no-store' }).jsonBody({
          subsidy: { status: 'estimated', credit: 300 },
          items: [{ objectId: 'pact-quote', premium: 500, netPremium: 200 }],
        }),
      )
      .executeTest(async ({ url }) => {
        expect(await quoteHousehold(url, 'token', household)).toEqual(new Map([['pact-quote', 200]]));
      });
  });
});
