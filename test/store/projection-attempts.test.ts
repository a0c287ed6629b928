/** What a consumer reads and marks if it is not the first to try a plan, or if one plan of its batch differs. */
import { expect, test } from 'bun:test';
import { forgetRemoved } from '../../src/store/indexing/changes.ts';
import { failPlan, mark } from '../../src/store/indexing/projection.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { readPlans } from '../support/store.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store, create, replace, remove, read, state, markPlans } = await startStore();

test('a redelivery and a repair delete all removed objects, and a first attempt only the new ones', async () => {
  await create('p', { objects: ['p', 'old', 'new'] });
  const old = await replace('p', { objects: ['p', 'new'], body: '1' });
  await markPlans('p');
  const recent = await replace('p', { body: '2' });
  const readLeaving = async (isRedelivery) => (await readPlans(store, ['p'], isRedelivery))[0].leaving;
  expect(await readLeaving(false)).toEqual({ new: recent });
  // The late request of a consumer that has died may have brought the old object back.
  expect(await readLeaving(true)).toEqual({ old, new: recent });
  await requestRepairs(store, ['p']);
  expect(await readLeaving(false)).toEqual({ old, new: recent });
});

test.each([
  ['has changed', () => replace('b', { body: '[]' })],
  ['needs a repair', () => requestRepairs(store, ['b'])],
])('marking a batch leaves only the plan pending that %s since it was read', async (_, change) => {
  const plans = ['a', 'b', 'c'];
  for (const plan of plans) await create(plan);
  const read = await readPlans(store, plans);
  await change();
  await mark(store, read);
  expect(await Promise.all(plans.map(state))).toEqual(['searchable', 'pending', 'searchable']);
});

test.each([
  ['is pending', async () => {}],
  ['has failed', async () => failPlan(store, await read('b'), 'no good')],
  [
    'needs a repair',
    async () => {
      await markPlans('b');
      await requestRepairs(store, ['b']);
    },
  ],
])('of three deleted plans, Redis remembers the objects of the one that %s', async (_, settle) => {
  const plans = ['a', 'b', 'c'];
  for (const plan of plans) await create(plan, { objects: [plan, `${plan} child`] });
  for (const plan of plans) await remove(plan);
  await markPlans('a', 'c');
  await settle();
  const listLeaving = async (plan) => Object.keys((await read(plan)).leaving).sort();
  await until('the last plan is forgotten', 0, async () => {
    await forgetRemoved(store, 10, 0);
    return (await listLeaving('c')).length === 0;
  });
  expect(await Promise.all(plans.map(listLeaving))).toEqual([[], ['b', 'b child'], []]);
});
