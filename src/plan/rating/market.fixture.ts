import { countsTowardBenchmark } from '../kind.ts';
import { toPlanCard, toRateCard } from './rate-card.ts';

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
