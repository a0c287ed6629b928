import { expect, test } from 'bun:test';
import { compare } from '../../src/maintenance/audit/compare.ts';
import { runUnderLease } from '../../src/maintenance/drift/lease.ts';
import { Names } from '../../src/names.ts';
import { readHead } from '../../src/store/feed/exports.ts';
import { type PlanState, readLiving, readPlanStates } from '../../src/store/indexing/audit.ts';
import { takeLease } from '../../src/store/indexing/changes.ts';
import {
  readPositions,
  readSums,
  sinceDriftMs,
  writeDrift,
  writePositions,
} from '../../src/store/indexing/drift.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { Waits } from '../../src/store/indexing/waits.ts';
import { listIds, planNumber } from '../support/plans.ts';
import { markRevisions } from '../support/store.ts';
import { until } from '../support/until.ts';
import { everyone, startStore } from './own-store.ts';

const { store, create, replace, remove, markPlans, indexing } = await startStore();
const waits = new Waits(store);

test("the drift check's sums cover all expected documents, and flag buckets with pending plans", async () => {
  await create('p', { objects: ['p', 'c', 'd'] });
  await replace('p', { objects: ['p', 'c'], body: '{"a":1}' });
  await create('q');
  await create('gone');
  await remove('gone');
  await markPlans('p', 'gone');
  const sums = await readSums(store, 10);
  const counts = { p: 2, q: 1, gone: 0 };
  for (const { plan, bucket, checksum, state } of await readPlanStates(store, Object.keys(counts))) {
    const count = counts[plan as keyof typeof counts];
    expect(sums?.byBucket.get(bucket)).toEqual({ count, checksums: count * checksum });
    expect(sums?.moving.has(bucket)).toBe(plan === 'q');
    expect(state).toBe(plan === 'q' ? 'pending' : 'searchable');
  }
});

test('returns no sums while too many plans are pending', async () => {
  await create('p');
  await create('q');
  expect(await readSums(store, 2)).toBeDefined();
  expect(await readSums(store, 1)).toBeUndefined();
});

test('the drift check finds the plans of the given checksum buckets', async () => {
  const plans = Array.from({ length: 1_200 }, (_, i) => `p-${i}`);
  for (let from = 0; from < plans.length; from += 100) {
    await Promise.all(plans.slice(from, from + 100).map((plan) => create(plan)));
  }
  const readAll = async (buckets?: readonly number[]) => {
    const found: PlanState[] = [];
    for (let after = '0'; ;) {
      const page = await readLiving(store, after, await readHead(store), buckets);
      if (page === undefined) return found;
      found.push(...page.plans);
      after = page.reached;
    }
  };
  const all = await readAll();
  expect(all.map(({ plan }) => plan).toSorted()).toEqual(plans.toSorted());
  const buckets = all.slice(0, 20).map(({ bucket }) => bucket);
  expect(await readAll(buckets)).toEqual(all.filter(({ bucket }) => buckets.includes(bucket)));
});

test('the drift check stores positions separately for each index, and for stores with different prefixes', async () => {
  const other = { ...store, names: new Names('other') };
  const positions = new Map([[0, -1]]);
  await writePositions(other, 'one', positions);
  expect(await readPositions(other, 'one')).toEqual(positions);
  expect((await readPositions(other, 'another')).size).toBe(0);
  expect((await readPositions(store, 'one')).size).toBe(0);
});

test('the drift check adds up repairs and keeps the result of shards that were not compared', async () => {
  expect(await sinceDriftMs(store)).toBe(Number.POSITIVE_INFINITY);
  const beforeMs = Date.now();
  await writeDrift(store, { buckets: 3, documents: 1, plans: 2, behind: 0, repairs: 2 });
  await writeDrift(store, { documents: 0, plans: 0, behind: 5, repairs: 1 });
  expect(await sinceDriftMs(store)).toBeLessThanOrEqual(Date.now() - beforeMs + 1_000);
  expect(await store.redis.hgetall('{planbase}:drift')).toMatchObject({
    buckets: '3',
    documents: '0',
    plans: '0',
    behind: '5',
    repairs: '3',
  });
});

test('a plan is not searchable while a repair is requested', async () => {
  const revision = await create('p');
  await markPlans('p');
  expect(await waits.untilSearchable(everyone, 'p', revision, 0, [])).toBe('searchable');
  await requestRepairs(store, ['p']);
  expect(await indexing('p')).toMatchObject({ searchable: 0, state: 'pending' });
  expect(await waits.untilSearchable(everyone, 'p', revision, 0, [])).toBe('pending');
  const waiting = waits.untilSearchable(everyone, 'p', revision, 10_000, []);
  await markPlans('p');
  expect(await waiting).toBe('searchable');
  expect(await indexing('p')).toMatchObject({ searchable: Number(revision) });
});

test('a process keeps its lease after a failed round, and releases it when it ends', async () => {
  const holder = { store, name: 'one', leaseMs: 600_000, logger: store.logger };
  const takeOver = () => takeLease(store, 'checks', 'another', 600_000);
  const stopping = new AbortController();
  const takenOver: boolean[] = [];
  await runUnderLease(holder, { lease: 'checks', everyMs: 1 }, stopping.signal, async () => {
    takenOver.push(await takeOver());
    if (takenOver.length === 1) throw new Error('the first round fails');
    stopping.abort();
  });
  expect(takenOver).toEqual([false, false]);
  await until('another process has the lease', 10_000, takeOver);
});

test('an audit reports all pages of missing documents and revisions', async () => {
  // A page has 200 plans or revisions, and a request has 1,000 documents.
  const plans = Array.from({ length: 201 }, (_, number) => planNumber(`${number}`));
  const revisions = await Promise.all(
    plans.map((plan) => create(plan.objectId, { body: JSON.stringify(plan) })),
  );
  await markPlans(...plans.map(({ objectId }) => objectId));
  await markRevisions(store, revisions);
  // Without indices, the audit asks Elasticsearch nothing else.
  const search = { names: store.names, indices: { exists: async () => false } };
  const options = { index: store.names.plans, history: true, pauseMs: 0, onFinding() {} };
  const { findings } = await compare({ store, search }, options);
  expect(findings).toMatchObject({
    missing: plans.flatMap((plan) => listIds(plan)).length,
    'missing-revision': 201,
  });
});
