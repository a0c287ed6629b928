/** Each test moves stored times a day ahead, which is what Redis keeps of a clock that has since been corrected. */
import { expect, test } from 'bun:test';
import { ensureGroup, group, readNew, takeLease, takeOver } from '../../src/store/indexing/changes.ts';
import { claimPlans } from '../../src/store/indexing/claims.ts';
import { sinceDriftMs, writeDrift } from '../../src/store/indexing/drift.ts';
import { claimRevisions } from '../../src/store/indexing/history.ts';
import { notePause, readPauses } from '../../src/store/indexing/pauses.ts';
import { SearchTurns } from '../../src/store/search-turns.ts';
import { until } from '../support/until.ts';
import { startStore } from './own-store.ts';

const { store, create } = await startStore(['--enable-debug-command', 'local']);
const { redis, names } = store;
const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const waitMs = 20_000;
const tomorrowUs = (Date.now() + dayMs) * 1_000;

const moveAhead = (key: string, member: string) => redis.zadd(names.key(key), tomorrowUs, member);

async function claim(overdueMs: number): Promise<readonly string[]> {
  return (await claimPlans(store, { limit: 10, claimMs: 60_000, maxClaimMs: hourMs, overdueMs })).plans;
}

test("the history serves an organization whose turn is in the future, and spares another consumer's claim", async () => {
  const bounds = { revisions: 10, bytes: 1_000, claimMs: hourMs };
  await create('claimed', { org: 'a' });
  await claimRevisions(store, bounds);
  await create('waiting', { org: 'b' });
  await moveAhead('turns:history', 'b');
  expect((await claimRevisions(store, bounds)).found).toMatchObject([{ plan: 'waiting' }]);
});

test.each(['claims', 'backfill'])(
  'after the clock is set back, a future-dated claim in %s expires, but a merely long one does not',
  async (key) => {
    await create('slow');
    await claimPlans(store, { limit: 1, claimMs: hourMs, overdueMs: -1_000 });
    await create('abandoned');
    await moveAhead(key, 'abandoned');
    expect(await claim(hourMs)).toEqual(['abandoned']);
    expect(await claim(hourMs)).toEqual([]);
  },
);

test('plans whose revisions are dated in the future are overdue like old ones, except during a backlog', async () => {
  await create('old');
  await redis.zadd(names.key('pending'), (Date.now() - dayMs) * 1_000, 'old');
  await create('recent');
  await redis.hset(names.state, 'number', tomorrowUs);
  await create('ahead');
  await create('later');
  expect(await claim(1e12)).toEqual([]);
  expect(await claim(hourMs)).toEqual(['old', 'ahead', 'later']);
});

test('after the clock is set back, a lease gets its own duration back, whatever a rival asks for', async () => {
  await takeLease(store, 'task', 'dead', hourMs);
  await redis.pexpire(names.key('lease:task'), dayMs);
  expect(await takeLease(store, 'task', 'rival', 1)).toBe(false);
  expect(await redis.pttl(names.key('lease:task'))).toBeWithin(hourMs / 2, hourMs + 1);
});

test('a lease that states no duration stays with its holder until it expires', async () => {
  await redis.set(names.key('lease:task'), 'dead', 'PX', hourMs);
  expect(await takeLease(store, 'task', 'rival', 1)).toBe(false);
  expect(await redis.pttl(names.key('lease:task'))).toBeWithin(hourMs / 2, hourMs + 1);
});

test('a costly search gets its turn although a dead process has turns dated in the future', async () => {
  await moveAhead('lease:searches', '90 dead');
  await redis.zadd(names.key('lease:searches:line'), 1, 'dead');
  await moveAhead('lease:searches:asked', 'dead');
  const turns = new SearchTurns(store, 90, { leaseMs: 300, patienceMs: 100, maxWaitMs: waitMs });
  const release = await turns.take('alive', 90, new AbortController().signal);
  release();
  expect(await redis.zscore(names.key('lease:searches'), '90 dead')).toBeNull();
});

test('no later search overtakes one whose place in line is dated in the future', async () => {
  await moveAhead('lease:searches:line', 'first');
  await moveAhead('lease:searches:asked', 'first');
  const turns = new SearchTurns(store, 90, { leaseMs: hourMs, patienceMs: hourMs, maxWaitMs: 100 });
  await expect(turns.take('second', 1, new AbortController().signal)).rejects.toThrow(
    'waiting for their turn',
  );
});

test("a dead relay's change is taken over although its delivery is dated in the future", async () => {
  await create('p');
  await ensureGroup(store);
  await readNew(store, redis, 'dead', 10, 10);
  await moveDeliveryAhead();
  expect(await takeOver(store, 'alive', 10, hourMs)).toEqual([]);
  await until('it is taken over', waitMs, async () => (await takeOver(store, 'alive', 10, 1)).length === 1);
});

/** XCLAIM refuses a time in the future, so this replaces a recognizable time in a dump of the stream. */
async function moveDeliveryAhead(): Promise<void> {
  const markerMs = 1_234_567_890_123;
  const id = `${await redis.hget(names.state, 'head')}-0`;
  await redis.xclaim(names.changes, group, 'dead', 0, id, 'TIME', markerMs);
  const dump = await redis.dumpBuffer(names.changes);
  const marker = Buffer.alloc(8);
  marker.writeBigInt64LE(BigInt(markerMs));
  dump.writeBigInt64LE(BigInt(Date.now() + dayMs), dump.indexOf(marker));
  await redis.call('DEBUG', 'SET-SKIP-CHECKSUM-VALIDATION', 1);
  await redis.restore(names.changes, 0, dump, 'REPLACE');
}

test('a check of the index and a pause that are dated in the future count as old', async () => {
  const ahead = { ...store, clockOffsetMs: dayMs, clockMeasuredMs: performance.now() };
  await writeDrift(ahead, { documents: 0, plans: 0, behind: 0, repairs: 0 });
  await notePause(ahead, { process: 'dead', part: 'relay', reason: 'away', sinceMs: Date.now() });
  expect(await sinceDriftMs(store)).toBeGreaterThan(hourMs);
  expect(await readPauses(store)).toEqual([]);
});
