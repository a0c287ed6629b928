import { expect, spyOn, test } from 'bun:test';
import { utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { openLists } from '../../src/plan/drugs/lists.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { sortFiles } from './drug-files.ts';
import { rxTerms, toDrugsJson } from './drugs-json.fixture.ts';
import { importDrugs } from './import-drugs.ts';
import { Insurers } from './insurers.ts';

const [first, second, other] = ['11111TX0010001', '11111TX0010002', '22222TX0010001'];
const toPlan = (id, planYear = 2027) => ({ objectId: `o:${id}-01:${planYear}`, planYear, issuer: 'Acme' });
const folder = makeFolder();

function write(files) {
  return Object.entries(files).map(([name, content], at) => {
    const path = join(folder, name);
    writeFileSync(path, content);
    utimesSync(path, 0, new Date(Date.UTC(2026, 10, 9 - at)));
    return path;
  });
}

/** Insurer 11111 has lists already. */
async function run(files, { plans = [first, second, other].map((id) => toPlan(id)), ...options } = {}) {
  const written = {};
  const target = {
    listInsurers: async () => new Insurers(plans).list(),
    readLists: async ({ issuerId }) => (issuerId === '11111' ? { date: '2026-10-01' } : undefined),
    readNames: async () => ({ items: [] }),
    writeLists: async ({ issuerId, planYear }, lists) =>
      Object.assign(written, { [`${issuerId} ${planYear}`]: lists }),
    writeNames: async (names) => Object.assign(written, { names }),
  };
  const { drugs, others } = await sortFiles(write(files));
  expect(others).toEqual([]);
  using stderr = spyOn(process.stderr, 'write').mockReturnValue(true);
  const code = await importDrugs(drugs, target, { signal: new AbortController().signal, ...options });
  return { code, written, output: stderr.mock.calls.join('') };
}

const whole = toDrugsJson([5, 7], [first, second]);

test("joins an insurer's files, skips other plans and years, and says who has a list", async () => {
  const { code, written, output } = await run({
    'a.json': toDrugsJson([5], [first, second, '33333TX0010001']),
    'b.json': toDrugsJson([7], [first, second]),
    'c.json': toDrugsJson([9], [first], { years: [2026] }),
  });
  expect(written).toEqual({
    '11111 2027': {
      date: '2026-11-08',
      rxcuiSteps: [5, 2],
      terms: [
        {
          tiers: ['GENERIC'],
          needsPriorAuthorization: false,
          needsStepTherapy: false,
          hasQuantityLimit: true,
        },
      ],
      lists: [{ planIds: [first, second], terms: [1, 1] }],
    },
  });
  expect([code, output]).toEqual([
    0,
    `Drug lists for TX 2027: 1 of 2 insurers.
  11111 Acme got 1 list with 2 drugs for 2 of 2 plans, dated 2026-11-08.
  22222 Acme has no list.
Skipped 1 row for plans that are not stored or not chosen.
Skipped 1 row for other years.
`,
  ]);
});

test('a dry run writes nothing', async () => {
  const { written, output } = await run({ 'a.json': whole, 'b.txt': rxTerms }, { dryRun: true });
  expect(written).toEqual({});
  expect(output).toContain('11111 Acme would get 1 list');
});

test.each([
  [
    'indented, with a byte order mark and CRLF',
    `\uFEFF${JSON.stringify(JSON.parse(whole), null, 2).replaceAll('\n', '\r\n')}\r\n`,
  ],
  ['UTF-16', Buffer.from(`\uFEFF${whole}`, 'utf16le')],
  ['Latin-1', Buffer.from(whole.replace('drug 5', 'drüg ]'), 'latin1')],
  ['gzipped', Bun.gzipSync(whole)],
  ['zipped', zipSync({ 'drugs.json': Buffer.from(whole) })],
  [
    'with numbers as texts and texts as numbers',
    whole.replace('"5"', '5').replaceAll('[2027]', '["2027"]').replaceAll('false', '"N"'),
  ],
  [
    'with variants and without years',
    toDrugsJson([5, 7], [`${first}-01`, ` ${second} `], { years: undefined }),
  ],
])('a file gives the same lists %s', async (_, content) => {
  expect(await run({ file: content })).toEqual(await run({ file: whole }));
});

test('a missing restriction or tier is unknown', async () => {
  const text = toDrugsJson([5], [first], { step_therapy: undefined, quantity_limit: null, drug_tier: '' });
  const { written } = await run({ 'a.json': text });
  expect(written['11111 2027'].terms).toEqual([{ tiers: [], needsPriorAuthorization: false }]);
});

test.each([
  [whole.slice(0, -1), 'it is cut off before the end of its list'],
  [whole.slice(0, -2), 'drug 2 is cut off or is not valid JSON'],
  [whole.replace('"7"', '7 7'), 'drug 2 is cut off or is not valid JSON'],
  [`${whole}\n<p>Error</p>`, 'drug 3 is cut off or is not valid JSON'],
  [whole.replace('"7"', 'null'), 'drug 2 has no readable rxnorm_id'],
  [whole.replace('[2027]', '["soon"]'), 'drug 1 has no readable years'],
  [whole.replace('"plans"', '"plan"'), 'drug 1 has no readable plans'],
])('a damaged file costs only its insurer all new lists: %#', async (text, cause) => {
  const files = { 'a.json': toDrugsJson([9], [first]), 'b.json': text, 'c.json': toDrugsJson([5], [other]) };
  const { code, written, output } = await run(files);
  expect([code, Object.keys(written)]).toEqual([1, ['22222 2027']]);
  expect(output).toStartWith(`b.json: ${cause}.`);
  expect(output).toContain('11111 Acme keeps its lists of 2026-10-01, because of the problem above.');
});

test("a file that breaks before it names an insurer may be anyone's", async () => {
  const { written } = await run({ 'a.json': whole, 'b.json': whole.slice(0, 30) });
  expect(written).toEqual({});
});

test('confirmed lists with an unreadable drug are partial', async () => {
  const { code, written } = await run({ 'a.json': whole.replace('"7"', '""') }, { confirmValues: true });
  expect([code, openLists(written['11111 2027']).get(first).isPartial]).toEqual([0, true]);
});

test('rows without years need --year if their plan is stored for two', async () => {
  const files = { 'a.json': toDrugsJson([5], [first], { years: undefined }) };
  const plans = [toPlan(first, 2026), toPlan(first, 2027)];
  const asked = await run(files, { plans });
  expect(asked.written).toEqual({});
  expect(asked.output).toContain('stored for 2026 and 2027. Choose one with --year.');
  expect(Object.keys((await run(files, { plans, year: 2026 })).written)).toEqual(['11111 2026']);
});

test('lists that fit no stored plan are a failure', async () => {
  const { code, output } = await run({ 'a.json': whole }, { plans: [] });
  expect([code, output]).toEqual([1, expect.stringContaining('No drug list is for a stored medical plan.')]);
});

test('reads the release in the archive of RxTerms, and none of its other files', async () => {
  const [release, retired] = [Buffer.from(rxTerms.replaceAll('\n', '\r\n')), Buffer.from(rxTerms)];
  const ingredients = Buffer.from('RXCUI|INGREDIENT|ING_RXCUI\n');
  const archive = zipSync({
    'RxTermsArchive.txt': retired,
    'RxTerms.txt': release,
    'RxTermsIngredients.txt': ingredients,
  });
  expect((await run({ 'release.zip': archive })).written.names.items).toEqual([
    {
      name: 'LIPREX (Oral Pill)',
      genericName: 'velostatin',
      products: [{ rxcui: '7318', strength: '20 mg Tab', genericRxcui: '7310' }],
    },
    { name: 'Oldamine (Oral Pill)', products: [{ rxcui: '7400', strength: '1 mg Tab', isRetired: true }] },
    {
      name: 'Velostatin (Oral Pill)',
      synonym: 'VST',
      products: [
        { rxcui: '7305', strength: '5 mg Tab' },
        { rxcui: '7310', strength: '20 mg Tab' },
      ],
    },
  ]);
});

test('RxTerms gives the same names after a spreadsheet has saved it', async () => {
  const saved = `${rxTerms.replaceAll(/[^|\n]+/g, '"$&"').replaceAll('|', ';')};;;;;;;;;\n`;
  expect(await run({ names: saved })).toEqual(await run({ names: rxTerms }));
});

test.each([
  [rxTerms.slice(0, -20), 'line 5 has 6 of 10 columns'],
  [rxTerms.replace('|7310|', '|n/a|'), 'line 4 has an unreadable GENERIC_RXCUI'],
])('damaged RxTerms changes no names: %#', async (text, cause) => {
  const { code, written, output } = await run({ 'names.txt': text });
  expect([code, written, output]).toEqual([1, {}, expect.stringContaining(`names.txt: ${cause}`)]);
});

test('plans, tables and web pages are left to the import of plans', async () => {
  const paths = write({
    'a.json': '[{"objectId":"a"}]',
    'b.csv': 'plan,year\n',
    'c.json': '<html>',
    'd.pdf': '%PDF-1',
  });
  expect(await sortFiles(paths)).toEqual({ drugs: undefined, others: paths });
});
