import { expect, test } from 'bun:test';
import {
  type DeadLetterSummary,
  dropDeadLetter,
  listDeadLetters,
  readDeadLetter,
  redriveDeadLetter,
  redriveDeadLetters,
  type StoredMessage,
  storeDeadLetter,
} from '../../src/store/dead-letters.ts';
import { readGap } from '../../src/store/history-gap.ts';
import { lossesIn, readPipeline } from '../../src/store/indexing/pipeline.ts';
import { failPlan } from '../../src/store/indexing/projection.ts';
import { maintenance, runInProcess, saying } from '../support/command-in-process.ts';
import { freePort } from '../support/ports.ts';
import { claim, pendingRevisions, rejectRevision } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { redis, store, create, read, state } = await startStore();

const wide = { deadLetters: 100, deadLetterBytes: 1_000_000 };
const message: StoredMessage = { headers: {}, encoding: 'utf-8', content: '{}' };
const readId = (number: number) => String(number).padStart(32, '0');
const letter = (number: number, more: Partial<DeadLetterSummary> = {}): DeadLetterSummary => ({
  id: readId(number),
  queue: 'search',
  reason: 'no good',
  attempts: 4,
  firstMs: 1_000,
  lastMs: 2_000,
  storedMs: 3_000,
  ...more,
});
const put = (number: number, more: Partial<DeadLetterSummary> = {}, bounds = wide) =>
  storeDeadLetter(store, letter(number, more), message, bounds);
const ids = async (queue?: string, after = '0') =>
  (await listDeadLetters(store, queue, after, 100)).map(({ id }) => id);

test('stores a dead letter once, unchanged', async () => {
  expect(await put(1, { plan: 'p', revision: '7' })).toBe('stored');
  expect(await put(1)).toBe('kept');
  expect(await ids()).toEqual([readId(1)]);
  expect(await readDeadLetter(store, readId(1))).toEqual({
    ...letter(1, { plan: 'p', revision: '7' }),
    number: expect.stringMatching(/^[0-9]{16}$/),
    redriving: false,
    message,
  });
  expect(await readDeadLetter(store, readId(2))).toBeUndefined();
});

test('lists dead letters in order, from any position and optionally of one queue', async () => {
  for (const number of [3, 1, 2]) await put(number, { queue: number === 1 ? 'history' : 'search' });
  expect(await ids()).toEqual([readId(3), readId(1), readId(2)]);
  expect(await ids('search')).toEqual([readId(3), readId(2)]);
  expect(await ids('history')).toEqual([readId(1)]);
  const [first] = await listDeadLetters(store, undefined, '0', 1);
  expect(await ids(undefined, first?.number)).toEqual([readId(1), readId(2)]);
});

test('limits the number and the size of dead letters', async () => {
  expect(await put(1, {}, { ...wide, deadLetters: 1 })).toBe('stored');
  expect(await put(2, {}, { ...wide, deadLetters: 1 })).toBe('full');
  const { deadLetters } = await readPipeline(store);
  expect(deadLetters).toEqual({ stored: 1, redriving: 0, bytes: expect.any(Number) });
  const tight = { ...wide, deadLetterBytes: deadLetters.bytes };
  expect(await put(2, {}, tight)).toBe('full');
  expect(await dropDeadLetter(store, readId(1))).toBe(true);
  expect(await dropDeadLetter(store, readId(1))).toBe(false);
  expect(await put(2, {}, tight)).toBe('stored');
  await dropDeadLetter(store, readId(2));
  expect((await readPipeline(store)).deadLetters).toEqual({ stored: 0, redriving: 0, bytes: 0 });
  expect(await store.redis.keys('{planbase}:dead-letter*')).toEqual([]);
});

test('a redriven dead letter is removed, and its plan written again', async () => {
  await create('p');
  const present = await read('p');
  await failPlan(store, present, 'no good', wide);
  await put(1, { plan: 'p' });
  await put(2);
  expect(await redriveDeadLetter(store, readId(1))).toMatchObject({ id: readId(1) });
  expect(await redriveDeadLetter(store, readId(1))).toBeUndefined();
  expect(await store.redis.zscore('{planbase}:pending', 'p')).toBe(present.revision);
  expect((await claim(store, 10, 60_000)).plans).toEqual(['p']);
  // A message without a plan cannot be redriven.
  expect(await redriveDeadLetter(store, readId(2))).toBe('unreadable');
  expect(await ids()).toEqual([readId(2)]);
});

test('redrives all readable dead letters, or those of one queue', async () => {
  const revision = await create('p');
  await put(1, { plan: 'p' });
  await put(2, { plan: 'p', queue: 'history', revision });
  await put(3, { plan: 'nobody' });
  await put(4);
  expect(await redriveDeadLetters(store, 'history')).toBe(1);
  expect(await redriveDeadLetters(store, undefined)).toBe(2);
  expect(await redriveDeadLetters(store, undefined)).toBe(0);
  expect((await claim(store, 10, 60_000)).plans).toEqual(['nobody', 'p']);
});

test('redriving a dead letter makes a revision pending that the history rejected', async () => {
  const revision = await create('p');
  expect(await rejectRevision(store, revision)).toBe(true);
  const [letter] = await listDeadLetters(store, 'history', '0', 10);
  expect(letter).toMatchObject({ plan: 'p', revision, reason: 'no good', attempts: 1, redriving: false });
  const { id = '' } = letter ?? {};
  expect(await pendingRevisions(store)).toEqual([]);
  expect(await redriveDeadLetter(store, id)).toMatchObject({ id });
  expect(await pendingRevisions(store)).toEqual([revision]);
  expect(await store.redis.hlen('{planbase}:reasons:history')).toBe(0);
  expect(await readDeadLetter(store, id)).toBeUndefined();
  expect(await rejectRevision(store, revision)).toBe(true);
  expect(await readDeadLetter(store, id)).toMatchObject({ id, redriving: false });
});

test('dropping a dead letter abandons its revision', async () => {
  const [first, second] = [await create('p'), await create('q')];
  for (const revision of [first, second]) await rejectRevision(store, revision);
  const [id = ''] = await ids('history');
  await dropDeadLetter(store, id);
  expect(await store.redis.zrange('{planbase}:failed:history', '0', '-1')).toEqual([second]);
  expect(await pendingRevisions(store)).toEqual([]);
  // Readers of the history are warned that it lacks the abandoned revision.
  expect(await readGap(store)).toBeNumber();
});

test('a failed plan is pending again after a loss of its queue', async () => {
  await create('p');
  const present = await read('p');
  await failPlan(store, present, 'no good', wide);
  const losses = lossesIn(store);
  await losses.note('search');
  expect(await state('p')).toBe('failed');
  await losses.note('search.dead');
  expect(await state('p')).toBe('pending');
  expect(Object.keys(await losses.read()).toSorted()).toEqual(['search', 'search.dead']);
});

test('the command redrives and drops only the letters that it is given, and says which it could not', async () => {
  const settings = { REDIS_URL: redis.url, ELASTICSEARCH_URLS: `http://127.0.0.1:${freePort()}` };
  const run = (...args: string[]) => runInProcess(maintenance, ['dead-letters', ...args], settings);
  await put(1, { plan: 'first' });
  await put(2);
  await put(3, { plan: 'third' });
  await put(4, { plan: 'fourth', queue: 'history', revision: '7' });
  await put(5, { plan: 'fifth' });
  expect((await run('drop', '--all')).code).toBe(2);
  expect((await run('drop', readId(1), readId(2))).code).toBe(2);
  expect((await run('show', readId(1))).code).toBe(0);
  expect(await run('redrive', readId(2))).toEqual(saying(1, 'can only be dropped'));
  expect(await ids()).toHaveLength(5);

  expect((await run('drop', readId(3))).code).toBe(0);
  expect(await run('drop', readId(3))).toEqual(saying(1, 'no dead letter'));
  expect((await run('redrive', readId(5))).code).toBe(0);
  expect(await run('redrive', '--all', '--queue', 'search')).toEqual(saying(0, 'sent again: 1'));
  expect(await ids()).toEqual([readId(2), readId(4)]);
  expect((await claim(store, 10, 60_000)).plans.toSorted()).toEqual(['fifth', 'first']);
});

test('redrives all pages of dead letters, even after a page of unreadable ones', async () => {
  const bounds = { ...wide, deadLetters: 1_000 };
  const numbers = Array.from({ length: 401 }, (_, number) => number);
  await Promise.all(numbers.slice(0, 200).map((number) => put(number, {}, bounds)));
  await Promise.all(numbers.slice(200).map((number) => put(number, { plan: `p${number}` }, bounds)));
  expect(await redriveDeadLetters(store, undefined)).toBe(201);
});
