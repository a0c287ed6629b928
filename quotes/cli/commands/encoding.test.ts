import { expect, test } from 'bun:test';
import { openFolder } from '../../../cli/encoding.fixture.ts';

const { run, write } = openFolder();

test.each([
  'census people.csv --effective 2027-01-01 --zip 77002 --out quote.xlsx',
  'renewals people.csv --year 2027 --out renewals.xlsx',
])('%s offers the option, and then reads the names', async (command) => {
  // The last column needs a decision, so the command ends after it has shown the values.
  await write('people.csv', 'Name,Age,ZIP,Tobacco,Tobacco\nNi\x96o,40,77002,Y,N\n');
  expect((await run(...command.split(' '))).errors).toMatch(/--encoding macintosh +Niño/);
  const { errors } = await run(...command.split(' '), '--encoding', 'macintosh');
  expect(errors).toMatch(/How people.csv was read[\s\S]+Niño/);
});
