import { expect, test } from 'bun:test';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { writeMarket } from './market.fixture.ts';

test('CMS files keep added properties of cost shares and benefits, and replace their own', async () => {
  const id = '11111TX0010001-01';
  const corrected = writeMarket([{ number: 1, deductible: 950, benefits: { 'Specialist Visit': '$25' } }]);
  const add = ({ planCostShares, benefits }) => {
    planCostShares.wellnessCredit = 100;
    benefits[0].needsReferral = true;
  };
  const [store, expected] = [new MemoryStore(), new MemoryStore()];
  await store.import(writeMarket([{ number: 1 }]));
  store.edit(id, add);
  store.edit(id, ({ planCostShares, benefits }) => {
    planCostShares.drugDeductible = 50;
    benefits[0].freeVisits = 2;
  });
  await store.import(corrected, { overwrites: true, removesMissing: true });
  await expected.import(corrected);
  expected.edit(id, add);
  expect(store.plans).toEqual(expected.plans);
  expect((await store.import(corrected)).kinds).toEqual(['unchanged']);
});
