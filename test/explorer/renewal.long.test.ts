import { afterAll, expect, setDefaultTimeout, test } from 'bun:test';
import { removeExamples, writeExampleMarket } from '../../cli/examples.ts';
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView } from '../support/good-view.ts';
import { api, instance, token } from '../support/planbase.ts';
import { startRole } from '../support/role.ts';

setDefaultTimeout(90_000);

const org = `renewal-${crypto.randomUUID()}.example`;
const target = { instance, apiUrl: api, token: await token({ org }), print: () => {} };
await writeExampleMarket(target, new AbortController().signal);
const { url, stop } = await startRole('api', { PUBLIC_ORG: org });
const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(20_000);
afterAll(async () => {
  await browser.close();
  await stop();
  await removeExamples(target);
});

const request = {
  zipCode: '77004',
  income: 28_000,
  people: [{ age: 52 }],
  currentPlan: `${org}:98103TX0010009:2026`,
};
const headers = { 'content-type': 'application/json' };
const { renewal, disclaimer } = await (
  await fetch(`${url}/v1/quotes`, { method: 'POST', headers, body: JSON.stringify(request) })
).json();
const dollars = (amount: number) => amount.toLocaleString('en-US', { style: 'currency', currency: 'USD' });
const countPages = async () =>
  (await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type \/Page\b/g)?.length;

test('a few steps lead from a household to its renewal and a proposal on one page', async () => {
  await page.addInitScript('window.print = () => { window.hasPrinted = true }');
  await page.goto(`${url}/explore`);
  await page.getByLabel('ZIP code, city or county').fill('77004');
  await page.getByLabel('Your age').fill('52');
  await page.getByLabel('Yearly household income').pressSequentially('28,000\n');
  await page.getByRole('button', { name: 'Renewing?' }).click();
  await page.getByLabel('Plan name, insurer or plan ID').fill('98103tx0010009-05');
  await page.getByRole('button', { name: 'Tin Windmill Silver Classic' }).click();

  const card = page.getByRole('region', { name: 'Tin Windmill Silver replaces Tin Windmill Silver Classic' });
  const shown = await card.innerText();
  for (const part of [
    `2026\n${dollars(renewal.previous.netPremium)}`,
    `2027\n${dollars(renewal.netPremium)}`,
    `+${dollars(renewal.netPremium - renewal.previous.netPremium)}`,
    'Deductible: $630 → $700',
    'Primary care visit: $15 copay → $20 copay',
  ]) {
    expect(shown).toContain(part);
  }
  expect(shown).toMatch(/plans with a lower premium\s+Bayou Lantern Silver/);
  await expectGoodView(page);

  await card.getByRole('link', { name: 'Compare and print' }).click();
  await page.getByText('Add names to the printout').click();
  await page.getByLabel('Prepared by').pressSequentially('Example Brokerage\n');
  await page.waitForFunction('window.hasPrinted');
  await expectGoodView(page);

  await page.emulateMedia({ media: 'print' });
  const printed = await page.getByRole('main').innerText();
  for (const part of [
    'Example Brokerage',
    'Harris County, TX · 77004 · Age 52',
    String(new Date().getFullYear()),
    'ID 98103TX0010009-05',
    'ID 98103TX0010002-05',
    `before credit\t${dollars(renewal.previous.premium)}\t${dollars(renewal.premium)}`,
    `after credit\t${dollars(renewal.previous.netPremium)}\t${dollars(renewal.netPremium)}`,
    'Summary of Benefits and Coverage',
    'Benefits not shown: 14',
    disclaimer,
  ]) {
    expect(printed).toContain(part);
  }
  expect(await countPages()).toBe(1);

  // A request for Silver 87 alone would tell a proxy's log the income.
  const addresses = browser.requests.map((each) => decodeURIComponent(each.url()));
  expect(addresses.filter((each) => each.includes('-05:') !== each.includes('-06:'))).toEqual([]);
  expect(addresses.join()).not.toContain('Brokerage');
  expect(browser.problems).toEqual([]);
  expect(await page.evaluate('localStorage.length')).toBe(0);
});

test('all benefits can be attached, also those that do not differ', async () => {
  await page.emulateMedia({ media: 'screen' });
  await page.getByLabel('Attach all benefits').check();
  await page.emulateMedia({ media: 'print' });
  await page.getByText('The complete comparison follows').waitFor();
  await page.getByRole('row', { name: 'Preventive care' }).waitFor();
  expect(await countPages()).toBeGreaterThan(1);
});

test('drugs and their search have no barriers, and no URL names one', async () => {
  await page.emulateMedia({ media: 'screen' });
  await page.goto(
    `${url}/explore#zipCode=77004&age=52&age=50&drug=0_617318&currentPlan=${request.currentPlan}`,
  );
  await page.getByText('only the generic of LIPITOR').first().waitFor();
  await page.getByRole('button', { name: 'My care and drugs' }).click();
  await page.getByLabel('Add a drug').pressSequentially('ozempic');
  await page.getByRole('button', { name: 'Add OZEMPIC' }).waitFor();
  await expectGoodView(page);
  await page.getByRole('button', { name: 'Add OZEMPIC' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'See plans' }).click();
  await page.getByRole('button', { name: 'Add drug prices' }).first().waitFor();
  await expectGoodView(page);
  const urls = [page.url(), ...browser.requests.map((each) => each.url())];
  expect(urls.filter((each) => /ozem|lipitor|617318|2398842/i.test(each))).toEqual([]);
});
