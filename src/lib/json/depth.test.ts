import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { hasMembers, isNestedDeeperThan } from './depth.ts';

function measureDepth(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  return 1 + Math.max(0, ...Object.values(value).map(measureDepth));
}

function countMembers(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const own = Array.isArray(value) ? 0 : Object.keys(value).length;
  return Object.values(value).reduce((sum, inner) => sum + countMembers(inner), own);
}

test('measures the depth and counts the members of any JSON text without parsing it', () => {
  const tricky = fc.string({
    unit: fc.constantFrom('[', '{', ']', '}', ':', '"', '\\', 'é', '\u{1f600}', '\n'),
  });
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof({ depthSize: 'large' }, tricky, tie('list'), tie('object')),
    list: fc.array(tie('value'), { maxLength: 3 }),
    object: fc.dictionary(tricky, tie('value'), { maxKeys: 3 }),
  }));
  fc.assert(
    fc.property(value, fc.boolean(), (json, isIndented) => {
      const text = JSON.stringify(json, undefined, isIndented ? 2 : 0);
      const [depth, members] = [measureDepth(json), countMembers(json)];
      expect(isNestedDeeperThan(depth, text)).toBe(false);
      if (depth > 0) expect(isNestedDeeperThan(depth - 1, text)).toBe(true);
      expect([members - 1, members].map((each) => hasMembers(each, text))).toEqual([false, true]);
    }),
    { seed: 9, numRuns: 2_000 },
  );
});

test.each(['[', '{"a":', '["\\"",['])('reports many unclosed %p as too deep', (open) => {
  expect(isNestedDeeperThan(64, open.repeat(100_000))).toBe(true);
});
