import { expect, test } from 'bun:test';
import { strToU8, zipSync } from 'fflate';
import { convertFiles } from './convert.fixture.ts';

const header = 'plan,planYear,planType,validFrom,deductible,benefit,covered,copay';
const table = `${header}\nP,2026,PPO,2026-01-01,500,Visit,yes,$30\n`;

test.each([
  [
    'is a SERFF template',
    '2026 Plans & Benefits Template v15.0,,Press TAB\nHIOS Issuer ID*,12345\nIssuer State*,ME',
  ],
  ['is a SERFF template', '"HIOS Plan ID\n(Standard Component + Variant)",Plan Variant Marketing Name*\n'],
  [
    'is a SERFF template',
    '<?xml version="1.0"?><template><planId><cellValue>1</cellValue></planId></template>',
  ],
  ['is XML or a web page', '<!DOCTYPE html><p>Sorry, not found</p>'],
])('one sentence names a file that %s, and no other file', async (kind, text) => {
  const sentence = new RegExp(`^other\\.txt ${kind}[^.]*, which Planbase does not read: [^.]+\\.$`);
  await expect(convertFiles({ 'plans.csv': table, 'other.txt': text })).rejects.toThrow(sentence);
});

test.each([
  'Plan,Deductible,PCP,Specialist,Emergency Room\nP,500,$20,$40,$300',
  'objectId,deductible\nP,500',
])('a file with one row for each plan is not read together with a plan table', async (text) => {
  await expect(convertFiles({ 'plans.csv': table, 'other.txt': text })).rejects.toThrow(
    /^other\.txt has one .*: import it by itself/,
  );
});

test('an archive gives the plans of its tables, and says which it skips', async () => {
  const archive = zipSync({ 'a.csv': strToU8(table), 'phones.csv': strToU8('name,phone\n') });
  const { plans, said } = await convertFiles({ 'plans.zip': archive });
  expect(plans).toEqual((await convertFiles({ 'plans.csv': table })).plans);
  expect(said).toEqual([expect.stringContaining('plans.zip/phones.csv was skipped. It has no header')]);
});

test('group headings above the header are not taken for it', async () => {
  const grouped = await convertFiles({ 'plans.csv': `Plan,,,,,Benefit,,In-network\n${table}` });
  expect(grouped.plans).toHaveLength(1);
  expect(grouped).toEqual(await convertFiles({ 'plans.csv': table }));
});
