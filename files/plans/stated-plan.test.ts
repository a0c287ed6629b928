import { expect, test } from 'bun:test';
import example from '../../examples/plan.json' with { type: 'json' };
import { mergeStated } from './stated-plan.ts';

test('a benefit keeps its custom fields when the files give it another code', () => {
  const toBenefit = (code) => ({ objectId: code, objectType: 'benefit', code, name: 'X-ray', covered: true });
  const custom = { vendor: 'Birch Labs' };
  const stored = { ...example, benefits: [{ ...toBenefit('older'), custom }] };
  const plan = { ...example, benefits: [toBenefit('newer')] };
  const replaced = { ...example, benefits: [toBenefit('older')] };
  const stated = { id: example.objectId, values: () => ({ plan, replaced, findPlace: () => undefined }) };
  expect(mergeStated(stated, stored, {}).plan.benefits).toEqual([{ ...toBenefit('newer'), custom }]);
});
