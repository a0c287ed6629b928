/** These clients never exit, so they must catch up by themselves once the faults are over. */

import { expect, setDefaultTimeout, test } from 'bun:test';
import { join } from 'node:path';
import { atEnd } from '../../support/at-end.ts';
import { startChromium } from '../../support/chromium.ts';
import { until } from '../../support/until.ts';
import { makePlans, openSite, summarize, toLines } from './site.ts';
import { disturb, seeds } from './trial.ts';

setDefaultTimeout(180_000);

const site = await openSite();
const { servers, gateway, folder } = site;
const plans = makePlans(200);

test.each(seeds)("the portal's copy gets every plan, seed %i", async (seed) => {
  await servers.empty();
  const portal = site.start('examples/portal/portal.ts');
  atEnd(() => portal.kill());
  const { value: greeting } = await portal.stdout.getReader().read();
  const [url] = /http\S+/.exec(new TextDecoder().decode(greeting));
  const read = async ({ objectId }) => (await fetch(`${url}plans/${objectId}`)).json();
  const calm = disturb(site, seed, toLines(plans).length);
  await site.store(plans);
  await until('the copy has all plans', 120_000, () => Promise.all(plans.map(read)));
  expect(await calm()).not.toBeEmpty();
  expect(summarize(await Promise.all(plans.map(read)))).toEqual(summarize(plans));
});

test.each(seeds)('changes.html shows each change once, seed %i', async (seed) => {
  await servers.empty();
  await site.store(plans);
  const browser = await startChromium(join(folder, `browser-${seed}`));
  atEnd(() => browser.close());
  const page = await browser.context.newPage();
  await page.route('**/changes.html', (route) => route.fulfill({ path: 'examples/changes.html' }));
  await page.goto(`${gateway.url}/changes.html`);
  await page.getByLabel('API').fill(gateway.url);
  await page.getByLabel('Token').fill(servers.token);
  const calm = disturb(site, seed, toLines(plans).length);
  await page.getByRole('button', { name: 'Follow' }).click();
  const readShown = () => page.locator('li').allTextContents();
  await until('all changes are shown', 120_000, async () => new Set(await readShown()).size === plans.length);
  expect(await calm()).not.toBeEmpty();
  expect((await readShown()).sort()).toEqual(
    plans.map(({ objectId, _org }) => `${objectId} was written (${_org})`).sort(),
  );
});
