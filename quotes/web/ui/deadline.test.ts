import { afterEach, expect, test } from 'bun:test';
import { findCalendar } from '../../rules/enrollment/calendar.ts';
import { spanish } from '../messages/catalog.fixture.ts';
import { speak } from '../messages/language.ts';
import { describeDeadline } from './deadline.ts';

afterEach(() => speak());

const describe = (today, given = {}) => {
  const household = { state: 'TX', planYear: 2027, ...given };
  return Object.values(describeDeadline(findCalendar(today, household), household)).join(' ');
};

test.each([
  ['2026-10-20', {}, /^Enroll by December 15 .* apply from November 1\./],
  ['2026-10-20', { planYear: 2026 }, /takes a life event.* 2027 opens November 1\./],
  ['2026-12-26', { state: 'NY' }, /^Check the deadline at NY State of Health\./],
  [
    '2026-12-26',
    { start: '2027-07-01' },
    /July 1 takes a life event.* January 15 for coverage from February 1/,
  ],
  [
    '2026-12-15',
    { coverageEnds: '2027-01-10' },
    /between November 1 and December 15 for coverage from January 1/,
  ],
  ['2026-12-16', { coverageEnds: '2027-01-10' }, /ask the Marketplace whether enrolling by December 31/],
  ['2026-12-10', { coverageEnds: '2027-01-10', start: '2027-01-01' }, /^(?!.*gap)/],
  ['2027-01-01', { coverageEnds: '2027-01-10' }, /may be uninsured after January 10/],
  ['2027-03-01', {}, /takes a life event.* 2028 usually opens by November 1\./],
  ['2027-04-12', { coverageEnds: '2027-01-31' }, /90 days\. Enroll by April 30 for coverage from May 1/],
  ['2027-11-01', {}, /^It’s time to enroll for 2028\. Check the deadline/],
  [
    '2027-12-20',
    { coverageEnds: '2027-12-31' },
    /for 2028\. Enroll by December 31 for coverage from January 1/,
  ],
])('describes the enrollment deadline on %s for the household %j', (today, given, text) => {
  expect(describe(today, given)).toMatch(text);
});

test('the days are named in the language of the page', () => {
  speak(spanish);
  expect(describe('2026-12-26')).toStartWith(
    'Inscríbase a más tardar el 15 de enero para tener cobertura desde el 1 de febrero.',
  );
});
