import { expect, test } from 'bun:test';
import { findCalendar, listStarts } from './calendar.ts';
import { findShoppingYear } from './days.ts';

const on = (today, household = {}) => findCalendar(today, { state: 'TX', ...household });
const ended = { planYear: 2027, losesPlan: true };

test.each([
  ['2026-10-31', {}, 'closed for 2026-11-01'],
  ['2026-10-31', { planYear: 2027 }, 'not-begun open-enrollment 2026-12-15 for 2027-01-01'],
  ['2026-11-01', {}, 'open open-enrollment 2026-12-15 for 2027-01-01'],
  ['2026-12-16', {}, 'open open-enrollment 2027-01-15 for 2027-02-01'],
  ['2027-01-16', {}, 'closed for 2027-02-01'],
  ['2027-11-01', { planYear: 2027 }, 'closed for 2027-12-01'],
  ['2028-01-01', { planYear: 2027 }, 'year-over for 2027-01-01'],
  ['2026-12-27', { state: 'CA' }, 'open open-enrollment 2026-12-31 for 2027-01-01'],
  // No date carries over to another exchange or year.
  ['2026-12-27', { state: 'OR' }, 'unknown for 2027-02-01'],
  ['2027-07-01', { state: 'NY' }, 'closed for 2027-08-01'],
  ['2040-11-10', {}, 'unknown for 2041-01-01'],
  ['2026-12-15', ended, 'open open-enrollment 2026-12-15 for 2027-01-01'],
  ['2026-12-16', ended, 'open lost-plan 2026-12-31 for 2027-01-01'],
  ['2027-01-04', ended, 'open open-enrollment 2027-01-15 for 2027-02-01'],
  ['2027-01-16', ended, 'open lost-plan 2027-01-31 for 2027-02-01'],
  ['2027-03-01', ended, 'open lost-plan 2027-03-01 for 2027-04-01'],
  ['2027-03-02', ended, 'closed for 2027-04-01'],
  ['2026-12-01', { coverageEnds: '2026-12-31' }, 'open lost-coverage 2026-12-31 for 2027-01-01'],
  ['2026-12-27', { coverageEnds: '2027-03-10' }, 'not-begun lost-coverage 2027-03-10 for 2027-04-01'],
  ['2027-01-02', { coverageEnds: '2026-11-05' }, 'open open-enrollment 2027-01-15 for 2027-02-01'],
  ['2027-08-29', { coverageEnds: '2027-06-30' }, 'open lost-coverage 2027-08-29 for 2027-09-01'],
  ['2027-08-30', { coverageEnds: '2027-06-30' }, 'closed for 2027-09-01'],
  ['2026-12-20', { isTribal: true }, 'open tribal 2026-12-31 for 2027-01-01'],
  ['2027-03-10', { isTribal: true }, 'open tribal 2027-03-31 for 2027-04-01'],
  ['2026-11-20', { start: '2027-02-01' }, 'not-begun open-enrollment 2027-01-15 for 2027-02-01'],
  ['2026-12-27', { start: '2027-07-01' }, 'other-start for 2027-07-01'],
])('on %s, the enrollment status of the household %j is %s', (today, household, expected) => {
  const { status, right, deadline, start } = on(today, household);
  expect([status, right, deadline, 'for', start].filter(Boolean).join(' ')).toBe(expected);
});

test('losing Medicaid gives 90 days on HealthCare.gov, and a job’s plan may close after 30', () => {
  const findLoss = (today, state = 'TX') => on(today, { state, coverageEnds: '2027-01-31' }).loss;
  expect(findLoss('2027-04-12')).toMatchObject({
    lastDayForJob: '2027-03-02',
    lastDay: '2027-04-01',
    ifMedicaid: { deadline: '2027-04-30', start: '2027-05-01' },
  });
  expect(findLoss('2027-05-01').ifMedicaid.start).toBe('2027-06-01');
  expect(findLoss('2027-05-02').ifMedicaid).toBeUndefined();
  expect(findLoss('2027-04-12', 'NY').ifMedicaid).toBeUndefined();
});

test('coverage that will end within a month leaves a gap', () => {
  const days = ['2027-01-10', '2027-01-31', '2026-12-10'];
  expect(days.map((coverageEnds) => on('2026-12-27', { coverageEnds }).loss.hasGapAhead)).toEqual([
    true,
    false,
    false,
  ]);
});

test('open enrollment can outlast the 60 days after a loss', () => {
  expect(on('2026-12-27', { coverageEnds: '2026-11-05' })).toMatchObject({
    deadline: '2026-12-31',
    lastDay: '2027-01-15',
  });
});

test('people shop for the next year from October on', () => {
  const days = ['2026-09-30T23:59', '2026-10-01T00:00', '2027-01-10T00:00'];
  expect(days.map((day) => findShoppingYear(new Date(day)))).toEqual([2026, 2027, 2027]);
});

test('the starts to choose from run from this month to December, and from October to next January', () => {
  expect(listStarts('2027-09-30')).toEqual(['2027-09-01', '2027-10-01', '2027-11-01', '2027-12-01']);
  expect(listStarts('2027-10-01')).toEqual(['2027-10-01', '2027-11-01', '2027-12-01', '2028-01-01']);
  expect(listStarts('2026-12-27')).toHaveLength(13);
});
