import { afterEach, expect, spyOn, test } from 'bun:test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { makeFolder } from '../../../test/support/at-end.ts';
import { setDay } from '../../../test/support/day.ts';
import { openLists } from '../../rules/drugs/lists.ts';
import { commonGenerics } from '../../rules/drugs/plausibility.ts';
import { exampleDrugNames, makeExampleLists } from '../examples/drugs.ts';
import { sortFiles, toListFile } from './drug-files.ts';
import { rxTerms, rxTermsHeader, toDrugsJson } from './drugs-json.fixture.ts';
import { importDrugs } from './import-drugs.ts';
import { Insurers } from './insurers.ts';

const [first, second, other] = ['11111TX0010001', '11111TX0010002', '22222TX0010001'];
const toPlan = (id, planYear = 2027) => ({ objectId: `o:${id}-01:${planYear}`, planYear, issuer: 'Acme' });
const folder = makeFolder();
afterEach(() => setDay());

function write(files) {
  return Object.entries(files).map(([name, content]) => {
    const path = join(folder, name);
    writeFileSync(path, content);
    return path;
  });
}

/** Insurer 11111 has lists already, by default without any drug to lose. */
async function run(
  files,
  {
    plans = [first, second, other].map((id) => toPlan(id)),
    earlier = { date: '2026-10-01', lists: [] },
    names = { items: [] },
    dates = [],
    ...options
  } = {},
) {
  const written = {};
  const target = {
    listInsurers: async () => new Insurers(plans).list(),
    readLists: async ({ issuerId }) => (issuerId === '11111' ? earlier : undefined),
    readNames: async () => names,
    writeLists: async ({ issuerId, planYear }, lists) =>
      Object.assign(written, { [`${issuerId} ${planYear}`]: lists }),
    writeNames: async (given) => Object.assign(written, { names: given }),
  };
  const { drugs, others } = await sortFiles(write(files));
  expect(others).toEqual([]);
  using stderr = spyOn(process.stderr, 'write').mockReturnValue(true);
  const listBatches =
    drugs.listBatches &&
    ((insurers) =>
      drugs.listBatches(insurers).map((batch) => ({
        ...batch,
        files: batch.files.map((file, at) => ({ ...file, date: dates[at] ?? file.date })),
      })));
  const code = await importDrugs({ ...drugs, listBatches }, target, {
    signal: new AbortController().signal,
    ...options,
  });
  return { code, written, output: stderr.mock.calls.join('') };
}

const whole = toDrugsJson([5, 7], [first, second]);

test("a drug import joins an insurer's files, skips other plans and years, and says who has a list", async () => {
  const { code, written, output } = await run(
    {
      'a.json': toDrugsJson([5], [first, second, '33333TX0010001']),
      'b.json': toDrugsJson([7], [first, second]),
      'c.json': toDrugsJson([9], [first], { years: [2026] }),
    },
    { confirmValues: true, dates: ['2026-11-09', '2026-11-08', '2026-11-07'] },
  );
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
  expect(output).toContain('11111 Acme would get 1 partial list');
});

test.each([
  [
    'indented, with a byte order mark and CRLF',
    `\uFEFF${JSON.stringify(JSON.parse(whole), null, 2).replaceAll('\n', '\r\n')}\r\n`,
  ],
  ['UTF-16', Buffer.from(`\uFEFF${whole}`, 'utf16le')],
  ['Latin-1', Buffer.from(whole.replace('drug 5', 'drüg ]'), 'latin1')],
  ['gzipped', Bun.gzipSync(whole)],
  [
    'zipped',
    zipSync({
      'drugs.json': Buffer.from(whole),
      '__MACOSX/._drugs.json': Buffer.from([0, 5]),
      'README.txt': Buffer.from('Hello'),
    }),
  ],
  [
    'with numbers as texts and texts as numbers',
    whole.replace('"5"', '5').replaceAll('[2027]', '["2027"]').replaceAll('false', '"N"'),
  ],
  ['with variants', toDrugsJson([5, 7], [`${first}-01`, ` ${second} `])],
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
  [whole.replace('[2027]', '["soon"]'), 'drug 1 has no readable years'],
  [whole.replace('"plans"', '"plan"'), 'drug 1 has no readable plans'],
])(
  "a damaged file blocks all new drug lists of its insurer, but no other insurer's: case %#",
  async (text, cause) => {
    const files = {
      'a.json': toDrugsJson([9], [first]),
      'b.json': text,
      'c.json': toDrugsJson([5], [other]),
    };
    const { code, written, output } = await run(files);
    expect([code, Object.keys(written)]).toEqual([1, ['22222 2027']]);
    expect(output).toStartWith(`b.json: ${cause}.`);
    expect(output).toContain('11111 Acme keeps its lists of 2026-10-01, because of the problem above.');
  },
);

test('no drug list is stored if a file is cut off before it names its insurer', async () => {
  const { written } = await run({ 'a.json': whole, 'b.json': whole.slice(0, 30) });
  expect(written).toEqual({});
});

const isPartial = ({ written }) => openLists(written['11111 2027']).get(first).isPartial;

test('confirmed lists with an unreadable drug are partial', async () => {
  const result = await run({ 'a.json': whole.replace('[2027]', '["soon"]') }, { confirmValues: true });
  expect([result.code, isPartial(result)]).toEqual([0, true]);
});

const codes = [...commonGenerics, ...Array.from({ length: 2_500 }, (_, at) => at + 1)];
const plausible = toDrugsJson(codes, [first]);

test.each([false, true])(
  "a drug without a code marks only its own insurer's lists as partial (confirmed: %p)",
  async (confirmValues) => {
    const text = `${toDrugsJson(codes, [first, other]).slice(0, -1)},${toDrugsJson([0], [first]).slice(1).replace('"0"', 'null')}`;
    const { code, written, output } = await run({ 'a.json': text }, { confirmValues });
    expect([code, written['11111 2027'].isPartial, written['22222 2027'].isPartial]).toEqual([
      0,
      true,
      undefined,
    ]);
    expect(output).toContain('a.json: drug 2541 has no readable rxnorm_id. Such an entry is skipped');
  },
);

test('a list in which no entry has a code is a failure', async () => {
  const { code, output } = await run({
    'a.json': toDrugsJson([''], [first]),
    'b.json': toDrugsJson([5], [other]),
  });
  expect([code, output]).toEqual([1, expect.stringContaining('No drug of insurer 11111 has a code.')]);
});

test('one short list makes the lists of its insurer partial, unless it is confirmed', async () => {
  expect(isPartial(await run({ 'a.json': plausible }))).toBe(false);
  const files = { 'a.json': plausible, 'b.json': toDrugsJson([5], [second]) };
  const result = await run(files);
  expect([result.code, isPartial(result)]).toEqual([0, true]);
  expect(result.output).toStartWith(
    `Warning: the 2027 list of plan ${second} seems incomplete. It has 1 drug (expected: 2,500 or more), 0 of 40 common generics (expected: 36 or more).`,
  );
  expect(isPartial(await run(files, { confirmValues: true }))).toBe(false);
});

test('lists are checked against the RxTerms of the same command, or else the stored one', async () => {
  const antibodies = Array.from({ length: 75 }, (_, at) => `${9_000 + at}||||| Examplumab||${at} mg||`);
  const files = { 'a.json': plausible, 'b.txt': [rxTermsHeader, ...antibodies].join('\n') };
  expect((await run(files, { dryRun: true })).output).toContain(
    'It has 0 drugs that RxTerms names with -mab',
  );
  const { names } = (await run(files)).written;
  expect(isPartial(await run({ 'a.json': plausible }, { names }))).toBe(true);
  expect(isPartial(await run({ 'a.json': plausible, 'b.txt': rxTerms }, { names }))).toBe(false);
  const withExamples = await run({ 'a.json': plausible }, { names: exampleDrugNames });
  expect([isPartial(withExamples), withExamples.output]).toEqual([
    false,
    expect.stringContaining('Import RxTerms'),
  ]);
});

test('a list that has lost drugs replaces the earlier one only if that is confirmed, or was an example', async () => {
  const earlier = (await run({ 'a.json': whole })).written['11111 2027'];
  const files = { 'a.json': toDrugsJson([5, 9], [first, second]) };
  const { code, written, output } = await run(files, { earlier });
  expect([code, written]).toEqual([1, {}]);
  expect(output).toStartWith(
    `These files lack 1 of the 2 drugs in the 2027 list of plan ${first} and 1 other.`,
  );
  expect(output).toContain('11111 Acme keeps its earlier lists');
  const example = makeExampleLists(new Insurers([toPlan(first), toPlan(second)]).list()[0]);
  for (const options of [{ earlier, confirmValues: true }, { earlier: example }])
    expect((await run(files, options)).written['11111 2027'].rxcuiSteps).toEqual([5, 4]);
});

test('an implausible free tier is left out, even if the lists are confirmed', async () => {
  const text = toDrugsJson([5], [first], { drug_tier: 'PREVENTIVE', prior_authorization: true });
  const { written, output } = await run({ 'a.json': text }, { confirmValues: true });
  expect(written['11111 2027'].terms).toMatchObject([{ tiers: [] }]);
  expect(output).toContain('1 of 1 drug in the tier PREVENTIVE need prior authorization');
});

test('lists are undated if any file is, and importing them again on a later day changes nothing', async () => {
  const files = { 'a.json': whole, 'b.json': toDrugsJson([9], [first]) };
  const earlier = (await run(files, { dates: ['2026-11-01'] })).written['11111 2027'];
  expect(openLists(earlier).get(first).date).toBeUndefined();
  setDay('2026-12-03');
  expect((await run(files, { earlier })).written['11111 2027']).toEqual(earlier);
});

test.each([
  ['Mon, 02 Nov 2020 10:00:00 GMT', '2020-11-02'],
  ['Thu, 01 Jan 1970 00:00:01 GMT', undefined],
  ['Fri, 01 Jan 2999 00:00:00 GMT', undefined],
  [undefined, undefined],
])('a file with the Last-Modified %p has the date %p', (lastModified, date) => {
  expect(toListFile(import.meta.path, 'drugs.json', lastModified).date).toBe(date);
});

const index = '{"provider_urls":[],"formulary_urls":["https://insurer.example/drugs.json"]}';
const insurerPlans = `[{"plan_id_type":"HIOS-PLAN-ID","plan_id":"${first}","marketing_name":"Silver","formulary":[{"drug_tier":"GENERIC"}],"benefits":[]}]`;

test.each([
  ['{"message":"Forbidden"}', 'it is not a JSON list'],
  ['Sorry, try again later', 'it is not a JSON list'],
  ['[{"message":"Forbidden"}]', 'it is not a list of drugs'],
  ['[]', 'it has no drugs'],
  [' \n', 'it is empty'],
  [index, "it is an insurer's index.json"],
  [insurerPlans, "it is an insurer's plans.json"],
])('%j beside a list is a failed download, also in an archive', async (text, cause) => {
  const [a, b] = [Buffer.from(whole), Buffer.from(text)];
  for (const files of [
    { 'a.json': a, 'b.json': b },
    { 'a.json': a, 'b.zip': zipSync({ 'b.json': b }) },
    { 'all.zip': zipSync({ 'a.json': a, b }) },
  ])
    expect(await run(files)).toEqual({ code: 1, written: {}, output: expect.stringContaining(cause) });
});

test.each([
  [index, "a is an insurer's index.json, which only links"],
  [insurerPlans, "a is an insurer's plans.json, which has neither"],
  ['[{"npi":"1234567893","plans":[]}]', "a is an insurer's providers.json"],
])("an insurer's file that is not a drug list is refused with what it is: case %#", async (text, message) => {
  await expect(sortFiles(write({ a: text }))).rejects.toThrow(message);
});

test('plans and tables beside a list are still left to the import of plans', async () => {
  const archive = zipSync({
    'notes.txt': Buffer.from('Rates'),
    'rates.xlsx': zipSync({ a: Buffer.from('a') }),
  });
  const others = write({
    'a.json': `{"premiums":[${'{},'.repeat(2_000)}{}],"objectId":"a"}`,
    b: 'plan,year',
    'c.zip': archive,
  });
  expect((await sortFiles([...others, ...write({ 'd.json': whole })])).others).toEqual(others);
});

test('rows without years need --year if their plan is stored for two', async () => {
  const files = { 'a.json': toDrugsJson([5], [first], { years: undefined }) };
  const plans = [toPlan(first, 2026), toPlan(first, 2027)];
  const asked = await run(files, { plans });
  expect(asked.written).toEqual({});
  expect(asked.output).toContain('stored for 2026 and 2027. Choose one with --year.');
  expect((await run(files, { plans, year: 2026 })).written).toEqual({
    '11111 2026': expect.objectContaining({ lacksYears: true }),
  });
});

test('an import fails if no drug list belongs to a stored plan', async () => {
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
