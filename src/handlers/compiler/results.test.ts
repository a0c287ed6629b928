import { expect, test } from 'bun:test';
import example from '../../../examples/plan.json';
import { planDocuments } from '../../es/documents.ts';
import { toHit } from './results.ts';

const benefit = { _org: example._org, objectId: 'visit', objectType: 'benefit', name: 'Visit', copay: 300 };

test.each([
  ['its own', 25, 25],
  ["its benefit's", undefined, 300],
])('a cost share is indexed with %s copay, and its hit shows only what is stored', (_, copay, indexed) => {
  const plan = { ...example, planCostShares: { ...example.planCostShares, copay }, benefits: [benefit] };
  const state = { plan: plan.objectId, revision: '1', body: JSON.stringify(plan), bucket: 0, checksum: 0 };
  const { id, source } = planDocuments(state).find(({ id }) => id === plan.planCostShares.objectId);
  const hit = toHit({ _id: id, _source: source }, { sorts: 0, inner: new Map() });
  expect([source.copay].flat()).toEqual([indexed]);
  expect(hit.source).toEqual(plan.planCostShares);
});
