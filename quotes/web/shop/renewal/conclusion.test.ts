import { expect, test } from 'bun:test';
import { findQuoteCalendar } from '../../../rules/enrollment/quote-calendar.ts';
import { askRenewal, plan } from '../../../rules/renewal/renewal.fixture.ts';
import { concludeRenewal } from './conclusion.ts';
import { toRenewing } from './renewing.ts';

const own = plan('A1', 600);
const [cheap, dear] = [plan('B1', 500), plan('B1', 700)];

function renew(plans, overrides, today = '2026-11-27') {
  const { request, quote } = askRenewal(plans, overrides);
  return toRenewing(request, quote, findQuoteCalendar(today, request, quote));
}

test('the plan that the conclusion is about comes first', () => {
  const names = (plans, request) => renew(plans, request).items.map(({ planName }) => planName);
  expect(names([own, cheap])).toEqual(['B1', 'A1']);
  expect(names([own, dear])).toEqual(['A1', 'B1']);
  expect(names([own, cheap], { people: [{ age: 65 }] })).toEqual(['A1']);
});

test('from January 1, a renewal says that the insurer "has left" instead of "is leaving"', () => {
  const titles = ['2026-12-31', '2027-01-01'].map((day) => concludeRenewal(renew([cheap], {}, day)).title);
  expect(titles).toEqual(['Your insurer is leaving.', 'Your insurer has left.']);
});
