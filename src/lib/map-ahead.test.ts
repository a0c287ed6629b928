import { expect, test } from 'bun:test';
import { mapAhead } from './map-ahead.ts';

async function* count(last, then = Promise.resolve()) {
  for (let number = 1; number <= last; number++) yield number;
  await then;
}

test('converts several items at a time, and keeps their order', async () => {
  const third = Promise.withResolvers();
  const convert = async (number) => {
    if (number === 3) third.resolve();
    if (number === 1) await third.promise;
    return number * 10;
  };
  expect(await Array.fromAsync(mapAhead(count(5), 3, convert))).toEqual([10, 20, 30, 40, 50]);
});

test('yields a result although the source has no next item yet', async () => {
  const results = mapAhead(count(1, new Promise(() => {})), 3, async (number) => number);
  expect(await results.next()).toEqual({ done: false, value: 1 });
});

test('throws an error after the results before it', async () => {
  const results = mapAhead(count(3), 3, async (number) =>
    number > 1 ? Promise.reject(new Error(`${number}`)) : number,
  );
  expect((await results.next()).value).toBe(1);
  await expect(results.next()).rejects.toThrow('2');
});
