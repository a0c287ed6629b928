import { expect, test } from 'bun:test';
import { findAdvanceCredit, findContribution, findPovertyLine } from './contribution.ts';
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
  [2014, 'TX', 1, 27925, { applicablePercentage: 805, yearly: 2247_96 }],
  [2014, 'TX', 1, 28707, { applicablePercentage: 825 }],
  [2014, 'TX', 2, 30260, { applicablePercentage: 630, yearly: 1906_38 }],
  [2014, 'TX', 2, 28747, { applicablePercentage: 584, yearly: 1678_82 }],
  // KFF's Marketplace FAQ on incomes above 400% of the poverty line.
  [2024, 'TX', 1, 59049, { monthly: 418_26 }],
  [2027, 'TX', 1, 15960, { applicablePercentage: 215, yearly: 343_14, monthly: 28_59 }],
  [2027, 'TX', 1, 21226, { applicablePercentage: 215 }],
  [2027, 'TX', 1, 21227, { applicablePercentage: 323, yearly: 685_64 }],
  [2027, 'TX', 1, 23940, { applicablePercentage: 430 }],
  // At 187.97%. The tax return would take 187%, and so 6.14%.
  [2027, 'TX', 1, 30000, { applicablePercentage: 618, yearly: 1854_99, monthly: 154_58 }],
  [2027, 'TX', 1, 36708, { applicablePercentage: 791 }],
  [2027, 'TX', 1, 63840, { applicablePercentage: 1022, yearly: 6524_44, monthly: 543_70 }],
  [2027, 'TX', 4, 82500, { applicablePercentage: 866, yearly: 7144_50 }],
  [2027, 'AK', 4, 82500, { applicablePercentage: 678 }],
  [2027, 'HI', 4, 82500, { applicablePercentage: 743 }],
  [2026, 'TX', 4, 82500, { applicablePercentage: 864 }],
  [2025, 'TX', 4, 82500, { applicablePercentage: 458 }],
])('in %d in %s, a household of %d with $%d contributes %j', (year, state, size, income, expected) => {
  expect(contribute(year, state, size, income)).toMatchObject(expected);
});

// Recorded answers of HealthCare.gov's Marketplace API for single adults.
test.each([
  [2026, 'IN', 60240, 395_21, 0],
  [2026, 'IN', 37650, 481_94, 229],
  [2025, 'NC', 50000, 381_77, 99],
  [2026, 'OH', 60240, 400_74, 0],
  [2026, 'OH', 37650, 488_69, 235],
  [2026, 'TN', 60240, 617_06, 118],
  [2026, 'WV', 60240, 962_72, 463],
])(
  'in %d in %s, $%d and a benchmark of %d cents give a credit of $%d',
  (year, state, income, benchmark, credit) => {
    expect(findAdvanceCredit(benchmark, contribute(year, state, 1, income))).toBe(100 * credit);
  },
);

test('a credit goes up to the next dollar, unless it is a whole one', () => {
  // 8.5% of $120,000 is exactly $850 a month.
  const contribution = contribute(2025, 'TX', 1, 120_000);
  const credits = [849_00, 850_00, 850_01, 851_00].map((each) => findAdvanceCredit(each, contribution));
  expect(credits).toEqual([0, 0, 1_00, 1_00]);
});

test('one dollar beyond 100% or 400% of the poverty line ends the credit', () => {
  expect([15959, 63841].map((income) => contribute(2027, 'TX', 1, income))).toEqual([
    'income-too-low',
    'income-too-high',
  ]);
});
