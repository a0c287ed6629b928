import { beforeEach, expect, test } from 'bun:test';
import { readdirSync, statSync } from 'node:fs';
import { signOut } from '../explorer/page.ts';
import { requestToken } from '../support/keycloak.ts';
import { until } from '../support/until.ts';
import { enter, openWorkplace, press, saveCopay } from './people.ts';

const { realm, url, browser, home, run, logIn, asJob, newPlan, storePlan, signIn } = await openWorkplace();
const { context } = browser;
beforeEach(() => context.clearCookies());

const refresh = (client_id: string, refresh_token: string) =>
  requestToken(realm.issuer, { grant_type: 'refresh_token', client_id, refresh_token });

/** The API takes a token until it expires, which would take minutes. */
const expireToken = (page) =>
  page.route('**/v1/transactions*', (route) => route.fulfill({ status: 401, json: {} }), { times: 1 });

test('after a session has ended, a popup lets only the same person finish the save', async () => {
  const plan = await storePlan();
  await using page = await signIn('ann', plan.sheet);
  await page.getByText(`Ann Example ${realm.org}`).waitFor();
  await realm.admin('POST', '/logout-all');
  await expireToken(page);
  await saveCopay(page, 93);
  const answerAs = async (name) => {
    await context.clearCookies();
    const [popup] = await Promise.all([page.waitForEvent('popup'), press(page, 'Sign in')]);
    await enter(popup, name);
  };
  await answerAs('olive');
  await page.getByText('sign in as Ann Example').waitFor();
  expect(await plan.readCopay()).not.toBe(93);
  await answerAs('ann');
  await page.getByText('Saved.').waitFor();
  expect(await plan.readCopay()).toBe(93);
});

test('a duplicated tab does not reuse a refresh token', async () => {
  const plans = [await storePlan(), await storePlan()];
  await using page = await signIn('ann', plans[0].sheet);
  await page.getByText('Ann Example').waitFor();
  const [copy] = await Promise.all([
    page.waitForEvent('popup'),
    page.evaluate(`void open('${plans[1].sheet}')`),
  ]);
  for (const [index, tab] of [page, copy].entries()) {
    await expireToken(tab);
    await saveCopay(tab, 94);
    await tab.getByText(/Saved\.|Your session has ended/).waitFor();
    expect(await plans[index].readCopay()).toBe(94);
  }
  await copy.close();
});

test('a file is applied with a renewed token, and Sign out ends the session', async () => {
  await using page = await signIn('ann', `${url}/explore#view=files`);
  const plan = newPlan();
  const buffer = Buffer.from(JSON.stringify([plan]));
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'plans.json', mimeType: 'application/json', buffer });
  const readRefreshToken = () => page.evaluate<string>('JSON.parse(sessionStorage.grant).refreshToken');
  const first = await readRefreshToken();
  await expireToken(page);
  await press(page, /^Apply/);
  await page.getByRole('button', { name: /^Undo/ }).waitFor();
  expect((await asJob('GET', `/v1/plans/${plan.objectId}`)).status).toBe(200);
  const last = await readRefreshToken();
  expect(last === first).toBe(false);

  await page.locator('summary', { hasText: 'Signed in as' }).click();
  await Promise.all([page.waitForEvent('load'), press(page, 'Sign out')]);
  await press(page, 'Sign in');
  await expect(refresh('planbase-web', last)).rejects.toThrow('invalid_grant');
  await enter(page, 'mel');
  await page.getByText('This account has no access.').waitFor();
});

const readGrant = (page) => page.evaluate('JSON.parse(sessionStorage.grant)');
const untilSignedOut = (page) => page.getByRole('button', { name: 'Sign in' }).first().waitFor();
const copay = (page) => page.getByRole('textbox', { name: 'Copay', exact: true });

async function openTab(address: string) {
  const tab = await context.newPage();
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

  const declined = first
    .waitForEvent('dialog')
    .then((dialog) => dialog.dismiss().then(() => dialog.message()));
  await signOut(first);
  expect(await declined).toEndWith(`\n\nAnother tab: ${await second.title()}`);
  expect(await copay(second).inputValue()).toBe('95');

  first.once('dialog', (dialog) => dialog.accept());
  await press(first, 'Sign out');
  await Promise.all([first, second].map(untilSignedOut));
  expect(await second.evaluate('JSON.stringify([sessionStorage, localStorage])')).not.toMatch(/eyJ|draft/);
  expect(await plan.readCopay()).toBe(stored);
  await expect(refresh('planbase-web', refreshToken)).rejects.toThrow('invalid_grant');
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
  const { accessTokenLifespan } = await realm.admin<{ accessTokenLifespan: number }>('GET', '');
  await realm.admin('PUT', '', { accessTokenLifespan: 10 });
  await using _ = { [Symbol.asyncDispose]: () => realm.admin('PUT', '', { accessTokenLifespan }) };
  const plan = await storePlan();
  await using first = await signIn('ann', plan.sheet);
  await copay(first).waitFor();
  await using second = await openTab(plan.sheet);
  const untilExpired = async (page) => {
    const { exp } = JSON.parse(Buffer.from((await readGrant(page)).token.split('.')[1], 'base64url'));
    await until('the token has expired', 30_000, async () => Date.now() > 1_000 * exp);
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

test('login needs approval, and an account with a role', async () => {
  expect(await run('login')).toMatchObject({
    code: 1,
    output: expect.stringContaining(realm.issuer),
    errors: expect.stringContaining('canceled'),
  });
  expect(await logIn((page) => enter(page, 'mel'))).toContain('This account has no access.');
  expect((await run('logout')).output).toContain('not signed in');
});

test("after a device login, commands act for the person's organization until logout", async () => {
  const approve = (page) => enter(page, 'ann').then(() => press(page, 'Yes'));
  expect(await logIn(approve, '--device')).toContain(`Signed in as Ann Example (${realm.org})`);
  expect(await logIn(async () => {})).toMatch(/^Open this address.*Signed in as/s);
  const folder = `${home}/planbase/logins`;
  const file = `${folder}/${readdirSync(folder)[0]}`;
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(await run('import', 'examples/plans.csv', '--dry-run')).toMatchObject({ code: 0 });
  expect((await run('export', '--out', `${home}/plans.csv`, '--org', 'other.example')).errors).toContain(
    `for the organization ${realm.org}`,
  );

  const { grant } = await Bun.file(file).json();
  expect(await run('logout')).toMatchObject({ code: 0, errors: '' });
  expect(readdirSync(folder)).toEqual([]);
  await expect(refresh('planbase-cli', grant.refreshToken)).rejects.toThrow('invalid_grant');
});
