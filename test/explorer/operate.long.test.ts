import { afterAll, setDefaultTimeout, test } from 'bun:test';
import { closeStore } from '../../src/store/connection.ts';
import { storeDeadLetter } from '../../src/store/dead-letters.ts';
import { expectGoodView } from '../support/good-view.ts';
import { api } from '../support/planbase.ts';
import { openInstanceStore } from '../support/store.ts';
import { openExamples, signIn, signOut } from './page.ts';

setDefaultTimeout(60_000);

const { org, page, close } = await openExamples();
const store = await openInstanceStore();
afterAll(async () => {
  await close();
  closeStore(store);
});

test('redrives a dead letter, and shows the way of a write', async () => {
  const plan = `${org}:LHT-100:2026`;
  const letter = { id: crypto.randomUUID().replaceAll('-', ''), queue: 'search', reason: 'for this test' };
  await storeDeadLetter(
    store,
    { ...letter, attempts: 4, firstMs: 0, lastMs: 1_000, storedMs: 2_000, plan },
    { headers: {}, encoding: 'utf-8', content: JSON.stringify({ plan, revision: '0', trace: '' }) },
    { deadLetters: 1_000, deadLetterBytes: 1_000_000 },
  );
  await page.goto(`${api}/explore?view=follow`);
  await signIn(page, org);
  await page.getByRole('alert').getByText('plans:admin').first().waitFor();
  await signOut(page);
  await signIn(page, org, true);
  await page.getByRole('link', { name: 'Operations' }).click();
  const item = page.getByRole('listitem').filter({ hasText: 'for this test' });
  await expectGoodView(page);
  await item.getByRole('button', { name: 'Redrive' }).click();
  await item.waitFor({ state: 'detached' });
  await page.getByLabel('Plan ID').fill(plan);
  await page.getByRole('button', { name: 'Show' }).click();
  await page.getByText(/searchable: \d+ ms/).waitFor();
});
