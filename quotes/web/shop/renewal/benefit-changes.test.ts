import { expect, test } from 'bun:test';
import { writeLine } from '../../../../src/plan/rates/describe.ts';
import { makePlan } from '../../../rules/market.fixture.ts';
import { listBenefitChanges } from './benefit-changes.ts';

const visit = { code: 'primary-care', name: 'Primary care', covered: true, deductibleApplies: 'no' };
const therapy = { code: 'physical-therapy', name: 'Physical therapy', covered: true, copay: 10 };
const old = makePlan('old', 400, {
  linkedPlanServices: [],
  planCostShares: { copay: 30, deductible: 2000, familyDeductible: 4000 },
  benefits: [therapy, { ...visit, copay: 30, notes: 'See the 2026 brochure.' }],
});
const next = makePlan('new', 500, {
  linkedPlanServices: [],
  planCostShares: { copay: 35, deductible: 2500, familyDeductible: 5000 },
  benefits: [
    { ...therapy, freeVisits: 2 },
    { ...visit, copay: 35, notes: 'See the 2027 brochure.' },
  ],
});
const [before, after] = [
  { ...old, isHsaEligible: true },
  { ...next, isHsaEligible: false },
];

test('a renewal lists changes in what members pay for care, but not in rates, names, or remarks', () => {
  expect(listBenefitChanges(before, after, false).map(writeLine)).toEqual([
    'HSA-eligible: Yes → No',
    'Deductible: $2,000 → $2,500',
    'Primary care: $30 copay → $35 copay',
    'Physical therapy: $10 copay → $10 copay; No charge for the first 2 visits',
  ]);
  expect(listBenefitChanges(before, after, true).map(writeLine)).toContain(
    'Family deductible: $4,000 → $5,000',
  );
  expect(listBenefitChanges(before, before, true)).toEqual([]);
});
