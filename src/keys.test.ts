import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { fromDocumentId, isQualified, qualify, toDocumentId, toId, toNamedPlan } from './keys.ts';

test('a qualified key has the form that stores hold', () => {
  expect(qualify('gold', 'abc')).toBe('gold\u001fa9993e364706816a');
  expect([toId(qualify('gold', 'abc')), toId('gold'), isQualified('gold')]).toEqual(['gold', 'gold', false]);
});

test('every key fits into the 512 bytes of an _id, and can be read back', () => {
  const wide = fc.integer({ min: 0x1_00_00, max: 0x10_ff_ff }).map((point) => String.fromCodePoint(point));
  const unit = fc.oneof(
    { weight: 60, arbitrary: wide },
    { weight: 1, arbitrary: fc.constantFrom('a', 'é', '€') },
  );
  const property = fc.property(fc.string({ unit, minLength: 120, maxLength: 128 }), (id) => {
    for (const key of [id, qualify(id, 'org')]) {
      expect(Buffer.byteLength(toDocumentId(key))).toBeLessThanOrEqual(512);
      expect(fromDocumentId(toDocumentId(key))).toBe(key);
    }
  });
  fc.assert(property);
});

test('a document names the plan of its routing only if that has its planId', () => {
  const key = qualify('gold', 'org');
  expect([toNamedPlan('gold', key), toNamedPlan('silver', key)]).toEqual([key, 'silver']);
});
