import { afterAll, expect, test } from 'bun:test';
import { convertCatalog } from '../../files/plans/catalog/catalog.fixture.ts';
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView, untilCurrent } from '../support/good-view.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { api, token } from '../support/planbase.ts';

// One user imports a sheet and corrects a price, and a colleague imports the next month's sheet. Each of these tests
// continues on the page of the previous one.

const org = `month-${crypto.randomUUID().slice(0, 8)}.example`;
const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);

const numbers = Array.from({ length: 31 }, (_, at) => at + 1);
const toSheet = (lastHeader: string, plans: readonly number[], specialist: string) =>
  [
    `Plan Code,Plan Name,Carrier,Plan Type,Year,Deductible,PCP Copay,Specialist Copay,Inpatient,${lastHeader}`,
    ...plans.map(
      (number) =>
        `A${number},Alder ${number},Elm Health,PPO,2027,$500,$20,${specialist},80% coinsurance,North`,
    ),
  ].join('\n');
const firstMonth = toSheet('Team', numbers.slice(0, -1), '$40 after deductible');
/** A column is renamed, a price rises, the first plan is gone, and the last one is new. */
const secondMonth = toSheet('Office', numbers.slice(1), '$45');

const send = async (method: string, number: number, headers: Record<string, string>) =>
  fetch(`${api}/v1/plans/${org}:A${number}:2027`, {
    method,
    headers: { ...headers, authorization: `Bearer ${await token({ org })}` },
  });

afterAll(async () => {
  await browser.close();
  for (const number of [...numbers, 41, 42, 43, 44, 45]) await send('DELETE', number, { 'if-match': '*' });
});

async function readPrices(number: number): Promise<Record<string, string>> {
  const { benefits } = await (await send('GET', number, { 'cache-control': 'no-cache' })).json();
  return Object.fromEntries(benefits.map(({ code, text }) => [code, text]));
}

const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const warnings = page.getByRole('region', { name: /warning/ });
const columnsHint = page.getByText('drop their columns.json together with the sheet');

/** Starts without saved columns, as on another computer. */
async function openFilesAs(subject: string): Promise<void> {
  await page.goto(`${api}/explore#view=files`);
  await page.evaluate(
    (bearer) => {
      localStorage.clear();
      sessionStorage.setItem('token', bearer);
    },
    await token({ org, subject }),
  );
  await page.reload();
  await heading('Update plans from a file');
}

const choose = (files: Record<string, string>) =>
  page.getByLabel('Choose files').setInputFiles(
    Object.entries(files).map(([name, text]) => ({
      name,
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    })),
  );

async function download(name: string): Promise<File> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(name).click()]);
  return new File([await Bun.file(await file.path()).bytes()], file.suggestedFilename());
}

const answerPlanShare = () => button(/^The plan pays/).click();

let columnsFile: string;

test('Files waits for the answer to the same question as the command', async () => {
  const { reviews } = await convertCatalog(firstMonth, { isAccepted: true });
  expect(reviews).toMatchObject([{ isConfirmed: false, questions: [{}] }]);
  await openFilesAs('first-user');
  await choose({ 'plans.csv': firstMonth });
  await button('Use these columns').click();
  await untilCurrent(page);
  await page.getByText('Answer 1 question first.').waitFor();
  await page.getByRole('group', { name: reviews[0].questions[0].text, exact: true }).waitFor();
  await answerPlanShare();
  columnsFile = await (await download('Download columns.json')).text();
  await button('Use these columns').click();
  await heading('30 plans would be added');
});

test('a clean sheet without rates has nothing to check, and Files says once that quotes omit its plans', async () => {
  await page.getByRole('heading', { name: 'Nothing to check' }).waitFor();
  expect(await page.getByText('no rates').allTextContents()).toEqual(
    hasQuotes ? ['30 plans have no rates, so quotes omit them.'] : [],
  );
  await button('Apply to 30 plans').click();
  await heading('30 plans saved');
});

test('the editor takes a price in the words of a sheet, and downloads a plan with a plain copay as one row', async () => {
  await page.getByRole('link', { name: 'Alder 2 (A2)' }).click();
  if (hasQuotes) await page.getByText('The plan has no rates, so quotes omit it.').waitFor();
  await page.getByRole('heading', { name: 'Nothing to check' }).waitFor();
  const { reviews } = await convertCatalog(await download('Download (.xlsx)'));
  expect(reviews).toMatchObject([{ rowCount: 1, firstId: `${org}:A2:2027` }]);
  await page.getByRole('textbox', { name: /^Primary care/ }).fill('Covered in full');
  await page.keyboard.press('Enter');
  await button(/^Save/).click();
  await page
    .getByText(/^Saved/)
    .first()
    .waitFor();
  expect(await readPrices(2)).toMatchObject({ 'primary-care': 'No charge' });
});

test('a colleague is told about columns.json, which keeps the earlier answer and names the column that is gone', async () => {
  await openFilesAs('second-user');
  await choose({ 'plans.csv': secondMonth });
  await columnsHint.waitFor();
  await choose({ 'plans.csv': secondMonth, 'columns.json': columnsFile });
  await page.getByText('"Team"').first().waitFor();
  expect(await columnsHint.count()).toBe(0);
  expect(await button(/^The plan pays/).count()).toBe(0);
});

test("a colleague's sheet applies, and the first screen names the edit that stays, with its button", async () => {
  await choose({ 'plans.csv': secondMonth });
  await answerPlanShare();
  await untilCurrent(page);
  await button('Use these columns').click();
  await heading('29 plans would change, 1 plan would be added');
  expect(await page.getByText('stays No charge: it was edited by first-user').count()).toBe(1);
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const { y, height } = await button('Use the file’s values instead').boundingBox();
    const bar = await page.getByRole('region', { name: 'Apply' }).boundingBox();
    expect(y + height).toBeLessThan(Math.min(bar.y, 800));
  }
  await expectGoodView(page);
});

test('before a sheet replaces an edit, Files shows that, and warns about what the sheet lacks', async () => {
  await button('Use the file’s values instead').click();
  await page.getByRole('heading', { name: 'The file would replace 1 edit' }).waitFor();
  await page.getByRole('listitem').filter({ hasText: 'No charge → $20 copay' }).waitFor();
  const said = await warnings.textContent();
  for (const words of [/team/, /Alder 1 \(/]) expect(said).toMatch(words);
  expect(await page.getByText('Nothing to check').count()).toBe(0);
  await button('Apply to 30 plans').click();
  await heading('30 plans saved');
  expect(await readPrices(2)).toEqual({
    'primary-care': '$20 copay',
    specialist: '$45 copay',
    'hospital-stay': '20% coinsurance',
  });
});

test('if the stored plans cannot be listed, the review goes on and says so', async () => {
  await browser.context.route('**/v1/plans?org=*', (route) => route.fulfill({ status: 503 }), { times: 1 });
  await choose({ 'plans.csv': secondMonth });
  await heading('Nothing would change');
  expect(await warnings.textContent()).toContain('Stored plans that the sheet lacks could not be listed.');
});

test('a price that has become unreadable is kept while its row is applied, and a row that has slipped is held up', async () => {
  const thirdMonth = secondMonth
    .replace('Alder 2,Elm Health,PPO,2027,$500,$20,$45', 'Alder 2,Elm Health,PPO,2027,$500,$25,$45 or more')
    .replace(
      'Alder 3,Elm Health,PPO,2027,$500,$20,$45,80% coinsurance,',
      'Alder 3,Elm Health,PPO,2027,$500,$25,$45,',
    );
  await choose({ 'plans.csv': thirdMonth });
  await heading('1 plan would change, 1 plan is held up');
  const cells = await page.getByRole('region', { name: '3 cells could not be used' }).textContent();
  expect(cells).toContain('(plan A2). The stored value is kept.');
  expect(cells).toContain('"North" is in a row that seems to have slipped one column to the left');
  expect(await warnings.textContent()).toContain('the rest of the row is applied: A2.');
  await button('Apply to 1 plan').click();
  await heading('1 plan saved');
  expect(await readPrices(2)).toMatchObject({
    'primary-care': '$25 copay',
    specialist: '$45 copay',
  });
  expect(await readPrices(3)).toMatchObject({ 'primary-care': '$20 copay' });
});

test('a plan’s type can be read from its name', async () => {
  await choose({ 'other.csv': 'ID,Name,Year,Deductible\nB1,Birch HMO 500,2027,$500' });
  await page.locator('tr', { hasText: 'Birch HMO' }).getByText('Also read as').click();
  const menu = page.getByLabel('Read Name (2) as');
  await menu.selectOption('Plan type, from the name');
  await page.getByText('Next, you review what would change.').waitFor();
  expect(await menu.inputValue()).toBe('planType (from name)');
});

test('the review shows a deletion, a new plan, a held-up row, and only the missing plans of this sheet', async () => {
  const toRow = (number, deductible = '$500', price = '$40', type = 'PPO') =>
    `A${number},Cedar ${number},${type},2027,${deductible},${price}`;
  async function review(header: string, rows: readonly string[]) {
    await openFilesAs('first-user');
    await choose({
      'cedar.csv': [`Plan Code,Plan Name,Plan Type,Year,Deductible,${header}`, ...rows, ''].join('\n'),
    });
    await button('Use these columns').click();
  }
  await review('Urgent Care Copay', [toRow(45)]);
  await button('Apply to 1 plan').click();
  await heading('1 plan saved');
  await review('Specialist Copay', [toRow(41), toRow(42), toRow(43)]);
  await button('Apply to 3 plans').click();
  await heading('3 plans saved');
  const headers = { 'if-match': '*', authorization: `Bearer ${await token({ org, subject: 'bob' })}` };
  await fetch(`${api}/v1/plans/${org}:A41:2027`, { method: 'DELETE', headers });

  await review('Specialist Copay', [
    toRow(41),
    toRow(42, '$5OO', '$55'),
    toRow(44, '$750'),
    toRow(46, '$500', '$40', 'TBD'),
  ]);
  await page.getByText('it was deleted by bob').first().waitFor();
  const shown = await page.getByRole('main').textContent();
  for (const words of ['$750', '$40 copay → $55 copay', '"TBD"']) expect(shown).toContain(words);
  await button('Apply to 1 plan').waitFor();
  const said = await warnings.textContent();
  expect(said).toContain('Cedar 43');
  expect(said).not.toMatch(/Cedar 45|Alder/);
});
