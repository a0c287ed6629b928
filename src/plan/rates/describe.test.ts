import { expect, test } from 'bun:test';
import type { Plan } from '../types.ts';
import { describeChanges, describeRevisions, writeLine } from './describe.ts';

test('says what revisions have changed, each with the price of its time', () => {
  const benefit = { objectId: 'a', code: 'specialist', name: 'Specialist visit', covered: true };
  const otherTiers = [{ tier: 'out-of-network', covered: true, copay: 70 }];
  const plan = {
    benefits: [{ ...benefit, copay: 33, deductibleApplies: 'first', otherTiers }],
    linkedPlanServices: [],
  };
  const lines = describeRevisions(plan as unknown as Plan, [
    [{ path: '/benefits/specialist/deductibleApplies', from: 'no', to: 'first' }],
    [
      { path: '/benefits/specialist/copay', to: 33 },
      { path: '/benefits/specialist/coinsurance', from: 0.2 },
      { path: '/planCostShares/familyDeductible', from: 900, to: 1000 },
    ],
    [
      { path: '/premiums/10/prices/40', from: 650.63, to: 65.06 },
      { path: '/premiums/8', to: { ratingArea: 8, counties: ['48113'], prices: { 0: 310 } } },
      { path: '/benefits/specialist/otherTiers/out-of-network/copay', from: 60, to: 70 },
      { path: '/planYear', from: 2025, to: 2026 },
    ],
  ]);
  expect(lines).toEqual([
    [{ name: 'Specialist visit', from: '$33 copay', to: '$33 copay after deductible' }],
    [
      { name: 'Specialist visit', from: '20% coinsurance', to: '$33 copay' },
      { name: 'Family deductible', from: '$900', to: '$1,000' },
    ],
    [
      { name: 'Rating area 10, age 40', from: '$650.63', to: '$65.06' },
      { name: 'Rating area 8, counties', to: '48113' },
      { name: 'Rating area 8, age 0', to: '$310' },
      { name: 'Specialist visit, out of network', from: '$60 copay', to: '$70 copay' },
      { name: 'Plan year', from: '2025', to: '2026' },
    ],
  ]);
});

test('names the network of an amount, and shows a change of the plan’s own copay', () => {
  const toPlan = (copay, deductible, ehbShare) => ({
    objectId: 'P',
    ehbShare,
    planCostShares: { copay, deductible: 0, otherTiers: [{ tier: 'out-of-network', deductible }] },
    linkedPlanServices: [],
    benefits: [{ code: 'scan', name: 'CT scan', covered: true, copay, text: `$${copay}` }],
  });
  expect(describeChanges(toPlan(30, 500, undefined), toPlan(35, 5000, 0.9631)).map(writeLine)).toEqual([
    'EHB share: 96.31%',
    'Copay: $30 → $35',
    'Out of network, deductible: $500 → $5,000',
    'CT scan: $30 copay → $35 copay',
  ]);
});

test("a sync's label shows only its source", () => {
  const toPlan = (...syncedFrom) => ({
    linkedPlanServices: [],
    ...(syncedFrom.length > 0 && { custom: { syncedFrom } }),
  });
  const [first, second] = ['11111111', '22222222'].map((digest) => toPlan('catalog', '0a1b2c3d', digest));
  expect(describeChanges(toPlan(), first).map(writeLine)).toEqual(['Custom field syncedFrom: "catalog"']);
  expect(describeChanges(first, second)).toEqual([]);
});
