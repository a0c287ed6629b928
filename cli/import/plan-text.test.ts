import { expect, test } from 'bun:test';
import { canonical } from '../../src/lib/json/canonical.ts';
import { planNumber } from '../../test/support/plans.ts';
import { toCanonicalText, toText } from './plan-text.ts';

const shared = { ratingArea: 1, prices: { 21: 400.5, 0: 300 }, counties: ['48201'] };

test.each([[undefined], [[]], [[shared]], [[{ ...shared, ratingArea: 2 }, shared]]])(
  'a plan with the premiums %j is serialized as by JSON.stringify and canonical',
  (premiums) => {
    const plan = { premiums, ...planNumber('1'), planName: 'A "premiums":[] é' };
    expect(toText(plan)).toBe(JSON.stringify(plan));
    expect(toCanonicalText(plan)).toBe(canonical(plan));
  },
);
