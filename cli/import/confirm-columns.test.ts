import { expect, spyOn, test } from 'bun:test';
import { convertCatalog } from '../../insurance/plan-files/catalog/catalog.fixture.ts';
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
