import { expect, test } from 'bun:test';
import { nameImport } from './names.ts';

test.each([
  [[], false, 'Imported from standard input'],
  [[], true, 'Imported over any edits: from standard input'],
  [['a.json'], true, 'Imported over any edits: a.json'],
  [['a.csv', 'b.csv', 'c.csv'], false, 'Imported a.csv and 2 more'],
])('the import of %j (overwriting: %p) has the name that histories store', (files, isOverwriting, name) => {
  expect(nameImport(files, isOverwriting)).toBe(name);
});
