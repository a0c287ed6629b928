import { expect, spyOn, test } from 'bun:test';
import { addSaved } from '../../files/columns/corrections.ts';
import { convertCatalog } from '../../files/plans/catalog/catalog.fixture.ts';
import { confirmColumns } from './confirm-columns.ts';

test('the review marks and counts unreadable prices, and explains the ID', async () => {
  const prices = ['$5', '$6', '$7', '20% up to $50', '20% up to $50'];
  const rows = prices.map((price, at) => `P${at},2027,${price}`);
  const { reviews } = await convertCatalog(['ID,Year,ER', ...rows].join('\n'));
  using printed = spyOn(console, 'error').mockImplementation(() => {});
  await expect(confirmColumns(reviews, { file: undefined })).rejects.toThrow('Nothing was imported');
  const text = printed.mock.calls.join('\n');
  expect(text).toContain('20% up to $50 (UNREADABLE) | $5 ($5 copay)');
  expect(text).toContain('2 cells are unreadable, in "ER".');
  expect(text).toContain('such as "$30 copay, no deductible"');
  expect(text).toContain('ORG:P0:2027, where ORG stands for your organization.');
});

const sheet = (price: string) =>
  `ID,Year,Type,Ded,PCP,ER\nA,2027,PPO,5,$5 or more,$9 or more\nB,2027,PPO,5,$5,${price}`;

/** Saves the columns of the sheet. Returns what is printed about its next version. */
async function printNext(next: string, given = [], isDryRun = false): Promise<string> {
  const saved = addSaved([], (await convertCatalog(sheet('$9'), { isAccepted: true })).reviews[0]);
  const choices = { saved, given, isAccepted: true, file: undefined };
  using printed = spyOn(console, 'error').mockImplementation(() => {});
  await confirmColumns((await convertCatalog(next, choices)).reviews, choices, isDryRun).catch(() => {});
  return printed.mock.calls.join('\n');
}

test('saved columns that apply unchanged take one line, and warnings and questions still print', async () => {
  const text = await printNext(sheet('80%'), [{ header: 'ded', meaning: 'deductible' }]);
  expect(text).toStartWith('plans.csv has 2 rows, and was read with the saved columns.');
  expect(text).not.toContain('Read as');
  expect(text).toContain('2 cells are unreadable');
  expect(text).toContain('Question: Who pays');
});

test.each([
  ['in a dry run', sheet('$9'), [], true],
  ['after a correction', sheet('$9'), [{ header: 'Ded', value: '5', meaning: '6' }], false],
  ['if a column is new', `${sheet('$9').replace('ER', 'ER,Region')}\n`, [], false],
  ['if a column is gone', 'ID,Year,Type,Ded,PCP\nA,2027,PPO,5,$5', [], false],
])('the table of columns is printed %s', async (_, next, given, isDryRun) => {
  expect(await printNext(next, given, isDryRun)).toContain('Read as');
});

test('the hint about --value is given once for all columns and sheets', async () => {
  const [review] = (await convertCatalog(sheet('$9'), { isAccepted: true })).reviews;
  using printed = spyOn(console, 'error').mockImplementation(() => {});
  await confirmColumns([review, { ...review, file: 'other.csv' }], { file: undefined });
  expect(printed.mock.calls.flat().filter((line) => line.startsWith('To correct a value'))).toEqual([
    "To correct a value, add --value 'PCP:$5 or more=NEW'.",
  ]);
});
