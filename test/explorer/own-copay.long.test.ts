/** The console with a plan that has no copay of its own. Each test continues on the page of the previous one. */
import { afterAll, expect, test } from 'bun:test';
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView } from '../support/good-view.ts';
import { api } from '../support/planbase.ts';
import { openOrg } from '../support/transactions.ts';
import { signIn } from './page.ts';

const { org, send, get } = await openOrg();
const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(30_000);
afterAll(() => browser.close());

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const cell = (name: string) => page.getByRole('textbox', { name, exact: true });
const readPlan = (id: string) => get(`/v1/plans/${id}`, { 'cache-control': 'no-cache' });

async function save() {
  const saved = page.waitForResponse((response) => response.url().includes('/v1/transactions'));
  await press('Save');
  await saved;
  await page
    .getByText(/^Saved/)
    .first()
    .waitFor();
}

async function store(planName: string, costs: object) {
  const benefits = [{ code: 'emergency-room', name: 'Emergency room', covered: true, copay: 300 }];
  const planCostShares = { deductible: 500, ...costs };
  const plan = { objectId: `${org}:${planName}`, planName, planType: 'PPO', planCostShares, benefits };
  expect((await send('POST', '/v1/plans', plan, { prefer: 'wait=30' })).status).toBe(201);
}

test('Plans shows only a stated copay', async () => {
  await store('Stated', { copay: 300 });
  await store('Unstated', {});
  await page.goto(`${api}/explore`);
  await signIn(page, org);
  await page.getByRole('link', { name: 'Unstated' }).waitFor();
  const readAmounts = async (name: RegExp) =>
    (await page.getByRole('row', { name }).innerText()).match(/\$\d+/g);
  expect([await readAmounts(/Stated/), await readAmounts(/Unstated/)]).toEqual([['$500', '$300'], ['$500']]);
  await expectGoodView(page);
});

test('the editor stores a copay only if it is typed, and removes it if it is cleared', async () => {
  const id = `${org}:Unstated`;
  await page.getByRole('link', { name: 'Unstated' }).click();
  await cell('Emergency room').fill('$400');
  expect(await cell('Copay').count()).toBe(0);
  await save();
  expect((await readPlan(id)).planCostShares).not.toHaveProperty('copay');

  await page.getByRole('button', { name: /^Show \d+ more rows/ }).click();
  expect(await cell('Copay').inputValue()).toBe('');
  await expectGoodView(page);
  await cell('Copay').fill('25');
  await save();
  expect((await readPlan(id)).planCostShares.copay).toBe(25);
  await cell('Copay').fill('');
  await save();
  expect((await readPlan(id)).planCostShares).not.toHaveProperty('copay');
});

test('a new plan has no copay', async () => {
  await page.getByRole('link', { name: 'Back to plans' }).click();
  await page.getByRole('link', { name: 'New plan' }).click();
  await page.getByLabel('Plan ID').fill(`${org}-new`);
  await page.getByLabel('Plan type').fill('HMO');
  await page.getByLabel('Deductible').fill('900');
  await press('Create');
  expect(await cell('Copay').inputValue()).toBe('');
  expect((await readPlan(`${org}-new`)).planCostShares).not.toHaveProperty('copay');
});
