/** Files asks about a file that is not in UTF-8. Each test continues on the page of the previous one. */
import { afterAll, beforeAll, expect, test } from 'bun:test';
import { expectGoodView } from '../support/good-view.ts';
import { api } from '../support/planbase.ts';
import { openExamples, signIn, toFile } from './page.ts';

const { org, page, headers, close } = await openExamples();
afterAll(close);
beforeAll(async () => {
  await page.goto(`${api}/explore`);
  await signIn(page, org);
});

const heading = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const toSheet = (id: string, name: string) => `ID,Name,Year,Type,Deductible\r${id},${name},2027,PPO,500\r`;

test('Files asks about each file, takes another answer, and stores the names that the user has chosen', async () => {
  await page.getByRole('link', { name: 'Files' }).click();
  const files = [
    toFile('mac.csv', toSheet('MAC', 'Ni\x96os Primero')),
    toFile('pc.csv', toSheet('PC', 'Pi\xf1on')),
  ];
  await page.getByLabel('Choose files').setInputFiles(files);
  await page.getByText('mac.csv is not in UTF-8. Which of these is the correct text in line 2?').waitFor();
  await expectGoodView(page);
  await press('Ni–os Windows-1252');
  await press('Piñon Windows-1252');
  await page.getByText('Ni–os Primero').waitFor();
  await press('Niños Mac Roman');
  await page.getByText('Niños Primero').waitFor();
  await press('Use these columns');
  await page.getByRole('button', { name: 'Apply to 2 plans' }).click();
  await heading('2 plans saved');
  const stored = await (await fetch(`${api}/v1/exports`, { headers })).text();
  expect(stored).toContain('"Niños Primero"');
  expect(stored).toContain('"Piñon"');
});

test('the next file with the same columns is asked about again', async () => {
  await page.getByLabel('Choose files').setInputFiles(toFile('mac.csv', toSheet('MAC', 'Ni\xf1os Primero')));
  await press('Niños Windows-1252');
  await heading('Nothing would change');
});
