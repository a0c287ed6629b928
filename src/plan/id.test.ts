import { expect, test } from 'bun:test';
import {
  findVariant,
  isPartOfImported,
  isReservedForOthers,
  parseObjectId,
  splitVariant,
  toObjectId,
  toPriorYearId,
} from './id.ts';

test('the id in a file may have colons of its own', () => {
  const parts = { org: 'example.com', id: 'gold:2', planYear: 2026 };
  expect(parseObjectId(toObjectId(parts.org, parts.id, parts.planYear))).toEqual(parts);
});

test('only an imported plan has an id for the prior year', () => {
  expect(toPriorYearId('example.com:P-1:2026')).toBe('example.com:P-1:2025');
  expect(toPriorYearId('12xvxc345ssdsds-508')).toBeUndefined();
});

test('only the suffixes 00 to 06 are variants', () => {
  expect(splitVariant('99901TX0010003-06')).toEqual({ standardId: '99901TX0010003', variant: '06' });
  expect(splitVariant('CMT-20')).toEqual({ standardId: 'CMT-20', variant: undefined });
});

test('a plan states its variant, or has it in its HIOS id', () => {
  expect(findVariant({ attributes: { variant: '04' } })).toBe('04');
  expect(findVariant({ attributes: { hiosPlanId: '99901TX0010003-00' } })).toBe('00');
  expect(findVariant({})).toBeUndefined();
});

test.each([
  ['b', 'a.example:P-1:2027', true],
  ['b', 'Plans.A-1.example:P-1:2027:primary-care', true],
  ['b', 'a:99901TX0010003:2027', true],
  ['urn:b', 'urn:a:99901TX0010003-01:2027:costs', true],
  ['a.co', 'a.com:P-1:2027', true],
  ['a.example', 'a.example:gold:2:2027:costs', false],
  ['urn:a', 'urn:a:99901TX0010003-01:2027', false],
  ['b', '99901TX0010003-01:2027', false],
  ['b', 'a.example:2027:costs', false],
  ['b', 'a.example:plan:4711', false],
  ['b', 'a.example:P-1:2027:Costs', false],
  ['b', 'a.example:P-1:2027:costs:1', false],
  ['b', 'urn:plan:2500', false],
  ['b', 'p1:deductible:2000', false],
  ['b', 'plan.v2:gold:2027', false],
  ['b', 'urn:a.example:2027', false],
])('for the organization %s, %s is reserved: %p', (org, id, isReserved) => {
  expect(isReservedForOthers(org, id)).toBe(isReserved);
});

test("an object belongs to an imported plan only if its ID begins with the plan's whole ID", () => {
  expect(isPartOfImported('a:P-1:2027', 'a:P-1:2027:costs')).toBe(true);
  expect(isPartOfImported('a:P-1', 'a:P-1:2027')).toBe(false);
});
