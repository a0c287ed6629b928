import { beforeAll, describe, expect, test } from 'bun:test';
import { Cache } from '../../src/store/cache/cache.ts';
import type { Caller } from '../../src/store/caller.ts';
import { commit } from '../../src/store/commit.ts';
import { readCurrent } from '../../src/store/current-revisions.ts';
import { entry } from '../../src/store/feed/entry.fixture.ts';
import { readHead, readPage } from '../../src/store/feed/exports.ts';
import { Feed, type Page } from '../../src/store/feed/feed.ts';
import { readRevisionsAfter } from '../../src/store/feed/manifest.ts';
import { readRevision as readHistory } from '../../src/store/indexing/history.ts';
import { readOwner, readPlan } from '../../src/store/reads.ts';
import { startRedis } from '../support/redis.ts';
import { bytesSent } from '../support/redis-stats.ts';
import { callerOf, everyone, readRevision, request } from './own-store.ts';

const { store } = await startRedis();

const megabyte = 1_048_576;
const others = 64;
const nobody: Caller = { org: undefined, all: false };
const own = callerOf('own.example');
const quiet = callerOf('quiet.example');
const feed = new Feed(store, megabyte);
const revisions: number[] = [];

const write = async (plan: string, org: string, body = '{}') =>
  Number(readRevision(await commit(store, request(plan, { operation: 'create', org, body }), 5_000)));

/** Returns the number of bytes that Redis sends during `work`. */
async function sentBy(work: () => Promise<unknown>): Promise<number> {
  const before = await bytesSent(store.redis);
  await work();
  return (await bytesSent(store.redis)) - before;
}

type Changes = Extract<Page, { readonly kind: 'changes' }>;

async function read(caller: Caller, since: number, changes = 100, bytes = 16 * megabyte): Promise<Changes> {
  const page = await feed.read(caller, since, { changes, bytes });
  if (page.kind !== 'changes') throw new Error(page.kind);
  return page;
}

async function readAll(caller: Caller, since = 0): Promise<Changes[]> {
  const pages = [await read(caller, since)];
  for (let last = pages[0]; last?.hasMore; last = pages.at(-1)) pages.push(await read(caller, last.reached));
  return pages;
}

async function exportAll(caller: Caller): Promise<(readonly string[])[]> {
  const head = await readHead(store);
  const pages: (readonly string[])[] = [];
  for (let after = '0'; ;) {
    const page = await readPage(store, caller, { after, upTo: head }, 5_000);
    if (page === undefined) return pages;
    pages.push(page.plans.map(({ body }) => body));
    after = page.reached;
  }
}

const large = JSON.stringify('x'.repeat(megabyte));

beforeAll(async () => {
  for (let i = 0; i < others; i++) {
    revisions.push(await write(`others-${i}`, 'others.example', large));
    if (i % 20 === 10) revisions.push(await write(`own-${i}`, 'own.example', `{"own":${i}}`));
  }
}, 120_000);

describe('with 64 MB of other organizations', () => {
  test.each([
    ['a token without an organization', nobody, []],
    ['another organization', quiet, []],
    ['an organization with plans', own, ['{"own":10}', '{"own":30}', '{"own":50}']],
  ])('%s reads only its own data from Redis', async (_, caller, bodies) => {
    const sent = await sentBy(async () => {
      const pages = await readAll(caller);
      expect(pages.at(-1)).toMatchObject({ reached: revisions.at(-1), hasMore: false });
      expect(pages.flatMap(({ changes }) => changes.map(({ body = '' }) => body))).toEqual(bodies);
      expect((await exportAll(caller)).flat()).toEqual(bodies);
      expect((await readRevisionsAfter(store, caller, '0', 100)).plans).toHaveLength(bodies.length);
      expect(await readPlan(store, caller, 'others-1')).toBeUndefined();
      expect(await readOwner(store, caller, 'others-1')).toBeUndefined();
      expect(await readHistory(store, caller, 'others-0', `${revisions[0]}`)).toBe('hidden');
    });
    expect(sent).toBeLessThan(65_536);
  });

  test('a position advances to the newest change and is valid for all callers', async () => {
    const { reached } = await read(own, 0, 2);
    expect(reached).toBe((await readAll(own)).flatMap(({ changes }) => changes)[1]?.revision ?? 0);
    expect((await readAll(own, reached)).at(-1)?.reached).toBe(revisions.at(-1) ?? 0);
    expect(await read(quiet, reached)).toMatchObject({ changes: [], reached: revisions.at(-1) });
  });

  test('one call returns at most 256 KiB, or one plan', async () => {
    const pages = await readAll(everyone);
    expect(pages.flatMap(({ changes }) => changes.map(({ revision }) => revision))).toEqual(revisions);
    const exported = await exportAll(everyone);
    expect(exported.flat()).toHaveLength(revisions.length);
    for (const bodies of [
      ...exported,
      ...pages.map(({ changes }) => changes.map(({ body }) => body ?? '')),
    ]) {
      if (bodies.length > 1) expect(bodies.join('').length).toBeLessThanOrEqual(262_144);
    }
  });
});

test('reads many small changes in several short calls', async () => {
  const since = revisions.at(-1) ?? 0;
  for (let i = 0; i < 1_000; i++) await write(`small-${i}`, 'small.example');
  const small = callerOf('small.example');
  const pages = await readAll(small, since);
  expect(pages.flatMap(({ changes }) => changes.map(({ plan }) => plan))).toEqual(
    Array.from({ length: 1_000 }, (_, i) => `small-${i}`),
  );
  for (const { changes } of pages) expect(changes.length).toBeLessThanOrEqual(128);
  expect((await exportAll(small)).flat()).toHaveLength(1_000);
});

test.each(['Redis', 'the cache'])(
  "a page of hits gets no other organization's plan from %s",
  async (source) => {
    const changes = ['a.example', 'b.example', 'a.example'].map((org, at) => ({
      plan: `${source} ${at}`,
      org,
    }));
    const hits = [];
    for (const { plan, org } of changes)
      hits.push({ plan, org, revision: await write(plan, org, `"${org}"`) });
    const cache = new Cache(megabyte);
    const plans = hits.map(({ plan, org, revision }) => ({ ...entry(revision, 0, plan, `"${org}"`), org }));
    // A time that never passes keeps the cache fresh.
    cache.restart({ run: plans, plans, position: hits[2].revision, sentMs: Number.POSITIVE_INFINITY });
    const reader = source === 'Redis' ? store : { ...store, cache };
    const readBodies = async (caller) =>
      (await readCurrent(reader, caller, hits, megabyte)).map((body) => body?.toString());
    expect(await readBodies(callerOf('a.example'))).toEqual(['"a.example"', undefined, '"a.example"']);
    expect(await readBodies(nobody)).toEqual([undefined, undefined, undefined]);
    expect(await readBodies(everyone)).toEqual(['"a.example"', '"b.example"', '"a.example"']);
  },
);

test('a deleted plan is in the feed, but not in the export', async () => {
  const caller = callerOf('leaving.example');
  const created = await write('leaves', 'leaving.example');
  expect((await exportAll(caller)).flat()).toHaveLength(1);
  await commit(store, request('leaves', { operation: 'delete', ifMatch: '*', caller }), 5_000);
  const { changes } = await read(caller, created);
  expect(changes).toMatchObject([{ operation: 'delete', plan: 'leaves', body: undefined }]);
  expect(await exportAll(caller)).toEqual([]);
  // Memory that is no longer confirmed cannot tell that nothing has changed.
  const stale = new Feed(store, megabyte);
  stale.restart({ run: [], plans: [], position: created, sentMs: Number.NEGATIVE_INFINITY });
  expect(await stale.read(caller, created, { changes: 1, bytes: megabyte })).toMatchObject({ changes });
});

test('detects an invalid position for every caller', async () => {
  const max = { changes: 1, bytes: 1 };
  const [first = 0] = revisions;
  for (const caller of [everyone, own, quiet, nobody]) {
    expect(await feed.read(caller, Number.MAX_SAFE_INTEGER, max)).toEqual({ kind: 'future' });
    expect(await feed.read(caller, first + 1, max)).toEqual({ kind: 'lost', oldest: 0 });
  }
  await store.redis.xtrim('{planbase}:changes', 'MINID', `${revisions[1]}-0`);
  for (const caller of [everyone, own, quiet, nobody]) {
    expect(await feed.read(caller, 0, max)).toEqual({ kind: 'lost', oldest: first });
    expect(await feed.read(caller, first, max)).toMatchObject({ kind: 'changes' });
  }
});

test('wakes a subscription only for changes that are visible to its caller', async () => {
  const live = new Feed(store, megabyte);
  live.restart({ run: [], plans: [], position: 0, sentMs: performance.now() });
  const subscriptions = [everyone, own, quiet, nobody].map((caller) => live.subscribe(caller));
  const never = new AbortController().signal;
  for (const subscription of subscriptions) await subscription.changed(0, never);
  const woken = async () => {
    const names: string[] = [];
    const waiting = subscriptions.map((subscription, i) =>
      subscription.changed(50, never).then(() => names.push(`${i}:${subscription.newest}`)),
    );
    await Bun.sleep(10);
    const early = [...names];
    await Promise.all(waiting);
    return early;
  };
  live.apply({ ...entry(10, 0, 'p', 'x'), org: 'others.example' });
  expect(await woken()).toEqual(['0:10']);
  live.apply({ ...entry(20, 10, 'p', 'x'), org: 'own.example' });
  expect(await woken()).toEqual(['0:20', '1:20']);
  subscriptions[1]?.close();
  live.apply({ ...entry(30, 20, 'p', 'x'), org: 'own.example' });
  expect(await woken()).toEqual(['0:30']);
  live.reset();
  expect((await woken()).map((name) => name[0])).toEqual(['0', '2', '3']);
});
