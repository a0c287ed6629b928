import { afterAll, expect, test } from 'bun:test';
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

test.each(['zipCode=77004&age=40', 'view=clients'])(
  'the link #%s says why it shows nothing, and leads to Plans',
  async (link) => {
    await page.goto(`${url}/explore#${link}`);
    expect(await page.locator('.welcome').textContent()).toContain('INSURANCE=off');
    await page.getByRole('link', { name: 'Find plans' }).click();
    await page.getByRole('table').waitFor();
  },
);
