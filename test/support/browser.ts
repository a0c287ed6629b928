/** The browser of all tests. When one fails, this prints the errors of its pages and keeps their screenshots. */
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright-core';
import { openInstance } from '../../local/instance.ts';
import { screenshotFolder } from '../../workshop/reports.ts';
import { startChromium } from './chromium.ts';
import { isInTest, onFailure } from './on-failure.ts';

const shownErrors = 20;
const shownPages = 3;

const contexts = new Set<BrowserContext>();
let errors: { readonly text: string; readonly atMs: number }[] = [];
let screenshots = 0;

/** Like `startChromium`, and notes the errors of its pages. */
export async function startTestBrowser(home: string) {
  const browser = await startChromium(home);
  const { context } = browser;
  const note = (text: string) => errors.push({ text, atMs: performance.now() });
  if (contexts.size === 0) errors = [];
  contexts.add(context);
  context.on('close', () => contexts.delete(context));
  context.on('page', insistOnClosing);
  context.on('weberror', (thrown) => {
    const text = `uncaught: ${thrown.error().stack || thrown.error().message}`;
    note(text);
    if (!isInTest()) console.error(`The page has an error, ${text}`);
  });
  context.on('console', (message) => {
    // The next two listeners also name the address.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
      note(`console: ${message.text()}`);
  });
  context.on('requestfailed', (request) =>
    note(`request: ${request.method()} ${request.url()} ${request.failure()?.errorText}`),
  );
  context.on('response', (response) => {
    if (response.status() >= 400)
      note(`request: ${response.request().method()} ${response.url()} ${response.status()}`);
  });
  return browser;
}

/** Chromium can drop the request to close a page that is navigating. Playwright would then wait forever. */
function insistOnClosing(page: Page): void {
  const close = page.close.bind(page);
  async function askAgain(): Promise<void> {
    const session = await page.context().newCDPSession(page);
    const { targetInfo } = await session.send('Target.getTargetInfo');
    await session.send('Target.closeTarget', { targetId: targetInfo.targetId });
  }
  page.close = async (options) => {
    // Asking fails if the page has closed meanwhile.
    const timer = setInterval(() => askAgain().catch(() => {}), 2_000);
    await close(options).finally(() => clearInterval(timer));
  };
}

async function keepScreenshot(page: Page, testName: string): Promise<string> {
  const name = `${testName.replaceAll(/\W+/g, '-').slice(0, 60)}-${process.pid}-${++screenshots}.png`;
  const path = join(screenshotFolder(openInstance('test', process.env)), name);
  return page.screenshot({ path, timeout: 3_000 }).then(
    () => `Screenshot of ${page.url()}: ${path}`,
    (error) => `No screenshot of ${page.url()}: ${error.message.split('\n')[0]}`,
  );
}

onFailure(async (name, startedMs) => {
  const last = errors.splice(0).slice(-shownErrors);
  if (contexts.size === 0 && last.every(({ atMs }) => atMs < startedMs)) return;
  const lines = last.map(({ text, atMs }) => `  ${atMs < startedMs ? '(before this test) ' : ''}${text}`);
  console.error(
    lines.length === 0 ? 'The page has no new errors.' : `The page's errors:\n${lines.join('\n')}`,
  );
  const pages = [...contexts]
    .flatMap((context) => context.pages())
    .filter((page) => page.url() !== 'about:blank');
  for (const line of await Promise.all(pages.slice(-shownPages).map((page) => keepScreenshot(page, name))))
    console.error(line);
});
