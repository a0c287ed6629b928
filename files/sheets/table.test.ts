import { expect, test } from 'bun:test';
import { strToU8, zipSync } from 'fflate';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { openPlanTables, openTables } from './table.ts';

const pack = (files: Record<string, string>, level: 0 | 6 = 6) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])), { level });
const open = async (bytes: Uint8Array) => (await openTables(new File([bytes], 'rates.zip'))) ?? [];

const rates = `plan,rate\n${Array.from({ length: 20_000 }, (_, at) => `P${at},${at}\n`).join('')}`;

test('finds the tables in an archive, without what macOS and publishers add', async () => {
  const extras = {
    '__MACOSX/2027/._Rate_PUF.csv': '\0\u0005',
    'ReadMe.txt': 'See, a, b',
    'Dictionary.pdf': '%PDF',
  };
  const tables = await open(pack({ ...extras, '2027/Rate_PUF.CSV': 'plan;rate\nP;1' }));
  expect(tables.map(({ file, beginning }) => [file, beginning.flat()])).toEqual([
    ['rates.zip/2027/Rate_PUF.CSV', ['plan', 'rate', 'P', '1']],
  ]);
});

test('streams the tables of an archive side by side, and more than once', async () => {
  const tables = await open(pack({ 'a.csv': rates, 'b.csv': rates, 'c.csv': rates }));
  const streams = [...tables, ...tables].map((table) => table.batches()[Symbol.asyncIterator]());
  for (const stream of streams) expect((await stream.next()).value.length).toBeLessThan(20_000);
  for (const stream of streams)
    expect((await Array.fromAsync(stream)).flat().at(-1)).toEqual(['P19999', '19999']);
});

/** Overwrites a field of the only entry in the central directory. */
function withField(offset: number, value: number): Uint8Array {
  const bytes = Buffer.from(pack({ 'a.csv': rates }));
  bytes.writeUInt32LE(value, bytes.lastIndexOf('PK\u0001\u0002') + offset);
  return bytes;
}

const stored = pack({ 'a.csv': rates }, 0);

test.each([
  ['half a download', stored.slice(0, 5_000), 'rates.zip is damaged or incomplete'],
  [
    'one changed digit',
    stored.with(stored.lastIndexOf(0x39, 200_000), 0x38),
    'rates.zip is damaged or incomplete',
  ],
  ['an understated size', withField(24, 100), 'rates.zip is damaged or incomplete'],
  ['a huge size', withField(24, 3 * 2 ** 30), 'more than 2 GiB'],
  ['a password', withField(8, 0x80001), 'is password-protected'],
  ['no table', pack({ 'plans.json': '{}' }), 'contains no CSV or xlsx file'],
  ['nothing', pack({}), 'contains no CSV or xlsx file'],
  ['another archive', pack({ 'a.csv': rates, 'more.zip': '' }), 'contains another archive, more.zip'],
  ['an open quote', pack({ 'a.csv': 'plan,rate\n"P,1' }), 'rates.zip/a.csv: The table cannot be read'],
])('refuses an archive with %s before it yields a row', async (_, bytes, message) => {
  const error = await open(bytes).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ExplainedError);
  expect(error.message).toContain(message);
});

test.each([
  [';', 'Acme, Inc., census\nName (Last, First, MI);Role;Born;ZIP\nDoe, Jane, A;EE;3/14/1984;77004\n'],
  ['\t', 'Acme, Inc., census\nName (Last, First, MI)\tRole\tBorn\tZIP\nDoe, Jane, A\tEE\t3/14/1984\t77004'],
  [',', 'Plan,Type,States\nA,HMO,MN; WI; ND; SD\n'],
  [',', 'Plan,Type,States\nA,HMO,MN; WI; ND; SD\nB,PPO,MN; WI; ND; SD\n'],
  [',', 'Plan,Type,States\nA,HMO,MN; WI; ND; SD\nB,PPO,MN\n'],
  [',', '\uFEFFobjectId,planType,states\nA,HMO,MN; WI; ND; SD\n1,PPO,MN; WI; ND; SD\n'],
  [';', 'planType;objectId;states\nHMO;A;MN|WI|ND|SD\nPPO;B;27|55|38|46\n'],
])('neither a title nor a list in a cell hides the delimiter %j of %j', async (delimiter, text) => {
  expect(await openPlanTables(new File([text], 'table.csv'))).toMatchObject([{ delimiter }]);
});

test.each(['Doe, Jane, A;EE;March 14 1984;F\n', 'Doe, Jane, A;EE;3/14/1984;F\nDoe, John, B;SP;5/2/1983\n'])(
  'a census keeps its delimiter although each line has two commas, with the rows %j',
  async (rows) => {
    const text = `Acme, Inc., census\nName (Last, First, MI);Role;Born;Sex\n${rows}`;
    expect(await openTables(new File([text], 'census.csv'))).toMatchObject([{ delimiter: ';' }]);
  },
);
