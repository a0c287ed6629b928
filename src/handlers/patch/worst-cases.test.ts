import { describe, expect, test } from 'bun:test';
import { expectLinearTime } from '../../../test/support/linear-time.ts';
import { canonical } from '../../lib/json/canonical.ts';
import { type Json, JsonLimitError, type JsonObject } from '../../lib/json/value.ts';
import { checkPlan } from '../../routes/generated/validators.js';
import { jsonPatch, type PatchOperation } from './json-patch.ts';
import { mergeById } from './merge-by-id.ts';
import { mergePatch } from './merge-patch.ts';

/* Worst cases that fit into one body of 1 MiB. Each takes some tens of milliseconds. */

const bodyBytes = 1_048_576;
const operations = 1_000;

const nested = (depth: number, inner: Json = 1): Json => {
  let value = inner;
  for (let level = 0; level < depth; level += 1) value = level % 2 === 0 ? [value] : { a: value };
  return value;
};
const members = (count: number, value: Json): JsonObject =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`m${index}`, value]));
const repeated = (count: number, operation: PatchOperation): PatchOperation[] =>
  Array.from({ length: count }, () => operation);
const numbers = Array.from({ length: bodyBytes / 2 }, () => 0);

const apply = (patch: readonly PatchOperation[], document: Json = {}) =>
  jsonPatch(document, patch, bodyBytes);

describe('a JSON Patch takes linear time', () => {
  test.each<[string, readonly PatchOperation[]]>([
    [
      'inserts before half a million items',
      [
        { op: 'add', path: '/l', value: numbers },
        ...repeated(operations - 1, { op: 'add', path: '/l/0', value: 1 }),
      ],
    ],
    [
      'moves the first of half a million items to the end',
      [
        { op: 'add', path: '/l', value: numbers },
        ...repeated(operations - 1, { op: 'move', from: '/l/0', path: '/l/-' }),
      ],
    ],
    [
      'removes and adds members of a large object',
      [
        { op: 'add', path: '/o', value: members(80_000, 0) },
        ...repeated(499, { op: 'move', from: '/o/m7', path: '/o/x' }).flatMap((moveAway) => [
          moveAway,
          { op: 'move', from: '/o/x', path: '/o/m7' },
        ]),
      ],
    ],
    [
      'tests one item of a large list',
      [
        { op: 'add', path: '/l', value: numbers },
        ...repeated(operations - 1, { op: 'test', path: `/l/${numbers.length - 1}`, value: 0 }),
      ],
    ],
    [
      'resolves the longest pointers',
      [
        ...Array.from({ length: 30 }, (_, index) => ({
          op: 'add',
          path: '/a/0'.repeat(index * 30) || '',
          value: nested(60),
        })),
        ...repeated(900, { op: 'test', path: '/a/0'.repeat(900), value: 1 }),
      ],
    ],
  ])('when it %s', (_what, patch) => {
    expectLinearTime(() => apply(patch));
  });

  test('when it copies a large list until it exceeds the limit', () => {
    expectLinearTime(() => {
      const patch = [
        { op: 'add', path: '/l', value: numbers },
        ...Array.from({ length: operations - 1 }, (_, index) => ({
          op: 'copy',
          from: '/l',
          path: `/c${index}`,
        })),
      ];
      expect(() => apply(patch)).toThrow('copies too much');
    });
  });

  test('when it nests values by moves and copies the result', () => {
    const grow = Array.from({ length: 400 }, (): PatchOperation[] => [
      { op: 'add', path: '/next', value: nested(60, {}) },
      { op: 'move', from: '/deep', path: `/next${'/a/0'.repeat(30)}/deep` },
      { op: 'move', from: '/next', path: '/deep' },
    ]).flat();
    const copyIt: PatchOperation = { op: 'copy', from: '/deep', path: '/copy' };
    expectLinearTime(() => {
      expect(() => apply([...grow.slice(0, 900), copyIt], { deep: 1 })).toThrow('more than 64 levels');
    });
  });

  test('when it adds a value that is nested too deeply', () => {
    expectLinearTime(() => {
      expect(() => apply([{ op: 'add', path: '/x', value: nested(5_000) }])).toThrow('more than 64 levels');
    });
  });
});

describe('a merge by id takes linear time', () => {
  test('when it updates very many objects', () => {
    const list = Array.from({ length: 20_000 }, (_, index) => ({ objectId: `o${index}`, x: 1 }));
    expectLinearTime(() =>
      mergeById({ objectId: 'p' }, { list: [...list, ...list.map(({ objectId }) => ({ objectId, x: 2 }))] }),
    );
  });

  test('when it appends to each of many nested lists', () => {
    const inner = Array.from({ length: 100_000 }, (_, index) => index);
    let value: Json = { objectId: 'o30', l: inner };
    for (let level = 29; level > 0; level -= 1) value = { objectId: `o${level}`, l: [value] };
    const again = Array.from({ length: 29 }, (_, index) => ({ objectId: `o${index + 1}`, l: ['new'] }));
    expectLinearTime(() => mergeById({ objectId: 'p' }, { a: value, b: again }));
  });

  test('when it replaces the same object again and again', () => {
    const parts = Array.from({ length: 10_000 }, (_, index) => ({
      objectId: 'o',
      one: { objectId: `i${index}`, x: [1, 2, 3] },
    }));
    expectLinearTime(() => mergeById({ objectId: 'p', list: [{ objectId: 'o' }] }, { list: parts }));
  });

  test('when it nests parts until they are too deep', () => {
    const parts = Array.from({ length: 3_000 }, (_, index) => ({
      objectId: `d${index}`,
      x: nested(50, { objectId: `d${index + 1}` }),
    }));
    expectLinearTime(() => {
      expect(() => mergeById({ objectId: 'p', list: [{ objectId: 'd0' }] }, { list: parts })).toThrow(
        JsonLimitError,
      );
    });
  });

  test('when it adds very many members', () => {
    expectLinearTime(() => mergeById({ objectId: 'p' }, { o: members(80_000, {}), p: members(20_000, 1) }));
  });
});

test('a JSON Merge Patch takes linear time', () => {
  expectLinearTime(() => {
    mergePatch(members(60_000, 1), members(60_000, null));
    mergePatch(members(60_000, 1), members(60_000, { a: 1 }));
    mergePatch({}, nested(64));
  });
});

test('the canonical form takes linear time', () => {
  expectLinearTime(() => {
    canonical(members(80_000, 1));
    canonical(numbers);
    canonical(nested(64, members(60_000, 1)));
    canonical(Object.fromEntries(Array.from({ length: 60_000 }, (_, index) => [`${index * 65_537}`, 1])));
  });
});

test('the validation of a plan takes linear time', () => {
  const broken = { linkedService: 1, planserviceCostShares: {} };
  expectLinearTime(() => {
    for (const value of [
      members(80_000, 1),
      { linkedPlanServices: Array.from({ length: 1_000 }, () => ({ ...broken, ...members(60, 1) })) },
      { linkedPlanServices: numbers },
      { objectId: '\ud800'.repeat(bodyBytes), planType: '\u0000'.repeat(bodyBytes) },
    ]) {
      expect(checkPlan(value).length).toBeGreaterThan(0);
    }
  });
});
