import { describe, expect, test } from 'bun:test';
import fc from 'fast-check';
import { copy, equal, isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import { mergeById } from './merge-by-id.ts';

const merge = (tree: unknown, parts: unknown): JsonObject =>
  mergeById(copy(tree as Json) as JsonObject, copy(parts as Json) as JsonObject);

describe('a merged part', () => {
  test('replaces values', () => {
    expect(merge({ objectId: 'p', a: 1, b: 2 }, { a: 3 })).toEqual({ objectId: 'p', a: 3, b: 2 });
  });

  test('updates the object with its id, wherever that is in the tree', () => {
    const tree = { objectId: 'p', list: [{ objectId: 's', inner: { objectId: 'c', copay: 1, kept: 2 } }] };
    expect(merge(tree, { list: [{ objectId: 'c', copay: 5 }] })).toEqual({
      objectId: 'p',
      list: [{ objectId: 's', inner: { objectId: 'c', copay: 5, kept: 2 } }],
    });
  });

  test('is appended to its list if its id is new, and removes nothing', () => {
    expect(merge({ objectId: 'p', list: [{ objectId: 'a' }] }, { list: [{ objectId: 'b', x: 1 }] })).toEqual({
      objectId: 'p',
      list: [{ objectId: 'a' }, { objectId: 'b', x: 1 }],
    });
  });

  test('replaces the object of a property if its id is new', () => {
    expect(merge({ objectId: 'p', one: { objectId: 'a', x: 1 } }, { one: { objectId: 'b' } })).toEqual({
      objectId: 'p',
      one: { objectId: 'b' },
    });
  });

  test('is merged with later parts that have the same id', () => {
    expect(
      merge(
        { objectId: 'p', list: [] },
        {
          list: [
            { objectId: 'a', x: 1 },
            { objectId: 'a', y: 2 },
          ],
        },
      ),
    ).toEqual({
      objectId: 'p',
      list: [{ objectId: 'a', x: 1, y: 2 }],
    });
  });

  test('replaces the price of a network tier, which has no id', () => {
    const [near, far] = [
      { tier: 'in-network-2', copay: 30 },
      { tier: 'out-of-network', copay: 80 },
    ];
    const tree = { list: [{ objectId: 'a', otherTiers: [near, far] }] };
    const changed = { list: [{ objectId: 'a', otherTiers: [{ ...far, copay: 90 }] }] };
    expect(merge(tree, changed)).toEqual({
      list: [{ objectId: 'a', otherTiers: [near, { ...far, copay: 90 }] }],
    });
  });

  test('is added again if an earlier part has replaced its object', () => {
    const parts = { one: { objectId: 'b' }, list: [{ objectId: 'a', y: 2 }] };
    expect(merge({ one: { objectId: 'a', x: 1 }, list: [] }, parts)).toEqual(parts);
  });

  test('is merged by member name if it has no id', () => {
    expect(merge({ o: { a: 1 } }, { o: { b: 2 } })).toEqual({ o: { a: 1, b: 2 } });
  });

  test('may have a member named __proto__, which is data', () => {
    const merged = merge({ objectId: 'p' }, JSON.parse('{"__proto__":{"polluted":true}}'));
    expect(JSON.stringify(merged)).toBe('{"objectId":"p","__proto__":{"polluted":true}}');
    expect(Object.getPrototypeOf(merged)).toBe(Object.prototype);
  });
});

/** Trees whose ids are drawn from a few letters, so that parts often match objects of the tree. */
const { node } = fc.letrec<{ node: JsonObject }>((tie) => ({
  node: fc.record(
    {
      objectId: fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'),
      x: fc.integer({ min: 0, max: 3 }),
      one: fc.option(tie('node'), { depthSize: 'small', maxDepth: 3, nil: undefined }),
      list: fc.array(tie('node'), { maxLength: 3 }),
    },
    { requiredKeys: ['objectId'] },
  ) as fc.Arbitrary<JsonObject>,
}));

/** Drops objects whose id was seen before, since no plan has an id twice. */
function unique(value: Json, seen: Set<Json>): Json | undefined {
  if (Array.isArray(value)) return value.flatMap((item) => unique(item, seen) ?? []);
  if (!isObject(value)) return value;
  if (seen.has(value['objectId'] ?? null)) return undefined;
  seen.add(value['objectId'] ?? null);
  const entries = Object.entries(value).map(([name, inner]) => [name, unique(inner, seen)] as const);
  return Object.fromEntries(entries.filter((entry): entry is [string, Json] => entry[1] !== undefined));
}

const tree = node.map((value) => unique(copy(value), new Set()) as JsonObject);

function ids(value: Json): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const own = isObject(value) && typeof value['objectId'] === 'string' ? [value['objectId']] : [];
  return [...own, ...Object.values(value).flatMap(ids)];
}

test('merging the same parts again changes nothing', () => {
  fc.assert(
    fc.property(tree, tree, (target, { objectId: _, ...parts }) => {
      const once = merge(target, parts);
      // Skips merges that replaced an object: in a second merge, parts that matched its children would add objects.
      fc.pre(ids(target).every((each) => ids(once).includes(each)));
      // If a part adds an object that exists elsewhere in the tree, the result is no valid plan, and is rejected.
      fc.pre(new Set(ids(once)).size === ids(once).length);
      expect(equal(merge(once, parts), once)).toBe(true);
    }),
    { seed: 6, numRuns: 500 },
  );
});

test('never removes an object from a list', () => {
  const listed = (value: JsonObject): JsonObject =>
    JSON.parse(JSON.stringify(value), (name, inner) => (name === 'one' ? undefined : inner));
  fc.assert(
    fc.property(tree.map(listed), tree.map(listed), (target, { objectId: _, ...parts }) => {
      const merged = ids(merge(target, parts));
      expect(ids(target).filter((each) => !merged.includes(each))).toEqual([]);
    }),
    { seed: 7, numRuns: 500 },
  );
});

test('adds each distinct item of a very long list once', () => {
  const numbers = Array.from({ length: 150_000 }, (_, i) => i);
  const merged = merge({ objectId: 'p', list: [3, { n: 1 }] }, { list: [...numbers, { n: 1 }, ...numbers] });
  expect(merged['list']).toEqual([3, { n: 1 }, ...numbers.filter((n) => n !== 3)]);
});
