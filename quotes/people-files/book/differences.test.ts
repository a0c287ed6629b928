import { expect, test } from 'bun:test';
import { readBook } from './read-book.ts';

const read = (header, ...rows) =>
  readBook(
    new File(
      [[`${header},Plan`, ...rows.map((row, at) => `${row},12345TX001000${at + 1}`)].join('\n')],
      'b.csv',
    ),
    2027,
  );

const mayBeRow = (row: number) => expect.stringContaining(`may be the person in row ${row}`);

/** The number of people in each client's quote, with a star for a remark. */
const summarize = ({ clients }) =>
  clients
    .map(({ household, remarks }) => (household?.people.length ?? 'refused') + '*'.repeat(remarks.length))
    .join(' ');

test.each([
  ['Bea Ash', 'Phone', '555-0101', '555-0102', '1* 1*'],
  ['Bea Ash', 'Client ID', 'C1', 'C2', '1* 1*'],
  ['Bea Ash', 'Address', '1 Elm St', '2 Oak St', '1 1'],
  ['Bea Ash', 'Phone', '555-0101', '', 'refused* refused*'],
  ['Bea Ash', 'Phone', '713-555-0101', '+1 713 555 0101', '2* 2*'],
  ['Bea Ash', 'Address,Phone', '1 Elm St,555-0101', '1 Elm St,555-0102', '2* 2*'],
  ['Bea Oak', 'Phone', '555-0101', '555-0102', '1 1'],
  ['Bea Oak', 'Phone', '555-0100', '555-0100', '1* 1*'],
  ['Al Ash', 'Phone', '555-0101', '555-0102', '1* 1*'],
])(
  'Al Ash and %s, with the same income and the %s %j and %j, give the households %s',
  async (name, header, one, other, result) => {
    const book = await read(
      `Client,Age,ZIP,Income,Household Size,${header}`,
      `Al Ash,40,77004,30000,3,${one}`,
      `${name},38,77004,30000,3,${other}`,
    );
    expect(summarize(book)).toBe(result);
  },
);

test('adjacent rows with one last name and one plan are two clients if their phones differ', async () => {
  const rows = ['Al Ash,40,555-0101', 'Bea Ash,38,555-0102'].map((row) => `${row},77004,30000,Gold`);
  const file = new File([['Client,Age,Phone,ZIP,Income,Plan', ...rows].join('\n')], 'b.csv');
  expect(summarize(await readBook(file, 2027))).toBe('1 1');
});

test("an agency's phone number does not join clients with the same last name", async () => {
  const rows = ['Al Ash,40,77004', 'Di Oak,50,77009', 'Bea Ash,38,77004'].map(
    (row) => `${row},30000,3,555-0100`,
  );
  expect(summarize(await read('Client,Age,ZIP,Income,Household Size,Phone', ...rows))).toBe('1* 1 1*');
});

test('neighbors in one building with other incomes and phones are quoted', async () => {
  const rows = ['Al Ash,40,30000,555-0101', 'Di Oak,50,45000,555-0102'].map(
    (row) => `${row},77004,1 Elm St,2`,
  );
  expect(summarize(await read('Client,Age,Income,Phone,ZIP,Address,Household Size', ...rows))).toBe('1* 1*');
});

test.each([
  ['ZIP,Income', '77004,30000', '75204,30000', [2, 3]],
  ['ZIP,Income,Relationship', '77004,30000,Self', '75204,30000,Self', [2, 3]],
  ['ZIP,Income,Phone', '77004,30000,555-0101', '77004,30000,555-0102', [2, 3]],
  ['ZIP,Income,Family ID', '77004,30000,1', '77004,30000,2', [3, 2].map(mayBeRow)],
  ['ZIP,Income,Family ID,Phone', '77004,30000,1,555-0101', '77004,30000,2,555-0101', [3]],
  ['ZIP,Income,Family ID', '77004,30000,1', '75204,51000,1', [3]],
  [
    'ZIP,Income,Phone,Address',
    '77004,30000,555-0101,1 Elm St',
    '77004-1234,30000,555-0102,1 Elm Street',
    [3],
  ],
])(
  'of two rows with one name and date of birth, and the %s %j and %j, the rows %j are kept',
  async (header, one, other, rows) => {
    const { clients } = await read(
      `Client,DOB,Effective Date,${header}`,
      `Al Ash,1/1/1980,1/1/2026,${one}`,
      `Al Ash,1/1/1980,4/1/2026,${other}`,
    );
    expect(clients.map(({ row, problems }) => problems[0] ?? row)).toEqual(rows);
  },
);

test("a child under the client's name may have a phone of their own", async () => {
  const rows = ['40,555-0101', '16,555-0102'].map((row) => `Al Ash,${row},77004,30000,Gold`);
  const file = new File([['Client,Age,Phone,ZIP,Income,Plan', ...rows].join('\n')], 'b.csv');
  expect(summarize(await readBook(file, 2027))).toBe('2');
});
