/** The filters of Plans, and downloads of what they list. Each test continues with the plans of the previous one. */
import { expect, test } from 'bun:test';
import { strFromU8, unzipSync } from 'fflate';
import { makeVariants } from '../../files/checks/variants.fixture.ts';
import { expectGoodView, untilCurrent } from '../support/good-view.ts';
import { openDesk, press, untilHeading } from './editor-desk.ts';

const { org, page, open, sendAs, chooseFile, importCompanySheet } = await openDesk();
const chip = (name: string) => page.locator('.facets summary', { hasText: name });

async function expectListed(...names: string[]) {
  await page.getByText(new RegExp(`^${names.length} plans?\\b`)).waitFor();
  await untilCurrent(page);
  expect(await page.locator('.plan-list tbody th a').allInnerTexts()).toEqual(names);
}

async function enter(label: string, text: string) {
  await page.getByLabel(label).fill(text);
  await page.keyboard.press('Enter');
}

async function download(button: string | RegExp) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return Buffer.from(await Bun.file(await file.path()).bytes());
}

const readTexts = (workbook: Buffer) => strFromU8(unzipSync(workbook)['xl/sharedStrings.xml']);
const listVariants = (workbook: Buffer) =>
  [...new Set(readTexts(workbook).match(/(?<=TX\d{7}-)\d\d/g))].sort();

async function expectUnchanged(workbook: Buffer) {
  await chooseFile('plans.xlsx', workbook);
  await untilHeading(page, 'Nothing would change');
}

test('the deductible, the maximum, and a copay have filters, which survive Back', async () => {
  await importCompanySheet();
  await open('list=all');
  await chip('Deductible').click();
  await enter('Deductible up to', '$2,000');
  await expectListed('Alder', 'Birch');
  await chip('Out-of-pocket max').click();
  await enter('Out-of-pocket max from', '5000');
  await expectListed('Birch');
  await enter('Out-of-pocket max from', '');
  await chip('Copay').click();
  await page.getByLabel('Service', { exact: true }).selectOption('Primary care visit');
  await enter('Copay up to', '10');
  await expectListed('Alder');
  await expectGoodView(page);
  const copay = chip('Primary care visit: up to $10');
  expect(await copay.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);

  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Alder' }).click();
  await untilHeading(page, 'Alder');
  await page.goBack();
  await expectListed('Alder');
  await chip('Deductible up to $2,000').waitFor();
});

test('an amount that is being typed stays when the list arrives', async () => {
  await open('list=all');
  await expectListed('Alder', 'Birch', 'Cedar');
  const typed = Promise.withResolvers();
  await page.route('**/v1/**', (route) => typed.promise.then(() => route.continue()));
  await chip('Copay').click();
  await page.getByLabel('Service', { exact: true }).selectOption('Primary care visit');
  await page.getByLabel('Copay up to').fill('10');
  typed.resolve();
  await untilCurrent(page);
  await page.unrouteAll({ behavior: 'wait' });
  expect(await page.getByLabel('Copay up to').inputValue()).toBe('10');
  await page.keyboard.press('Enter');
  await expectListed('Alder');
  await page.goBack();
  await expectListed('Alder', 'Birch', 'Cedar');
  expect(await page.getByLabel('Copay up to').inputValue()).toBe('');
});

test("a company's plans are offered only in a layout that holds them, and import as unchanged", async () => {
  await open('list=all');
  const workbook = await download('Download: One row per plan');
  expect(await page.getByRole('button', { name: /One row per benefit/ }).count()).toBe(0);
  await expectUnchanged(workbook);
  await page.getByRole('button', { name: 'Download 3 plans' }).waitFor();
  expect(await page.getByLabel('One row per benefit').count()).toBe(0);
});

test.each(['plan', 'benefit'])(
  'with a row per %s, a download has only the listed variants',
  async (layout) => {
    if (layout === 'plan') {
      const addDates = (plan) => Object.assign(plan, { validFrom: '2026-01-01' });
      for (const plan of makeVariants(addDates, { org })) await sendAs('alice', 'POST', '/v1/plans', plan);
    }
    await open('list=all&q=Silver&benefit=specialist&serviceCopayMax=40&variant=all');
    await page.getByText(/^3 variants/).waitFor();
    const workbook = await download(`Download: One row per ${layout}`);
    expect(listVariants(workbook)).toEqual(['02', '05', '06']);
    await expectUnchanged(workbook);
  },
);

test('a download that would lack some plans waits for a decision', async () => {
  await open('list=all');
  const saved: unknown[] = [];
  page.on('download', (file) => saved.push(file));
  await press(page, 'Download: One row per benefit');
  await page
    .getByText(/^Nothing was downloaded\. 3 plans do not fit .*: Alder, Birch, and Cedar\./)
    .waitFor();
  expect(saved).toEqual([]);
  const workbook = await download('Download the other plans');
  expect(listVariants(workbook)).toHaveLength(7);
  await expectUnchanged(workbook);
});
