import { expect, test } from 'bun:test';
import { readAmount } from './cells.ts';
import { type Cell, Row } from './row.ts';

function toRow(cells: Record<string, Cell>) {
  const reported: string[] = [];
  const columns = new Map(Object.keys(cells).map((name, at) => [name, at]));
  const source = { cells: Object.values(cells), columns, place: { file: 'a.csv', row: 2 } };
  return { row: new Row([source], ({ column }) => reported.push(column)), reported };
}

test('a cell is a value, blank, a placeholder, or unreadable, and an unreadable one is reported once', () => {
  const { row, reported } = toRow({ a: ' $1,250 ', b: ' ', c: 'N/A', d: 'ask us' });
  const kinds = ['a', 'b', 'c', 'd', 'd'].map((column) => row.cell(column, readAmount).kind);
  expect(kinds).toEqual(['value', 'blank', 'placeholder', 'unreadable', 'unreadable']);
  expect(reported).toEqual(['d']);
});

test('a faulty cell that looks like a value is reported, however it is read', () => {
  const fault: Cell = { kind: 'fault', text: '5.00' };
  const { row, reported } = toRow({ amount: fault, name: fault, copay: fault });
  expect(row.read('amount', readAmount)).toBeUndefined();
  expect(row.text('name')).toBe('5.00');
  expect(row.price({ copay: 'copay', coinsurance: 'coinsurance' })).toEqual({ text: '5.00' });
  expect(reported).toEqual(['amount', 'name', 'copay']);
});
