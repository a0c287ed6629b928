import { expect, test } from 'bun:test';
import { SimilarResponses } from './response-writer.ts';

test('each response has its own headers, and none of another', () => {
  const responses = new SimilarResponses();
  const all = [
    { 'content-type': 'text/plain', etag: '"1"', age: 2 },
    { 'content-type': 'text/plain', etag: '"2"' },
    { 'content-type': 'text/plain', age: 0 },
    { 'content-type': 'text/plain', etag: '"2"', age: 0 },
  ].map((headers) => ({ headers, response: responses.create('', headers) }));
  for (const { headers, response } of all) {
    const expected = Object.entries(headers).map(([name, value]) => [name, `${value}`]);
    expect(Object.fromEntries(response.headers)).toEqual(Object.fromEntries(expected));
  }
});

test('an invalid header leaks no header into the next response', () => {
  const responses = new SimilarResponses();
  expect(() => responses.create('', { etag: '"1"', location: 'a\nb' })).toThrow();
  expect(Object.fromEntries(responses.create('', { location: 'a' }).headers)).toMatchObject({
    location: 'a',
  });
  expect(responses.create('', { location: 'a' }).headers.has('etag')).toBe(false);
});
