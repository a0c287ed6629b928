import type { components } from '../../src/routes/generated/types.ts';

/** The organization in which `./dev pact` verifies pacts. */
export const org = 'pact.example';

/** Makes a small plan with one service. All ids in it begin with `objectId`. */
export function makePlan(objectId: string): components['schemas']['Plan'] {
  const shares = (part: string, deductible: number, copay: number) => ({
    deductible,
    _org: org,
    copay,
    objectId: `${objectId}-${part}`,
    objectType: 'membercostshare' as const,
  });
  return {
    planCostShares: shares('shares', 2_000, 23),
    linkedPlanServices: [
      {
        linkedService: {
          _org: org,
          objectId: `${objectId}-physical`,
          objectType: 'service',
          name: 'Yearly physical',
        },
        planserviceCostShares: shares('physical-shares', 10, 0),
        _org: org,
        objectId: `${objectId}-services`,
        objectType: 'planservice',
      },
    ],
    _org: org,
    objectId,
    objectType: 'plan',
    planType: 'inNetwork',
    creationDate: '12-12-2017',
  };
}

/** Makes a plan of Texas that covers primary care for a copay. */
export function makePlanWithBenefits(objectId: string): components['schemas']['Plan'] {
  const ids = { _org: org, objectId: `${objectId}-primary-care`, objectType: 'benefit' as const };
  const benefit = { ...ids, code: 'primary-care', name: 'Primary care visit', covered: true, copay: 20 };
  return {
    ...makePlan(objectId),
    linkedPlanServices: [],
    benefits: [benefit],
    planName: 'Example Gold',
    issuer: 'Example Health',
    planYear: 2026,
    state: 'TX',
  };
}

/** Makes a silver plan that costs $500 a month in Loving County, Texas. */
export function makePlanWithRates(objectId: string): components['schemas']['Plan'] {
  const premiums = [{ ratingArea: 1, counties: ['48301'], prices: { 0: 500 } }];
  return { ...makePlan(objectId), planYear: 2026, metalLevel: 'Silver', ehbShare: 1, premiums };
}
