import { expect, test } from 'bun:test';
import { adviseOnBareChild } from './bare-child.ts';

const plan = { objectId: 'oak', objectType: 'plan', planCostShares: { objectId: 'shares' } };
const inService = (property: string) => `{"linkedPlanServices":[{"objectId":"…","${property}":{…}}]}`;

test.each([
  [{ objectId: 'new', objectType: 'planservice' }, '{"linkedPlanServices":[{…}]}'],
  [{ objectType: 'service', name: 'Flu shot' }, inService('linkedService')],
  [{ objectType: 'membercostshare' }, `{"planCostShares":{…}} or ${inService('planserviceCostShares')}`],
  [{ objectId: 'shares', objectType: 'membercostshare' }, '{"planCostShares":{…}}'],
  [{ code: 'massage', copay: 5 }, '{"benefits":[{…}]}'],
])('a child that is sent alone as the patch %j gets the advice to wrap it in %s', (patch, outline) => {
  expect(adviseOnBareChild(patch, plan)).toEndWith(`application/json: ${outline}.`);
});

test.each([
  { objectId: 'other' },
  { objectId: 'shares', objectType: 'plan' },
  { objectId: 'oak', objectType: 'service' },
  { planName: 'Oak', copay: 5 },
  { objectType: null },
])('the patch %j is not mistaken for a child object without its plan', (patch) => {
  expect(adviseOnBareChild(patch, plan)).toBeUndefined();
});
