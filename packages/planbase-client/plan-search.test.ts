import { expect, jest, test } from 'bun:test';
import { failure, lost, open, stored } from './network.fixture.ts';

const shards = { total: 3, successful: 3, skipped: 0, failed: 0 };
const found = (own = {}, headers = {}) =>
  Response.json({ took: 1, timed_out: false, _shards: shards, hits: { hits: [] }, ...own }, { headers });

test("plans.search waits for its change's writes, and is repeated after an outage", async () => {
  const { planbase, sent } = open([stored(7), lost, found()]);
  const { plans } = planbase.change();
  await plans.create({ objectId: 'gold' });
  await plans.search();
  expect(sent('change-token')).toEqual([null, '7', '7']);
});

test("plans.search passes on Planbase's warnings, but not a proxy's", async () => {
  const warning = '299 planbase "One, two", 214 proxy "Transformed", 299 planbase "Three"';
  const onAdvice = jest.fn();
  await open([found({}, { warning })]).planbase.plans.search({}, { onAdvice });
  expect(onAdvice.mock.calls).toEqual([[{ advice: ['One, two', 'Three'] }]]);
});

test.each([
  ['the time ran out', { timed_out: true }],
  ['too many documents matched', { terminated_early: true }],
  ['a shard is missing', { _shards: { ...shards, successful: 2 } }],
  ['a hit was dropped', { _shards: { ...shards, failures: [{ shard: -1 }] } }],
])('plans.search throws if %s', async (_, own) => {
  expect((await failure(open([found(own)]).planbase.plans.search())).code).toBe('unavailable');
});
