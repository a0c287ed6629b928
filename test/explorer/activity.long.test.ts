import { afterAll, expect, test } from 'bun:test';
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView } from '../support/good-view.ts';
import { api, authorize } from '../support/planbase.ts';
import { openOrg, put, remove } from '../support/transactions.ts';
import { signIn } from './page.ts';

const { org, send, get, transact, newPlan } = await openOrg();
const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);
afterAll(async () => {
  await browser.close();
  const { items } = await get('/v1/manifest');
  while (items.length > 0) await transact(items.splice(0, 50).map(remove));
});

const ann = await authorize({ org, subject: 'ann' });
const toId = (number: number, variant: string) => `${org}:99901TX00100${10 + number}-${variant}:2027`;
const makePlan = (number: number) =>
  ['00', '01', '03'].map((variant) =>
    newPlan({ objectId: toId(number, variant), planName: `Beacon <b>${number}`, planYear: 2027 }),
  );
const named = (name: string) => ({
  headers: { ...ann, 'change-set': name.replaceAll(/\W/g, ''), 'change-reason': name },
});
const setDeductible = (plans, items, deductible) =>
  plans.map((plan, at) =>
    put({ ...plan, planCostShares: { ...plan.planCostShares, deductible } }, items[at].revision),
  );
const readDeductible = async (number: number, variant = '01') =>
  (await get(`/v1/plans/${toId(number, variant)}`, { 'cache-control': 'no-cache' })).planCostShares
    ?.deductible;
const row = (text: string | RegExp) =>
  page.locator('details.event', { has: page.locator('summary', { hasText: text }) });

const plans = Array.from({ length: 7 }, (_, number) => makePlan(number)).flat();
const created = await transact(
  plans.map((plan) => put(plan)),
  named('Imported plans.xlsx'),
);
const raised = await transact(setDeductible(plans, created.items, 3_000), named('Imported limits.csv'));
await transact(setDeductible(plans.slice(1, 2), raised.items.slice(1), 3_100), named('Matches the filing'));
const lone = newPlan({ planName: 'Lone Star' });
await send('POST', '/v1/plans', lone, ann);
const deleted = await send('DELETE', `/v1/plans/${lone.objectId}`, undefined, { ...ann, 'if-match': '*' });
await get('/v1/change-sets', { 'change-token': deleted.headers.get('change-token') });

await page.goto(`${api}/explore`);
await signIn(page, org);
await page.getByRole('link', { name: 'Activity' }).click();

test('lists change sets and single writes, and opens a row to its differences', async () => {
  await row(/Beacon <b>0.*Matches the filing/).waitFor();
  const summaries = await page.locator('.event > summary').allInnerTexts();
  expect(summaries.map((text) => text.replaceAll(/\s+/g, ' ').replace(/^.*?[AP]M /, ''))).toEqual([
    'ann Deleted Lone Star 1 write',
    'ann Created Lone Star 1 write',
    'ann Saved Beacon <b>0 Matches the filing 1 write',
    'ann Imported limits.csv 21 writes',
    'ann Imported plans.xlsx 21 writes',
  ]);
  const limits = row('limits.csv');
  await limits.locator('summary').click();
  await limits
    .getByRole('row', { name: /Beacon <b>6 99901TX0010016 2027 00, 01, 03 .*\$2,000 \$3,000/ })
    .waitFor();
  expect(await limits.locator('tbody').count()).toBe(5);
  await limits.getByRole('button', { name: 'Show more plans' }).click();
  await limits.getByRole('link', { name: 'Beacon <b>0' }).waitFor();
});

test('a conflict changes nothing until the user undoes the other plans, and the undo can be undone', async () => {
  const limits = row(/Imported\s*limits.csv/);
  await limits.getByRole('button', { name: 'Undo this import' }).click();
  await limits
    .getByText(/^99901TX0010010-01: .+ has since changed Deductible from \$3,000 to \$3,100\./)
    .waitFor();
  expect(await readDeductible(1)).toBe(3_000);
  await expectGoodView(page);

  await limits.getByRole('button', { name: 'Undo the other plans' }).click();
  await limits.getByText('The undo reverted 18 plans.').waitFor();
  await limits.getByText(/Partly undone at .* by/).waitFor();
  expect([await readDeductible(1), await readDeductible(0, '00')]).toEqual([2_000, 3_000]);

  const undo = row('Undo: Imported limits.csv');
  await undo.locator('summary').click();
  await undo.getByRole('button', { name: 'Undo this undo' }).click();
  await row('Redo: Imported limits.csv').waitFor();
  expect(await readDeductible(1)).toBe(3_000);
  expect(await limits.getByText('Partly undone').count()).toBe(0);
});

test('restores a deleted plan once, although the answer is lost', async () => {
  let isCut = false;
  await page.route('**/v1/transactions?isDryRun=false', async (route) => {
    if (isCut) return await route.continue();
    isCut = true;
    await route.fetch();
    await route.abort();
  });
  const deletion = row(/Deleted\s*Lone Star/);
  await deletion.locator('summary').click();
  await deletion.getByRole('cell', { name: 'Plan deleted' }).waitFor();
  await deletion.getByRole('button', { name: 'Undo this deletion' }).click();
  await deletion.getByText('The undo restored 1 plan.').waitFor();
  await deletion.getByText(/Undone at/).waitFor();
  expect([isCut, (await get(`/v1/plans/${lone.objectId}`)).planName]).toEqual([true, 'Lone Star']);
});

test('filters by person, plan, and dates, and redoes a change whose undo they hide', async () => {
  const filter = async (values: Record<string, string>) => {
    for (const [label, value] of Object.entries(values))
      await page.getByLabel(label, { exact: true }).fill(value);
    await page.getByRole('button', { name: 'Filter', exact: true }).click();
  };
  const day = await row(/Deleted\s*Lone Star/)
    .locator('time')
    .evaluate((time) => new Date(time.dateTime).toLocaleDateString('en-CA'));
  await filter({ Through: '2001-01-01' });
  await page.getByText('No changes match these filters.').waitFor();
  await filter({ Person: 'ann', Plan: '99901TX0010013', Through: day });
  await row(/limits.csv\s*21 writes/).waitFor();
  expect(await page.locator('details.event').count()).toBe(2);

  await filter({ Plan: lone.objectId, From: day });
  const deletion = row(/Deleted\s*Lone Star.*Undone at/);
  await deletion.locator('summary').click();
  await deletion.getByRole('cell', { name: 'Plan deleted' }).waitFor();
  await expectGoodView(page);
  await deletion.getByRole('button', { name: 'Redo this deletion' }).click();
  await page.getByText('The redo deleted 1 plan.').waitFor();
  await deletion.waitFor({ state: 'detached' });
});
