import { expect, test } from 'bun:test';
import { runBlocking, Turns } from './turns.ts';

test('runs a limited number of tasks of each owner at a time, in order', async () => {
  const turns = new Turns(2);
  const started: string[] = [];
  const tasks = new Map<string, PromiseWithResolvers<string>>();
  const run = (owner: string, name: string) => {
    const task = Promise.withResolvers<string>();
    tasks.set(name, task);
    return turns.run(owner, () => {
      started.push(name);
      return task.promise;
    });
  };
  const results = ['a1', 'a2', 'a3', 'a4', 'b1'].map((name) => run(name[0] ?? '', name));
  expect(started).toEqual(['a1', 'a2', 'b1']);
  tasks.get('a2')?.reject(new Error('failed'));
  await expect(results[1]).rejects.toThrow('failed');
  expect(started).toEqual(['a1', 'a2', 'b1', 'a3']);
  for (const name of ['a1', 'a3', 'a4', 'b1']) tasks.get(name)?.resolve(name);
  expect(await Promise.all(results.toSpliced(1, 1))).toEqual(['a1', 'a3', 'a4', 'b1']);
  expect(started).toEqual(['a1', 'a2', 'b1', 'a3', 'a4']);
});

test("a request that arrives during one owner's burst of blocking work does not wait for the whole burst", async () => {
  const order = [];
  const run = (owner) => runBlocking(owner, new AbortController().signal, () => order.push(owner));
  const burst = Array.from({ length: 16 }, () => run('busy'));
  await new Promise((resolve) => setImmediate(resolve));
  await Promise.all([run('other'), ...burst]);
  expect(order).toHaveLength(17);
  expect(order.indexOf('other')).toBeLessThanOrEqual(2);
});

test('blocking work is skipped if its client disconnects while it waits', async () => {
  const [staying, leaving] = [new AbortController(), new AbortController()];
  const done = [];
  const [, skipped] = await Promise.allSettled([
    runBlocking('busy', staying.signal, () => leaving.abort()),
    runBlocking('busy', leaving.signal, () => done.push('second')),
    runBlocking('busy', staying.signal, () => done.push('third')),
  ]);
  expect(done).toEqual(['third']);
  expect(skipped.reason.detail).toBe('The client has disconnected.');
});
