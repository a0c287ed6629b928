import { afterAll, expect, test } from 'bun:test';
import { hasQuotes } from '../support/has-quotes.ts';
import { startApi } from '../support/role.ts';
import { openExamples } from './page.ts';

const { url } = await startApi({ INSURANCE: 'off' });
const { page, headers, close } = await openExamples();
afterAll(close);

test('the page starts at Plans, and offers no quotes', async () => {
  await page.goto(`${url}/explore`);
  await page.getByRole('heading', { name: 'Store and search plans' }).waitFor();
  // The issuer redirects only to the instance's own API.
  await page.evaluate(`sessionStorage.setItem('token', '${headers.authorization.replace('Bearer ', '')}')`);
  await page.reload();
  await page.getByRole('link', { name: 'Query' }).waitFor();
  await page.getByRole('table').waitFor();
  expect(await page.locator('body').textContent()).not.toMatch(/quote|Clients/i);
});

test.skipIf(hasQuotes).each(['zipCode=77004&age=40', 'view=clients', 'list=all&view=compare&plan=a'])(
  'without quotes, the link #%s says that they are not installed, and leads to Plans',
  async (link) => {
    await page.goto(`${url}/explore#${link}`);
    const notice = await page.locator('.welcome').textContent();
    expect(notice).toContain('are not installed');
    expect(notice).not.toContain('INSURANCE');
    await page.getByRole('link', { name: 'Find plans' }).click();
    await page.getByRole('table').waitFor();
  },
);

test.skipIf(hasQuotes)(
  'without quotes, selected plans are not offered for a comparison, and each entry of the menu has a view',
  async () => {
    await page.getByLabel('Select all on this page').check();
    await page.getByRole('link', { name: 'Clear' }).waitFor();
    expect(await page.getByRole('main').textContent()).not.toMatch(/compare/i);
    const menu = page.getByRole('banner').locator('.staff-menu > a');
    expect(await menu.allTextContents()).toEqual(['Plans', 'Files', 'Activity', 'Query', 'Search keys']);
    for (const link of await menu.all()) {
      await link.click();
      await link.and(page.locator('[aria-current=page]')).waitFor();
      await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor();
    }
  },
);
