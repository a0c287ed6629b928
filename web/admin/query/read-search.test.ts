import { expect, test } from 'bun:test';
import { readSearch } from './read-search.ts';

/** `|` is the cursor. */
const read = (text: string) => readSearch(text.replace('|', ''), text.indexOf('|'));

test.each([
  ['|', '{}'],
  ['// all\n{"size":1}|', '{"size":1}'],
  ['{"size":|', '{"size":'],
  ['{}\nmore|', '{}\nmore'],
  ['|# first\nGET /plans/_search?size=3', '{"size":3}'],
  ['POST /v1/search\n{"size":1}|', '{"size":1}'],
  ['GET v1/elastic/plans/_search?size=3|', 'POST /v1/elastic/plans/_search\n{"size":3}'],
  ['GET _search\n{|\n"size":1}\nGET _search\n{"size":2}', '{\n"size":1}'],
  ['GET _search\n{"size":\n|GET _search\n{"size":2}', '{"size":2}'],
])("the query editor's text %j sends the body %j", (text, body) => {
  expect(read(text)).toBe(body);
});

test.each([
  ['DELETE /v1/plans/a|', 'is not a search'],
  ['POST /v1/elastic/plans/_count|', 'is not a search'],
  ['GET _search?q=gold|', 'write the search in the body.'],
  ['GET _search\n{"size":|', 'line 1 is not JSON'],
])('the query editor refuses the text %j', (text, reason) => {
  expect(() => read(text)).toThrow(reason);
});
