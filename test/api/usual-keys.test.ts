import { expect, test } from 'bun:test';
import { closeStore } from '../../src/store/connection.ts';
import { alias } from '../support/names.ts';
import { call, search } from '../support/planbase.ts';
import { listIds, planNumber, unique } from '../support/plans.ts';
import { openInstanceStore } from '../support/store.ts';
import { toUsualKey } from '../support/usual-key.ts';

test('all keys of a plan with unused IDs are qualified with --qualified-keys, and none is otherwise', async () => {
  const plan = planNumber(unique());
  const created = await call('POST', '/v1/plans', { body: plan, headers: { prefer: 'wait=30' } });
  expect(created.status).toBe(201);
  const planKey = toUsualKey(plan.objectId, plan._org);
  const keys = listIds(plan).map((id) => toUsualKey(id, plan._org));

  const store = await openInstanceStore();
  const owners = await store.redis
    .hmget(store.names.key('objects'), ...keys)
    .finally(() => closeStore(store));
  expect(owners).toEqual(keys.map(() => planKey));
  expect((await search({ query: { term: { _routing: planKey } } }, alias)).ids).toEqual(keys.toSorted());
});
