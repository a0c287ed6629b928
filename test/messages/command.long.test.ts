import { beforeEach, expect, test } from 'bun:test';
import { storeDeadLetter } from '../../src/store/dead-letters.ts';
import { runCommand } from '../support/command.ts';
import { startRedis } from '../support/redis.ts';

const redis = await startRedis();
const bounds = { deadLetters: 100, deadLetterBytes: 1_000_000 };
const readId = (number: number) => String(number).padStart(32, '0');
const put = (number: number, queue: string, ids: object) =>
  storeDeadLetter(
    redis.store,
    {
      id: readId(number),
      queue,
      reason: `no good ${number}`,
      attempts: 4,
      firstMs: 0,
      lastMs: 1_000,
      storedMs: 2_000,
      ...ids,
    },
    { headers: {}, encoding: 'utf-8', content: '{"revision":"0"}' },
    bounds,
  );
beforeEach(async () => {
  await redis.store.redis.flushall();
  await put(1, 'search', { plan: 'p1' });
  await put(2, 'history', { plan: 'p2', revision: '7' });
});

/** Runs the command as an operator. */
const run = (...args: string[]) => runCommand(['dead-letters', ...args], { REDIS_URL: redis.url });

test('lists and shows dead letters', async () => {
  expect(await run('list')).toMatchObject({
    code: 0,
    lines: [
      `${readId(1)}  1970-01-01T00:00:01.000Z  search  4×  p1  -  no good 1`,
      `${readId(2)}  1970-01-01T00:00:01.000Z  history  4×  p2  -  no good 2`,
    ],
    errors: expect.stringMatching(/^id +last attempt +queue +attempts +plan +organization +reason\n$/),
  });
  const some = await run('list', '--queue', 'history', '--json');
  expect(some.lines.map((line) => JSON.parse(line))).toMatchObject([{ id: readId(2), redriving: false }]);
  const shown = await run('show', readId(1));
  expect(JSON.parse(shown.lines.join('\n'))).toMatchObject({
    plan: 'p1',
    message: { content: '{"revision":"0"}' },
  });
  await redis.store.redis.flushall();
  expect(await run('list')).toEqual({ code: 0, lines: [], errors: 'There are no dead letters.\n' });
});

test('redrives and drops dead letters', async () => {
  await put(3, 'search', {});
  const unreadable = await run('redrive', readId(3));
  expect([unreadable.code, unreadable.errors]).toEqual([1, expect.stringContaining('can only be dropped')]);
  expect((await run('redrive', readId(2))).code).toBe(0);
  expect((await run('redrive', '--all')).lines).toEqual(['Dead letters that will be sent again: 1']);
  expect((await run('list')).lines).toHaveLength(1);
  expect((await run('drop', readId(3))).code).toBe(0);
  const again = await run('drop', readId(3));
  expect([again.code, again.errors]).toEqual([1, expect.stringContaining('no dead letter')]);
});

test('reports invalid options with the usage, and an unreachable Redis', async () => {
  const invalid = [[], ['show'], ['drop', '--all'], ['list', '--queue', 'other'], ['--no']];
  for (const { code, errors } of await Promise.all(invalid.map((args) => run(...args)))) {
    expect([code, errors]).toEqual([2, expect.stringContaining('dead-letters list')]);
  }
  const { code, errors } = await runCommand(['dead-letters', 'list'], { REDIS_URL: 'redis://127.0.0.1:1' });
  expect([code, errors]).toEqual([3, expect.stringContaining('is unreachable')]);
});
