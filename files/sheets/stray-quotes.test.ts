import { expect, test } from 'bun:test';
import { toCsv } from './csv.ts';
import { readRows } from './header.ts';
import { listWarnings, openTables } from './table.ts';

async function read(text: string) {
  const tables = await openTables(new File([text], 'a.csv'));
  const rows = await Array.fromAsync(readRows(tables[0], { row: 1, columns: new Map() }));
  return { rows: rows.map(({ cells }) => cells), warnings: listWarnings(tables) };
}

const header = 'plan,year,notes,counties,rate\n';
const warnings = [expect.stringContaining('row 2 seems to have a stray or missing quotation mark')];
const terms = '"Tier 1" is our own clinics.\n"Tier 2" is all others.';

// Only csv-parse reads lines that end with a carriage return alone.
test.each(['\n', '\r\n', '\r'])(
  'a cell that spans lines gets a warning only in a malformed record, with the line end %j',
  async (end) => {
    const withNote = (note: string) =>
      read(`${header}P1,2027,${note},"Harris\nDallas",400\n`.replaceAll('\n', end));
    const rows = [['P1', '2027', '5" pipe', `Harris${end}Dallas`, '400']];
    expect(await withNote('5" pipe')).toEqual({ rows, warnings });
    expect(await withNote('"5"" pipe"')).toEqual({ rows, warnings: [] });
  },
);

test('an inch sign alone gets no warning', async () => {
  expect((await read(`${header}P1,2027,5" pipe,48201,400\n`)).warnings).toEqual([]);
});

test('a valid note whose lines begin with quoted words gets no warning', async () => {
  const row = ['P1', '2027', terms, '48201', '400'];
  expect(await read(header + toCsv(row))).toEqual({ rows: [row], warnings: [] });
});

test('a line that looks like a row is not refused after a note with correctly doubled marks', async () => {
  const row = ['P1', '2027', terms, 'Areas:\n1,2,3,10,11,12,13', '400'];
  expect(await read(header + toCsv(row))).toEqual({ rows: [row], warnings });
});

test.each([
  '48015,48039,48071,48157\n48201,48291,48339,48407',
  '48015,48039,48071,\n48201,48291,48339,48407,\n48473,48157',
  'Billing codes:\n97110,97112,97116,97140,G0283,97535.',
  'Therapy\nCodes: 97110,97112,97116,97140,97530,97535\nCall first, please.',
])('the lists of codes in %j are read with a warning', async (cell) => {
  const row = ['P1', '2027', '', cell, '400'];
  expect(await read(header + toCsv(row))).toEqual({ rows: [row], warnings });
});

test('a list in the first column is read if its last line has only one code', async () => {
  const row = ['48015,48039,48071,48157,48167\n48201', 'P1', '2027', '400'];
  expect(await read(`counties,plan,year,rate\n${toCsv(row)}`)).toEqual({ rows: [row], warnings });
});

test('a swallowed row is refused although it has only numbers and codes', async () => {
  const text = `${header}P1,2027,1,"48201,400\nP2,2027,2,48113",410\n`;
  await expect(read(text)).rejects.toThrow('makes the next rows part of that cell');
});

const months = '1,2,4,6,9,12,15,18,24,30,36';

test.each([0, 2, 4])(
  'a note in column %i whose line is wider than the header is read with a warning',
  async (at) => {
    const row = ['P1', '2027', '1', '48201', '400'].with(at, `Visits until age 3, in months:\n${months}`);
    expect(await read(header + toCsv(row))).toEqual({ rows: [row], warnings });
  },
);

test.each([
  ['the record is malformed', 'P1,2027,1,48201,"400\nP2,2027,2,48113,410,7,"Birch, Inc."\n'],
  ['another line is a row', `P1,2027,1,"48201,400\n${months}\nP2,2027,2,48113",410\n`],
  ['it is exactly as wide as the header', 'P1,2027,1,48201,"400\nP2,2027,2,48113,410"\n'],
])('a wide line in a cell is still refused if %s', async (_, rows) => {
  await expect(read(header + rows)).rejects.toThrow('makes the next rows part of that cell');
});
