import { afterEach, expect, test } from 'bun:test';
import { prepareWrites } from '../../src/handlers/transactions/prepare.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { readDeclaration, writeDeclaration } from '../../src/store/markets.ts';
import { transactionLimits } from '../../src/store/transaction.ts';
import { listIds, planNumber } from '../support/plans.ts';
import { readStream } from '../support/store.ts';
import { callerOf, everyone, startStore } from './own-store.ts';

const { store, send, transact, create, replace, markPlans } = await startStore();
const { streamBytes } = store;
afterEach(() => Object.assign(store, { streamBytes, maxPlans: undefined }));

const deletion = { operation: 'delete' };
const ids = (prefix, count) => Array.from({ length: count }, (_, at) => `${prefix}${at}`);
const codeOf = (sending) =>
  sending.then(
    ({ outcome }) => outcome,
    ({ code }) => code,
  );

test.each([
  ['bytes', () => ({ body: 'x'.repeat(transactionLimits.bytes / 2 + 1) })],
  ['objects', (plan) => ({ objects: ids(plan, transactionLimits.objects / 2 + 1) })],
])("the %s of stored plans count toward the limit, but not another organization's", async (_, toLarge) => {
  for (const plan of ['a', 'b']) await create(plan, toLarge(plan));
  const writes = [
    ['a', deletion],
    ['b', deletion],
  ];
  expect(await codeOf(transact(writes))).toBe('body-too-large');
  expect(await codeOf(transact(writes, { caller: callerOf('other') }))).toBe('refused');
  expect(await readStream(store)).toHaveLength(2);
});

// An undo sends a `check` for a plan that it has found to be undone already.
test.each(['replace', 'delete', 'check'])(
  'a %s that was derived from an earlier revision fails its whole transaction',
  async (operation) => {
    const base = await create('a');
    await replace('a', { body: '[]' });
    expect((await transact([['b'], ['a', { operation, base }], ['c']])).refusals).toEqual([
      { plan: 'a', outcome: 'base-changed' },
    ]);
    expect(await readStream(store)).toHaveLength(2);
  },
);

test.each([
  ['a creation', ['a']],
  ['an edit', ['a', 'b']],
  ['an edit that is undone already', ['a', 'b', 'a']],
])('the undo of %s is refused if its plan changes between reading and committing', async (_, planTypes) => {
  const plan = planNumber('1');
  const write = (planType: string) =>
    replace(plan.objectId, {
      org: plan._org,
      objects: listIds(plan),
      body: canonical({ ...plan, planType }),
    });
  const revisions = [];
  for (const planType of planTypes) revisions.push(Number(await write(planType)));
  const preparation = {
    context: { store, bodyBytes: 10_000 },
    caller: everyone,
    signal: new AbortController().signal,
    reservation: { grow: () => true },
  };
  const undo = { action: 'undo', objectId: plan.objectId, revision: revisions[1] ?? revisions[0] };
  const { results } = await prepareWrites(preparation, [undo]);
  await write('meanwhile');
  expect((await transact([], { writes: results })).refusals).toEqual([
    { plan: plan.objectId, outcome: 'base-changed' },
  ]);
});

test('a stream that fills up takes a whole transaction, and none of the next', async () => {
  store.streamBytes = 1;
  expect(await codeOf(transact([['a'], ['b']]))).toBe('committed');
  expect(await codeOf(transact([['c'], ['d']]))).toBe('unavailable');
  expect(await readStream(store)).toHaveLength(2);
});

test('a plan with too many removed objects fails its transaction, and a dry run clears none of them', async () => {
  for (let round = 0; round <= 10; round++)
    await replace('a', { body: `${round}`, objects: ids(`${round}-`, 1_000) });
  const writes = [['b'], ['a', deletion]];
  expect((await transact(writes)).refusals).toMatchObject([{ plan: 'a', bound: 'leaving' }]);
  await markPlans('a');
  expect(await codeOf(transact(writes, { isDryRun: true }))).toBe('checked');
  expect(await store.redis.zcard(store.names.key('leaving:a'))).toBe(10_000);
  expect(await codeOf(transact(writes))).toBe('committed');
});

test('a Redis without free memory takes only transactions of deletions', async () => {
  await transact([['a'], ['b']]);
  await store.redis.config('SET', 'maxmemory', '1');
  const mixed = await codeOf(transact([['a', deletion], ['c']]));
  const freeing = await codeOf(
    transact([
      ['a', deletion],
      ['b', deletion],
    ]),
  );
  await store.redis.config('SET', 'maxmemory', '0');
  store.memoryMeasuredMs = Number.NEGATIVE_INFINITY;
  expect([mixed, freeing]).toEqual(['unavailable', 'committed']);
});

test("the limit on an organization's plans counts a transaction's creations minus its deletions", async () => {
  store.maxPlans = 2;
  await create('a');
  expect(await codeOf(transact([['b'], ['c']]))).toBe('too-many-plans');
  expect(await codeOf(transact([['b'], ['c'], ['a', deletion]]))).toBe('committed');
  expect(await codeOf(create('d'))).toBe('too-many-plans');
  await replace('b', { body: '[]' });
  await create('d', { org: 'other' });
});

test("a transaction adds a market's optionalPlans once, and fails if that list is full", async () => {
  const market = { org: 'o', state: 'TX', planYear: 2027 };
  const adding = (plan, ...objectIds) => transact([[plan]], { optionalPlans: [{ market, objectIds }] });
  await Promise.all([adding('a', 'a/é'), adding('b', 'b', 'a/é')]);
  expect((await readDeclaration(store, market)).optionalPlans.toSorted()).toEqual(['a/é', 'b']);
  await writeDeclaration(store, market, { optionalPlans: ids('p', 5_000) });
  expect(await codeOf(adding('c', 'c'))).toBe('body-too-large');
  expect(await readStream(store)).toHaveLength(2);
});

test('an error in the middle of writing is an unknown outcome, and leaves the stream without a gap', async () => {
  await create('a');
  await store.redis.set(store.names.key('leaving'), 'of the wrong type');
  expect(await codeOf(transact([['b'], ['a', deletion]]))).toBe('outcome-unknown');
  await create('c');
  const [, second, third] = await readStream(store);
  expect([second.plan, third.previous]).toEqual(['b', second.revision]);
});

test.each([
  ['a commit', (plan) => send(plan, { operation: 'create' })],
  ['a transaction', (plan) => transact([[plan]])],
])('%s that Redis refuses midway has an unknown outcome', async (_, write) => {
  const writeWithout = async (command, plan) => {
    await store.redis.acl('SETUSER', 'default', `-${command}`);
    const outcome = await write(plan).catch((error) => error);
    await store.redis.acl('SETUSER', 'default', `+${command}`);
    return { code: outcome.code, isStored: (await store.redis.exists(`{planbase}:plan:${plan}`)) === 1 };
  };
  expect(await writeWithout('xadd', 'begun')).toEqual({ code: 'outcome-unknown', isStored: true });
  expect(await writeWithout('mget', 'unbegun')).toEqual({ code: 'unavailable', isStored: false });
});
