import { expect, test } from 'bun:test';
import { setImmediate } from 'node:timers/promises';
import { LoadQueue } from './load-queue.ts';

/** Each load runs until the test finishes it. */
function makeQueue() {
  const queue = new LoadQueue();
  const started = [];
  const ask = (key, isAnonymous = false) => {
    const connection = new AbortController();
    const work = ({ signal }) => new Promise((finish) => started.push({ key, signal, finish }));
    const request = { outcome: undefined, hangUp: () => connection.abort() };
    queue.run(key, work, { signal: connection.signal, isAnonymous }).then(
      (result) => Object.assign(request, { outcome: result }),
      () => Object.assign(request, { outcome: 'gone' }),
    );
    return request;
  };
  const finishAll = async () => {
    for (const { key, finish } of started) {
      finish(key);
      await setImmediate();
    }
    return started.map(({ key }) => key);
  };
  return { ask, started, finishAll };
}

test('a load that any signed-in caller waits for goes first', async () => {
  const { ask, finishAll } = makeQueue();
  for (const key of ['running', 'anonymous', 'shared']) ask(key, true);
  ask('signed in');
  ask('shared');
  expect(await finishAll()).toEqual(['running', 'shared', 'signed in', 'anonymous']);
});

test('a queued load that nobody waits for never starts', async () => {
  const { ask, finishAll } = makeQueue();
  ask('running');
  const abandoned = ask('abandoned');
  abandoned.hangUp();
  await setImmediate();
  expect(abandoned.outcome).toBe('gone');
  expect(await finishAll()).toEqual(['running']);
});

test('a running load is aborted by the last request to leave, which stays until it has stopped', async () => {
  const { ask, started, finishAll } = makeQueue();
  const [first, last] = [ask('county'), ask('county')];
  first.hangUp();
  await setImmediate();
  expect([first.outcome, started[0].signal.aborted]).toEqual(['gone', false]);
  last.hangUp();
  await setImmediate();
  expect([last.outcome, started[0].signal.aborted]).toEqual([undefined, true]);

  const later = ask('county');
  expect(await finishAll()).toEqual(['county', 'county']);
  expect([last.outcome, later.outcome]).toEqual(['gone', 'county']);
});
