/** Starts Debian's browsers behind their WebDriver servers. Everything stops `atEnd`. */
import { join } from 'node:path';
import { Capabilities, WebDriver } from 'selenium-webdriver';
import { Executor, HttpClient } from 'selenium-webdriver/http';
import { atEnd, makeFolder } from '../../../test/support/at-end.ts';
import { chromiumArguments } from '../../../test/support/chromium.ts';
import { freePort } from '../../../test/support/redis.ts';
import { until } from '../../../test/support/until.ts';

function stopAtEnd(child: Bun.Subprocess): void {
  atEnd(() => {
    child.kill();
    return child.exited;
  });
}

async function startDriver(
  command: readonly string[],
  capabilities: object,
  variables = {},
): Promise<WebDriver> {
  const [home, port] = [makeFolder(), freePort()];
  const env = { PATH: process.env['PATH'], LANG: 'C.UTF-8', HOME: home, TMPDIR: home, ...variables };
  stopAtEnd(Bun.spawn([...command, `--port=${port}`], { env, stdout: 'ignore', stderr: 'inherit' }));
  const url = `http://127.0.0.1:${port}`;
  await until(`${command[0]} listens`, 60_000, async () => (await fetch(`${url}/status`)).ok);
  const driver = WebDriver.createSession(new Executor(new HttpClient(url)), new Capabilities(capabilities));
  await driver.getSession();
  atEnd(() => driver.quit());
  return driver;
}

/** Returns the name of a virtual screen. WebKitGTK has no headless mode. */
async function startDisplay(): Promise<string> {
  const server = Bun.spawn([
    'Xvfb',
    '-displayfd',
    '1',
    '-nolisten',
    'tcp',
    '-noreset',
    '-screen',
    '0',
    '1280x1024x24',
  ]);
  stopAtEnd(server);
  const { value } = await server.stdout.getReader().read();
  if (value === undefined) throw new Error('Xvfb did not start.');
  return `:${Buffer.from(value).toString().trim()}`;
}

export const drivers = {
  Chromium: () =>
    startDriver(['chromedriver'], {
      'goog:chromeOptions': {
        binary: Bun.which('chromium'),
        args: ['--headless', '--disable-dev-shm-usage', '--window-size=1280,1024', ...chromiumArguments],
      },
    }),

  Firefox: () =>
    startDriver([join(process.env['GECKODRIVER_PREFIX'], 'bin/geckodriver')], {
      'moz:firefoxOptions': {
        binary: Bun.which('firefox-esr'),
        args: ['--headless', '--width=1280', '--height=1024'],
        // Keeps Firefox from calling its own services.
        prefs: {
          'network.dns.disabled': true,
          'network.trr.mode': 5,
          'network.captive-portal-service.enabled': false,
          'network.connectivity-service.enabled': false,
        },
      },
    }),

  WebKit: async () =>
    startDriver(
      ['WebKitWebDriver'],
      { 'webkitgtk:browserOptions': { args: ['--automation', '--geometry=1280x1024'] } },
      // There is no graphics card, and no desktop.
      {
        DISPLAY: await startDisplay(),
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
        NO_AT_BRIDGE: '1',
        GTK_A11Y: 'none',
      },
    ),
};
