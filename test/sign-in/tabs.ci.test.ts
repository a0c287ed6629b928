/** The tabs of one browser share a sign-in, and end it together. */
import { beforeEach, expect, test } from 'bun:test';
import { signOut } from '../explorer/page.ts';
import { requestToken } from '../support/keycloak.ts';
import { until } from '../support/until.ts';
import { openWorkplace, press, saveCopay } from './people.ts';

const { realm, url, browser, storePlan, signIn } = await openWorkplace();
beforeEach(() => browser.context.clearCookies());

const readGrant = (page) => page.evaluate('JSON.parse(sessionStorage.grant)');
const untilSignedOut = (page) => page.getByRole('button', { name: 'Sign in' }).first().waitFor();
const copay = (page) => page.getByRole('textbox', { name: 'Copay', exact: true });

async function openTab(address: string) {
  const tab = await browser.context.newPage();
  await tab.goto(address);
  return tab;
}

test('a new tab is signed in, and Sign out names its unsaved work before it ends both', async () => {
  const plan = await storePlan();
  const stored = await plan.readCopay();
  await using first = await signIn('ann', `${url}/explore#view=activity`);
  await first.getByText('Ann Example').waitFor();
  await using second = await openTab(plan.sheet);
  await copay(second).fill('95');
  const { refreshToken } = await readGrant(second);

  const [question] = await Promise.all([first.waitForEvent('dialog'), signOut(first)]);
  expect(question.message()).toEndWith(`\n\nAnother tab: ${await second.title()}`);
  await question.dismiss();
  expect(await copay(second).inputValue()).toBe('95');

  first.once('dialog', (dialog) => dialog.accept());
  await press(first, 'Sign out');
  await Promise.all([first, second].map(untilSignedOut));
  expect(await second.evaluate('JSON.stringify([sessionStorage, localStorage])')).not.toMatch(/eyJ|draft/);
  expect(await plan.readCopay()).toBe(stored);
  const refresh = { grant_type: 'refresh_token', client_id: 'planbase-web', refresh_token: refreshToken };
  await expect(requestToken(realm.issuer, refresh)).rejects.toThrow('invalid_grant');
  await using third = await openTab(plan.sheet);
  await untilSignedOut(third);
});

test('a tab that was elsewhere during the sign-out is signed out when it returns', async () => {
  const plan = await storePlan();
  await using first = await signIn('ann', plan.sheet);
  await copay(first).waitFor();
  await using away = await openTab(plan.sheet);
  await copay(away).waitFor();
  await away.goto(`${url}/v1/sign-in`);
  await signOut(first);
  await untilSignedOut(first);
  await away.goBack();
  await untilSignedOut(away);
});

test('without an open tab, nobody is signed in, and a frame never is', async () => {
  await using page = await signIn('ann', `${url}/explore#view=activity`);
  await page.getByText('Ann Example').waitFor();
  expect(await page.evaluate('JSON.stringify(localStorage)')).not.toContain('eyJ');
  await using host = await openTab(`${url}/v1/sign-in`);
  await host.route('**/host', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<iframe src="/explore#view=activity"></iframe>' }),
  );
  // The API would forbid the frame, which must hold no token even where it is allowed.
  await host.route('**/explore', async (route) =>
    route.fulfill({ contentType: 'text/html', body: await (await route.fetch()).text() }),
  );
  await host.goto(`${url}/host`);
  await host.frameLocator('iframe').getByText('Open this page in a new tab to sign in').waitFor();
  expect(await host.evaluate('JSON.stringify(sessionStorage)')).not.toContain('eyJ');
  await page.close();
  await using later = await openTab(`${url}/explore#view=activity`);
  await untilSignedOut(later);
});

test('an expired token is renewed, also after the tab that renewed it last is closed', async () => {
  const short = await openWorkplace({ accessTokenLifespan: 5 });
  const plan = await short.storePlan();
  await using first = await short.signIn('ann', plan.sheet);
  await copay(first).waitFor();
  const second = await short.browser.context.newPage();
  await second.goto(plan.sheet);
  const untilExpired = async (page) => {
    const { exp } = JSON.parse(Buffer.from((await readGrant(page)).token.split('.')[1], 'base64url'));
    await until('the token has expired', 30_000, () => Date.now() > 1_000 * exp);
  };
  await copay(second).waitFor();
  await untilExpired(second);
  await saveCopay(second, 96);
  await second.getByText('Saved.').waitFor();
  await second.getByText(/Copay: .*\$96/).waitFor();
  await second.close();
  await untilExpired(first);
  await first.getByRole('textbox', { name: 'Deductible', exact: true }).fill('1234');
  await press(first, /^Save/);
  await first.getByText('Saved.').waitFor();
  expect(await plan.readCopay()).toBe(96);
}, 180_000);

test('a reader sees a plan and its history, but nothing that writes', async () => {
  const plan = await storePlan();
  await using page = await signIn('rae', plan.sheet);
  await page.getByText('Plan added').waitFor();
  expect(await copay(page).isEditable()).toBe(false);
  const writing = /^(Save|Delete|Copy|Undo|Add a service|New plan)/;
  expect(await page.getByRole('button', { name: writing }).count()).toBe(0);
  await using activity = await openTab(`${url}/explore#view=activity`);
  await activity.getByText('Rae Example').waitFor();
  await activity.locator('details.event summary').first().click();
  await activity.getByText('Plan added').waitFor();
  expect(await activity.getByRole('button', { name: writing }).count()).toBe(0);
});
