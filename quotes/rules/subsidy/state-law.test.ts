import { expect, test } from 'bun:test';
import { findPovertyLine } from './contribution.ts';
import { law as lawByYear } from './law.ts';
import { guessProgram } from './programs.ts';

const pregnant = { age: 30, isPregnant: true };

test.each([
  ['IA', 2025, pregnant, 220, 'medicaid'],
  ['IA', 2027, pregnant, 220, 'medicaid'],
  ['NV', 2025, pregnant, 190, 'medicaid'],
  ['NV', 2026, pregnant, 205, 'medicaid'],
  ['FL', 2027, { age: 0 }, 211, 'medicaid-or-chip'],
  ['FL', 2027, { age: 1 }, 215, 'medicaid-or-chip'],
])(
  'in %s in %d, %j qualifies up to %d percent of the poverty line',
  (state, year, person, limit, program) => {
    const law = lawByYear[year];
    const povertyLine = findPovertyLine(law.medicaidPoverty, state, person.isPregnant ? 3 : 2);
    const guess = (income: number) =>
      guessProgram(
        person,
        { law, state, income, povertyLine, householdSize: 2, people: [person] },
        `${year}-01-01`,
      );
    const highest = (povertyLine * limit) / 100;
    expect([guess(highest), guess(highest + 1)]).toEqual([program, 'none']);
  },
);

test('every row of Medicaid limits names a source', async () => {
  const text = await Bun.file(new URL('state-law.ts', import.meta.url)).text();
  const rows = text.match(/^ +[A-Z]{2}: \[\d.*/gm);
  expect(rows.length).toBeGreaterThanOrEqual(51);
  expect(rows.filter((row) => !/\], \/\/ \w/.test(row))).toEqual([]);
});
