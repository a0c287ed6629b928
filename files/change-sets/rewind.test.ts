import { expect, test } from 'bun:test';
import type { Plan } from '../../src/plan/types.ts';
import { findSteps } from './rewind.ts';

const toPlan = (objectId: string, costs: string): Plan => ({
  _org: 'a',
  objectId,
  objectType: 'plan',
  planType: 'HMO',
  creationDate: '01-15-2027',
  linkedPlanServices: [],
  planCostShares: { _org: 'a', objectId: costs, objectType: 'membercostshare', deductible: 0, copay: 0 },
});

test('an object that exists only between two steps gets a new ID', () => {
  const swapped = [toPlan('a:gold', 'a:high'), toPlan('a:silver', 'a:low')];
  const wayBack = [toPlan('a:gold', 'a:spare'), toPlan('a:silver', 'a:high'), toPlan('a:gold', 'a:low')];
  const steps = findSteps(
    new Map(swapped.map((plan) => [plan.objectId, plan])),
    wayBack.map((plan, at) => ({ objectId: plan.objectId, revision: 3 - at, plan })),
  );
  expect(steps?.[0]?.get('a:gold')?.planCostShares.objectId).toStartWith('undo-');
});
