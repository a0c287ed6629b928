import { expect, test } from 'bun:test';
import { parseQuery, toQuery } from '../../address/query.ts';
import { isRanked, listFilters, readSearch, readSort } from './search.ts';

test.each([
  ['98101TX0010003-06', { q: '98101TX0010003', planYear: [] }],
  [' 98101tx001000300 ', { q: '98101tx0010003', planYear: [] }],
  ['example.com:98101TX0010003-04:2027', { q: '98101TX0010003', planYear: [2027] }],
  ['GOLD-02', { q: 'GOLD-02', planYear: [] }],
])('the search text "%s" becomes the list parameters %j', (q, expected) => {
  expect(readSearch(toQuery({ q }))).toMatchObject({ ...expected, variant: 'standard' });
});

test('a list of all variants finds only the one that is named', () => {
  const search = readSearch(parseQuery('q=98101TX0010003-06&variant=all'));
  expect([search.q, search.variant]).toEqual(['98101TX0010003-06', undefined]);
});

test.each([
  ['sort=-deductible', '-deductible'],
  ['service=x-ray', 'serviceCopay'],
  ['sort=serviceCopay', 'planName'],
  ['sort=yearlyCost', 'planName'],
])('the link "%s" sorts plans by %s', (link, sort) => {
  expect<string>(readSort(parseQuery(link))).toBe(sort);
});

test('only a text without a chosen order is ranked', () => {
  const links = ['q=heron', 'q=+', 'q=heron&sort=planName', 'q=X-ray&service=x-ray'];
  expect(links.filter((link) => isRanked(parseQuery(link)))).toEqual(['q=heron']);
});

test('the filters of amounts and of a copay apply together with a text', () => {
  const query = parseQuery(
    'q=heron&deductibleMax=2000&outOfPocketLimitMin=0&benefit=specialist&serviceCopayMax=10',
  );
  expect(readSearch(query)).toMatchObject({
    q: 'heron',
    deductibleMax: 2000,
    outOfPocketLimitMin: 0,
    service: 'specialist',
    serviceCopayMax: 10,
  });
  expect(listFilters(query).map(({ text }) => text)).toEqual([
    'Deductible: up to $2,000',
    'Out-of-pocket max: from $0',
    'Specialist visit',
    'Specialist visit: up to $10',
  ]);
});
