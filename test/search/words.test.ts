import { expect, test } from 'bun:test';
import { readFile } from 'node:fs/promises';
import { call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';

/* Checks the table in docs/reference/matching.md of what finds which name. */
const page = await readFile(new URL('../../docs/reference/matching.md', import.meta.url), 'utf8');
const [, table = ''] = page.split('| Name | Found by | Not found by |\n|---|---|---|\n');
const rows = (table.split('\n\n')[0] ?? '')
  .split('\n')
  .map((line) => line.split('|').map((cell) => cell.trim()));
const texts = (cell = '') => [...cell.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text);

const suffix = unique();
const { objectId, _org, ...plan } = planNumber(suffix);
const names = rows.map(([, name = '']) => name);
const benefits = names.map((name, row) => {
  const ids = { _org, objectId: `${objectId}:${row}`, objectType: 'benefit' };
  return { ...ids, name: `${row}${suffix} ${name}`, covered: true };
});
await createPlans([{ ...plan, _org, objectId, benefits }]);

/** Whether each way to search finds the name in this row by the text. */
async function search(row: number, text: string) {
  const words = `${row}${suffix} ${text}`;
  const ask = async (path: string, body?: object) => {
    const answer = await call(body === undefined ? 'GET' : 'POST', path, { body });
    expect(answer.status).toBe(200);
    return answer.json();
  };
  const query = new URLSearchParams({ q: words });
  const match = { match: { name: { query: words, operator: 'and' } } };
  const [list, suggestions, hits] = await Promise.all([
    ask(`/v1/plans?${query}`) as Promise<{ items: { highlights: string[] }[] }>,
    ask(`/v1/suggestions?${new URLSearchParams({ prefix: words })}`) as Promise<{ serviceNames: string[] }>,
    ask('/v1/search', {
      query: { bool: { filter: [match, { term: { relation: 'benefit' } }] } },
    }) as Promise<{ total: { value: number } }>,
  ]);
  return { list: list.items.length, suggestions: suggestions.serviceNames.length, search: hits.total.value };
}

const cases = rows.flatMap(([, name = '', found, missed], row) => [
  ...texts(found).map((text) => [text, 'finds', name, row, 1] as const),
  ...texts(missed).map((text) => [text, 'does not find', name, row, 0] as const),
]);

test('the table of search words has more than 20 cases', () => expect(cases.length).toBeGreaterThan(20));

test.each(cases)('in lists, suggestions, and searches, %s %s %s', async (text, _, __, row, found) => {
  expect(await search(row, text)).toEqual({ list: found, suggestions: found, search: found });
});

test('a hit stays while its name is typed, and is shown as written', async () => {
  const row = names.findIndex((name) => name.startsWith('Atención'));
  for (const text of ['a', 'aten', 'atenció', 'atencion', 'atencion m', 'atencion médi']) {
    const query = new URLSearchParams({ q: `${row}${suffix} ${text}` });
    const answer = await call('GET', `/v1/plans?${query}`);
    const { items } = (await answer.json()) as { items: { highlights: string[] }[] };
    expect([text, items.map(({ highlights }) => highlights)]).toEqual([
      text,
      [[expect.stringMatching(/<em>Atención<\/em>/)]],
    ]);
  }
});

test.each([
  ['ray', 'X-<em>ray</em>'],
  ['x', '<em>X</em>-ray'],
])('%s highlights only its part of a hyphenated word', async (text, highlight) => {
  const row = names.findIndex((name) => name.startsWith('X-ray'));
  const query = new URLSearchParams({ q: `${text} ${row}${suffix}` });
  const { items } = await (await call('GET', `/v1/plans?${query}`)).json();
  expect(items[0].highlights).toEqual([expect.stringContaining(` ${highlight} `)]);
});
