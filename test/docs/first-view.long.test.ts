/** What Swagger UI and the web app show before a sign-in. This needs no engines. */
import { expect, test } from 'bun:test';
import { readDocumentation } from '../../src/routes/docs/documentation.ts';
import { sections } from '../../src/routes/docs/sections.ts';
import { createServer } from '../../src/routes/server.ts';
import { servingOptions } from '../../src/routes/serving.fixture.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { startTestBrowser } from '../support/browser.ts';

async function serve(hasInsurance: boolean): Promise<string> {
  const signIn = async () => ({
    authorizationUrl: 'https://issuer.example/auth',
    tokenUrl: 'https://issuer.example/token',
  });
  const documentation = await readDocumentation({ clientId: 'docs', signIn, hasInsurance, logger: console });
  const server = createServer({
    ...servingOptions().options,
    handlers: {},
    context: undefined,
    documentation,
  });
  atEnd(server.stop);
  return `http://127.0.0.1:${server.listen({ hostname: '127.0.0.1', port: 0 })}`;
}

const api = await serve(true);
const storeOnly = await serve(false);
const browser = await startTestBrowser(makeFolder());
atEnd(() => browser.close());
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);

async function open(url: string): Promise<void> {
  // A change of only the fragment would not load the document again.
  await page.goto('about:blank');
  await page.goto(url);
}

async function readAll(selector: string): Promise<string[]> {
  await page.locator(selector).first().waitFor();
  return page.locator(selector).allTextContents();
}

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
  ['#view=finder', 'Find a health plan'],
  ['#zipCode=77004&age=40', 'Find a health plan'],
])('the sign-in page of /explore%s says "%s"', async (link, heading) => {
  await open(`${api}/explore${link}`);
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  expect(await readAll('h1')).toEqual([heading]);
});
