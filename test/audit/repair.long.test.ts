import { afterAll, expect, test } from 'bun:test';
import { openSearch } from '../../src/es/client.ts';
import { Repair } from '../../src/maintenance/audit/audit-repair.ts';
import { readHorizon } from '../../src/store/indexing/audit.ts';
import { startRedis } from '../support/redis.ts';

const search = openSearch((process.env['ELASTICSEARCH_URLS'] ?? '').split(','), 30_000);
const redis = await startRedis();
const { store } = redis;
afterAll(() => search.close());

test('plans that exceed the limit of one round are repaired in the next one', async () => {
  const repair = new Repair(await readHorizon(store));
  for (let number = 0; number < 50_003; number++) {
    const plan = `p-${number}`;
    repair.add({ kind: 'missing', plan, objectId: 'o', routing: plan, expected: '1', found: 1 }, 'index');
  }
  expect(await repair.request({ store, search })).toMatchObject({ plans: 50_000, remaining: 3 });
});
