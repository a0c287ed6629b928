import { expect, test } from 'bun:test';
import { expectHistory, expectNoDifferences, expectPlans, untilComplete } from './checks.ts';
import { releases } from './releases.ts';
import { restore } from './store.ts';

const [{ file }] = releases;

test('an upgrade that is killed after each step has the same result', async () => {
  await using store = await restore(file);
  const { names, redis } = store;
  let kills = 0;
  for (; (await redis.store.redis.hget(names.state, 'format')) === null; kills += 1) {
    const victim = store.launch('search-consumer', { FAILPOINT: 'kill after identity.upgrade' });
    expect(await victim.exited).toBeUndefined();
  }
  expect(kills).toBeGreaterThan(5);
  for (const [role, step] of [
    ['relay', 'relay.formerQueues'],
    ['search-consumer', 'indices.createHistory'],
    ['search-consumer', 'rebuild.request'],
    ['search-consumer', 'rebuild.swapAlias'],
  ] as const) {
    const victim = store.launch(role, { FAILPOINT: `kill after ${step}` });
    expect([step, await victim.exited]).toEqual([step, undefined]);
  }

  const { url } = await store.start('api');
  for (const role of ['relay', 'search-consumer', 'history-consumer'] as const) await store.start(role);
  await untilComplete(store);
  await expectPlans(store, url);
  await expectHistory(store, url);
  await expectNoDifferences(store);
});
