import { expect, test } from 'bun:test';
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

/** Makes the next call on the store's connection take at least this long. */
const delayNextCall = (seconds = 0.5) => void store.redis.blpop('{planbase}:nothing', seconds);

test.each(Object.entries(senders))('a %s whose deadline passes in the queue is not sent', async (_, send) => {
  await create('loads the functions');
  await store.redis.config('RESETSTAT');
  delayNextCall();
  const first = send('first', 60_000);
  await new Promise(setImmediate);
  await new Promise(setImmediate);
  const late = send('late', 1).catch((error) => error);
  await first;
  expect(await late).toMatchObject(busy);
  expect(await countCalls(store.redis, 'fcall')).toBe(1);
  expect(await send('next', 60_000)).toMatchObject({ outcome: 'committed' });
});

test('a commit is not sent if it has less time left than recent calls took', async () => {
  const send = senders['large commit'];
  delayNextCall();
  await send('first', 60_000);
  delayNextCall();
  const outcomes = await Promise.allSettled([
    send('second', 60_000),
    send('late', 900),
    send('patient', 60_000),
  ]);
  expect(outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: busy }, { status: 'fulfilled' }]);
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

test('one stall that delays several calls does not refuse the commits behind them', async () => {
  const send = senders['small commit'];
  await send('before the stall', 60_000);
  delayNextCall(3);
  const inTwoCalls = Array.from({ length: 17 }, (_, number) => send(`p${number}`, 60_000));
  await new Promise(setImmediate);
  await new Promise(setImmediate);
  const [behind] = await Promise.all([send('behind', 5_900), ...inTwoCalls]);
  expect(behind).toMatchObject({ outcome: 'committed' });
});
