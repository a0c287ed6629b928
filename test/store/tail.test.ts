import { expect, test } from 'bun:test';
import { Cache } from '../../src/store/cache/cache.ts';
import { type Follower, freshMs } from '../../src/store/cache/follower.ts';
import type { Recent } from '../../src/store/cache/recent.ts';
import { Tail } from '../../src/store/cache/tail.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openBlocking, openStore, type Store, untilReady } from '../../src/store/connection.ts';
import { Feed } from '../../src/store/feed/feed.ts';
import type { StreamEntry } from '../../src/store/feed/stream.ts';
import { names } from '../support/names.ts';
import { readStream } from '../support/store.ts';
import { appendEntry, brokenFields } from '../support/unreadable.ts';
import { until } from '../support/until.ts';
import { everyone, type Given, readRevision, request, startStore } from './own-store.ts';

const { redis, store, transact, create, replace } = await startStore();
const { logger } = store;

/** Records everything that a follower receives since the last restart. */
class Recorder implements Follower {
  entries: StreamEntry[] = [];
  restarts = 0;
  confirmed = 0;

  reset(): void {
    this.entries = [];
  }

  restart({ run }: Recent): void {
    this.restarts += 1;
    this.entries = [...run];
  }

  apply(entry: StreamEntry): void {
    this.entries.push(entry);
  }

  confirm(): void {
    this.confirmed += 1;
  }
}

/** Follows the stream like an API process, and writes. `skipped` counts the unreadable entries, by reader. */
class Process implements AsyncDisposable {
  readonly store: Store = openStore(redis.url, logger);
  readonly cache = new Cache(1_000_000);
  readonly recorder = new Recorder();
  readonly feed = new Feed(this.store, 1_000_000);
  readonly skipped: string[] = [];
  readonly #blocking = openBlocking(redis.url, logger);
  readonly #stop = new AbortController();
  readonly #following: Promise<void>;

  constructor() {
    this.store.cache = this.cache;
    this.store.unreadable.meter = { skipped: (reader) => void this.skipped.push(reader) };
    const followers = [this.cache, this.recorder, this.feed];
    const limits = { runBytes: 1_000_000, plansBytes: 1_000_000 };
    const { unreadable } = this.store;
    const tail = new Tail({ names, blocking: this.#blocking, followers, logger, unreadable, ...limits });
    this.#following = tail.follow(this.#stop.signal);
  }

  async following(): Promise<this> {
    await untilReady(this.store.redis, 60_000);
    await until('the tail starts', 20_000, async () => this.recorder.restarts > 0);
    return this;
  }

  async stopTail(): Promise<void> {
    this.#stop.abort();
    this.#blocking.disconnect();
    await this.#following;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stopTail();
    closeStore(this.store);
  }
}

/** Replaces, creates, patches or deletes one of 40 plans. */
function write(store: Store, number: number): ReturnType<typeof commit> {
  const body = JSON.stringify({ number });
  const writes: readonly Given[] = [
    { operation: 'replace', upsert: true, body },
    { operation: 'create', body },
    { operation: 'patch', ifMatch: '*', body },
    { operation: 'delete', ifMatch: '*' },
  ];
  const given = { ...writes[number % 7 === 0 ? 3 : number % 3], actor: `${number}`, trace: `${number}` };
  return commit(store, request(`p${number % 40}`, given), 5_000);
}

test('delivers the commits of all processes once and in order', async () => {
  await using one = await new Process().following();
  await using two = await new Process().following();
  for (let round = 0; round < 20; round += 1) {
    // Alternate between writes of one process, of the other and of both, so that answers overtake the tails.
    const writers = [one, two].filter((_, n) => round % 3 === 2 || round % 3 === n);
    const numbers = Array.from({ length: 60 }, (_, n) => round * 60 + n);
    await Promise.all(numbers.flatMap((n) => writers.map(({ store }) => write(store, n))));
  }
  const expected = await readStream(store);
  expect(expected.length).toBeGreaterThan(500);
  for (const { recorder } of [one, two]) {
    await until('all entries have arrived', 20_000, async () => recorder.entries.length >= expected.length);
    expect(recorder.entries).toEqual(expected);
    expect(recorder.restarts).toBe(1);
  }
});

test.each([1, 2])(
  'the tail of the change stream confirms entries while %d processes write constantly',
  async (count) => {
    const processes = await Promise.all(Array.from({ length: count }, () => new Process().following()));
    const before = processes.map(({ recorder }) => recorder.confirmed);
    let isWriting = true;
    const keepWriting = async (store: Store) => {
      for (let number = 0; isWriting; number += 20) {
        await Promise.all(Array.from({ length: 20 }, (_, n) => write(store, number + n)));
      }
    };
    const writers = processes.map(({ store }) => keepWriting(store));
    try {
      await until('the positions are confirmed', 20_000, async () =>
        processes.every(({ recorder }, n) => recorder.confirmed > (before[n] ?? 0) + 20),
      );
    } finally {
      isWriting = false;
      await Promise.all(writers);
      for (const each of processes) await each[Symbol.asyncDispose]();
    }
  },
);

test('a loss of delivered entries restarts the followers', async () => {
  await using one = await new Process().following();
  for (let number = 1; number < 10; number += 1) await write(one.store, number);
  await store.redis.flushall();
  await until('the tail starts again', 20_000, async () => one.recorder.restarts === 2);
  await Promise.all(Array.from({ length: 30 }, (_, n) => write(one.store, n)));
  const expected = await readStream(store);
  await until('all entries have arrived', 20_000, async () => one.recorder.entries.length >= expected.length);
  expect(one.recorder.entries).toEqual(expected);
});

test('a cache drops a plan whose change was trimmed before the tail read it', async () => {
  await using own = await new Process().following();
  const [isHeld, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  own.recorder.prepare = () => {
    isHeld.resolve();
    return gate.promise;
  };
  await create('p', { body: '"old"' });
  await isHeld.promise;
  await replace('p', { body: '"new"' });
  const last = Number(await create('last'));
  await store.redis.xtrim(names.changes, 'MAXLEN', 1);
  gate.resolve();
  await until('the tail has caught up', 20_000, async () => own.cache.position === last);
  expect({ cached: own.cache.get('p'), restarts: own.recorder.restarts }).toEqual({
    cached: undefined,
    restarts: 2,
  });
});

test('running tails and new ones skip unreadable entries', async () => {
  await using one = await new Process().following();
  const create = async (plan: string, actor = 'me') =>
    Number(readRevision(await commit(one.store, request(plan, { operation: 'create', actor }), 5_000)));
  const changes = async ({ feed }: Process, since: number) => {
    const page = await feed.read(everyone, since, { changes: 100, bytes: 1_000_000 });
    return page.kind === 'changes' ? page.changes.map(({ plan }) => plan) : page.kind;
  };
  const before = await create('before');
  // The API no longer accepts a token with another subject than a string.
  const broken = [await create('odd', 7 as never)];
  for (const [, fields] of brokenFields) broken.push(await appendEntry(store, fields));
  const after = await create('after');
  await using two = await new Process().following();
  for (const each of [one, two]) {
    await until('the tail has caught up', 20_000, async () => each.cache.position === after);
    expect(each.cache.get('after')?.revision).toBe(after);
    for (const since of [before, ...broken]) expect(await changes(each, since)).toEqual(['after']);
    expect(each.skipped).toContain('tail');
  }
  // An unreadable entry may be a newer change of this plan.
  expect(two.cache.get('before')).toBeUndefined();
});

test('event streams need no Redis while memory lacks a write of the same process', async () => {
  await using one = await new Process().following();
  const create = async (plan: string) =>
    Number(readRevision(await commit(one.store, request(plan, { operation: 'create' }), 5_000)));
  const first = await create('first');
  const second = await create('second');
  await until('the tail has caught up', 20_000, async () => one.cache.position === second);
  one.cache.committed(one.cache.clears, 'third', second + 1);
  one.store.redis.disconnect();
  const page = await one.feed.read(everyone, first, { changes: 10, bytes: 1_000 }, true);
  expect(page).toMatchObject({ kind: 'changes', changes: [{ revision: second }] });
});

test('applies a transaction in one turn, although it spans pages of bodies and reads of the stream', async () => {
  await using own = await new Process().following();
  const { recorder } = own;
  const backlog = Promise.withResolvers<void>();
  const seen = new Set<number>();
  // Other requests run wherever the tail waits.
  recorder.prepare = () => {
    seen.add(recorder.entries.length % 50);
    return backlog.promise;
  };
  for (let round = 0; round < 12; round++) {
    const body = JSON.stringify('x'.repeat(round === 1 ? 30_000 : 1));
    await transact(Array.from({ length: 50 }, (_, at) => [`p${round}-${at}`, { body }]));
  }
  backlog.resolve();
  await until('the tail has everything', 20_000, async () => recorder.entries.length === 600);
  expect([...seen]).toEqual([0]);
});

test('a transaction evicts all of its plans from the cache of its process', async () => {
  const evicted = [];
  store.cache = { clears: 0, committed: (_, plan) => evicted.push(plan) };
  await transact([['a'], ['b']]).finally(() => {
    store.cache = undefined;
  });
  expect(evicted).toEqual(['a', 'b']);
});

test.each(['follows', 'has stopped'])(
  'the feed serves no trimmed change from memory if the tail %s',
  async (state) => {
    await using one = await new Process().following();
    const create = () =>
      commit(store, request(crypto.randomUUID(), { operation: 'create', body: '{}' }), 5_000);
    const [first, , last] = [await create(), await create(), await create()].map(({ revision }) =>
      Number(revision),
    );
    await until('the tail has all', 20_000, async () => one.cache.position === last);
    const read = () => one.feed.read({ org: undefined, all: true }, first, { changes: 9, bytes: 9_999 });
    expect((await read()).changes).toHaveLength(2);
    if (state === 'has stopped') await one.stopTail();
    await store.redis.xtrim(names.changes, 'MAXLEN', 1);
    await Bun.sleep(freshMs);
    expect((await read()).kind).toBe('lost');
  },
);
