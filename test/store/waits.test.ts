import { describe, expect, test } from 'bun:test';
import { parsePreferences, waitUntilSearchable } from '../../src/handlers/preferences.ts';
import { openBlocking, untilReady } from '../../src/store/connection.ts';
import { failPlan, mark } from '../../src/store/indexing/projection.ts';
import { Waits } from '../../src/store/indexing/waits.ts';
import { readOldestPending } from '../../src/store/reads.ts';
import { markRevisions } from '../support/store.ts';
import { until } from '../support/until.ts';
import { callerOf, startStore } from './own-store.ts';

const { redis, store, create, read } = await startStore();
const waits = new Waits(store);

const never = new AbortController().signal;

const write = (plan: string, org: string) => create(plan, { org });

async function index(plan: string): Promise<void> {
  expect(await mark(store, [await read(plan)])).toEqual(['done']);
}

const oldest = async (projection: string, org = '') => {
  const [found] = await readOldestPending(store, [JSON.stringify([projection, org])]);
  return found;
};

describe('a Change-Token', () => {
  test("waits only for the caller's organization", async () => {
    await write('backlog', 'a');
    const token = await write('mine', 'b');
    let isVisible = false;
    const visible = waits.untilVisible('search', callerOf('b'), token, never).then(() => {
      isVisible = true;
    });
    await Bun.sleep(100);
    expect(isVisible).toBe(false);
    await index('mine');
    await visible;
    expect([await oldest('search', 'a'), await oldest('search', 'b')]).toEqual([
      expect.any(Number),
      Number.POSITIVE_INFINITY,
    ]);
    expect(await oldest('search')).toBe(await oldest('search', 'a'));
  });

  test('of a caller without access to any plans does not wait', async () => {
    const token = await write('p', 'a');
    await waits.untilVisible('search', { org: undefined, all: false }, token, never);
  });

  test('stops waiting when the client disconnects', async () => {
    const token = await write('p', 'a');
    const client = new AbortController();
    const waiting = waits.untilVisible('search', callerOf('a'), token, client.signal);
    client.abort();
    await expect(waiting).rejects.toThrow('is not visible yet');
  });

  test('waits while the plans of a lost index are made pending', async () => {
    const token = await write('p', 'a');
    await index('p');
    const state = '{planbase}:state';
    await store.redis.hset(state, { seedFrom: '0', seedTo: token, seedDoubts: '1' });
    expect([await oldest('search', 'a'), await oldest('search')]).toEqual([0, 0]);
    expect(await waits.untilSearchable(callerOf('a'), 'p', token, 0, [])).toBe('pending');
    await store.redis.hdel(state, 'seedFrom', 'seedTo', 'seedDoubts');
    await waits.untilVisible('search', callerOf('a'), token, never);
    expect(await waits.untilSearchable(callerOf('a'), 'p', token, 0, [])).toBe('searchable');
  });

  test('of the history waits for missing revisions', async () => {
    const revisions: string[] = [];
    for (let i = 0; i < 1_200; i++) revisions.push(await write(`p${i}`, 'a'));
    const other = await write('q', 'b');
    expect(await oldest('history', 'a')).toBe(Number(revisions[0]));
    // Leave entries in the list of the organization, as if the process did not know the organization.
    const marked = revisions.slice(0, -1);
    await store.redis.zrem('{planbase}:pending:history', ...marked);
    expect(await oldest('history', 'a')).toBe(Number(revisions[1_000]));
    expect(await oldest('history', 'a')).toBe(Number(revisions.at(-1)));
    expect(await store.redis.zcard('{planbase}:pending:history:org:a')).toBe(1);
    await markRevisions(store, [revisions.at(-1) ?? '']);
    await waits.untilVisible('history', callerOf('a'), other, never);
    expect(await oldest('history', 'b')).toBe(Number(other));
  });
});

test('a search notifies the consumers that the index is being read', async () => {
  await using receiving = new AsyncDisposableStack();
  const subscriber = receiving.adopt(openBlocking(redis.url, store.logger), async (open) =>
    open.disconnect(),
  );
  let notices = 0;
  subscriber.on('message', () => {
    notices += 1;
  });
  await untilReady(subscriber, 60_000);
  await subscriber.subscribe('{planbase}:looks');
  await new Waits(store).untilVisible('search', callerOf('a'), undefined, never);
  await until('the notice arrives', 20_000, async () => notices === 1);
});

test.each([
  ['pending', async () => {}],
  ['failed', async () => failPlan(store, await read('b'), 'no good')],
  ['searchable', () => index('b')],
])(
  'a transaction is reported as %s if its middle plan is, and the others are searchable',
  async (state, settle) => {
    const items = [];
    for (const plan of ['a', 'b', 'c']) items.push({ plan, revision: await write(plan, 'o') });
    for (const plan of ['a', 'c']) await index(plan);
    await settle();
    const slots = { acquire: () => ({ [Symbol.dispose]() {} }) };
    const context = { waits, limits: { waits: slots }, closing: never };
    const client = { principal: { org: 'o', scopes: new Set() }, signal: never };
    const transaction = { revision: items[2].revision, items, preferences: parsePreferences('wait=0') };
    expect(await waitUntilSearchable(context, client, transaction)).toMatchObject({
      'indexing-state': state,
    });
  },
);
