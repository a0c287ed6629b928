/**
 * Without a fault, every write becomes searchable through its message or a requested repair. So nothing here loses a
 * message, lets a claim expire, claims overdue plans, or rebuilds the index: each of those would hide a forgotten plan.
 */
import { beforeEach, expect, test } from 'bun:test';
import fc from 'fast-check';
import { claimPlans } from '../../src/store/indexing/claims.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { mark, readPresent } from '../../src/store/indexing/projection.ts';
import { startStore } from './own-store.ts';

const { store, create, replace, remove, indexing } = await startStore();
/** No claim expires, and no plan is overdue, within this time. */
const neverMs = 1e11;
const consumers = [0, 1, 2];

beforeEach(() => replaceLive(store, {}, []));

let rounds = 0;

/** Returns the steps of clients and of three consumers, on plans that no other round uses. */
function beginRound() {
  const round = rounds++;
  /** The children of each existing plan. */
  const trees = new Map();
  const revisions = new Map();
  /** The plans of the messages that wait in the queues. */
  const messages = [];
  /** What each consumer has claimed but not read, what it has read but not marked, and its finished claims. */
  const work = consumers.map(() => ({ claimed: [], written: [], finished: [] }));
  let serial = 0;

  async function write(name, change) {
    const plan = `${name}${round}`;
    const children = change(trees.get(plan));
    if (children === undefined && !trees.has(plan)) return;
    const content = { objects: [plan, ...(children ?? [])], body: `{"serial":${serial++}}` };
    const send = trees.has(plan)
      ? () => replace(plan, { ...content, ifMatch: '*' })
      : () => create(plan, content);
    revisions.set(plan, await (children === undefined ? remove(plan) : send()));
    if (children === undefined) trees.delete(plan);
    else trees.set(plan, children);
    messages.push(plan);
  }

  const newChild = () => `child${round}-${serial++}`;
  const steps = {
    /** Creates the plan if there is none. */
    edit: (plan) => write(plan, (children) => children ?? [newChild(), newChild()]),
    addChild: (plan) => write(plan, (children = []) => [...children, newChild()]),
    removeChild: (plan) => write(plan, (children = []) => children.slice(1)),
    delete: (plan) => write(plan, () => undefined),
    /** Like a real consumer, it gives its finished claims back, because a plan that needed no write is still claimed. */
    async claim(consumer) {
      const { claimed, finished } = work[consumer];
      const returned = finished.splice(0).map(({ plan, claim }) => [plan, claim]);
      const request = { limit: 10, claimMs: neverMs, overdueMs: neverMs, returned };
      const { plans, claim } = await claimPlans(store, request);
      claimed.push(...plans.map((plan) => ({ plan, claim })));
    },
    /** Reads what the consumer has claimed, or else the plan of the next message. */
    async read(consumer) {
      const { claimed, written, finished } = work[consumer];
      const requests =
        claimed.length > 0 ? claimed.splice(0) : messages.splice(0, 1).map((plan) => ({ plan }));
      const snapshots = await readPresent(store, requests, Number.MAX_SAFE_INTEGER);
      for (const [i, snapshot] of snapshots.entries()) {
        if (snapshot !== undefined) written.push({ ...snapshot, claim: requests[i].claim });
        else if (requests[i].claim !== undefined) finished.push(requests[i]);
      }
    },
    async mark(consumer) {
      const written = work[consumer].written.splice(0);
      await mark(store, written);
      work[consumer].finished.push(...written.filter(({ claim }) => claim !== undefined));
    },
  };

  const hasWork = () =>
    messages.length > 0 || work.some(({ claimed, written }) => claimed.length + written.length > 0);

  /** Lets the consumers finish, and checks that every plan is searchable at its last revision. */
  async function expectSearchable() {
    do {
      for (const consumer of consumers) await steps.read(consumer);
      for (const consumer of consumers) await steps.mark(consumer);
      for (const consumer of consumers) await steps.claim(consumer);
    } while (hasWork());
    for (const [plan, revision] of revisions) {
      const expected = { state: 'searchable', searchable: Number(revision) };
      expect(await indexing(plan)).toMatchObject(expected);
    }
    expect(await store.redis.zrange(store.names.key('pending'), 0, -1)).toEqual([]);
  }

  return { steps, expectSearchable };
}

test('two index writes have read the same repair, and the older one is marked first', async () => {
  const { steps, expectSearchable } = beginRound();
  await steps.edit('p');
  await steps.read(0);
  await steps.edit('p');
  // The new plan has changed during its first write, which requests a repair.
  await steps.mark(0);
  await steps.read(0);
  await steps.edit('p');
  await steps.read(1);
  await steps.mark(0);
  await steps.mark(1);
  await expectSearchable();
});

const step = (weight, names, subjects) => ({
  weight,
  arbitrary: fc.tuple(fc.constantFrom(...names), fc.constantFrom(...subjects)),
});
const anyStep = fc.oneof(
  step(3, ['edit', 'edit', 'edit', 'addChild', 'removeChild', 'delete'], ['p', 'p', 'p', 'q']),
  step(4, ['read'], consumers),
  step(2, ['mark'], consumers),
  step(1, ['claim'], consumers),
);

test('no plan stays pending, however writes and the steps of three consumers interleave', async () => {
  const numRuns = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 5_000 : 150;
  const property = fc.asyncProperty(fc.array(anyStep, { maxLength: 30, size: 'max' }), async (sequence) => {
    const { steps, expectSearchable } = beginRound();
    for (const [name, subject] of sequence) await steps[name](subject);
    await expectSearchable();
  });
  await fc.assert(
    property.beforeEach(async () => {
      await store.redis.flushall();
      await replaceLive(store, {}, []);
    }),
    { numRuns },
  );
});
