import { expect, test } from 'bun:test';
import { at } from './pipeline.fixture.ts';
import { describeWrite, type Indexing, listBars } from './timeline.ts';

function toIndexing(state: Indexing['state'], timesMs: Record<string, number>): Indexing {
  const timeline = Object.fromEntries(Object.entries(timesMs).map(([step, ms]) => [step, at(ms / 1_000)]));
  return { objectId: 'a', committed: 1, searchable: 0, state, timeline };
}

const late = { committed: 0, delivered: 8_000, indexed: 8_125, searchable: 8_250 };

test.each<[string, Indexing, string]>([
  [
    'was searchable in 250 ms',
    toIndexing('searchable', { committed: 0, relayed: 15, delivered: 46, indexed: 208, searchable: 250 }),
    'Start, +15 ms, +31 ms, +162 ms, +42 ms',
  ],
  [
    'is saved, and has waited 8 s',
    toIndexing('pending', { committed: 0, relayed: 15 }),
    'Start, +15 ms, Waiting, –, –',
  ],
  ['was searchable in 8 s', toIndexing('searchable', late), 'Start, Skipped, +8 s, +125 ms, +125 ms'],
  [
    'was searchable in 8 s',
    toIndexing('searchable', { ...late, relayed: 30_000 }),
    'Start, +30 s, +8 s, +125 ms, +125 ms',
  ],
  [
    'is saved, but the index rejected it',
    toIndexing('failed', { committed: 0, relayed: 15 }),
    'Start, +15 ms, –, Rejected, –',
  ],
  ['is searchable', toIndexing('searchable', {}), 'Unknown, Unknown, Unknown, Unknown, Unknown'],
])('the timeline says that a write %s', (words, indexing, figures) => {
  expect(describeWrite('It', indexing, at(8)).title).toBe(`It ${words}`);
  expect(
    listBars(indexing, at(8))
      .map(({ figure }) => figure)
      .join(', '),
  ).toBe(figures);
});

test('says so if a write has bypassed the queue', () => {
  expect(describeWrite('It', toIndexing('searchable', late), at(9)).note).toStartWith(
    'The write did not go through the queue.',
  );
});
