import type { Locator, Page } from 'playwright-core';
import { writeExamples } from '../../cli/examples.ts';
import { startBrowser } from '../docs/browser.ts';
import { api, instance, token } from '../support/planbase.ts';

/** Starts a browser, for an organization that has only the plans of `examples/`. */
export async function openExamples() {
  const org = `explorer-${crypto.randomUUID()}.example`;
  const bearer = await token({ org });
  const target = { instance, apiUrl: api, token: bearer, print: () => {} };
  await writeExamples(target, new AbortController().signal);
  const browser = await startBrowser();
  const page = await browser.context.newPage();
  page.setDefaultTimeout(60_000);
  const headers = { authorization: `Bearer ${bearer}` };
  return {
    org,
    browser,
    page,
    headers,
    async close() {
      await browser.close();
      const { items } = (await (await fetch(`${api}/v1/plans?limit=100`, { headers })).json()) as {
        items: { objectId: string }[];
      };
      for (const { objectId } of items)
        await fetch(`${api}/v1/plans/${objectId}`, {
          method: 'DELETE',
          headers: { ...headers, 'if-match': '*' },
        });
    },
  };
}

/** Signs in as somebody of an organization, on the page that was opened. */
export async function signIn(page: Page, org: string, isOperator = false): Promise<void> {
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('textbox', { name: 'Organization' }).fill(org);
  await page.getByLabel('Operator').setChecked(isOperator);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByText('Signed in as').waitFor();
}

export async function signOut(page: Page): Promise<void> {
  await page.locator('summary', { hasText: 'Signed in as' }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
}

/** Presses Tab until a control has the focus, and returns how often. */
export async function tabTo(page: Page, control: Locator): Promise<number> {
  for (let presses = 0; presses < 80; presses++) {
    if (await control.evaluate((element) => element === element.ownerDocument.activeElement)) return presses;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not reach ${control}`);
}

/** Returns a file to choose in a picker. It takes each character of the text for one byte. */
export const toFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(text, 'latin1'),
});
