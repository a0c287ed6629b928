import { expect, test } from 'bun:test';
import { gzipSync } from 'node:zlib';
import { findServices } from '../plan/benefits.ts';
import { toPrice } from '../plan/cost-sharing.ts';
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
  expect(findServices(plan, 'care prim').map(toPrice)).toEqual(['$30 copay']);
  expect(findServices(plan, 'physicals').map(toPrice)).toEqual(['No charge']);
  expect(findServices(plan, 'baby').map(toPrice)).toEqual(['No charge after deductible']);
  for (const words of ['xray', 'X-rays', 'x ray', 'medica atencion']) {
    expect(findServices(plan, words).map(toPrice)).toEqual(['$80 copay']);
  }
  expect(findServices(plan, '')).toEqual([]);
});
