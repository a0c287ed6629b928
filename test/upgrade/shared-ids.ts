import { expect } from 'bun:test';
import type { Names } from '../../src/names.ts';
import { send } from '../support/indices.ts';
import { until } from '../support/planbase.ts';
import { expectPlans, latest, request, requestPlan } from './checks.ts';
import { sharingOrgs } from './record/shared-ids.ts';
import type { RecordedStore } from './store.ts';

/** Checks that a store of format 4, or its restored backup, has what `record/shared-ids.ts` has written. */
export async function expectSharedIds(base: string, names: Names): Promise<void> {
  const read = (org: string, id: string) =>
    request(base, 'GET', `/v1/plans/${id}`, undefined, { organization: org });
  for (const org of sharingOrgs)
    expect(await (await read(org, 'shared')).json()).toMatchObject({ _org: org });
  expect((await read('c.example', 'shared-and-deleted')).status).toBe(404);
  expect((await read('b.example', 'shared-and-deleted')).status).toBe(200);

  // Each ID has its number of documents, and the one with the bare `_id` belongs to the organization that was first.
  const expected = [
    ['shared', 3, ['c.example']],
    ['shared-cost', 3, ['c.example']],
    ['every-operation-service-1', 2, ['example.com']],
    ['shared-and-deleted', 1, []],
    ['shared-and-deleted-cost', 1, []],
  ] as const;
  for (const [objectId, count, bare] of expected) {
    const find = async () =>
      (await send('POST', `/${names.plans}/_search`, { query: { term: { objectId } } })).hits.hits;
    await until(`the index has ${objectId}`, 60_000, async () => (await find()).length === count);
    const owners = (await find()).filter(({ _id }) => _id === objectId).map(({ _source }) => _source._org);
    expect([objectId, owners]).toEqual([objectId, bare]);
  }
}

/**
 * Checks that a new organization can use every ID of a converted store, including those that the earlier format had
 * reserved after a deletion, and that this changes no other plan.
 */
export async function expectSharableIds(store: RecordedStore, base: string): Promise<void> {
  const { names, redis, changes } = store;
  expect(await redis.store.redis.exists(names.key('reserved'), names.key('reserved:ends'))).toBe(0);
  const ofOthers = ['every-operation', 'b:1', 'has-moved-object'];
  const org = 'new.example';
  for (const plan of ofOthers) {
    const written = changes.findLast((change) => change.plan === plan && change.body !== '');
    const body = JSON.parse(written.body, (key, value) => (key === '_org' ? org : value));
    const created = await requestPlan(
      base,
      'PUT',
      { ...written, org },
      { body, headers: { 'if-none-match': '*' } },
    );
    expect([created.status, await created.json()]).toEqual([201, body]);
  }
  const others = latest(store).filter(({ plan }) => ofOthers.includes(plan));
  await expectPlans({ ...store, changes: others }, base);
}
