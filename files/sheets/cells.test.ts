import { expect, test } from 'bun:test';
import {
  readAddress,
  readAmount,
  readCounty,
  readCovered,
  readDay,
  readLimit,
  readRatingArea,
  readShare,
  readWhole,
  readYear,
  readYesNo,
  readZipCode,
} from './cells.ts';

test.each([
  ['$2,000', 2000],
  ['$12000 per group', 12000],
  ['1.250,50', 1250.5],
  ['0,5', 0.5],
  ["1'250", 1250],
  ['1\u00a0000', 1000],
  // "1.250" could mean 1.25 or 1250.
  ['1.250', undefined],
  ['free', undefined],
  ['$', undefined],
])('reads the amount %p', (text, amount) => {
  expect(readAmount(text)).toBe(amount);
});

test.each([
  ['1/1/2026', '2026-01-01'],
  ['2026-12-31', '2026-12-31'],
  ['2/28/2023 1:02', '2023-02-28'],
  ['31.1.2026', '2026-01-31'],
  ['1-Jan-26', '2026-01-01'],
  ['Sept. 3, 2026', '2026-09-03'],
  ['3.4.2026', '2026-04-03'],
  ['13/4/2026', '2026-04-13'],
  ['12/4/2026', '2026-12-04'],
  ['2026/4/3', '2026-04-03'],
  ['3/4/26', '2026-03-04'],
  ['2/30/2027', undefined],
  ['26-01-04', undefined],
  ['soon', undefined],
])('reads the day %p', (text, day) => {
  expect(readDay(text)).toBe(day);
});

test("reads a benefit's limit from its quantity and unit", () => {
  expect(readLimit('35.0', 'Visit(s) per Year')).toEqual({ quantity: 35, unit: 'visit', period: 'year' });
  const days = { unit: 'day', period: 'benefit period' };
  expect(readLimit('60.0', 'Days per Benefit Period')).toMatchObject(days);
  expect(readLimit('', 'Visit(s) per 6 Months')).toBeUndefined();
});

test.each([
  ['readYesNo', readYesNo, { Yes: true, TRUE: true, n: false, 0: false, maybe: undefined }],
  ['readCovered', readCovered, { Covered: true, x: true, 'Not Covered': false, partly: undefined }],
  [
    'readWhole',
    readWhole,
    { '03': 3, '3.0': 3, '3,00': 3, '3.5': undefined, '3,000': undefined, '-3': undefined },
  ],
  [
    'readYear',
    readYear,
    { '2,026': 2026, '2026.0': 2026, '2.026E+03': 2026, 26: undefined, '0x7EA': undefined },
  ],
  ['readRatingArea', readRatingArea, { 'Rating Area 11': 11, 'area 2': 2, '7.0': 7, 'Area 1, 2': undefined }],
  [
    'readShare',
    readShare,
    { '0.9631': 0.9631, '96.31%': 0.9631, '0,5': 0.5, '1.000': 1, '96.31': undefined },
  ],
  [
    'readCounty',
    readCounty,
    { 1001: '01001', '29027.0': '29027', '29,027': '29027', 'Miami-Dade - 12086': '12086', 27: undefined },
  ],
  [
    'readZipCode',
    readZipCode,
    { 3101: '03101', '77001-1234': '77001', '68001.0': '68001', 770011: undefined },
  ],
  [
    'readAddress',
    readAddress,
    { 'https://example.com/a': 'https://example.com/a', 'javascript:alert(1)': undefined },
  ],
] as const)('%s reads unambiguous cells, and no others', (_, read, examples) => {
  for (const [text, value] of Object.entries(examples)) expect([text, read(text)]).toEqual([text, value]);
});
