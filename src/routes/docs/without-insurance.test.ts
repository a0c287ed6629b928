import { expect, test } from 'bun:test';
import { handlers } from '../../handlers/operations/all.ts';
import contract from '../generated/openapi.json' with { type: 'json' };
import { withoutInsurance } from './without-insurance.ts';

const shown = withoutInsurance(contract as never) as unknown as typeof contract;
const findAll = (pattern: RegExp) => [...new Set(JSON.stringify(shown).match(pattern))].sort();

test("the contract without insurance shows exactly the store's operations", () => {
  // The store keeps markets and drug lists, but only quotes have a use for them.
  const expected = Object.keys(handlers).filter((name) => !/Market|Drug/.test(name));
  expect(findAll(/(?<="operationId":")\w+/g)).toEqual(expected.sort());
});

test('the contract without insurance offers no quote and no list by premium', () => {
  const { info, tags, components, paths } = shown;
  expect(JSON.stringify([info.description, tags, Object.keys(components.schemas)])).not.toMatch(/quote/i);
  expect(JSON.stringify(paths['/v1/plans'].get.parameters)).not.toMatch(/"(county|age|premium)"/);
});

test('the contract without insurance keeps every schema that it refers to', () => {
  expect(shown.components.schemas).toContainKeys(findAll(/(?<=#\/components\/schemas\/)\w+/g) as never);
});
