/** A view whose source is behind says so, and catches up by itself. */
import { expect, test } from 'bun:test';
import { expectGoodView } from '../support/good-view.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { openDesk, press, untilHeading } from './editor-desk.ts';

const planbase = await startPlanbase();
const { org, browser, page, open, sendAs, importCompanySheet } = await openDesk(
  planbase.roles.api.url,
  'plans:read plans:write plans:admin',
);

async function openTab(address: string) {
  const tab = await browser.context.newPage();
  await tab.goto(`${planbase.roles.api.url}/explore#${address}`);
  return tab;
}

test('without a history consumer, Pipeline, Activity, and Undo say so', async () => {
  await open('view=pipeline');
  await page.getByText('1 running').waitFor();
  expect(await page.getByText('No history consumer').count()).toBe(0);
  await planbase.roles['history-consumer'].stop();
  await untilHeading(page, /^No history consumer is running/);

  await importCompanySheet();
  await press(page, 'Undo');
  await page.getByText(/^The history is behind/).waitFor();
  await using activity = await openTab('view=activity');
  await activity.getByText(/^The history is behind/).waitFor();
  await planbase.replace('history-consumer');
  await activity.getByText('plans.csv', { exact: true }).waitFor();
  expect(await activity.getByText(/^The history is behind/).count()).toBe(0);
  await untilHeading(page, '3 plans undone');
}, 180_000);

test('without a search consumer, Plans says that it may lack the latest changes', async () => {
  await planbase.untilAtRest();
  await planbase.roles['search-consumer'].stop();
  const plan = { objectId: `${org}:new`, planName: 'Newest', planType: 'PPO', benefits: [] };
  await sendAs('alice', 'POST', '/v1/plans', { ...plan, planCostShares: { deductible: 0 } });
  await open('list=all');
  await page.getByText(/^Search is behind/).waitFor();
  await expectGoodView(page);
  await planbase.replace('search-consumer');
  await page.getByRole('link', { name: 'Newest' }).waitFor();
  expect(await page.getByText(/^Search is behind/).count()).toBe(0);
}, 180_000);
