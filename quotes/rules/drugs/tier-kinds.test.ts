import { expect, test } from 'bun:test';
import { findTierKinds, readKind } from './tier-kinds.ts';

test.each([
  ['ZEROCOSTSHAREPREVENTATIVEDRUGS', 'free'],
  ['zero-dollar-preventive-medications', 'free'],
  ['PREVENTIVE-GENERIC', 'generic'],
  ['NonPreferredGeneric', 'generic'],
  ['BRAND', 'preferred-brand'],
  ['NON-PREFERRED-GENERIC-AND-PREFERRED-BRAND', 'preferred-brand'],
  ['BRAND-NON-PREFERRED', 'non-preferred-brand'],
  ['FOUR-NON-PREFERRED-BRAND-AND-GENERIC', 'non-preferred-brand'],
  ['SPECIALTY-GENERICS', 'specialty'],
  ['ORAL-CHEMOTHERAPY', 'specialty'],
  ['NON-FORMULARY-BRANDS', undefined],
  ['LOW-COST-SHARE', undefined],
  ['TIER-2', undefined],
])('the drug tier named %s is of the kind %s', (name, kind) => {
  expect(readKind(name)?.kind).toBe(kind);
});

const brands = (count) =>
  ['eliquis', 'ozempic', 'xarelto'].slice(0, count).map((commonBrand) => ({ commonBrand }));
const withTargeted = (targeted) => Array.from({ length: 20 }, (_, at) => ({ isTargeted: at < targeted }));
const classify = (tiers) => {
  const kinds = findTierKinds(Object.keys(tiers), (name) => tiers[name]);
  return Object.keys(tiers).map((name) =>
    [kinds.get(name)?.kind, kinds.get(name)?.other].filter(Boolean).join(' or '),
  );
};

test('the lowest numbered tier with three common brands is that of preferred brands', () => {
  const tiers = {
    'TIER-SIX': withTargeted(2),
    'TIER-ONE-B': brands(2),
    'TIER-ONE-A': [],
    tier2: brands(3),
    'TIER-3': withTargeted(1),
    'TIER-0': [],
  };
  expect(classify(tiers)).toEqual([
    'specialty',
    'generic or preferred-brand',
    'generic',
    'preferred-brand',
    'non-preferred-brand',
    'free',
  ]);
  expect(classify({ 1: [], 2: brands(3), 3: withTargeted(9) }).at(-1)).toBe(
    'specialty or non-preferred-brand',
  );
});

test("if no numbered tier has common brands, a tier's position decides its kind", () => {
  const kindsOf = (count) =>
    classify(Object.fromEntries(Array.from({ length: count }, (_, at) => [`TIER-${at + 1}`, []]))).map(
      (text) => text.split(' ')[0],
    );
  expect(kindsOf(4)).toEqual(['generic', 'preferred-brand', 'non-preferred-brand', 'specialty']);
  expect(kindsOf(5)).toEqual(['generic', ...kindsOf(4)]);
});

test('words outrank numbers, and a second tier of generics may cost as much as a brand', () => {
  expect(
    classify({
      'NON-PREFERRED-GENERIC': [],
      'PREFERRED-GENERIC': [],
      'ONE-SPECIALTY': [],
      'TIER-2-EXCLUDED': [],
    }),
  ).toEqual(['generic or preferred-brand', 'generic', 'specialty', '']);
});
