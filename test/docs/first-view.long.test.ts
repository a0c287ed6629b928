/** What Swagger UI and the web app show before a sign-in. This needs no engines. */
import { expect, test } from 'bun:test';
import { sections } from '../../src/routes/docs/sections.ts';
import { openBrowser, serve } from './without-engines.ts';

const api = await serve(true);
const storeOnly = await serve(false);
const { browser, page, open, readAll } = await openBrowser();

const storeSections = ['plans', 'history', 'bulk', 'sign-in', 'operations'];

test('Swagger UI begins with the store, and ends with insurance and the requests of Elasticsearch clients', async () => {
  await open(`${api}/docs`);
  expect(await readAll('.opblock-tag > a')).toEqual([...storeSections, 'insurance', 'elastic']);
  const shown = await readAll('.opblock-summary-operation-id');
  const listed = sections.flatMap(({ operationIds }) => operationIds);
  expect(shown[0]).toBe('createPlan');
  expect(shown.filter((operationId) => listed.includes(operationId))).toEqual(listed);
  expect(browser.problems).toEqual([]);
});

test('Swagger UI has no empty section with INSURANCE=off', async () => {
  await open(`${storeOnly}/docs`);
  expect(await readAll('.opblock-tag > a')).toEqual([...storeSections, 'elastic']);
});

test.each([
  ['#/plans/importPlans', 'importPlans'],
  ['#/quotes', 'createQuote'],
])('the link %s, with a tag of the contract, opens %s', async (link, operationId) => {
  await open(`${api}/docs${link}`);
  expect(await readAll('.opblock.is-open .opblock-summary-operation-id')).toEqual([operationId]);
  await page.waitForFunction(() => scrollY > 0);
});

test.each([
  ['', 'Store and search plans'],
  ['#view=query', 'Store and search plans'],
])('the sign-in page of /explore%s says "%s"', async (link, heading) => {
  await open(`${api}/explore${link}`);
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  expect(await readAll('h1')).toEqual([heading]);
});
