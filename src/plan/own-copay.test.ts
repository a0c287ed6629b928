import { expect, test } from 'bun:test';
import { findIndexedCopay, hasUnknownCopay, listMissingCopays } from './own-copay.ts';

test.each([
  ['benefits without prices', 'a:b:2026', 0, [{ covered: true }, { covered: false }], true],
  ['an import without benefits', 'a:b:2026', 0, [], true],
  ['a benefit at no charge', 'a:b:2026', 0, [{ covered: true, copay: 0 }], false],
  ['only coinsurance', 'a:b:2026', 0, [{ covered: true, coinsurance: 0.2 }], false],
  ['a stated copay', 'a:b:2026', 20, [{ covered: true }], false],
  ['a stated 0', 'own', 0, [], false],
  ['a stated 0 beside a benefit without a price', 'own', 0, [{ covered: true }], false],
  ['linked services instead of benefits', 'own', 0, undefined, false],
])("decides whether a plan's copay is unknown, given %s", (_, objectId, copay, benefits, expected) => {
  expect(hasUnknownCopay({ objectId, planCostShares: { copay }, benefits })).toBe(expected);
});

const visit = { covered: true, copay: 20 };
const share = { covered: true, coinsurance: 0.2 };

test.each([
  ['its own copay', 5, [visit], 5],
  ['the highest copay of its benefits', undefined, [visit, { ...visit, copay: 300 }, share], 300],
  ['a benefit at no charge', undefined, [{ ...visit, copay: 0 }], 0],
  ['no copay, if it has only coinsurance', undefined, [share], undefined],
  ['no copay, if it has no price', undefined, [], undefined],
  ['no copay, if it has a placeholder', 0, [], undefined],
  ['a stored 0 beside coinsurance, as in an index that is already filled', 0, [share], 0],
])('a plan is indexed with %s', (_, copay, benefits, expected) => {
  expect(findIndexedCopay({ objectId: 'a:b:2026', planCostShares: { copay }, benefits })).toBe(expected);
});

test.each([
  [{ planCostShares: {}, benefits: [] }, []],
  [{ planCostShares: { copay: 0 } }, []],
  [{ planCostShares: {} }, ['/planCostShares/copay']],
  [
    { benefits: [], linkedPlanServices: [null, { planserviceCostShares: {} }] },
    ['/linkedPlanServices/1/planserviceCostShares/copay'],
  ],
  [{ planCostShares: [], linkedPlanServices: 'none' }, []],
  [null, []],
])('%j lacks the copays %j', (plan, pointers) => {
  expect(listMissingCopays(plan)).toEqual(pointers);
});
