import { expect, test } from 'bun:test';
import { toCurl } from './curl.ts';

test('a shell passes the query on as it was typed, and fills in the token', () => {
  const body = '{"query":\n{"match": {"name": "Kid\'s $HOME `visit` \\u00e9"}}}';
  const script = `curl() { printf '%s\\0' "$@"; }; TOKEN=abc; ${toCurl('http://localhost', body, '/v1/search', 'A&B')}`;
  const words = Bun.spawnSync(['sh', '-c', script]).stdout.toString().split('\0');
  expect(words).toContain('Authorization: Bearer abc');
  expect(words).toContain('organization: A%26B');
  expect(words.at(-2)).toBe(body);
});
