import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { entry } from './entry.fixture.ts';
import { NewestChanges } from './newest-changes.ts';
import { countBytes, type StreamEntry } from './stream.ts';

const all = { org: undefined, all: true };
const toCaller = (org: string | undefined) => ({ org, all: false });
const unbounded = { changes: 100, bytes: Number.POSITIVE_INFINITY };

/** Returns changes with the revisions 10, 20, … after position 0. */
function createChanges(count: number, maxBytes = 1_000_000): NewestChanges {
  const newest = new NewestChanges(maxBytes, 0);
  for (let number = 1; number <= count; number++) newest.add(entry(number * 10, (number - 1) * 10, 'p', 'x'));
  return newest;
}

const revisions = (newest: NewestChanges, position: number, changes = 100) =>
  newest.after(all, position, { ...unbounded, changes })?.changes.map(({ revision }) => revision);

test('returns the changes after a known position in order', () => {
  const newest = createChanges(5);
  expect(revisions(newest, 0)).toEqual([10, 20, 30, 40, 50]);
  expect(revisions(newest, 20)).toEqual([30, 40, 50]);
  expect(revisions(newest, 20, 2)).toEqual([30, 40]);
  expect(revisions(newest, 50)).toEqual([]);
  expect(newest.head).toBe(50);
});

test('returns undefined for an unknown position', () => {
  const newest = createChanges(5);
  expect([5, 25, 51, 1_000].map((position) => revisions(newest, position))).toEqual(Array(4).fill(undefined));
});

test('drops the oldest changes and their positions beyond its byte limit', () => {
  const three = 3 * countBytes(entry(10, 0, 'p', 'x'));
  const newest = createChanges(10, three);
  expect(revisions(newest, 60)).toBeUndefined();
  expect(revisions(newest, 70)).toEqual([80, 90, 100]);
  for (let number = 11; number <= 5_000; number++) {
    newest.add(entry(number * 10, (number - 1) * 10, 'p', 'x'));
    expect(revisions(newest, (number - 3) * 10)).toHaveLength(3);
    expect(revisions(newest, (number - 4) * 10)).toBeUndefined();
  }
});

test('drops an entry larger than its limit, but keeps its position', () => {
  const newest = createChanges(2, 1_000);
  newest.add(entry(30, 20, 'p', 'x'.repeat(2_000)));
  expect(revisions(newest, 20)).toBeUndefined();
  expect(revisions(newest, 30)).toEqual([]);
  newest.add(entry(40, 30, 'p', 'x'));
  expect(revisions(newest, 30)).toEqual([40]);
  expect(newest.head).toBe(40);
});

test('limits a read by bytes, but returns at least one change', () => {
  const newest = createChanges(5);
  const bytes = countBytes(entry(10, 0, 'p', 'x'));
  const read = (max: number) => newest.after(all, 0, { changes: 100, bytes: max });
  expect(read(1)).toMatchObject({ reached: 10, hasMore: true });
  expect(read(2 * bytes)).toMatchObject({ reached: 20, hasMore: true });
  expect(read(5 * bytes)).toMatchObject({ reached: 50, hasMore: false });
});

test('moves a reader without visible changes to the newest position', () => {
  const newest = createChanges(5);
  for (const org of ['quiet.example', undefined]) {
    expect(newest.after(toCaller(org), 20, unbounded)).toEqual({ changes: [], reached: 50, hasMore: false });
  }
});

test('returns all changes of an organization, and no others', () => {
  const orgs = ['a', 'b', 'c'];
  const write = fc.record({ org: fc.constantFrom(...orgs), length: fc.integer({ min: 0, max: 400 }) });
  const max = fc.record({
    changes: fc.integer({ min: 1, max: 4 }),
    bytes: fc.integer({ min: 1, max: 2_000 }),
  });
  fc.assert(
    fc.property(fc.array(write, { maxLength: 60 }), max, (writes, bounds) => {
      const newest = new NewestChanges(8_000, 0);
      const added: StreamEntry[] = [];
      for (const [index, { org, length }] of writes.entries()) {
        const body = 'x'.repeat(length);
        const revision = (index + 1) * 10;
        const change = { ...entry(revision, index * 10, 'p', body), org };
        added.push(change);
        newest.add(change);
        for (const reader of orgs) {
          const from = added.find(({ previous }) => newest.after(all, previous, unbounded) !== undefined);
          if (from === undefined) continue;
          const found: StreamEntry[] = [];
          for (let position = from.previous; ;) {
            const next = newest.after(toCaller(reader), position, bounds);
            if (next === undefined) throw new Error('a returned position is unknown');
            found.push(...next.changes);
            position = next.reached;
            if (!next.hasMore) break;
          }
          expect(found).toEqual(added.filter((one) => one.org === reader && one.revision > from.previous));
        }
      }
    }),
    { numRuns: 30 },
  );
});
