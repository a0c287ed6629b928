import { expect, test } from 'bun:test';
import { strFromU8, unzipSync } from 'fflate';
import { toAboutSheet, toSheet } from './sheet.ts';
import { openTables } from './table.ts';
import { writeWorkbook } from './write-workbook.ts';

const columns = [
  { title: 'Name', value: (item) => item.name },
  { title: 'Premium', format: 'money', value: (item) => item.premium },
  { title: 'Change', format: 'percent', value: (item) => item.change },
];

async function read(file) {
  const tables = await openTables(new File([file], 'list.xlsx'));
  return Object.fromEntries(tables.map(({ sheet, beginning }) => [sheet, beginning]));
}

test('writes amounts as numbers with their format, and leaves unknown ones blank', async () => {
  const items = [
    { name: 'Silver', premium: 1234.5, change: 0.125 },
    { name: 'Gold', change: 0 },
  ];
  const file = await writeWorkbook([toSheet('Plans', columns, items), toAboutSheet([['State', 'TX']])]);
  const number = (text) => ({ kind: 'number', text });
  expect(await read(file)).toEqual({
    Plans: [
      ['Name', 'Premium', 'Change'],
      ['Silver', { ...number('1234.5'), isDollars: true }, number('12.5%')],
      ['Gold', '', number('0%')],
    ],
    About: [
      ['Topic', 'Detail'],
      ['State', 'TX'],
    ],
  });
  expect(strFromU8(unzipSync(await file.bytes())['xl/styles.xml'])).toContain('#,##0.00');
});

test('keeps every text as it is, and makes no formula of it', async () => {
  const escaped = ['a\rb', 'a\v\0\uFFFDb', '_x000D_', '_x005F_x0041_'];
  const names = ['=1+1', '@SUM(A1)', '01234', 'constructor', '__proto__', '<b>&', ...escaped];
  const sheet = { name: 'Names', columns: [{ title: '=A2' }], rows: names.map((name) => [name]) };
  const file = await writeWorkbook([sheet]);
  expect((await read(file)).Names.flat()).toEqual(['=A2', ...names]);
  expect(strFromU8(unzipSync(await file.bytes())['xl/worksheets/sheet1.xml'])).not.toContain('<f>');
  expect(strFromU8(unzipSync(await file.bytes())['xl/sharedStrings.xml'])).toContain('<t>constructor</t>');
});
