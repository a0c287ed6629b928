import { describe, expect, test } from 'bun:test';
import fc from 'fast-check';
import { copy, equal, isObject, type Json } from '../../lib/json/value.ts';
import { jsonPatch, type PatchOperation } from './json-patch.ts';

const apply = (document: unknown, ...operations: PatchOperation[]) =>
  jsonPatch(copy(document as Json), operations, 1_000);

/** RFC 6902, Appendix A: title, document, patch, result. */
const examples: readonly (readonly [string, unknown, PatchOperation[], unknown])[] = [
  ['example A.1', { foo: 'bar' }, [{ op: 'add', path: '/baz', value: 'qux' }], { baz: 'qux', foo: 'bar' }],
  [
    'example A.2',
    { foo: ['bar', 'baz'] },
    [{ op: 'add', path: '/foo/1', value: 'qux' }],
    { foo: ['bar', 'qux', 'baz'] },
  ],
  ['example A.3', { baz: 'qux', foo: 'bar' }, [{ op: 'remove', path: '/baz' }], { foo: 'bar' }],
  [
    'example A.4',
    { foo: ['bar', 'qux', 'baz'] },
    [{ op: 'remove', path: '/foo/1' }],
    { foo: ['bar', 'baz'] },
  ],
  ['example A.5', { baz: 'qux' }, [{ op: 'replace', path: '/baz', value: 'boo' }], { baz: 'boo' }],
  [
    'example A.6',
    { foo: { bar: 'baz', waldo: 'fred' }, qux: { corge: 'grault' } },
    [{ op: 'move', from: '/foo/waldo', path: '/qux/thud' }],
    { foo: { bar: 'baz' }, qux: { corge: 'grault', thud: 'fred' } },
  ],
  [
    'example A.7',
    { foo: ['all', 'grass', 'cows', 'eat'] },
    [{ op: 'move', from: '/foo/1', path: '/foo/3' }],
    { foo: ['all', 'cows', 'eat', 'grass'] },
  ],
  [
    'example A.8',
    { baz: 'qux', foo: ['a', 2, 'c'] },
    [
      { op: 'test', path: '/baz', value: 'qux' },
      { op: 'test', path: '/foo/1', value: 2 },
    ],
    { baz: 'qux', foo: ['a', 2, 'c'] },
  ],
  [
    'example A.10',
    { foo: 'bar' },
    [{ op: 'add', path: '/child', value: { grandchild: {} } }],
    { foo: 'bar', child: { grandchild: {} } },
  ],
  ['example A.14', { '/': 9, '~1': 10 }, [{ op: 'test', path: '/~01', value: 10 }], { '/': 9, '~1': 10 }],
  [
    'example A.16',
    { foo: ['bar'] },
    [{ op: 'add', path: '/foo/-', value: ['abc', 'def'] }],
    { foo: ['bar', ['abc', 'def']] },
  ],
  ['a replacement of the whole document', { a: 1 }, [{ op: 'replace', path: '', value: [1] }], [1]],
  [
    'a replacement of a member with an empty name',
    { '': 1 },
    [{ op: 'replace', path: '/', value: 2 }],
    { '': 2 },
  ],
  ['a copy', { a: { b: 1 } }, [{ op: 'copy', from: '/a', path: '/c' }], { a: { b: 1 }, c: { b: 1 } }],
  [
    'a move into a list that its removal has shifted',
    [1, {}, {}],
    [{ op: 'move', from: '/0', path: '/1/a' }],
    [{}, { a: 1 }],
  ],
  ['a move onto itself', { a: 1 }, [{ op: 'move', from: '/a', path: '/a' }], { a: 1 }],
];

test.each(examples)('applies %s', (_title, document, patch, result) => {
  expect(apply(document, ...patch)).toEqual(result as Json);
});

/** Title, document, patch, kind of failure. */
const failures: readonly (readonly [string, unknown, PatchOperation[], string])[] = [
  [
    'a test for another value (A.9)',
    { baz: 'qux' },
    [{ op: 'test', path: '/baz', value: 'bar' }],
    'test-failed',
  ],
  [
    'an addition to a missing parent (A.12)',
    { foo: 'bar' },
    [{ op: 'add', path: '/baz/bat', value: 'qux' }],
    'not-applicable',
  ],
  [
    'a test of a number for a string (A.15)',
    { '/': 9, '~1': 10 },
    [{ op: 'test', path: '/~01', value: '10' }],
    'test-failed',
  ],
  ['a removal of a missing member', {}, [{ op: 'remove', path: '/a' }], 'not-applicable'],
  ['a replacement of a missing member', {}, [{ op: 'replace', path: '/a', value: 1 }], 'not-applicable'],
  ['an addition past the end of a list', [1], [{ op: 'add', path: '/2', value: 1 }], 'not-applicable'],
  ['a move past the end of a list', [1, 2], [{ op: 'move', from: '/0', path: '/7' }], 'not-applicable'],
  ["a copy of a list's length", [1], [{ op: 'copy', from: '/length', path: '/0' }], 'not-applicable'],
  ['an index with a leading zero', [1, 2], [{ op: 'remove', path: '/01' }], 'not-applicable'],
  ['a removal of the position after the last item', [1], [{ op: 'remove', path: '/-' }], 'not-applicable'],
  [
    'a move of an object into itself',
    { a: { b: 1 } },
    [{ op: 'move', from: '/a', path: '/a/b' }],
    'not-applicable',
  ],
  ['a removal of the whole document', {}, [{ op: 'remove', path: '' }], 'not-applicable'],
  [
    'a path through __proto__',
    {},
    [{ op: 'add', path: '/__proto__/polluted', value: true }],
    'not-applicable',
  ],
  [
    'a path through constructor',
    {},
    [{ op: 'add', path: '/constructor/prototype/x', value: 1 }],
    'not-applicable',
  ],
];

test.each(failures)('rejects %s', (_title, document, patch, kind) => {
  expect(() => apply(document, { op: 'test', path: '', value: document }, ...patch)).toThrow(
    expect.objectContaining({ kind, index: 1 }),
  );
});

test('limits the total size of copies', () => {
  const double: PatchOperation = { op: 'copy', from: '/a', path: '/a/-' };
  expect(() => apply({ a: [1] }, ...Array.from({ length: 64 }, () => double))).toThrow('copies too much');
});

test('copies a value instead of sharing it', () => {
  const value = { b: [] };
  const result = apply(
    {},
    { op: 'add', path: '/one', value },
    { op: 'copy', from: '/one', path: '/two' },
    { op: 'add', path: '/one/b/-', value: 1 },
  );
  expect(result).toEqual({ one: { b: [1] }, two: { b: [] } });
});

describe('in any document', () => {
  const json = fc.jsonValue({ maxDepth: 4 }).map((value) => copy(value as Json));
  const listPaths = (value: Json, at = ''): string[] => {
    if (typeof value !== 'object' || value === null) return [at];
    const inner = Object.entries(value).flatMap(([name, member]) =>
      listPaths(member, `${at}/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`),
    );
    return [at, ...inner];
  };
  const valueAt = (document: Json, path: string): Json =>
    path
      .split('/')
      .slice(1)
      .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
      .reduce<Json>((value, step) => (value as Record<string, Json>)[step] as Json, document);
  const documentAndPath = json.chain((document) =>
    fc.record({ document: fc.constant(document), path: fc.constantFrom(...listPaths(document)) }),
  );

  test('a test for the current value passes', () => {
    fc.assert(
      fc.property(documentAndPath, ({ document, path }) => {
        apply(document, { op: 'test', path, value: valueAt(document, path) });
      }),
      { seed: 3 },
    );
  });

  test('replacing a value and restoring it changes nothing', () => {
    fc.assert(
      fc.property(documentAndPath, json, ({ document, path }, value) => {
        const before = valueAt(document, path);
        const result = apply(
          document,
          { op: 'replace', path, value },
          { op: 'test', path, value },
          { op: 'replace', path, value: before },
        );
        expect(equal(result, document)).toBe(true);
      }),
      { seed: 4 },
    );
  });

  test('removing a value and adding it again changes nothing', () => {
    fc.assert(
      fc.property(documentAndPath, ({ document, path }) => {
        fc.pre(path !== '');
        const value = valueAt(document, path);
        const result = apply(document, { op: 'remove', path }, { op: 'add', path, value });
        expect(equal(result, document)).toBe(true);
        expect(isObject(document) || Array.isArray(document)).toBe(true);
      }),
      { seed: 5 },
    );
  });
});
