import { expect, test } from 'bun:test';
import { HttpProblemError } from './answer.ts';
import { readHeader } from './read-header.ts';

test('a header is read up to its maximum length, and refused beyond it', () => {
  const headers = new Headers({ accept: 'abc' });
  expect(readHeader(headers, 'accept', 3)).toBe('abc');
  expect(readHeader(headers, 'prefer')).toBeNull();
  expect(() => readHeader(headers, 'accept', 2)).toThrow(HttpProblemError);
});
