import { expect, test } from 'bun:test';
import { gzipSync } from 'node:zlib';
import { findServices } from '../plan/benefits.ts';
import { parsePrice, toPrice } from '../plan/cost-sharing.ts';
import type { Plan } from '../plan/types.ts';
import { build } from './build.ts';
import { describeRevisions } from './changes.ts';

test('the files that browsers load are those of the sources, and small', async () => {
  const files = await build();
  for (const [name, text] of Object.entries(files)) {
    const stored = await Bun.file(new URL(`generated/${name}`, import.meta.url)).text();
    expect(stored === text || 'run npm run generate').toBe(true);
  }
  const style = await Bun.file(new URL('style.css', import.meta.url)).text();
  expect(gzipSync(files['main.js'] + style).length).toBeLessThan(60_000);
});

test.each([
  [{ covered: false }, 'Not covered'],
  [{ covered: false, copay: 0 }, 'Not covered'],
  [{ copay: 0 }, 'Free'],
  [{ copay: 0, coinsurance: 0, deductibleApplies: 'first' }, 'Free after the deductible'],
  [{ copay: 250, per: 'day', deductibleApplies: 'first' }, '$250 per day after the deductible'],
  [{ copay: 20, coinsurance: 0.125, deductibleApplies: 'no' }, '$20 and 12.5%'],
  [{ copay: 70.5 }, '$70.50'],
  [{ copay: 400, deductibleApplies: 'also' }, '$400, then the deductible'],
  [{ text: '35 USD' }, '“35 USD” (as text)'],
  [{}, 'No price given'],
] as const)('the price %j is written "%s"', (price, text) => {
  expect(toPrice(price)).toBe(text);
});

test.each([
  ['$1,500.50 per stay', { covered: true, copay: 1500.5, per: 'stay' }],
  [' 7% ', { covered: true, coinsurance: 0.07 }],
  ['$5 and 50%', { covered: true, copay: 5, coinsurance: 0.5 }],
  ['free', { covered: true, copay: 0 }],
  ['Not covered', { covered: false }],
  // These could mean two things.
  ...['25', '$70,50', '120%', '', '$25 or so'].map((text) => [text, undefined] as const),
])('reads the price "%s"', (text, price) => {
  expect(parsePrice(text)).toEqual(price as never);
});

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
    [{ name: 'Specialist visit', from: '$33', to: '$33 after the deductible' }],
    [
      { name: 'Specialist visit', from: '20%', to: '$33' },
      { name: 'Family deductible', from: '$900', to: '$1,000' },
    ],
    [
      { name: 'Rating area 10, age 40', from: '$650.63', to: '$65.06' },
      { name: 'Rating area 8, counties', to: '48113' },
      { name: 'Rating area 8, age 0', to: '$310' },
      { name: 'Specialist visit, out of network', from: '$60', to: '$70' },
      { name: 'Plan year', from: '2025', to: '2026' },
    ],
  ]);
});

test('finds services of both kinds by the beginnings of words', () => {
  const plan = {
    benefits: [
      { name: 'Primary Care Visit', covered: true, copay: 30 },
      { name: 'X-ray, atención médica', covered: true, copay: 80 },
    ],
    linkedPlanServices: [
      { linkedService: { name: 'Yearly physical' }, planserviceCostShares: { copay: 0, deductible: 0 } },
      { linkedService: { name: 'Well baby' }, planserviceCostShares: { copay: 0, deductible: 10 } },
    ],
  } as unknown as Plan;
  expect(findServices(plan, 'care prim').map(toPrice)).toEqual(['$30']);
  expect(findServices(plan, 'physicals').map(toPrice)).toEqual(['Free']);
  expect(findServices(plan, 'baby').map(toPrice)).toEqual(['Free after the deductible']);
  for (const words of ['xray', 'X-rays', 'x ray', 'medica atencion']) {
    expect(findServices(plan, words).map(toPrice)).toEqual(['$80']);
  }
  expect(findServices(plan, '')).toEqual([]);
});
