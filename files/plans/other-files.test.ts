/** CMS's files and drug lists never become a company's sheet, whether quotes are installed or not. */
import { describe, expect, test } from 'bun:test';
import { hasQuotes } from '../../test/support/has-quotes.ts';
import { openFiles } from './layouts.ts';
import { drugList, landscape, planAttributes, rxTerms, toZip } from './other-files.fixture.ts';
import { completes, openMarket, review } from './review/review.fixture.ts';
import { cmsReason } from './revisions.ts';

/** With these choices, the command and the web app propose meanings for the columns of a sheet. */
const open = (name, content) => openFiles([new File([content], name)], {});

describe.each([
  ['plans.csv', planAttributes, 'Plan Attributes'],
  ['plans.zip', toZip('plans.csv', planAttributes), 'Plan Attributes'],
  ['plans.csv.gz', Bun.gzipSync(planAttributes), 'Plan Attributes'],
  ['landscape.csv', landscape, 'landscape'],
])('the CMS file %s', (name, content, kind) => {
  test('is recognized', async () => {
    const { reason, columns } = await open(name, content);
    expect({ reason, columns }).toEqual({ reason: cmsReason, columns: undefined });
  });

  test.skipIf(hasQuotes)('is refused without quotes', async () => {
    await expect(review(openMarket(), await open(name, content))).rejects.toThrow(
      `is the ${kind} file. An import of CMS's files needs quotes, which are not installed. Use`,
    );
  });
});

test.each([
  ['drugs.json', drugList],
  ['drugs.json.gz', Bun.gzipSync(drugList)],
  ['drugs.zip', toZip('drugs.json', drugList)],
  ['RxTerms.txt', rxTerms],
  ['RxTerms.csv', rxTerms.replaceAll('|', ',')],
  ['RxTerms.zip', toZip('RxTerms202611.txt', rxTerms)],
])('the drug file %s is not opened as plans', async (name, content) => {
  const advice = hasQuotes
    ? 'Import it with the command'
    : 'An import of drugs needs quotes, which are not installed';
  await expect(open(name, content)).rejects.toThrow(`lists drugs, not plans. ${advice}`);
});

test.skipIf(hasQuotes)('without quotes, a market is declared without a word about tax credits', async () => {
  const { declarations, credits } = await review(openMarket(), undefined, { completes });
  expect(declarations).toHaveLength(1);
  expect(credits).toEqual({ mayChange: false, lines: [] });
});
