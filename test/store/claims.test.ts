import { expect, test } from 'bun:test';
import { Claims } from '../../src/consumers/search/claims.ts';
import { listDeadLetters } from '../../src/store/dead-letters.ts';
import { claimPlans, reportBacklog } from '../../src/store/indexing/claims.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { mark } from '../../src/store/indexing/projection.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { claim } from '../support/store.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store, create, read, state, markPlans } = await startStore();
const claimMs = 60_000;

test('an idle consumer claims overdue plans, and learns when the next one is due', async () => {
  expect(await claim(store, 10, claimMs, 5_000)).toMatchObject({ plans: [], dueMs: 5_000 });
  await create('p');
  const { plans, dueMs } = await claim(store, 10, claimMs, 60_000);
  expect(plans).toEqual([]);
  expect(dueMs).toBeWithin(30_000, 60_001);
  expect((await claim(store, 10, claimMs)).plans).toEqual([]);
  await create('q');
  expect(await claim(store, 1, claimMs, -1_000)).toMatchObject({ overdue: 1, dueMs: 0 });
  const other = await claim(store, 10, claimMs, -1_000);
  expect(other.plans).toHaveLength(1);
  expect((await claim(store, 10, claimMs, -1_000)).plans).toEqual([]);
  await mark(store, [{ ...(await read('p')), claim: other.claim }]);
});

test('a repair can be claimed at once, also by a busy consumer', async () => {
  await create('p');
  await markPlans('p');
  await requestRepairs(store, ['p']);
  expect(await claim(store, 10, claimMs)).toMatchObject({ plans: ['p'], overdue: 0 });
});

test('a claim on a plan remains when another consumer marks the plan as indexed', async () => {
  await create('p');
  const held = await claim(store, 10, 0, -1_000);
  await markPlans('p');
  expect(await state('p')).toBe('searchable');
  // The expired claim is handed out again, because its holder may have died during a write.
  const again = await claim(store, 10, claimMs);
  expect([held.plans, again.plans]).toEqual([['p'], ['p']]);
  expect(await mark(store, [{ ...(await read('p')), claim: again.claim }])).toEqual(['done']);
  expect(await store.redis.zcard('{planbase}:claims')).toBe(0);
});

test('returning a claimed plan that another consumer has indexed removes the claim', async () => {
  await create('p');
  const { claim: id, plans } = await claim(store, 10, claimMs, -1_000);
  await markPlans('p');
  await claimPlans(store, { limit: 0, claimMs, overdueMs: 0, returned: plans.map((plan) => [plan, id]) });
  expect(await store.redis.zcard('{planbase}:claims')).toBe(0);
});

test('plans of expired claims are claimed alone, and fail after the tenth time', async () => {
  await replaceLive(store, {}, []);
  await create('p');
  await create('q');
  expect((await claim(store, 10, 0, -1_000)).plans).toHaveLength(2);
  // A consumer that gives a plan back is alive.
  const alone = await claim(store, 10, claimMs);
  expect(alone.plans).toHaveLength(1);
  await claimPlans(store, {
    limit: 0,
    claimMs,
    overdueMs: 0,
    returned: alone.plans.map((plan) => [plan, alone.claim]),
  });
  const claimed = [...alone.plans];
  while ((await state('p')) === 'pending' || (await state('q')) === 'pending') {
    const { plans } = await claim(store, 10, 0);
    expect(plans.length).toBeLessThan(2);
    claimed.push(...plans);
  }
  expect(claimed.length).toBeWithin(18, 21);
  const letters = await listDeadLetters(store, 'search', '0', 10);
  expect(letters.map(({ plan = '' }) => plan).toSorted()).toEqual(['p', 'q']);
  expect(letters[0]).toMatchObject({ attempts: 10, reason: expect.stringContaining('crash') });
  expect(await claim(store, 10, claimMs, -1_000)).toMatchObject({ plans: [] });
});

const minuteMs = 60_000;
const backlogKey = '{planbase}:lease:backlog';

/** Creates a plan that has been pending for this long, and returns its score. */
async function createPending(plan: string, minutes: number): Promise<number> {
  const score = Number(await create(plan)) - minutes * minuteMs * 1_000;
  await store.redis.zadd('{planbase}:pending', score, plan);
  return score;
}

test('during a backlog, only plans that every consumer has passed are overdue', async () => {
  await createPending('lost', 30);
  await createPending('just passed', 20.5);
  await reportBacklog(store, await createPending('in a slow consumer', 20), minuteMs);
  await reportBacklog(store, await createPending('in a faster consumer', 10), minuteMs);
  await createPending('still queued', 5);
  expect((await claim(store, 10, claimMs, minuteMs)).plans).toEqual(['lost']);
  expect(await store.redis.pttl(backlogKey)).toBeWithin(1, minuteMs + 1);
});

test('the backlog of a dead consumer becomes overdue while another consumer keeps reporting', async () => {
  await reportBacklog(store, await createPending('abandoned', 20), 50);
  await reportBacklog(store, await createPending('held', 10), minuteMs);
  await until('the abandoned plan is claimed', 30_000, async () => {
    return `${(await claim(store, 10, claimMs, minuteMs)).plans}` === 'abandoned';
  });
});

test('a backlog that was reported while the clock was ahead delays no claim', async () => {
  await reportBacklog(store, await createPending('p', 20), 60 * minuteMs);
  expect((await claim(store, 10, claimMs, minuteMs)).plans).toEqual(['p']);
});

test('the limit for overdue plans does not apply to repairs', async () => {
  for (const plan of ['a', 'b', 'c']) await createPending(plan, 5);
  const request = { limit: 10, claimMs, overdueMs: minuteMs, overdueLimit: 1 };
  expect((await claimPlans(store, request)).plans).toHaveLength(1);
  await requestRepairs(store, ['p', 'q']);
  expect((await claimPlans(store, request)).plans).toEqual(expect.arrayContaining(['p', 'q']));
});

test.each([
  ['with', 1],
  ['without', 10],
])('a consumer %s a backlog of its own takes %i of ten overdue plans', async (kind, taken) => {
  for (const plan of 'abcdefghij') await createPending(plan, 5);
  const times = { leaseMs: claimMs, sweepAfterMs: 0, sweepEveryMs: claimMs };
  const claims = new Claims({
    ...times,
    store,
    searching: { recordOverdue() {} },
    hasBacklog: () => kind === 'with',
  });
  expect(await claims.take(10)).toHaveLength(taken);
});
