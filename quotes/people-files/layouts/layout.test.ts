import { expect, test } from 'bun:test';
import { findInLayout, layouts, recognizeLayout } from './layout.ts';
import { describeLayouts, listMistakes } from './write-layouts.ts';

test('the generated layouts are current', async () => {
  expect(await Bun.file(`${import.meta.dir}/generated/layouts.json`).text()).toBe(await describeLayouts());
});

test.each(layouts.map((layout) => [layout.name, layout]))(
  '%s is recognized by any two of its typical headers, however they are spelled, but not by one',
  (_, layout) => {
    const headers = layout.recognizedBy.map((text) =>
      text.replace('{n}', '12').replaceAll('_', ' ').toUpperCase(),
    );
    for (const [at, header] of headers.entries()) {
      expect(recognizeLayout([header, 'Shoe Size', headers.at(at - 1)], layout.for)).toBe(layout);
      expect(recognizeLayout([header, 'Name', 'DOB'], layout.for)).toBeUndefined();
    }
  },
);

const valid = {
  name: 'Acme',
  for: 'book',
  recognizedBy: ['A', 'B'],
  columns: { 'Kid {n}': 'child {n} age' },
};

test('a number in a header carries over to its meaning', () => {
  expect(findInLayout(valid, 'kid_10').meaning).toBe('child 10 age');
  expect(findInLayout(valid, 'kid')).toBeUndefined();
});

test.each([
  [{}, []],
  [{ columns: { A: 'birthplace' } }, ['"birthplace" is not a known meaning for "A"']],
  [{ columns: { A: 'hourly rate' } }, ['"hourly rate" is not a known meaning for "A"']],
  [{ recognizedBy: ['A'] }, ['"recognizedBy" must list at least two headers']],
  [{ values: { B: { X: 'Active' } } }, ['the values of "B" must be texts, for one of the columns']],
  [{ ignored: [] }, ['"ignored" is not a property']],
  [{ for: 'payroll' }, ['"for" must be book or census']],
])('a layout with %j has the mistakes %j', (changes, mistakes) => {
  expect(listMistakes({ ...valid, ...changes })).toEqual(mistakes);
});
