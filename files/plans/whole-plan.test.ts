import { expect, test } from 'bun:test';
import { MemoryStore } from './store.fixture.ts';
import { heldReason, settlePlan } from './whole-plan.ts';

const ids = ['00', '01', '03', '06'].map((variant) => `11111TX0000001-${variant}`);

function toTable(deductible, isExport) {
  const toRow = (id, at) =>
    `${id},${id},2026,${isExport ? `r${1e15 + 1 + at}` : ''},HMO,2026-01-01,${deductible},X-ray,yes`;
  const header = 'plan,attribute hiosPlanId,planYear,revision,planType,validFrom,deductible,benefit,covered';
  return { 'plans.csv': [header, ...ids.map(toRow), ''].join('\n') };
}

test.each([
  ['one of the variants that share a value holds back the plan', [1], [1000, 900, 1000, 1000]],
  ['all variants that share a value keeps only that value', [0, 1, 2], [900, 900, 900, 1200]],
  ['a variant with a value of its own keeps only that value', [3], [1200, 1200, 1200, 900]],
])('when a table is imported, a conflict in %s', async (_, edited, deductibles) => {
  const store = new MemoryStore();
  await store.import(toTable(1000, false));
  for (const at of edited)
    store.edit(ids[at], (plan) => Object.assign(plan.planCostShares, { deductible: 900 }), { actor: 'bob' });
  const { said } = await store.import(toTable(1200, true), { overwrites: true });
  expect(said).toContainEqual(expect.stringContaining('Deductible stays $900'));
  expect(ids.map((id) => store.plans[id].planCostShares.deductible)).toEqual(deductibles);
});

test('a variant that is held back with its plan reverts nothing, and still reports its conflict', async () => {
  const conflict = { text: 'Name stays Gold' };
  const changed = { kind: 'changed', reverted: [{ name: 'Deductible' }], contested: {}, notes: [conflict] };
  const [, held] = await settlePlan([{ kind: 'kept' }, changed], [], undefined);
  expect(held).toEqual({ kind: 'kept', notes: [conflict, { text: heldReason }] });
});
