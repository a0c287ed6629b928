import { afterAll, beforeEach, expect, spyOn, test } from 'bun:test';
import { commit } from '../../src/store/commit.ts';
import { sendUntilAnswered } from '../../src/store/commit-attempts.ts';
import { storeBusy } from '../../src/store/errors.ts';
import { transact } from '../../src/store/transaction.ts';
import { countCalls } from '../support/redis-stats.ts';
import { everyone, request, startStore } from './own-store.ts';

const { store, create } = await startStore();
const large = 'x'.repeat(70_000);
const busy = { code: 'unavailable', message: expect.stringContaining('busy') };

const senders = {
  'small commit': (plan, ms) => commit(store, request(plan, { operation: 'create' }), ms),
  'large commit': (plan, ms) => commit(store, request(plan, { operation: 'create', body: large }), ms),
  transaction(plan, ms) {
    const writes = [{ operation: 'create', plan, document: { org: 'o', objects: [plan], body: '{}' } }];
    const author = { caller: everyone, actor: '', trace: '', statedByClient: { changeSet: 'set' } };
    return transact(store, { ...author, writes, optionalPlans: [], isDryRun: false }, ms);
  },
};

const minuteMs = 60_000;
const realNow = performance.now.bind(performance);
let skippedMs = 0;
const clock = spyOn(performance, 'now').mockImplementation(() => realNow() + skippedMs);
afterAll(() => clock.mockRestore());

/** Makes the calls that are in flight seem to take two minutes longer. */
function stall(): void {
  skippedMs += 2 * minuteMs;
}

/** Small commits leave at the end of this turn of the event loop. Their answer cannot arrive before the next one. */
const untilSent = () => new Promise(setImmediate);

beforeEach(() => create('a call without a stall'));

test.each(Object.entries(senders))('a waiting %s whose deadline has passed is not sent', async (_, send) => {
  await store.redis.config('RESETSTAT');
  const first = send('first', minuteMs);
  await untilSent();
  const late = send('late', -1).catch((error) => error);
  await first;
  expect(await late).toMatchObject(busy);
  expect(await countCalls(store.redis, 'fcall')).toBe(1);
  expect(await send('next', minuteMs)).toMatchObject({ outcome: 'committed' });
});

test('a commit is not sent if it has less time left than recent calls took', async () => {
  const send = senders['large commit'];
  const first = send('first', minuteMs);
  stall();
  await first;
  const outcomes = Promise.allSettled([
    send('second', minuteMs),
    send('late', minuteMs),
    send('patient', 5 * minuteMs),
  ]);
  stall();
  expect(await outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: busy }, { status: 'fulfilled' }]);
});

test('one stall that delays several calls does not refuse the commits behind them', async () => {
  const send = senders['small commit'];
  const inTwoCalls = Array.from({ length: 17 }, (_, number) => send(`p${number}`, minuteMs));
  await untilSent();
  stall();
  const [behind] = await Promise.all([send('behind', minuteMs), ...inTwoCalls]);
  expect(behind).toMatchObject({ outcome: 'committed' });
});

test('the outcome stays unknown if a commit is too late after an attempt without an answer', async () => {
  const errors = [new Error('Connection is closed.'), storeBusy()];
  const attempts = {
    endsMs: Date.now() + 60_000,
    advice: 'Retry.',
    send: () => Promise.reject(errors.shift()),
  };
  await expect(sendUntilAnswered(store, attempts)).rejects.toMatchObject({ code: 'outcome-unknown' });
  expect(errors).toEqual([]);
});

test('the outcome stays unknown if the attempt after one without an answer does not reach Redis', async () => {
  const errors = [
    new Error('Connection is closed.'),
    new Error("Stream isn't writeable and enableOfflineQueue options is false"),
    storeBusy(),
  ];
  const attempts = {
    endsMs: Date.now() + 60_000,
    advice: 'Retry.',
    send: () => Promise.reject(errors.shift()),
  };
  await expect(sendUntilAnswered(store, attempts)).rejects.toMatchObject({ code: 'outcome-unknown' });
  expect(errors).toEqual([]);
});
