import { expect, test } from 'bun:test';
import { readAhead } from './read-ahead.ts';

test.each([
  ['the end of the body', { lines: 9, bytes: 999 }, 5],
  ['its bound of lines', { lines: 2, bytes: 999 }, 2],
  ['its bound of bytes', { lines: 9, bytes: 25 }, 3],
])('reading ahead stops at %s, and loses no line', async (_, bounds, expected) => {
  const all = [1, 2, 3, 4, 5].map((number) => ({ number, bytes: new Uint8Array(9), end: number * 10 }));
  let readCount = 0;
  async function* body() {
    for (const line of all) {
      readCount++;
      yield line;
    }
  }
  const lines = await readAhead(body(), bounds);
  expect(readCount).toBe(expected);
  expect(await Array.fromAsync(lines)).toEqual(all);
});
