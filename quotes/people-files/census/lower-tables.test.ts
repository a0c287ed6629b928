import { expect, test } from 'bun:test';
import { readBook } from '../book/read-book.ts';
import { readCensus } from './read-census.ts';

const read = (text: string) => readCensus(new File([text], 'a.csv'), 'ichra', '2027-01-01');
const first = (pay = 'Annual Salary', amount = 78_000) =>
  `Name,Relationship,DOB,ZIP Code,${pay}\nAvery,EE,3/14/1984,77004,${amount}\n\n`;
const second = (pay: string, amount: number) =>
  `Name,Relationship,Date of Birth,ZIP,${pay}\nEli,EE,1/2/1970,77004,${amount}\n`;
const byAge = 'Name,Age,ZIP,Annual Salary\nAvery,42,77004,78000\n\n';
const listQuoted = ({ employees }) => employees.filter(({ leftOut }) => leftOut === undefined);

test.each([
  ['a legend', `${first()}Key\nDOB,Date of birth\nEE,Employee\n`],
  ['a legend with numbers', `${first()}DOB,Date of birth\nFT,30 hours or more\n1,Employee\n`],
  ['a summary', `${first()}Summary,Age,Salary\nAverage,39,64000\n`],
  ['a summary of dates', `${first()}Summary,DOB,Salary\nOldest,3/14/1984,64000\n`],
  ['a summary by department', `${first()}Department,Age,Salary\nSales,39,64000\n`],
  ['a header without rows', `${first()}Name,Age,Monthly Salary\n`],
])('%s below a census is no second table, and adds nobody to the quote', async (_, text) => {
  expect(listQuoted(await read(text))).toMatchObject([{ name: 'Avery' }]);
});

test('a summary whose numbers fit the columns above is not taken for people', async () => {
  const census = await read(
    `${byAge}Summary,Age,Salary,Monthly Pay\nAverage,39,77004,6417\nMax,42,77004,6417\n`,
  );
  expect(listQuoted(census)).toMatchObject([{ name: 'Avery' }]);
  expect(census.notes).toContain('Row 6 is skipped as a total or a remark.');
});

test.each([
  ['Salary', 'Annual Salary', 50_000],
  ['Annual Salary', 'Salary', 50_000],
  ['Income', 'Household Income', 50_000],
  ['Rate', 'Hourly Rate', 25],
])('%s below %s is the same column', async (lower, upper, amount) => {
  const reworded = listQuoted(await read(first(upper, amount) + second(lower, amount)));
  expect(reworded).toHaveLength(2);
  expect(reworded).toEqual(listQuoted(await read(first(upper, amount) + second(upper, amount))));
});

test('First Name below Name is the same column', async () => {
  const census = await read(`${byAge}First Name,Age,ZIP,Annual Salary\nEli,50,77004,50000\n`);
  expect(listQuoted(census)).toMatchObject([{ name: 'Avery' }, { name: 'Eli' }]);
});

test.each([
  ['Monthly Salary below Annual Salary', first() + second('Monthly Salary', 16_000)],
  ['Quarterly Salary below Annual Salary', first() + second('Quarterly Salary', 20_000)],
  ['a Salary that is too low for a year', first() + second('Salary', 4_000)],
  ['Salary below Monthly Salary', first('Monthly Salary', 5_000) + second('Salary', 20_000)],
  ['Salary below Household Income', first('Household Income') + second('Salary', 50_000)],
  ['a Rate that is too high for an hour', first('Hourly Rate', 25) + second('Rate', 200)],
  [
    'one Salary that is too low for a year',
    `${first() + second('Salary', 50_000)}Kim,EE,1/2/1980,77004,4000\n`,
  ],
  ['ages under a header for dates', `${byAge}Name,DOB,ZIP,Monthly Salary\nEli,50,77004,4000\n`],
  ['a person named Sum', `${byAge}Name,Age,ZIP,Monthly Salary\nSum,39,77004,4000\n`],
  ['a person named Max', `${byAge}Name,Age,ZIP,Monthly Salary\nMax,39,77004,4000\n`],
  ['a group that would pass for a person', `${byAge}Summary,Age,ZIP,Salary\nAll staff,39,77004,64000\n`],
  ['people without names', `${byAge}Team,Age,ZIP,Monthly Salary\nSales,39,77004,4000\n`],
])('a second table with %s is refused', async (_, text) => {
  await expect(read(text)).rejects.toThrow('row 4 has the header of a second table');
});

test('a second table is also found below a legend', async () => {
  const text = `${first()}DOB,Date of birth\n${second('Monthly Salary', 4_000)}`;
  await expect(read(text)).rejects.toThrow('row 5 has the header of a second table');
});

test('a second table of clients is refused if a cell has the ages of a household', async () => {
  const text = `${byAge}Name,Ages,ZIP,Monthly Income\nEli,"50, 48",77004,4000\n`;
  await expect(readBook(new File([text], 'a.csv'), 2027)).rejects.toThrow('a second table');
});
