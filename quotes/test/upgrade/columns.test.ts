import { describe, expect, test } from 'bun:test';
import { readSaved } from '../../../cli/import/review-columns.ts';
import { toSavedPath, toSheetPath } from '../../../test/upgrade/columns.ts';
import { listWith } from '../../../test/upgrade/releases.ts';
import { readCensus } from '../../people-files/census/read-census.ts';

describe.each(listWith('columns'))('the columns that $name saved', (release) => {
  test('give the same people of a census', async () => {
    const saved = await readSaved(toSavedPath(release));
    const census = await readCensus(Bun.file(toSheetPath('census')), 'small-group', '2026-01-01', { saved });
    expect(census.employees.map(({ facts }) => facts.people)).toEqual([
      [
        { age: 41, relationship: 'self' },
        { age: 39, relationship: 'spouse' },
      ],
      [{ age: 35, relationship: 'self' }],
    ]);
  });
});
