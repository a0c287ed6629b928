import { expect, test } from 'bun:test';
import { qualify } from '../../keys.ts';
import { toFlagged } from './compare-documents.ts';

test('a flagged document names its plan by the key, although its planId is only the ID', () => {
  const key = qualify('gold', 'a.example');
  const findPlan = (planId: string) =>
    toFlagged({ id: 'care', routing: key, version: 1, source: { planId } }).plan;
  expect([findPlan('gold'), findPlan('silver')]).toEqual([key, 'silver']);
});
