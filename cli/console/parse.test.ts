import { expect, test } from 'bun:test';
import { parseConsole } from './parse.ts';

test('parses several requests with comments and multi-line bodies, and all line ends', () => {
  const text = `# all plans
GET _search
{
  "query": { "match_all": {} }
}

// one plan
get /v1/plans/12xvxc345ssdsds-508
POST _search
{ "size": 0 }`;
  for (const end of ['\n', '\r\n', '\r']) {
    expect(parseConsole(text.replaceAll('\n', end))).toEqual([
      { method: 'GET', path: '_search', body: '{\n  "query": { "match_all": {} }\n}', line: 2 },
      { method: 'GET', path: 'v1/plans/12xvxc345ssdsds-508', body: undefined, line: 8 },
      { method: 'POST', path: '_search', body: '{ "size": 0 }', line: 9 },
    ]);
  }
  expect(parseConsole('\n# nothing\n')).toEqual([]);
});

test('rejects invalid text with its line number', () => {
  expect(() => parseConsole('\n{ "query": {} }')).toThrow('Line 2 is not a request');
  expect(() => parseConsole('GET _search\n{ "query": }')).toThrow('request on line 1 is not JSON');
});
