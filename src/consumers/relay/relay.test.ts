import { expect, test } from 'bun:test';
import { groupBatches } from './relay.ts';

const ofSizes = (...sizes: number[]) => sizes.map((size) => ({ org: 'a', size }));
const group = (sizes: readonly number[], pending = 0, ofOthers = 0) =>
  groupBatches(ofSizes(...sizes), { total: pending + ofOthers, byOrg: new Map([['a', pending]]) }).map(
    ({ lane, changes }) => [lane, changes.map(({ size }) => size)],
  );

test('batches the changes of each lane in order: deletions and small plans are quick', () => {
  expect(group([0, 65_537, 65_536])).toEqual([
    ['quick', [0, 65_536]],
    ['bulk', [65_537]],
  ]);
});

test('sends plans of an organization with more than 1 000 pending ones to the bulk lane', () => {
  expect([group([1], 1_000), group([1], 1_001)]).toEqual([[['quick', [1]]], [['bulk', [1]]]]);
});

test('counts fewer pending plans as a backlog if they are larger', () => {
  expect([group([32_768], 16), group([32_768], 17)]).toEqual([[['quick', [32_768]]], [['bulk', [32_768]]]]);
});

test.each([
  ['20 plans of 45 KB', 45_000, 20, 101, 'quick'],
  ['8 plans of 1 MB', 1_000_000, 8, 22_000, 'quick'],
  ['20 plans of 45 KB', 45_000, 20, 100, 'bulk'],
  ['9 plans of 1 MB', 1_000_000, 9, 22_000, 'bulk'],
  ['1,001 tiny plans', 1, 1_001, 22_000, 'bulk'],
])(
  "only a small backlog overtakes another organization's large one: %s, case %#",
  (_, size, pending, ofOthers, lane) => {
    expect(group([size], pending, ofOthers)).toEqual([[lane, [size]]]);
  },
);

test('limits a batch to 100 changes', () => {
  expect(group(Array(250).fill(0)).map(([, sizes]) => sizes.length)).toEqual([100, 100, 50]);
});

test('limits a batch to 1 MiB of bodies, and sends a larger plan alone', () => {
  expect(group([1_000_000, 48_576, 1, 2_000_000, 3], 1_001)).toEqual([
    ['bulk', [1_000_000, 48_576]],
    ['bulk', [1]],
    ['bulk', [2_000_000]],
    ['bulk', [3]],
  ]);
});
