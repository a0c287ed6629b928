import { expect, test } from 'bun:test';
import { locateIn, readText } from './text.ts';

test.each([
  ['{\n"objectId": "a"\n"b": 1}', 3, 'expected a comma'],
  ['{"objectId": "a",\n"b": 1,\n"b": 2}', 3, 'appears twice'],
  ['{\n"objectId": "b"}', 2, 'must stay a'],
  ['[{"objectId": "a"}]', 1, 'use Files'],
  ['null', 1, 'is required'],
  [' ', 1, 'expected a value'],
  ['\u00a0{"objectId": "a"}', 1, 'not valid JSON'],
  ['['.repeat(200), 1, 'too deeply'],
])('the JSON editor refuses %j at line %d', (text, line, words) => {
  expect(readText(text, 'a').mistake).toMatchObject({ line, message: expect.stringContaining(words) });
});

test.each([
  ['/list/1/a~1b', 3, '"x"'],
  ['/list/1/21', 4, '500'],
  ['/list/1/missing', 2, '{'],
  ['', 1, '{'],
])('the JSON editor locates the pointer "%s" in its text', (pointer, line, selected) => {
  const text = '{"list": [0,\n{\n"a/b": "x",\n"21": 500}]}';
  const found = locateIn(text)({ pointer, detail: '' });
  expect([found.line, text.slice(found.offset, found.offset + found.length)]).toEqual([line, selected]);
});
