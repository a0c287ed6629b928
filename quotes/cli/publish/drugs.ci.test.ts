import { expect, setDefaultTimeout, test } from 'bun:test';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';
import { writeMarket } from '../../plan-files/cms/market.fixture.ts';
import { createPublishedApi } from '../../published/fetch.ts';
import { readFrom } from '../../published/read-source.ts';
import { rxTerms, toDrugsJson } from '../drugs/drugs-json.fixture.ts';

setDefaultTimeout(60_000);

const folder = makeFolder();
const site = join(folder, 'site');
const [first, second, elsewhere] = ['11111TX0010001', '22222TX0010002', '33333TX0010003'];
const benefits = { 'Generic Drugs': '$15' };
const market = writeMarket([
  { number: 1, benefits },
  { number: 2, benefits, insurer: 22222, rate: 500 },
  { number: 3, benefits, insurer: 33333, places: ['48113'] },
]);

const run = (...args) => readEnd(Bun.spawn([process.execPath, 'cli/main.ts', ...args], { stderr: 'pipe' }));

/** Publishes the files. Their drug lists are implausibly short, so they must be confirmed. */
function publish(files) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return run('publish', site, ...Object.keys(files).map((name) => join(folder, name)), '--confirm-values');
}

/** Returns the coverage in each plan, and the text of all files that were read for it. */
async function quote(drugs) {
  let read = '';
  const api = createPublishedApi(async (path) => {
    const bytes = await readFrom(site)(path);
    read += Buffer.from(bytes);
    return bytes;
  });
  const body = JSON.stringify({ county: '48201', people: [{ age: 40, drugs }] });
  const { items } = await (
    await api.fetch(new Request('published:/v1/quotes', { method: 'POST', body }))
  ).json();
  return { coverage: items.map((item) => item.drugs?.[0].coverage), read };
}
const brand = [{ rxcui: '7318' }];

test("a shopper with drugs reads only the lists of the county's insurers, and one without reads none", async () => {
  const lists = toDrugsJson([7310], [first, elsewhere]);
  expect(await publish({ ...market, 'drugs.json': lists, 'names.txt': rxTerms })).toMatchObject({ code: 0 });
  const { coverage, read } = await quote(brand);
  expect(coverage).toEqual(['generic-listed', 'unknown']);
  expect(read.match(/"planIds":.{18}/g)).toEqual([`"planIds":["${first}"]`]);
  expect(read).toContain('National Library of Medicine');
  expect((await quote([])).read).not.toMatch(/planIds|LIPREX/);
});

test('lists can be added later, and survive new plans and a damaged file', async () => {
  const { code, errors } = await publish({
    'a.json': toDrugsJson([7318], [first]).slice(0, -1),
    'b.json': toDrugsJson([7318], [second]),
  });
  expect([code, errors]).toEqual([1, expect.stringContaining('11111 keeps its earlier lists')]);
  await publish(market);
  expect((await quote(brand)).coverage).toEqual(['generic-listed', 'listed']);
  await publish({ 'b.json': toDrugsJson([7305], [second]) });
  expect((await quote(brand)).coverage).toEqual(['generic-listed', 'not-listed']);
});

const ask = (...drugs) =>
  run(
    'quote',
    '--from',
    `file://${site}`,
    '--county',
    '48201',
    '--age',
    '40,38',
    ...drugs.flatMap((each) => ['--drug', each]),
  );

test('quote --drug takes names and codes', async () => {
  const { code, output } = await ask('liprex+fills=4', '7305+price=$20+person=2');
  expect(code).toBe(0);
  expect(output.replaceAll(/\s+/g, ' ')).toContain(
    'LIPREX (Oral Pill) 20 mg Tab: only its generic is covered, GENERIC, quantity limit, adds $60 a year. ' +
      'Velostatin (Oral Pill) 5 mg Tab: not covered, adds $240 a year. Yearly cost with premiums: $',
  );
});

test.each([
  [
    'velostatin',
    'Which drug do you mean by "velostatin"?\n  --drug 7305     Velostatin (Oral Pill) 5 mg Tab\n',
  ],
  ['lyprex', 'Which drug do you mean by "lyprex"?\n  --drug 7318 '],
  ['aspirin', 'No drug matches "aspirin".'],
  ['liprex+person=3', '+person must be from 1 to 2'],
])('quote --drug %s does not guess', async (drug, text) => {
  const { code, errors } = await ask(drug);
  expect([code > 0, errors]).toEqual([true, expect.stringContaining(text)]);
});

test.each(['', '<html>Not found</html>', '[{"rxn'])(
  'a file with %j beside a drug list may be its other half, so no list changes',
  async (text) => {
    const before = (await quote(brand)).coverage;
    const { code, errors } = await publish({ 'a.json': toDrugsJson([1], [first]), 'b.json': text });
    expect([code, errors]).toEqual([1, expect.stringContaining('b.json')]);
    expect((await quote(brand)).coverage).toEqual(before);
  },
);

test('new lists replace a damaged one', async () => {
  const files = { 'b.json': toDrugsJson([7318, 7319], [second]) };
  await publish(files);
  for (const path of readdirSync(join(site, 'data')).map((name) => join(site, 'data', name)))
    if (readFileSync(path, 'utf8').includes('"rxcuiSteps":[7318,1]')) writeFileSync(path, '{');
  expect((await publish(files)).code).toBe(0);
  expect((await quote(brand)).coverage).toEqual(['generic-listed', 'listed']);
});
