import { expect, test } from 'bun:test';
import { withLabel, withoutLabel } from '../../src/plan/sync-label.ts';
import { findSource, makeLabel } from './label.ts';

const plan = { objectId: 'a:P:2027', planType: 'PPO', creationDate: '2027-01-05' };
const labeled = withLabel(plan, makeLabel('catalog', plan));

test('a stored label keeps its meaning', () => {
  expect(labeled.custom).toEqual({ syncedFrom: ['catalog', 'b9eb0944', 'a6fcd0c7'] });
  expect(findSource(labeled)).toBe('catalog');
});

test('a copy is in no source, even if the ID was replaced everywhere', () => {
  expect(findSource(JSON.parse(JSON.stringify(labeled).replaceAll(':P:', ':Q:')))).toBeUndefined();
});

test("a label changes with its row's values, but not with their order or the day", () => {
  const { objectId, planType } = plan;
  expect(makeLabel('catalog', { planType, creationDate: '2027-01-06', objectId })).toEqual(
    labeled.custom.syncedFrom,
  );
  expect(makeLabel('catalog', { ...plan, planType: 'HMO' })).not.toEqual(labeled.custom.syncedFrom);
});

test("removing a label leaves other fields, even a company's own with the same name", () => {
  expect(withoutLabel(labeled)).toEqual(plan);
  const own = { ...plan, custom: { syncedFrom: ['crm', 'erp', 'hr'] } };
  expect(withoutLabel(own)).toEqual(own);
});
