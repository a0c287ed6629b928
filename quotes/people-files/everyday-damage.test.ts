import { expect, test } from 'bun:test';
import { toCsv } from '../../files/sheets/csv.ts';
import { quote, realNotes, testDamage, toRows } from '../../files/sheets/damage.fixture.ts';
import { readBook } from './book/read-book.ts';
import { readCensus } from './census/read-census.ts';

/** Returns a result and its messages, without the review: harmless damage changes its raw cells and row numbers. */
function toOutcome({ notes, review: _, ...result }) {
  const problems = [result, ...(result.clients ?? result.employees)].flatMap((each) => each.problems ?? []);
  return { result, said: [...notes.filter((note) => !note.includes('second header')), ...problems] };
}

const readers = {
  census: {
    rows: toRows(
      'Employee ID|Name|Relationship|Date of birth|Notes|Tobacco',
      '1|Lee, Al|Employee|1980-02-03|Call first|no',
      '1|Bo Lee|Spouse|1982-04-05||yes',
      '|Cy Fox|Employee|1990-06-07|Moved.\nNew desk, new phone|',
      '|Di Orr|Employee|1975-08-09||no',
    ),
    read: (text) => readCensus(new File([text], 'a.csv'), 'small-group', '2027-01-01').then(toOutcome),
  },
  book: {
    rows: toRows(
      'Name|Age|ZIP code|Notes|Household income|Current plan|Email',
      'Lee, Al|40|77004|Call first|45,000|11111TX0010001|al@example.com',
      'Bo Ray|52|77002||38000|11111TX0010002|',
      'Cy Fox|33|75201|Moved.\nNew desk, new phone||11111TX0010001|',
      'Di Orr|61|77004||51000|11111TX0010002|di@example.com',
    ),
    read: (text) => readBook(new File([text], 'a.csv'), 2027).then(toOutcome),
  },
};

testDamage(readers);

test('a swallowed row of a census is reported although its commas look like those of a sentence', async () => {
  const census = 'Name,DOB,ZIP,Notes\nAnn,1/2/1980,77004,"new hire\nBob, 3/4/1990,77005,ok"\n';
  expect(JSON.stringify((await readers.census.read(census)).said)).toContain('quotation mark');
});

test('a narrow table is read although a line of an address looks like a row', async () => {
  const { result } = await readers.census.read(
    'Name,Age,Address\nAnn,40,"12 Main St\nHouston,TX,77004"\nBob,30,x\n',
  );
  expect(result.employees).toHaveLength(2);
});

test("a doubled quotation mark at the end of the header and of a client's row is reported", async () => {
  const lines = readers.book.rows.map((cells) => cells.map(quote).join(';'));
  const damaged = lines.with(0, `${lines[0]}"`).with(3, `${lines[3]}"`);
  const { said } = await readers.book.read(`${damaged.join('\n')}\n`);
  expect(said).toEqual([
    expect.stringContaining('row 1 seems to have a stray or missing quotation mark'),
    expect.stringContaining('row 3 seems to have a stray or missing quotation mark'),
  ]);
});

test('a short last row that also lacks its line end refuses a census', async () => {
  const census = readCensus(
    new File(['Name,Age,Tobacco\nAl,40,no\nBo,45'], 'b.csv'),
    'small-group',
    '2027-01-01',
  );
  await expect(census).rejects.toThrow('b.csv may be cut off: it ends in row 3');
});

test.each(realNotes)('the real note %j in a census is read without a warning', async (note) => {
  const census = new File([`Name,Age,Notes\nAl,40,${toCsv([note])}Bo,45,\n`], 'b.csv');
  expect((await readCensus(census, 'small-group', '2027-01-01')).notes.join()).not.toContain('quotation');
});
