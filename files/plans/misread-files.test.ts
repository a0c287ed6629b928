import { expect, test } from 'bun:test';
import { strToU8, zipSync } from 'fflate';
import { toCsv } from '../sheets/csv.ts';
import { realNotes } from '../sheets/damage.fixture.ts';
import { convertFiles } from './convert.fixture.ts';
import { openJson } from './json/open-json.ts';
import { openFiles } from './layouts.ts';

const header = 'plan,planYear,planType,validFrom,deductible,issuer,benefit,covered,copay,notes';
const toTable = (note = '', issuer = 'Alder') =>
  `${header}\nP,2027,PPO,2027-01-01,0,${issuer},Visit,yes,$30,${toCsv([note])}`;
const pack = (files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])), {
    level: 0,
  });

test.each(realNotes)('the real note %j is read without a warning', async (note) => {
  expect(await convertFiles({ 'a.csv': toTable(note) })).toMatchObject({
    said: [],
    plans: [{ benefits: [{ notes: note }] }],
  });
});

test.each(['NULL', '\\N', 'N/A', 'None'])('%s is not stored as the name of an insurer', async (mark) => {
  expect(await convertFiles({ 'a.csv': toTable('', mark) })).toEqual({
    plans: (await convertFiles({ 'a.csv': toTable('', '') })).plans,
    said: [expect.stringContaining(`row 2: "${mark}" stands for a missing value`)],
  });
});

test('a row that is wholly in quotes is reported among regular ones', async () => {
  const { said } = await convertFiles({ 'a.csv': `${toTable()}"P,2027,,,,,X-ray,yes,$5,"\n` });
  expect(said).toContainEqual(expect.stringContaining('row 3 is wholly in quotation marks'));
});

const plans = ['a', 'b'].map((objectId) => ({ benefits: [{ objectId: 'c' }], objectId, planCostShares: {} }));
const ndjson = plans.map((plan) => `${JSON.stringify(plan)}\n`).join('');

async function readJson(content) {
  const file = new File([content], 'plans');
  const opened =
    (await openFiles([file])) ??
    openJson(
      file,
      async () => undefined,
      async () => ({ org: 'a' }),
    );
  return (await Array.fromAsync(opened.read({ org: 'example.com' }))).map((item) => item.plan?.whole ?? item);
}

test('JSON is read from an archive', async () => {
  expect(await readJson(pack({ 'a/plans.ndjson': ndjson, '__MACOSX/._plans.ndjson': '' }))).toMatchObject(
    plans,
  );
});

test.each([
  ['a comment', `# Plans of 2027, from filings\n${ndjson}`, 'before line 2'],
  ['a title above an indented list', `Plans\n\n${JSON.stringify(plans, null, 2)}`, 'before line 3'],
  ['a wrapper', JSON.stringify({ total: 2, data: plans }, null, 2), "jq -c '.data[]'"],
  [
    'two wrappers',
    JSON.stringify({ result: { items: [{ plan: plans[0] }] } }),
    "jq -c '.result.items[].plan'",
  ],
  [
    'a wrapper whose name a shell would misread',
    JSON.stringify({ "Al's": plans }),
    /"Al's".*list of plans\.$/,
  ],
  ['its plans under their IDs', JSON.stringify({ 'P-100': plans[0] }), 'an array of plans is expected'],
  ['a second file in its archive', pack({ 'a.json': ndjson, 'b.json': ndjson }), 'such as a.json and b.json'],
  ['a damaged archive', pack({ 'a.json': ndjson }).with(60, 0x78), 'damaged or incomplete'],
])('JSON with %s is refused with that cause', async (_, content, message) => {
  await expect(readJson(content)).rejects.toThrow(message);
});

test.each([
  ['a plan table', { 'a.csv': toTable() }],
  ['a table with one row per plan', { 'a.csv': 'plan,planYear,planType,deductible\nP,2027,PPO,0\n' }],
  ['a skipped table and a plan table', { 'phones.csv': 'Name,Phone\nAl,555\n', 'a.csv': toTable() }],
])('JSON in an archive with %s is missing from the import, which therefore fails', async (_, tables) => {
  const items = await readJson(pack({ ...tables, 'b.json': ndjson }));
  expect(items.filter(({ kind }) => kind === 'plan')).toHaveLength(1);
  expect(items).toContainEqual({ kind: 'gap', text: expect.stringContaining('b.json was skipped') });
});
