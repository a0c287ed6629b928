import { expect, test } from 'bun:test';
import { findServices } from '../src/plan/care/benefits.ts';
import { toPrice } from '../src/plan/care/cost-sharing.ts';
import type { Plan } from '../src/plan/types.ts';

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
