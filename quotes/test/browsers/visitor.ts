import { join } from 'node:path';
import { By, type WebDriver, type WebElement } from 'selenium-webdriver';
import { openInstance } from '../../../local/instance.ts';
import { moveDate } from '../../../test/support/chromium.ts';
import { until } from '../../../test/support/until.ts';
import { screenshotFolder } from '../../../workshop/reports.ts';

const timeoutMs = 60_000;
const askAgainMs = 10_000;

/** Runs in the page. */
const findReady = (selector: string, text: string) =>
  !document.querySelector('[aria-busy=true]') &&
  [...document.querySelectorAll<HTMLElement>(selector)].find(
    (each) =>
      each.getClientRects().length > 0 && !each.matches(':disabled') && each.textContent.includes(text),
  );

/** Somebody at a browser, who waits for the page before each step. WebDriver itself doesn't. */
export class Visitor {
  readonly driver: WebDriver;

  constructor(driver: WebDriver) {
    this.driver = driver;
  }

  /** Waits until nothing is loading, and an element with this text is shown and enabled. */
  async find(selector: string, text = ''): Promise<WebElement> {
    let element: WebElement;
    await until(`the page has ${selector} ${text}`, timeoutMs, async () => {
      // WebKit's driver may never answer if the page is left meanwhile.
      element = await this.driver.wait(this.driver.executeScript(findReady, selector, text), askAgainMs);
      return Boolean(element);
    });
    return element;
  }

  /** Loads the page, and sets its day. WebKit's driver cannot do that earlier, so the first view must not depend on it. */
  async open(url: string): Promise<void> {
    await this.driver.get('about:blank');
    await this.driver.get(url);
    await this.find('#main h1');
    await this.driver.executeScript(moveDate);
  }

  async follow(hash: string): Promise<void> {
    await this.driver.executeScript('location.hash = arguments[0]', hash);
  }

  /** Uses the mouse, on which the engines differ. */
  async click(selector: string): Promise<void> {
    await until(`a click focuses ${selector}`, timeoutMs, async () => {
      const origin = await this.find(selector);
      await this.driver.executeScript('arguments[0].scrollIntoView({ block: "center" })', origin);
      await this.driver.actions({ async: true }).move({ origin, duration: 0 }).press().release().perform();
      return this.driver.executeScript('return arguments[0] === document.activeElement', origin);
    });
  }

  async type(keys: string): Promise<void> {
    await this.driver.actions({ async: true }).sendKeys(keys).perform();
  }

  /** Unlike the mouse, this cannot miss a button that moves. */
  async press(name: string): Promise<void> {
    await this.driver.executeScript(
      'setTimeout(() => arguments[0].click())',
      await this.find('button', name),
    );
  }

  /** Returns the text of each match, once there is one. */
  async read(selector: string): Promise<string[]> {
    await this.find(selector);
    const readAll = (all: string) => [...document.querySelectorAll(all)].map((each) => each.textContent);
    return this.driver.executeScript(readAll, selector);
  }

  /** Prints the page's text, and keeps a screenshot. */
  async report(name: string): Promise<void> {
    const path = join(
      screenshotFolder(openInstance('test', process.env)),
      `${name.replaceAll(/\W+/g, '-')}.png`,
    );
    await Bun.write(path, Buffer.from(await this.driver.takeScreenshot(), 'base64'));
    const text = await this.driver.findElement(By.css('body')).getText();
    console.error(`${text.slice(0, 1_000)}\nScreenshot: ${path}`);
  }
}
