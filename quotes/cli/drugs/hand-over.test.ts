import { expect, spyOn, test } from 'bun:test';
import { convert, sheet } from '../../../cli/import/convert.fixture.ts';
import { drugList, rxTerms } from '../../../files/plans/other-files.fixture.ts';
import * as addOn from '../../add-on/drug-files.ts';

test.each([
  ['plans.csv', sheet, { calls: 0, code: 0 }],
  ['drugs.json', drugList, { calls: 1, said: expect.stringContaining('Leave out the drug files') }],
  ['RxTerms.txt', rxTerms, { calls: 1, said: expect.stringContaining('Leave out the drug files') }],
  [
    'index.json',
    '{"formulary_urls":[]}',
    { calls: 1, said: expect.stringContaining("an insurer's index.json") },
  ],
])('import hands only drug files to quotes: %s', async (name, content, expected) => {
  using importWithDrugs = spyOn(addOn, 'importWithDrugs');
  const result = await convert(name, content);
  expect({ ...result, calls: importWithDrugs.mock.calls.length }).toMatchObject(expected);
});

test('--year is refused without a drug list', async () => {
  expect(await convert('plans.csv', sheet, '--year', '2027')).toEqual({
    code: 1,
    said: '--year works only with drug lists.',
  });
});
