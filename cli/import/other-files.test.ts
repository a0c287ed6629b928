/** What the commands do with the files and options of quotes. */
import { describe, expect, test } from 'bun:test';
import { join } from 'node:path';
import { drugList, planAttributes, toZip } from '../../files/plans/other-files.fixture.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { hasQuotes } from '../../test/support/has-quotes.ts';
import { openSyncedFiles } from '../sync/open-files.ts';
import { convert, sheet } from './convert.fixture.ts';

const notInstalled = 'needs quotes, which are not installed. Use';

describe.skipIf(hasQuotes)('without quotes', () => {
  test.each([
    ['plans.csv', planAttributes],
    ['plans.zip', toZip('plans.csv', planAttributes)],
    ['drugs.json', drugList],
    ['drugs.zip', toZip('drugs.json', drugList)],
  ])('import refuses %s', async (name, content) => {
    expect(await convert(name, content)).toEqual({ code: 1, said: expect.stringContaining(notInstalled) });
  });

  test.each([['--year', '2027'], ['--extract'], ['--list-outliers']])(
    'import refuses %s',
    async (...option) => {
      expect(await convert('plans.csv', sheet, ...option)).toEqual({
        code: 1,
        said: expect.stringContaining(`${option[0]} ${notInstalled}`),
      });
    },
  );
});

test.each([
  ['plans.csv', planAttributes, 'Import them with --replace'],
  ['drugs.json', drugList, 'Import it with the command'],
])('sync refuses %s', async (name, content, advice) => {
  const path = join(makeFolder(), name);
  await Bun.write(path, content);
  const opened = openSyncedFiles([path], undefined, { org: 'example.com', choices: {} });
  await expect(opened).rejects.toThrow(hasQuotes ? advice : notInstalled);
});
