import { expect, test } from 'bun:test';
import sample from '../../examples/plan.json' with { type: 'json' };
import seedQueries from '../../examples/seed-queries.json' with { type: 'json' };
import { expectGoodView } from '../support/good-view.ts';
import { api, authorize } from '../support/planbase.ts';
import { until } from '../support/until.ts';
import { openDesk, press } from './editor-desk.ts';

const { org, browser, page, open } = await openDesk();
const headers = {
  ...(await authorize({ org })),
  'cache-control': 'no-cache',
  'content-type': 'application/json',
};
const button = (name: string) => page.getByRole('button', { name, exact: true });

/** Presses a button, and waits until the bar tells the result. */
async function act(name: string | RegExp, result: string | RegExp): Promise<void> {
  await press(page, name);
  await page.getByRole('region', { name: 'Save' }).getByText(result).waitFor();
}

test('the sample plan is created, changed, deleted and restored, and the eight queries follow', async () => {
  const prefix = `${crypto.randomUUID()}-`;
  const expectHits = (hits: number[]) =>
    until(`the eight queries find ${hits}`, 15_000, async () => {
      const found = seedQueries.map(async ({ body }) => {
        const text = JSON.stringify(body).replaceAll(/(?<=")(?=\w+-50\d")/g, prefix);
        return (
          await (await fetch(`${api}/v1/search`, { method: 'POST', headers, body: text })).json()
        ).hits.filter(({ objectId }) => objectId.startsWith(prefix)).length;
      });
      return `${await Promise.all(found)}` === `${hits}`;
    });
  page.on('dialog', (dialog) => dialog.accept());
  await open('list=all');
  await page.getByRole('link', { name: 'New plan' }).click();
  await page.getByLabel('Plan ID').fill(prefix + sample.objectId);
  await page.getByLabel('Plan type').fill(sample.planType);
  await page.getByLabel('Deductible').fill('2,000');
  await expectGoodView(page);
  await button('Create').click();
  await page.getByRole('textbox', { name: 'Copay', exact: true }).fill('23');
  for (const { objectId, linkedService, planserviceCostShares } of sample.linkedPlanServices) {
    await button('Add a service').click();
    const form = page.getByRole('dialog');
    await form.getByLabel('Service', { exact: true }).fill(linkedService.name);
    await form.getByLabel('Copay').fill(`${planserviceCostShares.copay}`);
    await form.getByLabel('Deductible', { exact: true }).fill(`${planserviceCostShares.deductible}`);
    await form.getByLabel('Service ID').fill(prefix + objectId);
    await button('Add').click();
  }
  await act(/^Save/, 'Saved.');
  await expectHits(seedQueries.map(({ hits }) => hits));
  await expectGoodView(page);

  await page.getByRole('textbox', { name: 'Copay', exact: true }).fill('0');
  await button('Remove well baby').click();
  await act(/^Save/, 'Saved.');
  const changed = [1, 2, 0, 1, 1, 2, 1, 1];
  await expectHits(changed);

  await act('Delete', /^Deleted/);
  await expectHits(Array(8).fill(0));
  await page.reload();
  await act(/^Undo/, /^Undone/);
  await expectHits(changed);
  await act('Delete', /^Deleted/);
  expect(browser.problems.filter((problem) => !/status of 404/.test(problem))).toEqual([]);
});
