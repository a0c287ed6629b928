import { expect, test } from 'bun:test';
import { matchesAnyCase } from './letter-case.ts';

test.each([
  ['planType', 'ppo', true],
  ['benefits.code', 'Massage', true],
  ['attributes.region', 'North', true],
  ['attributes.region.keyword', 'North', false],
  ['attributes.isNew', true, false],
  ['planName.keyword', 'Gold', false],
  ['planType', '2026', false],
  ['planType', 'a'.repeat(256), false],
  ...['_id', '_org', 'objectId', 'planId', 'benefits.objectId'].map((field) => [field, 'Elm', false]),
])('whether a match on %s for %p ignores case is %p', (field, value, expected) => {
  expect(matchesAnyCase(field, value)).toBe(expected);
});
