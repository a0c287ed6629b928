import { expect, test } from 'bun:test';
import { narrowTo } from './caller.ts';
import { chooseHolder, toStatedHolder } from './choose-holder.ts';

const operator = { org: 'own', all: true };
const withLabels = { ...operator, hasOneIdSpace: true };
const ambiguous = (orgs: readonly string[]) =>
  expect.objectContaining({ code: 'ambiguous-id', members: { orgs } });

test("an ID means the caller's own plan, or else the only one", () => {
  expect(chooseHolder(operator, ['a', 'own', 'b'])).toBe('own');
  expect(chooseHolder(operator, ['a', 'a'])).toBe('a');
  expect(chooseHolder(operator, [])).toBeUndefined();
});

test('several other holders are refused, and at most 20 of them are listed', () => {
  expect(() => chooseHolder(operator, ['b', 'a', 'b'])).toThrow(ambiguous(['a', 'b']));
  const many = Array.from({ length: 30 }, (_, index) => `org-${index + 10}`);
  expect(() => chooseHolder({ org: undefined, all: true }, many)).toThrow(ambiguous(many.slice(0, 20)));
});

test('where _org is only a label, neither the token nor a written plan chooses', () => {
  expect(() => chooseHolder(withLabels, ['a', 'own'])).toThrow(ambiguous(['a', 'own']));
  expect(toStatedHolder(withLabels, 'replace', 'a')).toBeUndefined();
  expect(narrowTo(withLabels, 'a')).toBe(withLabels);
});

test('a whole plan states its holder, and a patch does not', () => {
  const operations = ['create', 'replace', 'patch', 'check'];
  expect(operations.map((each) => toStatedHolder(operator, each, 'a'))).toEqual([
    'a',
    'a',
    undefined,
    undefined,
  ]);
});

test("narrowing never gives a member another organization's plans", () => {
  const member = { org: 'own', all: false };
  expect(narrowTo(member, 'a')).toBe(member);
  expect(narrowTo(operator, 'a')).toEqual({ org: 'a', all: false });
});
