import { expect, test } from 'bun:test';
import { findHeader, findNotation, readRows, squash } from './header.ts';
import { toTable } from './table.ts';

const tableOf = (...lines: string[]) =>
  toTable('a.csv', undefined, () => lines.map((line) => [line.split(';')]));
const isKnown = (name: string) => ['plan', 'planyear', 'benefit', 'rate'].includes(squash(name));

test('the header is the row with the most known names, not a title or group headings', async () => {
  const table = await tableOf(
    'Rates',
    'Plan;Plan;Plan;Plan;Benefit',
    'plan; Plan Year ;x;y;BENEFIT',
    'P;2026',
  );
  expect(findHeader(table, isKnown)).toEqual({
    row: 3,
    texts: ['plan', 'Plan Year', 'x', 'y', 'BENEFIT'],
    above: ['Plan', 'Plan', 'Plan', 'Plan', 'Benefit'],
  });
  expect(findHeader(await tableOf('plan;other'), isKnown)).toBeUndefined();
});

const frame = {
  row: 2,
  columns: new Map([
    ['plan', 0],
    ['rate', 1],
  ]),
};

test('rows keep the numbers that a spreadsheet shows', async () => {
  const rows = await Array.fromAsync(
    readRows(await tableOf('Title', 'plan;rate', 'P;1', ' ;', 'Q;2'), frame),
  );
  expect(rows.map(({ place, cells }) => [place.row, ...cells])).toEqual([
    [3, 'P', '1'],
    [5, 'Q', '2'],
  ]);
});

test.each([
  [['1,250', '1/4/2026'], { thousands: ',', order: 'month first' }],
  [['30,50', '15/4/2026'], { thousands: '.', order: 'day first', showsDayFirst: true }],
  [['30,50', '30.50', '15/4/2026', '4/15/2026'], { thousands: undefined, order: undefined }],
])('learns the notation of %j from the measured columns alone', async (cells, notation) => {
  const table = await tableOf('Title', 'plan;rate', ...cells.map((cell) => `2.5;${cell}`));
  expect(await findNotation(table, frame, (column) => column === 'rate')).toEqual(notation);
});
