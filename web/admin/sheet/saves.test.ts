import { expect, test } from 'bun:test';
import { writeLine } from '../../../src/plan/rates/describe.ts';
import { describeVariants } from './describe.ts';
import { groupSaves, hasWhole } from './saves.ts';
import { edit, silver } from './sheet.fixture.ts';

/** Takes the writes oldest first, each as its plan, change set and operation. */
const group = (...writes) =>
  groupSaves(
    writes
      .map(([objectId, changeSet, operation = 'replace'], at) => ({
        objectId,
        revision: at + 1,
        operation,
        statedByClient: { changeSet },
      }))
      .reverse(),
  );
const listRevisions = (saves) => saves.map(({ writes }) => writes.map(({ revision }) => revision));

test('a save is a change set with each variant once, or a single write', () => {
  const saves = group(['a', 'x'], ['a'], ['b'], ['b', 'x'], ['a', 'x'], ['b', undefined, 'repair']);
  expect(listRevisions(saves)).toEqual([[5], [3], [2], [1, 4]]);
});

test('a save in the history counts as fully loaded once the revisions before it are read', () => {
  expect(hasWhole(group(['a'], ['a', 'x'], ['b', 'x']), 1)).toBe(false);
  expect(hasWhole(group(['b'], ['a'], ['a', 'x'], ['b', 'x']), 1)).toBe(true);
});

const describe = (after) =>
  describeVariants(silver.map((before, index) => ({ before, after: after[index] }))).map(
    (line) => `${writeLine(line)} × ${line.objectIds.length}`,
  );

test.each([
  [{ 'Specialist visit': '70' }, ['Specialist visit: $80, no deductible → $70, no deductible × 3']],
  [{ 'Rating area 1': '-5%', 'Rating area 2': '-5%' }, ['Rates: −5% × 7']],
  [{ 'Rating area 2': '410' }, ['Rating area 2 (+2.5%): $400.00 → $410.00 × 7']],
])('the history describes the edit %j once, without derived values', (texts, lines) => {
  expect(describe(edit(silver, texts))).toEqual(lines);
});

test('the history also describes changes that the sheet cannot make', () => {
  const after = structuredClone(silver);
  after[0].premiums[0].prices[64] = 120;
  after[0].birthCost = 5;
  expect(describe(after)).toEqual(['Birth cost: $5 × 1', 'Rating area 1, age 64: $1,200 → $120 × 1']);
});
