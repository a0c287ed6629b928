import { expect, test } from 'bun:test';
import { mergeRates } from './merge-rates.ts';
import { toStatedRates } from './stated-rates.ts';

const merge = (premiums, rows, rules = {}) =>
  mergeRates({ planYear: 2026, premiums }, rows, { removesMissing: false, isConfirmed: false, ...rules });
/** A row of a rate table. */
const row = (values) => ({
  ratingArea: 10,
  ages: {},
  tobacco: {},
  tiers: {},
  dateColumns: [],
  isComplete: false,
  ...values,
});

const area = { ratingArea: 10, counties: ['48201'] };
const houston = { ...area, prices: { 0: 300, 40: 510, 64: 1200 }, tobaccoPrices: { 21: 480 } };
const dallas = { ratingArea: 8, counties: ['48113'], prices: { 0: 310 } };
const period = (from, to, rate) => ({
  ...area,
  ...(from && { validFrom: `2026-${from}` }),
  ...(to && { validTo: `2026-${to}` }),
  prices: { 0: rate },
});
const quarters = [
  period('01-01', '03-31', 400),
  period('04-01', '06-30', 410),
  period('07-01', '09-30', 420),
];

test('keeps and names the ages and rating areas that a table lacks, or removes them on request', () => {
  const rows = [row({ ages: { 40: 520 } })];
  expect(merge([houston, dallas], rows)).toEqual({
    premiums: [{ ...houston, prices: { 0: 300, 40: 520, 64: 1200 } }, dallas],
    missing: ['rating area 10 (age 0, age 64, tobacco 21)', 'rating area 8'],
    faults: [],
  });
  expect(merge([houston, dallas], rows, { removesMissing: true })).toEqual({
    premiums: [{ ...area, prices: { 40: 520 } }],
    missing: [],
    faults: [],
  });
});

test('keeps and names the counties that a row drops', () => {
  const stored = [{ ...area, counties: ['48157', '48201'] }];
  const rows = [row({ counties: ['48201', '48339'] })];
  expect(merge(stored, rows)).toMatchObject({
    premiums: [{ counties: ['48157', '48201', '48339'] }],
    missing: ['rating area 10 (county 48157)'],
  });
  expect(merge(stored, rows, { removesMissing: true }).premiums[0].counties).toEqual(['48201', '48339']);
});

test('complete rates leave no older step or tobacco rate behind', () => {
  const { premiums, missing } = merge(
    [houston],
    [toStatedRates({ ...area, prices: { 0: 310, 50: 700, 60: 750, 63: 760 } })],
    {
      isConfirmed: true,
    },
  );
  expect(toStatedRates(premiums[0]).ages).toMatchObject({ 40: 310, 64: 760 });
  expect([premiums[0].tobaccoPrices, missing]).toEqual([undefined, []]);
});

test('a single quarter changes only its days', () => {
  const third = period('07-01', '09-30', 440);
  expect(merge(quarters, [toStatedRates(third)]).premiums).toEqual([quarters[0], quarters[1], third]);
  expect(merge([period('', '', 400)], [toStatedRates(third)])).toEqual({
    premiums: [period('', '06-30', 400), third, period('10-01', '', 400)],
    missing: ['rating area 10 to 2026-06-30', 'rating area 10 from 2026-10-01'],
    faults: [],
  });
});

test('rates hold until later ones begin, also when they are imported again', () => {
  const rows = [period('01-01', '12-31', 400), period('07-01', '12-31', 440)].map(toStatedRates);
  const { premiums } = merge(undefined, rows);
  expect(premiums).toEqual([period('01-01', '06-30', 400), period('07-01', '12-31', 440)]);
  expect(merge(premiums, rows)).toEqual({ premiums, missing: [], faults: [] });
});

test.each([
  ['has several stored periods', [row({ ages: { 0: 405 } })]],
  ['overlaps several stored periods', [row({ validFrom: '2026-02-01', ages: { 40: 500 } })]],
  [
    'has another row for some of these days',
    [row({ validFrom: '2026-10-01', validTo: '2026-11-30' }), row({ validFrom: '2026-11-01' })],
  ],
])('refuses a row that %s', (problem, rows) => {
  const { premiums, faults } = merge(quarters, rows);
  expect([premiums, faults.map((fault) => fault.problem)]).toEqual([
    quarters,
    rows.map(() => expect.stringContaining(problem)),
  ]);
});

test('an unknown rate never replaces a stored one, and a correction ends it', () => {
  const broken = [row({ ...area, ages: { 0: 300, 62: 'unknown', 64: 1200 } })];
  const { premiums } = merge(undefined, broken);
  expect(premiums).toEqual([{ ...area, prices: { 0: 300, 64: 1200 }, unknownAges: [62, 63] }]);
  const corrected = merge(premiums, [row({ ages: { 62: 1100 } })]).premiums;
  expect(corrected).toEqual([{ ...area, prices: { 0: 300, 62: 1100, 64: 1200 } }]);
  expect(merge(corrected, broken)).toMatchObject({
    premiums: corrected,
    missing: ['rating area 10 (age 62)'],
  });
});

test.each([0, 9999, 766, 254])('the implausible rate %p is stored only if it is confirmed', (rate) => {
  const rows = [row({ ages: { 40: rate } })];
  expect(merge([houston], rows)).toMatchObject({
    premiums: [houston],
    faults: [{ column: 'age 40', isImplausible: true }],
  });
  const { premiums, faults } = merge([houston], rows, { isConfirmed: true });
  expect([premiums[0].prices[40], faults, merge(premiums, rows).faults]).toEqual([rate, [], []]);
});
