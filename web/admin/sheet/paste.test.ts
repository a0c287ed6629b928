import { expect, test } from 'bun:test';
import { emptyDraft } from './edits.ts';
import { pasteRange, readRange } from './paste.ts';
import { findCell, silver, type } from './sheet.fixture.ts';

test('a range keeps its empty cells, and a quoted line break starts no row', () => {
  expect(readRange('1\t\r\n"40%\nafter deductible"\t"a ""b"""\r\n')).toEqual([
    ['1', ''],
    ['40% after deductible', 'a "b"'],
  ]);
});

const grid = ['Deductible', 'Specialist visit'].map((name) => [findCell(silver, name)]);
const paste = (text) => pasteRange(emptyDraft, silver, grid, readRange(text));

test('pasting is typing into each cell, typos included', () => {
  expect(JSON.stringify(paste('x\n70\n'))).toBe(
    JSON.stringify(type(silver, { Deductible: 'x', 'Specialist visit': '70' })),
  );
});

test.each(['1\n2\n3', '1\t2'])('pasting the range %j, which does not fit, changes nothing', (text) => {
  expect(paste(text)).toStartWith('Nothing was pasted');
});
