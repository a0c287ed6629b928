import { county, makeMarket, makePlan } from '../../src/plan/rating/market.fixture.ts';
import { quote } from './quote/quote.ts';

export { county, makeMarket, makePlan };

/** Quotes a person of 40 with $30,000, unless the request says otherwise. A person may be only an age. */
export function ask(
  plans,
  request = {},
  { state = 'TX', planYear = 2027, market = makeMarket(plans, planYear), drugs } = {},
) {
  const people = (request.people ?? [40]).map((each) => (typeof each === 'number' ? { age: each } : each));
  return quote(
    { income: 30000, ...request, people },
    market,
    { name: 'A county', state, isAssumed: false },
    undefined,
    drugs,
  );
}
