import { afterAll, describe, expect, test } from 'bun:test';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { packRows } from '../../files/sheets/workbook.fixture.ts';
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView, untilCurrent } from '../support/good-view.ts';
import { api, token, until } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';

// Each of these tests continues on the page of the previous one.

const withoutInsurance = await startApi({ INSURANCE: 'off' });
const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);
afterAll(() => browser.close());

const sheet = [
  'Plan Code,Plan Name,Type,Threshold,PCP Copay,Hospital,Group #,Fee,Owner',
  'A1,Alder,PPO,$500/$1000,$20,80%,004100,$98.05,North team',
  ...[2, 3, 4, 5].map((at) => `A${at},Birch ${at},HMO,$900/$1800,$30,70%,004200,"$2,362.86",<b>West</b>`),
].join('\n');

const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

async function type(label: string, text: string): Promise<void> {
  await page.getByLabel(label).fill(text);
  await page.keyboard.press('Enter');
  await untilCurrent(page);
}

async function drop(files: Record<string, string | Uint8Array>): Promise<void> {
  const contents = Object.entries(files).map(([name, content]) => ({
    name,
    bytes: [...Buffer.from(content)],
  }));
  const dataTransfer = await page.evaluateHandle((all) => {
    const data = new DataTransfer();
    for (const { name, bytes } of all) data.items.add(new File([new Uint8Array(bytes)], name));
    return data;
  }, contents);
  await page.dispatchEvent('main', 'drop', { dataTransfer });
}

async function download(button: string): Promise<Uint8Array> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(button)]);
  return await Bun.file(await file.path()).bytes();
}

async function openFiles(url: string, org: string, scope?: string): Promise<void> {
  await page.goto(`${url}/explore#view=files`);
  await page.evaluate(
    (bearer) => sessionStorage.setItem('token', bearer),
    await token({ org, ...(scope && { scope }) }),
  );
  await page.reload();
  await heading('Update plans from a file');
}

describe.each([
  ['on', api],
  ['off', withoutInsurance.url],
])('with INSURANCE=%s', (insurance, url) => {
  const org = `sheet-${crypto.randomUUID().slice(0, 8)}.example`;
  const send = async (method: string, key: string, headers = {}) =>
    fetch(`${url}/v1/plans/${org}:${key}:2027`, {
      method,
      headers: { ...headers, authorization: `Bearer ${await token({ org })}` },
    });
  const read = async () => (await send('GET', 'A1', { 'cache-control': 'no-cache' })).json();
  let columnsFile: Uint8Array;
  afterAll(async () => {
    for (const at of [1, 2, 3, 4, 5]) await send('DELETE', `A${at}`, { 'if-match': '*' });
  });

  test('a sheet is stored only after its questions are answered and its columns are confirmed', async () => {
    await openFiles(url, org);
    await drop({ 'plans.csv': sheet });
    await press('Use these columns');
    await untilCurrent(page);
    await page.getByText('Answer 3 questions first.').waitFor();
    if (insurance === 'on') await expectGoodView(page);
    await type('Default plan year', '2027');
    await page.getByText(`${org}:A1:2027`).waitFor();
    await press('The plan pays them');
    await page.getByText('80% → 20% coinsurance').waitFor();
    await page.getByLabel('Read Threshold as').selectOption('Deductible');
    await page.locator('tr', { hasText: 'Threshold' }).getByText('Split at /').click();
    await page.getByLabel('Read Threshold (2) as').selectOption('Family deductible');
    await page.locator('tr', { hasText: 'Owner' }).getByText('Also read as').click();
    await page.getByLabel('Read Owner (2) as').selectOption('Insurer');
    await type('Field name for Fee', 'Monthly fee');
    await page.getByText('<b>West</b>').waitFor();
    columnsFile = await download('Download columns.json');
    await press('Use these columns');
    await heading('5 plans would be added');
    expect(await read()).toMatchObject({ status: 404 });
    await press('Apply to 5 plans');
    await heading('5 plans saved');
    expect(await read()).toMatchObject({
      issuer: 'North team',
      planCostShares: { deductible: 500, familyDeductible: 1000 },
      benefits: [
        { code: 'hospital-stay', coinsurance: 0.2 },
        { code: 'primary-care', copay: 20 },
      ],
      custom: { groupNumber: '004100', monthlyFee: 98.05, owner: 'North team' },
    });
  });

  test('saved columns ask only for the year, name their defaults, and can be changed', async () => {
    await openFiles(url, org);
    await drop({ 'plans.csv': sheet });
    await page.getByText('Answer 1 question first.').waitFor();
    await type('Default plan year', '2027');
    await press('Use these columns');
    await heading('Nothing would change');
    await page.getByText('these defaults: planYear 2027').waitFor();
    await press('Change columns');
    await type('Default plan year', '2028');
    await page.getByText(`${org}:A1:2028`).waitFor();
  });

  test('a layout in which no plan fits is not offered', async () => {
    const headers = { authorization: `Bearer ${await token({ org })}` };
    await until('the plans are listed', 60_000, async () => {
      const { items } = await (await fetch(`${url}/v1/plans`, { headers })).json();
      return items.length === 5;
    });
    await openFiles(url, org);
    await page.getByRole('button', { name: /^Download 5/ }).waitFor();
    expect(await page.getByLabel('One row per benefit').count()).toBe(0);
    await page.getByRole('link', { name: 'Choose others' }).click();
  });

  test('an edited download changes only that cell, and can be undone', async () => {
    const before = await read();
    const parts = unzipSync(await download('Download: One row per plan'));
    const texts = strFromU8(parts['xl/sharedStrings.xml']).replace('004100', '004101');
    await openFiles(url, org);
    await drop({ 'plans.xlsx': zipSync({ ...parts, 'xl/sharedStrings.xml': strToU8(texts) }) });
    await press('Apply to 1 plan');
    await heading('1 plan saved');
    expect(await read()).toEqual({ ...before, custom: { ...before.custom, groupNumber: '004101' } });
    await press('Undo');
    await heading('1 plan undone');
    expect(await read()).toEqual(before);
  });

  test('another organization has the columns only if it drops columns.json with the sheet', async () => {
    await openFiles(url, `other-${org}`);
    await drop({ 'plans.csv': sheet });
    await page.getByText('Answer 3 questions first.').waitFor();
    await drop({ 'columns.json': columnsFile });
    await page.getByText('Choose it together with your sheet.').waitFor();
    await drop({ 'columns.json': columnsFile, 'plans.csv': sheet });
    await type('Default plan year', '2027');
    await press('Use these columns');
    await heading('5 plans would be added');
  });
});

test('a sheet that is refused as a plan table can be read with one row per plan', async () => {
  await drop({
    'mixed.csv': 'plan,planYear,planType,deductible,benefit,copay,Team\nB1,2027,PPO,500,Medical,20,North',
  });
  await press('Read it as one row per plan');
  await press('Use these columns');
  await heading('1 plan would be added');
});

describe('a workbook with doubts', () => {
  const org = `doubts-${crypto.randomUUID().slice(0, 8)}.example`;
  const workbook = packRows([
    { cells: ['Plan Code', 'Year', 'Plan Type', 'Deductible', 'PCP Copay', 'Fee'] },
    { cells: ['A1', 2027, 'PPO', 500, '$20', '$1,200'] },
    { cells: ['~A2', '~2027', '~PPO', '~900', '~$30', '~$99'] },
    { cells: ['A3', 2027, 'PPO', 900, '$30', 'TBD'], attributes: 'hidden="1"' },
  ]);

  test('asks about TBD among amounts, and holds up hidden and struck-out rows until they are confirmed', async () => {
    await openFiles(api, org);
    await drop({ 'plans.xlsx': workbook });
    await page.getByText('Answer 1 question first.').waitFor();
    await press('As numbers, with such cells as blanks');
    await page.getByText('Next, you review what would change.').waitFor();
    await press('Use these columns');
    await heading('1 plan would be added, 2 plans are held up');
    await page.getByText('"A2" is in a row that is struck out').waitFor();
    await page.getByText('"A3" is in a hidden row').waitFor();
    await press('These values are correct');
    await heading('3 plans would be added');
  });

  test('is no longer reported as saved after an undo in Activity', async () => {
    await press('Apply to 3 plans');
    await heading('3 plans saved');
    await page.getByRole('link', { name: 'Activity' }).first().click();
    await page.getByText('plans.xlsx').first().click();
    await press('Undo this import');
    await page
      .getByRole('button', { name: 'Undo now' })
      .or(page.getByRole('button', { name: /^Redo/ }))
      .first()
      .waitFor();
    if (await page.getByRole('button', { name: 'Undo now' }).isVisible()) await press('Undo now');
    await page.getByRole('button', { name: /^Redo/ }).waitFor();
    await page.getByRole('link', { name: 'Files' }).first().click();
    await heading('Update plans from a file');
  });

  test('can be checked, but not applied, by a user who may only read', async () => {
    await openFiles(api, org, 'plans:read');
    await drop({ 'plans.xlsx': workbook });
    await page.getByText('you may only read plans').waitFor();
    expect(await page.getByRole('button', { name: /^Apply/ }).count()).toBe(0);
  });
});
