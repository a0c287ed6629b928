/** Each file picker asks about a file that is not in UTF-8. Each test continues on the page of the previous one. */
import { afterAll, beforeAll, expect, test } from 'bun:test';
import { expectGoodView } from '../support/good-view.ts';
import { api } from '../support/planbase.ts';
import { openExamples, openFromQuotes, signIn } from './page.ts';

const { org, page, headers, close } = await openExamples();
afterAll(close);
beforeAll(async () => {
  await page.goto(`${api}/explore`);
  await signIn(page, org);
});

const heading = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor();
const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
/** Takes each character of the text for one byte. */
const toFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(text, 'latin1'),
});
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

test('a census is asked about, and keeps its encoding when a column is corrected', async () => {
  await openFromQuotes(page, 'Employers');
  await page.getByLabel('Choose a census').setInputFiles(toFile('hr.csv', 'Name,Age,Team\nJos\x8e,40,Red\n'));
  await page.getByLabel('Employer’s ZIP code').fill('77002');
  await press('Get quote');
  await page.getByRole('alert').filter({ hasText: 'First choose the correct text' }).waitFor();
  await press('José Mac Roman');
  await heading('How hr.csv was read');
  await page.getByLabel('Read Name as').selectOption({ label: 'Not used' });
  await press('Remove all corrections');
  await page.getByRole('row').filter({ hasText: 'José' }).waitFor();
  await expectGoodView(page);
});

test('a client list is asked about before anyone is added', async () => {
  await openFromQuotes(page, 'Clients');
  const book =
    'Client,ZIP,Income,Dates of birth,Current plan\nTom\xe1s,77036,30000,1/20/1962,98101TX0010003\n';
  await page.getByLabel('Choose a client list').setInputFiles(toFile('book.csv', book));
  await press('Tomás Windows-1252');
  await page.getByText('1 client read from book.csv.').waitFor();
  await page.getByRole('link', { name: 'Tomás' }).first().waitFor();
});
