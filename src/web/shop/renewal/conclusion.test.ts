import { expect, test } from 'bun:test';
import { findQuoteCalendar } from '../../../plan/enrollment/quote-calendar.ts';
import { askRenewal, plan } from '../../../plan/renewal/renewal.fixture.ts';
import { toRenewing } from './renewing.ts';

const own = plan('A1', 600);
const [cheap, dear] = [plan('B1', 500), plan('B1', 700)];

function renew(plans, overrides) {
  const { request, quote } = askRenewal(plans, overrides);
  return toRenewing(request, quote, findQuoteCalendar('2026-11-27', request, quote));
}

test('the plan that the conclusion is about comes first', () => {
  const names = (plans, request) => renew(plans, request).items.map(({ planName }) => planName);
  expect(names([own, cheap])).toEqual(['B1', 'A1']);
  expect(names([own, dear])).toEqual(['A1', 'B1']);
  expect(names([own, cheap], { people: [{ age: 65 }] })).toEqual(['A1']);
});
