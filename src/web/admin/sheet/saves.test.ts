import { expect, test } from 'bun:test';
import { writeLine } from '../../../plan/document/describe.ts';
import { describeVariants } from './describe.ts';
import { groupSaves } from './saves.ts';
import { edit, silver } from './sheet.fixture.ts';

const at = (seconds: number, more = {}) => ({
  revision: seconds,
  at: new Date(seconds * 1000).toISOString(),
  operation: 'replace',
  actor: 'developer',
  ...more,
});
const group = (histories, cut = '') =>
  groupSaves(
    Object.entries(histories).map(([objectId, items]) => ({
      objectId,
      items,
      isTruncated: objectId === cut,
    })),
  ).map(({ writes }) => writes.map(({ revision }) => revision));

test('a save is the revisions of one actor, reason and moment, with each variant once', () => {
  expect(group({ a: [at(3), at(1)], b: [at(4), at(2)] })).toEqual([
    [3, 4],
    [1, 2],
  ]);
  for (const other of [at(60), at(2, { actor: 'importer' }), at(2, { statedByClient: { reason: 'Typo' } })])
    expect(group({ a: [at(1)], b: [other] })).toHaveLength(2);
  expect(group({ a: [at(1)], b: [at(2, { operation: 'repair' })] })).toEqual([[1]]);
});

test('a variant that the previous save left out stays with its own save', () => {
  expect(group({ a: [at(7), at(1)], b: [at(6)] })).toEqual([[6, 7], [1]]);
});

test('a save that may be incomplete is not offered', () => {
  expect(group({ a: [at(100), at(50)], b: [at(101), at(51), at(2)] }, 'a')).toEqual([[100, 101]]);
});

const describe = (after) =>
  describeVariants(silver.map((plan, index) => [plan, after[index]])).map(
    (line) => `${writeLine(line)} × ${line.objectIds.length}`,
  );

test.each([
  [{ 'Specialist visit': '70' }, ['Specialist visit: $80 → $70 × 3']],
  [{ 'Rating area 1': '-5%', 'Rating area 2': '-5%' }, ['Rates: −5% × 7']],
  [{ 'Rating area 2': '410' }, ['Rating area 2 (+2.5%): $400.00 → $410.00 × 7']],
])('%j is told once, without derived values', (texts, lines) => {
  expect(describe(edit(silver, texts))).toEqual(lines);
});

test('changes that the sheet cannot make are told, too', () => {
  const after = structuredClone(silver);
  after[0].premiums[0].prices[64] = 120;
  after[0].birthCost = 5;
  expect(describe(after)).toEqual(['Birth cost: $5 × 1', 'Rating area 1, age 64: $1,200 → $120 × 1']);
});
