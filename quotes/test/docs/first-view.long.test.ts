/** What a shopper sees before a sign-in. This needs no engines. */
import { expect, test } from 'bun:test';
import { openBrowser, serve } from '../../../test/docs/without-engines.ts';

const api = await serve(true);
const { page, open, readAll } = await openBrowser();

test.each([
  ['#view=finder', 'Find a health plan'],
  ['#zipCode=77004&age=40', 'Find a health plan'],
])('the sign-in page of /explore%s says "%s"', async (link, heading) => {
  await open(`${api}/explore${link}`);
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  expect(await readAll('h1')).toEqual([heading]);
});
