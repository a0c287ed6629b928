import { expect, test } from 'bun:test';
import { makePlan } from './market.fixture.ts';
import { toPlanCard } from './rate-card.ts';

const make = (variant, more = {}) =>
  makePlan('A', 400, {
    objectId: `example.com:11111TX0010001-${variant}:2027`,
    metalLevel: 'Expanded Bronze',
    planYear: 2027,
    attributes: { variant, hsaEligible: 'No' },
    ...more,
  });

test.each([
  ['a bronze plan that says no', true, make('01')],
  ['a bronze plan that does not say', true, make('01', { attributes: {} })],
  ['a catastrophic plan of 2026', true, make('01', { metalLevel: 'Catastrophic', planYear: 2026 })],
  ['a bronze plan of 2025', false, make('01', { planYear: 2025 })],
  ['a silver plan', false, make('01', { metalLevel: 'Silver' })],
  ['a small-group plan', false, make('01', { market: 'SHOP (Small Group)' })],
  ['the variant with zero cost sharing', false, make('02')],
  ['the variant with limited cost sharing', false, make('03')],
])('%s is HSA-eligible: %p', (_, isEligible, plan) => {
  expect(toPlanCard(plan).isHsaEligible).toBe(isEligible);
});
