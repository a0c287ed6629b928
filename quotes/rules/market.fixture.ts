import { countsTowardBenchmark } from '../../src/plan/kind.ts';
import { toPlanCard, toRateCard } from '../../src/plan/rating/rate-card.ts';
import { quote } from './quote/quote.ts';

export const county = '48201';

const childDental = ['dental-checkup-child', 'basic-dental-child', 'major-dental-child'];

/** A silver plan without children's dental care, unless `more` says otherwise. */
export function makePlan(name, prices, { variant = '01', rates = {}, hasChildDental = false, ...more } = {}) {
  return {
    objectId: `example.com:${name}-${variant}:2027`,
    planName: name,
    planType: 'HMO',
    metalLevel: 'Silver',
    ehbShare: 1,
    attributes: { variant },
    planCostShares: { deductible: 2000, outOfPocketLimit: 9000 },
    benefits: childDental.map((code) => ({ code, covered: hasChildDental })),
    premiums: [
      {
        ratingArea: 1,
        counties: [county],
        prices: typeof prices === 'number' ? { 0: prices } : prices,
        ...rates,
      },
    ],
    ...more,
  };
}

/** A market that is declared to be whole. */
export function makeMarket(plans, planYear = 2027) {
  const cards = plans.map((plan) => toRateCard(toPlanCard(plan), county));
  const ids = cards.filter(({ plan }) => countsTowardBenchmark(plan.kind)).map(({ plan }) => plan.objectId);
  return {
    county,
    planYear,
    cards,
    declared: { objectIds: new Set(ids), missing: { silver: [], dental: [] } },
  };
}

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
