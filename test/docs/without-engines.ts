/** Serves Swagger UI and the web app without engines, and opens them in a browser. */
import { readDocumentation } from '../../src/routes/docs/documentation.ts';
import { createServer } from '../../src/routes/server.ts';
import { servingOptions } from '../../src/routes/serving.fixture.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { startTestBrowser } from '../support/browser.ts';

export async function serve(hasInsurance: boolean): Promise<string> {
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

export async function openBrowser() {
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

  return { browser, page, open, readAll };
}
