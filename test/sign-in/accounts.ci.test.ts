/** Accounts without an organization, and where Sign out leads. */
import { expect, test } from 'bun:test';
import type { Page } from 'playwright-core';
import { findOrg, withToken } from '../../cli/sign-in/me.ts';
import { signOut } from '../explorer/page.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { startTestBrowser } from '../support/browser.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { api, token } from '../support/planbase.ts';

const planbase = await startPlanbase({ AUTH_ORGS: 'off', AUTH_SIGN_OUT: 'provider' });
const { url } = planbase.roles.api;
const browser = await startTestBrowser(`${makeFolder()}/browser`);
atEnd(browser.close);

async function open(view: string, base = url) {
  const page = await browser.context.newPage();
  await page.goto(`${base}/v1/sign-in`);
  const grant = { token: await token({ org: 'claimed.example' }), idToken: 'id-token' };
  await page.evaluate((stored) => void Object.assign(sessionStorage, stored), {
    token: grant.token,
    grant: JSON.stringify(grant),
  });
  await page.goto(`${base}/explore#view=${view}`);
  return page;
}

const press = (page: Page, name: RegExp) => page.getByRole('button', { name }).click();

test('a person without an organization names the owner of a new plan', async () => {
  await using page = await open('sheet');
  await page.getByLabel('Plan ID').fill('named');
  await page.getByLabel('Plan type').fill('HMO');
  await page.getByLabel('Deductible').fill('500');
  page.once('dialog', (dialog) => dialog.dismiss());
  await press(page, /^Create/);
  await page.getByText('Try again, and name one.').waitFor();
  page.once('dialog', (dialog) => dialog.accept(' named.example '));
  await press(page, /^Create/);
  await page.waitForURL(/plan=named/);
  expect((await (await planbase.request('GET', '/v1/plans/named')).json())._org).toBe('named.example');
});

test('a person without an organization names the owner of a table', async () => {
  await using page = await open('files');
  page.once('dialog', (dialog) => dialog.accept('table.example'));
  await page.getByLabel('Choose files').setInputFiles('examples/plans.csv');
  await press(page, /^Apply/);
  await page.getByRole('button', { name: /^Undo/ }).waitFor();
  await planbase.untilAtRest();
  const { items } = await (await planbase.request('GET', '/v1/plans?org=table.example')).json();
  expect(items).not.toBeEmpty();
});

test('Query has its examples without an organization', async () => {
  await using page = await open('query');
  await page.getByRole('button', { name: 'Add the sample plan' }).waitFor();
});

test("with AUTH_ORGS=off, commands use the token's organization", async () => {
  expect(await findOrg(withToken(url, await token({ org: 'claimed.example' })))).toBe('claimed.example');
});

test.each([
  ['stays on the page by default', api, '/explore'],
  ['visits the provider with AUTH_SIGN_OUT=provider', url, '/session/end'],
])('Sign out %s', async (_, base, path) => {
  await using page = await open('files', base);
  const [next] = await Promise.all([
    page.waitForRequest((request) => request.isNavigationRequest()),
    // Closing a page in the middle of a navigation can hang.
    page.waitForEvent('load'),
    signOut(page),
  ]);
  expect(new URL(next.url()).pathname).toBe(path);
});

test("a canceled sign-in does not open the last person's account to the next one", async () => {
  await using page = await open('files', api);
  await Promise.all([page.waitForEvent('load'), signOut(page)]);
  await press(page, /^Sign in/);
  await page.getByLabel('Operator').waitFor();
  await page.goto(`${api}/explore?error=access_denied`);
  const [next] = await Promise.all([page.waitForRequest(/code_challenge=/), press(page, /^Sign in/)]);
  expect(new URL(next.url()).searchParams.get('prompt')).toBe('login');
  await page.getByLabel('Operator').waitFor();
});
