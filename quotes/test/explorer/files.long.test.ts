import { afterAll, beforeAll, expect, test } from 'bun:test';
import { makeVariants } from '../../../files/checks/variants.fixture.ts';
import { startBrowser } from '../../../test/docs/browser.ts';
import { expectGoodView } from '../../../test/support/good-view.ts';
import { api, authorize, call, token } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { writeMarket } from '../../plan-files/cms/market.fixture.ts';
import { toRow, writeLandscape } from '../../plan-files/landscape/landscape.fixture.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';

// Each of these tests continues on the page of the previous one.

const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);
beforeAll(() => page.goto(`${api}/explore`));
afterAll(() => browser.close());

const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

test('shows where plans differ from the landscape file, and undoing restores the earlier check', async () => {
  const org = `${unique()}.example`;
  const headers = await authorize({ org });
  const readResult = async () =>
    (await (await call('GET', '/v1/markets/TX/2027', { headers })).json()).sources[0].source.landscape;
  await page.evaluate(`sessionStorage.setItem('token', ${JSON.stringify(await token({ org }))})`);
  await page.goto(`${api}/explore?view=files`);
  const choose = (rate: number) => {
    const texts = {
      ...writeMarket([{ number: 1, rate }]),
      'landscape.csv': writeLandscape([toRow({ number: 1 })]),
    };
    const files = Object.entries(texts).map(([name, text]) => ({
      name,
      mimeType: 'text/csv',
      buffer: Buffer.from(text),
    }));
    return page.getByLabel('Choose files').setInputFiles(files);
  };
  await choose(400);
  await press('Apply to 1 plan anyway');
  await heading('1 plan saved');
  await choose(360);
  await page.getByText('Planbase has $370.00, CMS has $410.00').waitFor();
  await expectGoodView(page);
  await press('Apply to 1 plan anyway');
  await heading('1 plan saved');
  expect(await readResult()).toBe('differs');
  await press('Undo');
  await heading('1 plan undone');
  expect(await readResult()).toBe('agrees');
});

test('declares the market of CMS files, also without a changed plan, and takes that back', async () => {
  const org = `${unique()}.example`;
  const headers = await authorize({ org });
  const isDeclared = async () => {
    const { benchmarkPlans = [] } = await (await call('GET', '/v1/markets/TX/2027', { headers })).json();
    return benchmarkPlans.length > 0;
  };
  await page.evaluate(`sessionStorage.setItem('token', ${JSON.stringify(await token({ org }))})`);
  await page.goto(`${api}/explore?view=files`);
  const files = Object.entries(makeMarketFiles([500, 520])).map(([name, text]) => ({
    name,
    mimeType: 'text/csv',
    buffer: Buffer.from(text),
  }));
  await page.getByLabel('Choose files').setInputFiles(files);
  await page.getByText('TX 2027: the whole market has 2 silver plans').waitFor();
  await expectGoodView(page);
  await press('This is only an extract');
  await press('Apply to 2 plans');
  await heading('2 plans saved');
  expect(await isDeclared()).toBe(false);

  await page.getByLabel('Choose files').setInputFiles(files);
  await heading('No plan would change');
  await press('Apply');
  await page.getByText('All done.').waitFor();
  expect(await isDeclared()).toBe(true);
  await press('Undo');
  await heading('0 plans undone');
  expect(await isDeclared()).toBe(false);
});

test('asks before an insurer is withdrawn, and takes that back', async () => {
  const org = `${unique()}.example`;
  const headers = await authorize({ org });
  const isStored = async () => (await call('GET', `/v1/plans/${org}:22222TX0010002-01:2027`, { headers })).ok;
  const choose = (market) =>
    page.getByLabel('Choose files').setInputFiles(
      Object.entries(writeMarket(market)).map(([name, text]) => ({
        name,
        mimeType: 'text/csv',
        buffer: Buffer.from(text),
      })),
    );
  await page.evaluate(`sessionStorage.setItem('token', ${JSON.stringify(await token({ org }))})`);
  await page.reload();
  await choose([{ number: 1 }, { number: 2, insurer: 22222 }]);
  await press('Apply to 2 plans anyway');
  await heading('2 plans saved');

  await choose([{ number: 1, rate: 420 }]);
  await page.getByRole('heading', { name: 'Are these files correct?' }).waitFor();
  await expectGoodView(page);
  await press('Yes, and the whole market');
  await heading('1 plan would change, 1 plan would be withdrawn');
  await press('Apply to 2 plans anyway');
  await heading('2 plans saved');
  expect(await isStored()).toBe(false);
  await press('Undo');
  await heading('2 plans undone');
  expect(await isStored()).toBe(true);
});

test('declares a year complete', async () => {
  const org = `${unique()}.example`;
  const headers = { ...(await authorize({ org })), 'cache-control': 'no-cache' };
  const get = async (path) => (await call('GET', path, { headers })).json();
  const complete = (plan) => Object.assign(plan, { ehbShare: 1, validFrom: '2026-01-01' });
  const variants = [1, 2].flatMap((number) => makeVariants(complete, { number, org }));
  await page.evaluate(`sessionStorage.setItem('token', ${JSON.stringify(await token({ org }))})`);
  await page.reload();
  const buffer = Buffer.from(JSON.stringify(variants));
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'plans.json', mimeType: 'application/json', buffer });
  await press('Apply to 2 plans');
  await heading('2 plans saved');

  await page.getByLabel('State').selectOption('TX');
  await page.getByLabel('Plan year').fill('2026');
  await press('Review');
  await page.getByText('This sets a benchmark in rating area 1').waitFor();
  await press('Apply');
  await heading('The year is declared complete');
  expect((await get('/v1/markets/TX/2026')).benchmarkPlans[0].objectIds).toHaveLength(2);
});
