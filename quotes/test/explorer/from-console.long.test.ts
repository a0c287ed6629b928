/** What quotes add for staff: their views, and lists by county. Each test continues on the page of the previous one. */
import { afterAll, expect, test } from 'bun:test';
import { openExamples, signIn, signOut, tabTo, toFile } from '../../../test/explorer/page.ts';
import { toListSteps } from '../../../test/explorer/plan-list.ts';
import { expectGoodView } from '../../../test/support/good-view.ts';
import { api } from '../../../test/support/planbase.ts';
import { startApi } from '../../../test/support/role.ts';
import { openFromQuotes } from './page.ts';

const { url } = await startApi({ INSURANCE: 'off' });
const { org, browser, page, headers, close } = await openExamples();
afterAll(close);

const row = (name: string) => page.getByRole('row').filter({ hasText: name });
const heading = (name: string) => page.getByRole('heading', { name });
const chip = (name: string) => page.locator('summary', { hasText: name });
const { box, counted, search } = toListSteps(page);
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const open = (query: string) => page.goto(`${api}/explore?${query}`);
const harris = 'list=all&county=48201&planYear=2026';
const gold = `${org}:LHT-100:2026`;

test('signs in, and returns to the link that was opened, with its income', async () => {
  await open('county=48201&age=40&planYear=2026&metalLevel=Silver#income=30000');
  await signIn(page, org);
  await heading('2 plans').waitFor();
  await page.getByText('Age 40 · $30,000 a year').first().waitFor();
  await page.getByText('The benchmark premium is unknown').first().waitFor();
});

test('asks for the ZIP code where it matters', async () => {
  await open('county=06037&age=40&planYear=2026');
  await page.getByText('We could not price 2 plans').waitFor();
  await page.getByLabel('Enter your ZIP code').fill('90012');
  await page.keyboard.press('Enter');
  await page.locator('.offer').nth(1).waitFor();
});

test('searches all plans by service, with a keyboard alone', async () => {
  await open(harris);
  await tabTo(page, box);
  await page.keyboard.type('primry care');
  await page.keyboard.press('Enter');
  await page.getByText('We read “primry care” as Primary care visit').waitFor();
  await counted('5 plans');
  await tabTo(page, chip('Metal level'));
  await page.keyboard.press('Enter');
  await tabTo(page, page.getByLabel(/^Silver/));
  await page.keyboard.press('Space');
  await counted('2 plans');
  expect(await page.title()).toBe('Primary care visit, Harris County, TX – Planbase');
  expect(await row('Cedar Basic Silver').getByRole('cell').allInnerTexts()).toEqual([
    '',
    'CMT-20',
    '2026',
    'Cedar Mutual',
    'Silver',
    expect.stringMatching(/^(HMO|PPO|EPO)$/),
    expect.stringMatching(/^\$\d{3}\.\d\d$/),
    '$4,800',
    '$9,400',
    expect.stringContaining('$40 copay'),
  ]);
  await expectGoodView(page);
});

test("each checked value of a facet widens the list, and a service's highest copay narrows it", async () => {
  await page.getByLabel(/^Gold/).check();
  await counted('4 plans');
  await chip('Primary care visit').click();
  await page.getByLabel('Copay up to').fill('30');
  await page.getByLabel('Copay up to').press('Enter');
  await counted('2 plans');
  await chip('Metal level').click();
  await page.getByLabel(/^Gold/).uncheck();
  await counted('1 plan');
  await chip('Primary care visit').click();
  await page.getByLabel('Deductible does not apply').check();
  await page.keyboard.press('Escape');
  await page.getByText('Primary care visit: up to $30, no deductible').waitFor();
  expect(await page.getByLabel('Copay up to').isVisible()).toBe(false);
  expect(await row('Larkspur Silver 3500').innerText()).toContain('$30');
});

test('says which filter leaves no plan, and removes it', async () => {
  await open(`${harris}&metalLevel=Platinum&issuer=Larkspur Health&issuer=Cedar Mutual`);
  await page.getByText('“Platinum”').first().waitFor();
  await expectGoodView(page);
  await page.getByRole('link', { name: 'Remove “Platinum”' }).click();
  await counted('5 plans');
});

test('shows a phrase as filters, and removes one', async () => {
  await open('list=all');
  await search('gold plans in harris county for 2026');
  await counted('2 plans');
  await expectGoodView(page);
  await page.getByRole('link', { name: 'Remove the filter Gold' }).click();
  await counted('5 plans');
  expect(await box.inputValue()).toBe('plans in harris county for 2026');
});

test('filters and list agree after a lost connection', async () => {
  await open(harris);
  await counted('5 plans');
  await chip('Metal level').click();
  await browser.context.setOffline(true);
  await page.getByLabel(/^Gold/).click();
  await page.getByRole('alert').getByText('The list has not changed').waitFor();
  expect(await page.getByLabel(/^Gold/).isChecked()).toBe(false);
  await browser.context.setOffline(false);
  await page.getByRole('link', { name: 'Try again' }).click();
  await counted('2 plans');
  expect(await page.getByLabel(/^Gold/).isChecked()).toBe(true);
  // The browser reports requests that have failed.
  browser.problems.splice(0);
});

test('compares plans with each other and with last year', async () => {
  await open(`${harris}&service=primary-care`);
  for (const name of ['Larkspur Gold 500', 'Larkspur Silver 3500', 'Cedar Choice Gold'])
    await page.getByLabel(`Select ${name}`).check();
  await page.getByText('3 selected').waitFor();
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.getByRole('link', { name: 'Compare', exact: true }).click();
  await heading('Compare 3 plans').waitFor();
  expect(await row('Deductible').getByRole('cell').first().innerText()).toContain('+$50 since 2025');
  expect(await row('Dental check-up').isVisible()).toBe(false);
  await page.getByLabel('Only differences').uncheck();
  await row('Dental check-up').waitFor();
  await expectGoodView(page);
  // On a phone, the names stay while the prices scroll.
  await page.setViewportSize({ width: 390, height: 844 });
  await row('Acupuncture').scrollIntoViewIfNeeded();
  const name = await page.getByRole('link', { name: 'Larkspur Gold 500', exact: true }).boundingBox();
  expect(name?.y).toBeWithin(0, 100);
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.getByRole('link', { name: 'Remove Cedar Choice Gold' }).click();
  await heading('Compare 2 plans').waitFor();
});

test('compares a plan with last year, and prints names and source, but no menus', async () => {
  await open(`plan=${gold}`);
  await page.getByRole('link', { name: 'Compare with 2025' }).click();
  await row('Deductible').waitFor();
  await page.emulateMedia({ media: 'print' });
  expect(await page.getByRole('columnheader', { name: 'Larkspur Gold 500' }).count()).toBe(2);
  expect(await page.getByRole('navigation').or(page.getByRole('button')).count()).toBe(0);
  expect(await page.getByRole('article').innerText()).toContain(page.url());
  await page.emulateMedia({ media: 'screen' });
  expect(browser.problems).toEqual([]);
});

test('staff land on Plans, and can still start a quote', async () => {
  await signOut(page);
  await page.getByRole('button', { name: 'Sign in' }).waitFor();
  await page.goto(`${api}/explore`);
  await signIn(page, org);
  await page.getByRole('heading', { level: 1, name: 'Plans', exact: true }).waitFor();
  await openFromQuotes(page, 'Find plans');
  await page.reload();
  await page
    .getByLabel(/income/i)
    .first()
    .waitFor();
});

test('a census is asked about, and keeps its encoding when a column is corrected', async () => {
  await openFromQuotes(page, 'Employers');
  await page.getByLabel('Choose a census').setInputFiles(toFile('hr.csv', 'Name,Age,Team\nJos\x8e,40,Red\n'));
  await page.getByLabel('Employer’s ZIP code').fill('77002');
  await press('Get quote');
  await page.getByRole('alert').filter({ hasText: 'First choose the correct text' }).waitFor();
  await press('José Mac Roman');
  await heading('How hr.csv was read').waitFor();
  await page.getByLabel('Read Name as').selectOption({ label: 'Not used' });
  await press('Remove all corrections');
  await page.getByRole('row').filter({ hasText: 'José' }).waitFor();
  await expectGoodView(page);
});

test('a client list is asked about before anyone is added', async () => {
  await openFromQuotes(page, 'Clients');
  const book =
    'Client,ZIP,Income,Dates of birth,Current plan\nTom\xe1s,77036,30000,1/20/1962,98101TX0010003\n';
  await page.getByLabel('Choose a client list').setInputFiles(toFile('book.csv', book));
  await press('Tomás Windows-1252');
  await page.getByText('1 client read from book.csv.').waitFor();
  await page.getByRole('link', { name: 'Tomás' }).first().waitFor();
});

test.each(['zipCode=77004&age=40', 'view=clients'])(
  'the link #%s says why it shows nothing, and leads to Plans',
  async (link) => {
    await page.goto(`${url}/v1/sign-in`);
    // The issuer redirects only to the instance's own API.
    await page.evaluate(
      (token) => sessionStorage.setItem('token', token),
      headers.authorization.replace('Bearer ', ''),
    );
    await page.goto(`${url}/explore#${link}`);
    expect(await page.locator('.welcome').textContent()).toContain('INSURANCE=off');
    await page.getByRole('link', { name: 'Find plans' }).click();
    await page.getByRole('table').waitFor();
  },
);
