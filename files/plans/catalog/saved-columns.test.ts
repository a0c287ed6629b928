import { expect, test } from 'bun:test';
import { toTable } from '../../sheets/table.ts';
import { followColumns } from './saved-columns.ts';
import { readSheet } from './sheet.ts';

const saved = {
  headers: ['Copay', 'Copay', 'Copay'],
  corrections: [
    { header: 'Copay', meaning: 'benefit primary-care' },
    { header: 'column B', meaning: 'benefit specialist' },
    { header: 'column C', meaning: 'benefit emergency-room' },
  ],
};

test.each([
  ['Copay,Spec Copay,Copay', ['Copay', '', 'column C'], ['Copay (column B)']],
  ['Copay,Copay,ER Copay', ['Copay', 'column B', ''], ['Copay (column C)']],
  ['PCP Copay,Copay,Copay', ['', '', 'column C'], ['Copay', 'Copay (column B)']],
  ['Copay,Copay,Copay,Copay', ['Copay', 'column B', 'column C'], []],
  ['Copay,Fee,Fee,Copay', ['Copay', '', ''], ['Copay (column B)', 'Copay (column C)']],
])(
  'three saved Copay columns are matched with %s by letter and title, or are gone',
  async (titles, headers, goneNames) => {
    const table = await toTable('plans.csv', undefined, () => [[titles.split(',')]]);
    const { corrections, gone } = followColumns(saved, await readSheet(table, 1));
    expect(corrections.map(({ header }) => header)).toEqual(headers);
    expect(gone.map(({ name }) => name)).toEqual(goneNames);
  },
);
