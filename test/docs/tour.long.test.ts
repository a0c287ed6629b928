/** The steps in the introduction of Swagger UI, with nothing typed or selected. */
import { afterAll, expect, test } from 'bun:test';
import { api, authorize, call, untilSearchable } from '../support/planbase.ts';
import { startBrowser } from './browser.ts';
import { openOperation } from './operation.ts';

const browser = await startBrowser();
afterAll(async () => {
  await browser.close();
  await call('DELETE', '/v1/plans/maple-silver', { headers: { 'if-match': '*' } });
});
const page = await browser.context.newPage();
page.setDefaultTimeout(60_000);
await page.setExtraHTTPHeaders(await authorize());
await page.goto(`${api}/docs`);

test('an executed createPlan has its body and its result close together, and Clear shows all responses', async () => {
  const { block, execute, close } = await openOperation(page, 'createPlan');
  expect(await execute()).toMatchObject({ status: 201 });
  const [whole, body, result] = await Promise.all(
    [block, block.locator('textarea'), block.locator('.live-responses-table')].map((part) =>
      part.evaluate((element) => element.getBoundingClientRect().toJSON()),
    ),
  );
  expect(body.top - whole.top).toBeLessThan(700);
  expect(result.top - body.top).toBeLessThan(800);
  expect(whole.height).toBeLessThan(2_400);
  await block.getByRole('button', { name: 'Clear' }).click();
  await block.locator('.response[data-code="409"]').waitFor();
  await close();
});

test('the preselected search finds the plan that patchPlan has changed', async () => {
  await (await openOperation(page, 'patchPlan')).execute();
  await untilSearchable('maple-silver');
  const { text } = await (await openOperation(page, 'searchPlans')).execute();
  expect(JSON.parse(text).hits).toContainEqual(expect.objectContaining({ objectId: 'maple-silver' }));
});

test('the preselected search for whole plans finds the changed plan', async () => {
  const { text } = await (await openOperation(page, 'searchPlanIndex')).execute();
  expect(JSON.parse(text).hits.hits).toContainEqual(expect.objectContaining({ _id: 'maple-silver' }));
});

test("a clause's fields of one kind share a line, so that searchPlans has few schemas to resolve", async () => {
  const lines = await page.evaluate<string[]>(
    'Object.keys(ui.specSelectors.specJson().toJS().components.schemas.RangeClause.properties)',
  );
  expect(lines.length).toBeLessThan(10);
  expect(lines.flatMap((line) => line.split(', '))).toContain('planCostShares.deductible');
});
