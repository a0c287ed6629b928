import { describe, expect, test } from 'bun:test';
import { readLines } from './lines.ts';

const max = 8;
const utf8 = new TextEncoder();

/** Reads a body that arrives in these chunks. */
async function read(...chunks: readonly (string | Uint8Array)[]): Promise<[number, string | undefined][]> {
  const waiting = chunks.map((chunk) => (typeof chunk === 'string' ? utf8.encode(chunk) : chunk));
  const reader = {
    async read() {
      const value = waiting.shift();
      return { done: value === undefined, value };
    },
  };
  const found: [number, string | undefined][] = [];
  for await (const { number, bytes } of readLines(reader, max)) {
    found.push([number, bytes && new TextDecoder().decode(bytes)]);
  }
  return found;
}

describe('lines', () => {
  test('end with LF, CRLF or the end of the body', async () => {
    expect(await read('a\nb\r\nc')).toEqual([
      [1, 'a'],
      [2, 'b'],
      [3, 'c'],
    ]);
  });

  test('that are blank are skipped but counted', async () => {
    expect(await read('\n \t\n\r\na\n\n')).toEqual([[4, 'a']]);
    expect(await read('')).toEqual([]);
    expect(await read('\n', ' ')).toEqual([]);
  });

  test('do not depend on how the body is split into chunks', async () => {
    const body = utf8.encode('{"ä":1}\r\n\nx\n1234567890\nlast');
    const expected = await read(body);
    expect(expected).toEqual([
      [1, '{"ä":1}'],
      [3, 'x'],
      [4, undefined],
      [5, 'last'],
    ]);
    for (let at = 0; at <= body.length; at++) {
      expect(await read(body.slice(0, at), body.slice(at))).toEqual(expected);
    }
    expect(await read(...Array.from(body, (byte) => Uint8Array.of(byte)))).toEqual(expected);
  });

  test('may have the maximum length, not counting the line end', async () => {
    expect(await read('12345678\r\n123456789\n12345678')).toEqual([
      [1, '12345678'],
      [2, undefined],
      [3, '12345678'],
    ]);
    expect(await read('1234', '5678', '\r', '\n', '12345', '6789', '\nx')).toEqual([
      [1, '12345678'],
      [2, undefined],
      [3, 'x'],
    ]);
  });

  test('that are too long are dropped, and reading continues', async () => {
    const chunks = Array.from({ length: 10_000 }, () => 'y'.repeat(1_000));
    expect(await read(...chunks, '\nnext')).toEqual([
      [1, undefined],
      [2, 'next'],
    ]);
  });

  test('report how many bytes of the body have been read', async () => {
    const chunks = ['ab\r\nc', 'd\n\nef'].map((chunk) => utf8.encode(chunk));
    const reader = {
      async read() {
        const value = chunks.shift();
        return { done: value === undefined, value };
      },
    };
    const ends: number[] = [];
    for await (const { end } of readLines(reader, max)) ends.push(end);
    expect(ends).toEqual([4, 7, 10]);
  });

  test('stay unchanged when later lines arrive', async () => {
    const chunks = ['ab', 'c\nd', 'ef\n'].map((chunk) => utf8.encode(chunk));
    const reader = {
      async read() {
        const value = chunks.shift();
        return { done: value === undefined, value };
      },
    };
    const kept: (Uint8Array | undefined)[] = [];
    for await (const { bytes } of readLines(reader, max)) kept.push(bytes);
    expect(kept.map((bytes) => new TextDecoder().decode(bytes))).toEqual(['abc', 'def']);
  });
});
