import { expect, test } from 'bun:test';
import { findAdvanceCredit, findContribution, findPovertyLine } from './contribution.ts';
import { law } from './law.ts';

// HealthCare.gov's answers for New Hanover County, NC, on November 10, 2026, as a third party recorded them:
// github.com/kurtaconger/fbhd-homepage, _site-src/nh_2027.json, at 56602f9d.
test.each([
  [[45], 30_000, 732_05, 578],
  [[45], 45_000, 732_05, 370],
  [[27], 35_000, 531_30, 313],
  [[62, 60], 58_000, 2832_39, 2387],
])('in 2027, ages %j with $%d and a benchmark of %d cents get $%d', (ages, income, benchmark, credit) => {
  const povertyLine = findPovertyLine(law[2027].poverty, 'NC', ages.length);
  const contribution = findContribution(law[2027], { income: 100 * income, povertyLine });
  expect(findAdvanceCredit(benchmark, contribution)).toBe(100 * credit);
});
