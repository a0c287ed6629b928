import { expect, test } from 'bun:test';
import { findContribution, findPovertyLine } from './contribution.ts';
import { law } from './law.ts';

const band = (from, to, initial, final) => ({ from, to, initial, final });
/** Earlier years, for the published examples. */
const years = {
  ...law,
  2014: {
    poverty: { contiguous: { first: 11170, further: 3960 } },
    bands: [band(150, 200, 400, 630), band(200, 250, 630, 805), band(250, 300, 805, 950)],
  },
  2024: { ...law[2025], poverty: { contiguous: { first: 14580, further: 5140 } } },
};

const contribute = (year, state, size, income) =>
  findContribution(years[year], {
    income: income * 100,
    povertyLine: findPovertyLine(years[year].poverty, state, size),
  });

test.each([
  // 26 CFR 1.36B-3(g)(3), examples 1 and 2, and 1.36B-4(a)(4), examples 6 and 7.
  [2014, 'TX', 1, 30718, { applicablePercentage: 878 }],
  [2014, 'TX', 1, 23457, { applicablePercentage: 665 }],
  [2014, 'TX', 1, 27925, { applicablePercentage: 805, yearly: 2248_00 }],
  [2014, 'TX', 1, 28707, { applicablePercentage: 825, yearly: 2368_00 }],
  [2014, 'TX', 2, 30260, { applicablePercentage: 630, yearly: 1906_00 }],
  [2014, 'TX', 2, 28747, { applicablePercentage: 584, yearly: 1679_00 }],
  // KFF's Marketplace FAQ on incomes above 400% of the poverty line.
  [2024, 'TX', 1, 59049, { monthly: 418_00 }],
  [2027, 'TX', 1, 15960, { applicablePercentage: 215, yearly: 343_00, monthly: 29_00 }],
  [2027, 'TX', 1, 21226, { applicablePercentage: 215 }],
  [2027, 'TX', 1, 21227, { applicablePercentage: 323, yearly: 686_00 }],
  [2027, 'TX', 1, 23940, { applicablePercentage: 430 }],
  [2027, 'TX', 1, 30000, { applicablePercentage: 614, yearly: 1842_00, monthly: 154_00 }],
  [2027, 'TX', 1, 36708, { applicablePercentage: 791 }],
  [2027, 'TX', 1, 63840, { applicablePercentage: 1022, yearly: 6524_00, monthly: 544_00 }],
  [2027, 'TX', 4, 82500, { applicablePercentage: 866, yearly: 7145_00 }],
  [2027, 'AK', 4, 82500, { applicablePercentage: 678 }],
  [2027, 'HI', 4, 82500, { applicablePercentage: 742 }],
  [2026, 'TX', 4, 82500, { applicablePercentage: 862 }],
  [2025, 'TX', 4, 82500, { applicablePercentage: 456 }],
])('in %d in %s, a household of %d with $%d contributes %j', (year, state, size, income, expected) => {
  expect(contribute(year, state, size, income)).toMatchObject(expected);
});

test('one dollar beyond 100% or 400% of the poverty line ends the credit', () => {
  expect([15959, 63841].map((income) => contribute(2027, 'TX', 1, income))).toEqual([
    'income-too-low',
    'income-too-high',
  ]);
});
