/** Drugs in the plan finder, on a plain file server. Each test continues on the page of the previous one. */
import { expect, setDefaultTimeout, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { openPage } from './open-page.ts';
import { org, planbase } from './support.ts';

setDefaultTimeout(60_000);

const folder = makeFolder();
expect(await planbase(folder, ['publish', 'site', '--examples'])).toMatchObject({ code: 0 });
const { host, browser, page } = await openPage(join(folder, 'site'));

const sheet = page.getByRole('dialog');
const card = (name: string) => page.locator('ol.offers > li').filter({ hasText: name });
const expectIn = (where, text: string) => where.filter({ hasText: text }).waitFor();

test('a shopper without drugs downloads no names and no lists', async () => {
  await page.goto(`${host.url}#zipCode=77004&age=52&age=50`);
  await page.getByRole('button', { name: 'My care and drugs' }).click();
  await sheet.getByLabel('Add a drug').waitFor();
  const files = host.visits.flatMap(({ file }) =>
    file?.endsWith('.json') ? readFileSync(file, 'utf8') : [],
  );
  expect(files.filter((text) => /ELIQUIS|rxcuiSteps/.test(text))).toEqual([]);
});

test('drugs are found despite a typo or by their generic name, and a missing price is asked for', async () => {
  await sheet.getByLabel('Add a drug').fill('elliquis');
  await sheet.getByRole('button', { name: 'Add ELIQUIS (Oral Pill) 5 mg' }).click();
  await sheet.getByLabel('Who takes it?').selectOption('Person 2, age 50');
  await sheet.getByLabel('Add a drug').fill('semaglutide');
  await sheet.getByRole('button', { name: 'Add OZEMPIC' }).click();
  await sheet.getByRole('button', { name: 'See plans' }).click();
  const gold = card('Bayou Lantern Gold');
  await expectIn(gold, 'ELIQUIS (Oral Pill) 5 mg, person 1: Covered, adds $540 a year');
  await expectIn(gold, 'person 2: Not covered');
  await expectIn(gold, 'At least $');
  await expectIn(gold, 'Drug list as of November 1, 2026.');

  await gold.getByRole('button', { name: 'Add drug prices' }).click();
  await sheet.getByLabel(/OZEMPIC.*Full price/).fill('950');
  await sheet.getByRole('button', { name: 'See plans' }).click();
  await expectIn(gold, 'Not covered, adds $11,400 a year');
  expect(await gold.textContent()).not.toContain('At least');
});

test('the filter keeps the plans that cover them all, also after a reload', async () => {
  await page.getByRole('button', { name: 'Filters' }).click();
  await sheet.getByLabel('Covers all my drugs').check();
  await page.reload();
  await expectIn(card('Paper Armadillo Gold'), 'Prior authorization');
  expect(await card('Bayou Lantern').count()).toBe(0);
  expect(page.url()).not.toMatch(/1364447|2398842/);
});

const drugs = 'drug=0_1364447__550&drug=0_617318';
const [before, after] = [`${org}:98103TX0010009-01:2026`, `${org}:98103TX0010002-01:2027`];
const renewing = `${host.url}#zipCode=77004&age=52&${drugs}&currentPlan=${before}`;

test('a renewal says what changes, and so does its proposal, on one page', async () => {
  const changes = [
    'ELIQUIS (Oral Pill) 5 mg moves from the tier PREFERRED-BRAND to SPECIALTY in 2027.',
    'In 2027, only the generic of LIPITOR (Oral Pill) 20 mg is covered.',
  ];
  await page.goto(renewing);
  for (const text of changes) await expectIn(page.locator('.renewal'), text);
  await page.getByRole('link', { name: 'Compare and print' }).click();
  await expectIn(page.getByRole('row', { name: 'LIPITOR' }), 'Only the generic is covered, adds $240 a year');
  const proposal = await page.locator('.proposal').textContent();
  for (const text of [...changes, 'Tier: SPECIALTY']) expect(proposal).toContain(text);
  expect((await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
});

test("a plan's page has them in Spanish", async () => {
  await page.goto(`${host.url}#lang=es&zipCode=77004&age=52&${drugs}&plan=${after}`);
  await expectIn(
    page.getByRole('region', { name: 'Medicamentos recetados' }),
    'Solo se cubre el genérico, suma $240 al año',
  );
  expect(await page.getByRole('main').textContent()).not.toMatch(/This plan|Drugs are priced/);
});

test('no request has the name or the code of a drug', () => {
  const sent = JSON.stringify([host.visits, browser.requests.map((request) => request.url())]);
  expect(sent).not.toMatch(/el+iquis|ozempic|semaglutide|lipitor|1364447|2398842|617318/i);
  expect(browser.problems).toEqual([]);
});
