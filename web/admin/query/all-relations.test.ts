import { expect, test } from 'bun:test';
import { withAllRelations } from './all-relations.ts';

test.each([
  [' { }', '{"allRelations": true }'],
  ['{"size": 1.0}', '{"allRelations": true, "size": 1.0}'],
])('the search %s asks for all relations', (text, sent) => {
  expect(withAllRelations(text)).toBe(sent);
});

test.each(['{"allRelations": false}', '{"size": ', '[{}]', 'null'])(
  'the text %s is sent as it is',
  (text) => {
    expect(withAllRelations(text)).toBe(text);
  },
);
