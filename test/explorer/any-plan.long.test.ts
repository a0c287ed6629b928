import { afterAll, beforeAll, expect, test } from 'bun:test';
import sample from '../../examples/plan.json' with { type: 'json' };
import seedQueries from '../../examples/seed-queries.json' with { type: 'json' };
import { startBrowser } from '../docs/browser.ts';
import { expectGoodView, untilCurrent } from '../support/good-view.ts';
import { api, authorize, call, token } from '../support/planbase.ts';
import { signIn } from './page.ts';

// A new user's walk through the console. Each test continues on the page of the previous one.

const org = `any-${crypto.randomUUID().slice(0, 8)}.example`;
/** The IDs are this test's own, so that the operator's trace finds one plan. */
const toOwnText = (value: unknown) =>
  JSON.stringify(value, null, 2)
    .replaceAll(sample._org, org)
    .replaceAll(/(?<=")(?=\w+-50\d")/g, `${org}:`);
const text = toOwnText(sample);
const headers = await authorize({ org });
const ask = (method: string, more: object, body?: object) =>
  call(method, `/v1/plans/${org}:${sample.objectId}`, { headers: { ...headers, ...more }, body });
const read = async () => (await ask('GET', { 'cache-control': 'no-cache' })).json();
const readCopay = async () => (await read()).linkedPlanServices[1].planserviceCostShares.copay;

const browser = await startBrowser();
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);
beforeAll(async () => {
  await page.goto(`${api}/explore`);
  await signIn(page, org);
  await page.getByRole('heading', { level: 1, name: 'Plans', exact: true }).waitFor();
});
afterAll(async () => {
  await browser.close();
  await ask('DELETE', { 'if-match': '*' });
});

const json = page.getByRole('textbox', { name: 'JSON' });
const tree = page.getByRole('region', { name: 'Parents and children' });
const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click();
const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();
const see = (words: string | RegExp) => page.getByText(words).first().waitFor();
const replace = async (from: string, to: string) => json.fill((await json.inputValue()).replace(from, to));
const insuranceWords = /shopper|credit|quote/i;

test("a pasted plan shows the API's errors at their places, and then opens as its tree", async () => {
  await follow('Plans');
  await follow('Add your first plan');
  await json.fill(text.replace('"copay": 175', '"copay": "high"'));
  await press('Add this plan');
  await press(`Line ${text.split('\n').findIndex((line) => line.includes('"copay": 175')) + 1}`);
  await expectGoodView(page);
  expect((await page.getByRole('main').innerText()).match(/\/copay /g)).toHaveLength(1);
  await page.keyboard.type('175');
  await page.getByRole('button', { name: /^Line/ }).waitFor({ state: 'detached' });
  await press('Add this plan');
  await tree.getByText('copay 175').waitFor();
  expect(await tree.locator('.object').count()).toBe(8);
  expect(await read()).toEqual(JSON.parse(text));
});

test("a child's copay changes in the JSON, which outlasts a link, a reload, and a lost answer", async () => {
  await press('JSON');
  await replace('"copay": 175', '"copay": 180');
  page.once('dialog', (dialog) => dialog.dismiss());
  await follow('Activity');
  page.once('dialog', (dialog) => dialog.accept());
  await page.reload();
  await see('Edited JSON');
  expect(await page.getByRole('main').innerText()).not.toMatch(insuranceWords);
  await page.route('**/v1/transactions', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await press('Save');
  await press('Retry');
  await see(/^Saved/);
  expect(await readCopay()).toBe(180);
  const [download] = await Promise.all([page.waitForEvent('download'), press('Download (.json)')]);
  expect(await Bun.file(await download.path()).json()).toEqual(await read());
});

test('a save keeps the changes of others, and asks about the same value', async () => {
  await replace('"deductible": 2000', '"deductible": 2100');
  const theirs = { ...(await read()), planName: 'Theirs' };
  theirs.planCostShares.deductible = 2200;
  await ask('PUT', { 'if-match': '*' }, theirs);
  await see('has $2,200, and yours is $2,100');
  await expectGoodView(page);
  await press('Keep mine');
  await press('Save');
  await see(/^Saved/);
  expect(await read()).toMatchObject({ planName: 'Theirs', planCostShares: { deductible: 2100 } });
});

test('the pipeline counts its consumers, and traces the plan', async () => {
  // In a tab of its own, because an operator's queries would find the plans of every organization.
  await using tab = await browser.context.newPage();
  const operator = await token({ org, scope: 'plans:read plans:admin' });
  await tab.addInitScript((bearer) => sessionStorage.setItem('token', bearer), operator);
  await tab.goto(`${api}/explore#view=pipeline`);
  await tab.getByText('2 running').waitFor();
  await tab.getByRole('button', { name: 'Trace a plan…' }).click();
  await tab.getByLabel('Plan ID').fill(`${org}:${sample.objectId}`);
  await tab.keyboard.press('Enter');
  await tab.getByText(/^Its latest write was searchable/).waitFor();
});

test('the eight queries run as they are pasted from Kibana, and stay as a draft', async () => {
  await follow('Query');
  const editor = page.getByRole('textbox', { name: 'Query' });
  let pasted = '';
  for (const { body, hits } of seedQueries) {
    pasted += `# ${hits} expected\nGET plans/_search\n${toOwnText(body)}\n`;
    await editor.fill(pasted);
    await press('Run');
    await untilCurrent(page);
    await see(new RegExp(`^${hits} hits? in 1 plan`));
  }
  await editor.fill(`${pasted}GET`);
  await follow('Activity');
  await page.reload();
  await follow('Query');
  expect(await editor.inputValue()).toBe(`${pasted}GET`);
});

test('an edit of a copay can be undone, and the plan deleted', async () => {
  await follow('Open this plan');
  await press(/^Undo.*well baby/);
  await see(/^Undone/);
  expect(await readCopay()).toBe(175);
  const question = page.waitForEvent('dialog').then((dialog) => dialog.accept().then(() => dialog.message()));
  await press('Delete');
  expect(await question).not.toMatch(insuranceWords);
  await see(/^Deleted/);
  expect((await read()).status).toBe(404);
  expect(browser.problems.filter((problem) => !/status of 4\d\d|ERR_FAILED/.test(problem))).toEqual([]);
});
