import { expect, test } from 'bun:test';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { Row, toMarked } from '../../../files/sheets/row.ts';
import { toWorkbook } from '../../../files/sheets/workbook.fixture.ts';
import { Benefits } from './benefits.ts';
import { writeMarket } from './market.fixture.ts';

test('a doubtful row in a CMS file stops all plans and markets until it is confirmed', async () => {
  const store = new MemoryStore();
  const market = writeMarket([{ number: 1 }, { number: 2 }]);
  const files = { ...market, 'benefits.csv': toWorkbook(market['benefits.csv'].replace('\n', '\n!')) };
  expect((await store.import(files)).said.join()).toMatch(/hidden row.*No plan was imported/s);
  expect(store.contents).toEqual({ plans: [], markets: {} });
  expect((await store.import(files, { isConfirmed: true })).kinds).toContain('new');
});

test('a CMS benefit with a partly struck-out price is not taken for an earlier one with the same text', () => {
  const columns = new Map(['BenefitName', 'IsCovered', 'CopayInnTier1'].map((name, at) => [name, at]));
  const benefits = new Benefits({ get: (name) => columns.get(name) ?? -1 });
  const unreadable = [];
  const read = (price) => {
    const row = { cells: ['Specialist Visit', 'Covered', price], columns, place: { file: 'a.xlsx', row: 2 } };
    return benefits.read(new Row([row], (cell) => unreadable.push(cell)), row, unreadable).copay;
  };
  expect([read('$4060'), read(toMarked('$4060', '60'))]).toEqual([4060, undefined]);
  expect(unreadable).toMatchObject([{ column: 'CopayInnTier1' }]);
});
