import { expect, test } from 'bun:test';
import { findTierPrice, readTier } from './tiers.ts';

function choose(name, { others = [], benefits = [] } = {}) {
  const price = findTierPrice(readTier(name), [name, ...others].map(readTier));
  const all = ['generic', 'preferred-brand', 'non-preferred-brand', 'specialty'].map(
    (each) => `${each}-drugs`,
  );
  return price === 'free' ? price : price.find((each) => [...all, ...benefits].includes(each));
}

const words = (text) => text.split(/\s+/);

test.each([
  ['generic-drugs', 'GENERIC PREFERRED-GENERIC TWO-PREFERRED-GENERIC NON-PREFERRED-GENERIC Tier1_Generics'],
  ['preferred-brand-drugs', 'PREFERRED-BRAND THREE-PREFERRED-BRAND PREFERRED-BRAND-DRUGS'],
  ['non-preferred-brand-drugs', 'NON-PREFERRED-BRAND NONPREFERRED-BRAND'],
  [
    'specialty-drugs',
    'SPECIALTY SPECIALTY-DRUG SPECIALTY-DRUGS FIVE-SPECIALTY SPECIALTY-AND-OTHER-HIGH-COST-DRUGS',
  ],
  [
    'free',
    `ACA-PREVENTIVE ACA-PREVENTIVE-DRUGS ONE-PREVENTIVE PREVENTIVE-CARE ZERO-COST-PREVENTIVE
     ZERO-COST-PREVENTIVE-DRUGS ZERO-COST-SHARE-PREVENTIVE`,
  ],
  [
    undefined,
    `TIER-ONE TIER-TWO TIER-THREE TIER-FOUR TIER-FIVE TIER-SIX BRAND FOUR-NON-PREFERRED-BRAND-AND-GENERIC
     PREFERRED-SPECIALTY MEDICAL-BENEFIT NON-PREVENTIVE PREVENTIVE-BRAND GENERIC-SPECIALTY`,
  ],
])('with the four usual drug benefits, the matching tier names select %s', (service, tiers) => {
  for (const tier of words(tiers)) expect([tier, choose(tier)]).toEqual([tier, service]);
});

test.each([
  ['TWO-PREFERRED-GENERIC', 'preferred-generic-drugs'],
  ['NON-PREFERRED-GENERIC', 'non-preferred-generic-drugs'],
  ['PREFERRED-SPECIALTY', 'preferred-specialty-drugs'],
  ['NON-PREFERRED-SPECIALTY', 'non-preferred-specialty-drugs'],
  ['NON-PREFERRED-BRAND-SPECIALTY', 'non-preferred-brand-specialty-drugs'],
  ['MEDICAL-SERVICE-DRUG', 'medical-service-drug'],
  ['MEDICAL-BENEFIT', 'medical-benefit'],
])('%s selects the benefit of that name if the plan has one', (tier, service) => {
  expect(choose(tier, { benefits: [service] })).toBe(service);
});

test('a tier for some generics is priced as generic only if no other tier is for generics alone', () => {
  expect(choose('PREFERRED-GENERIC', { others: ['NON-PREFERRED-BRAND-AND-GENERIC'] })).toBe('generic-drugs');
  expect(choose('PREFERRED-GENERIC', { others: ['GENERIC'] })).toBeUndefined();
  expect(choose('NON-PREFERRED-GENERIC', { others: ['PREFERRED-GENERIC'] })).toBeUndefined();
  expect(choose('GENERIC', { others: ['PREFERRED-GENERIC'] })).toBe('generic-drugs');
});

test('tiers that differ only in their number select nothing', () => {
  expect(choose('TIER-4-SPECIALTY', { others: ['TIER-5-SPECIALTY'] })).toBeUndefined();
});
