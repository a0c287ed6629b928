import { expect, test } from 'bun:test';
import { assignCodes } from './service-codes.ts';

interface Named {
  readonly name: string;
  readonly code?: string;
}

/** Returns the names by their codes, which must not depend on the order of the benefits. */
function codesOf(benefits: readonly Named[], stored: Readonly<Record<string, string>> = {}) {
  const [found, reversed] = [benefits, benefits.toReversed()].map((each) =>
    [...assignCodes(each, new Map(Object.entries(stored)))].map(([code, { name }]) => [code, name]).sort(),
  );
  expect(reversed).toEqual(found);
  return found;
}

test('gives the code of two names to the shorter one, unless a stored plan has it otherwise', () => {
  const [first, later] = ['Primary care visit', 'Primary care visit (after 3 visits)'];
  const benefits = [first, later].map((name) => ({ name, code: 'primary-care' }));
  const full = 'primary-care-visit-after-3-visits';
  expect(codesOf(benefits)).toEqual([
    ['primary-care', first],
    [full, later],
  ]);
  expect(codesOf(benefits, { [later]: 'primary-care' })).toEqual([
    ['primary-care', later],
    ['primary-care-visit', first],
  ]);
  expect(codesOf(benefits, { [first]: 'primary-care', [later]: 'third-visit' })).toEqual([
    ['primary-care', first],
    ['third-visit', later],
  ]);
  expect(codesOf([{ name: later }], { [later]: full })).toEqual([[full, later]]);
  expect(codesOf([{ name: later, code: 'new' }], { [later]: full })).toEqual([['new', later]]);
});

test('numbers names that give the same code', () => {
  expect(codesOf([{ name: 'Biomarke' }, { name: 'Biomarker Testing' }])).toEqual([
    ['biomarker-testing', 'Biomarke'],
    ['biomarker-testing-2', 'Biomarker Testing'],
  ]);
  const long = 'Treatment '.repeat(7);
  const names = ['A', 'BB', 'CCC'].map((end) => long + end);
  const cut = 'treatment-'.repeat(6);
  expect(codesOf(names.map((name) => ({ name })))).toEqual([
    [`${cut}tr-2`, names[1]],
    [`${cut}tr-3`, names[2]],
    [`${cut}trea`, names[0]],
  ]);
  expect(codesOf([{ name: '(*)' }, { name: '\u9488\u7078' }])).toEqual([
    ['service', '\u9488\u7078'],
    ['service-2', '(*)'],
  ]);
});
