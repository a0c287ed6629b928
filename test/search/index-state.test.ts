import { expect, test } from 'bun:test';
import { createLogger } from '../../src/lib/log.ts';
import { Names } from '../../src/names.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { readIndexState } from '../../src/store/indexing/index-state.ts';
import { atEnd } from '../support/at-end.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const store = openStore(process.env['REDIS_URL'], createLogger('test', 'silent'), new Names());
atEnd(() => closeStore(store));
await untilReady(store.redis, 30_000);

test('only a write that the caller may see invalidates its cached counts', async () => {
  const [ours, theirs] = [await makeOrg(), await makeOrg()];
  const readRevision = async (all = false) => (await readIndexState(store, { org: ours.org, all })).revision;
  await createPlans([ours.plan('first')], ours.headers);
  const before = await readRevision();
  await createPlans([theirs.plan('first')], theirs.headers);
  expect(await readRevision()).toBe(before);
  expect(await readRevision(true)).toBeGreaterThan(before);
  await createPlans([ours.plan('second')], ours.headers);
  expect(await readRevision()).toBeGreaterThan(before);
});
