import { expect, test } from 'bun:test';
import { SearchTurns } from '../../src/store/search-turns.ts';
import { startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';

const { signal } = new AbortController();

async function start() {
  const { store, stop } = await startRedis();
  /** Each stands for one API process. */
  const open = (times = {}) =>
    new SearchTurns(store, 90, { leaseMs: 600_000, patienceMs: 600_000, ...times });
  const untilInLine = (owner) =>
    until(
      `${owner} waits`,
      30_000,
      async () => (await store.redis.zscore(store.names.key('lease:searches:line'), owner)) !== null,
    );
  return { store, open, untilInLine, stop };
}

const expectToWait = (open, owner, bytes) =>
  expect(open({ maxWaitMs: 200 }).take(owner, bytes, signal)).rejects.toThrow('waiting for their turn');

test('the searches of all processes together stay within the budget', async () => {
  const { open } = await start();
  const release = await open().take('a', 50, signal);
  await open().take('b', 40, signal);
  await expectToWait(open, 'c', 1);
  release();
  await open().take('c', 50, signal);
});

test('an organization waits for one search of another, however many that has sent', async () => {
  const { open, untilInLine } = await start();
  const release = await open().take('busy', 80, signal);
  const order = [];
  const run = async (owner, bytes) => {
    const done = await open().take(owner, bytes, signal);
    order.push(owner);
    done();
  };
  const runs = [run('busy', 90), run('busy', 90), run('busy', 500)];
  await untilInLine('busy');
  runs.push(run('other', 10));
  await untilInLine('other');
  release();
  await Promise.all(runs);
  expect(order).toEqual(['busy', 'other', 'busy', 'busy']);
});

test("a dead process's turn for costly searches expires, as does its place in line", async () => {
  const { store, open, untilInLine } = await start();
  const release = await open().take('a', 90, signal);
  const leaving = new AbortController();
  const left = open().take('b', 90, leaving.signal);
  await untilInLine('b');
  leaving.abort();
  await expect(left).rejects.toThrow();
  release();
  const dying = { ...store };
  await new SearchTurns(dying, 90, { patienceMs: 100, leaseMs: 300 }).take('c', 90, signal);
  dying.redis = undefined;
  expect(await open().take('d', 90, signal)).toBeFunction();
});

test('a turn is renewed while its search runs', async () => {
  const { store, open } = await start();
  const release = await open({ leaseMs: 5_000 }).take('a', 90, signal);
  const key = store.names.key('lease:searches');
  const [turn] = await store.redis.zrange(key, 0, 0);
  const readEnd = async () => Number(await store.redis.zscore(key, turn));
  const first = await readEnd();
  await until('the turn ends later', 30_000, async () => (await readEnd()) > first);
  release();
});

test('without Redis, a process runs one search at a time, and no large one', async () => {
  const { open, stop } = await start();
  await stop();
  const turns = open({ maxWaitMs: 1_000 });
  const release = await turns.take('a', 30, signal);
  await expectToWait(() => turns, 'b', 1);
  release();
  await expect(turns.take('a', 31, signal)).rejects.toMatchObject({ code: 'unavailable' });
  await turns.take('b', 30, signal);
});
