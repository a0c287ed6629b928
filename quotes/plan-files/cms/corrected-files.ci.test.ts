import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { toRow, writeLandscape } from '../landscape/landscape.fixture.ts';
import { writeMarket } from './market.fixture.ts';

const some = (...values) => fc.constantFrom(...values);
const terms = {
  variants: some(['01'], ['00', '01'], ['01', '04', '06']),
  metal: some('Silver', 'Silver', 'Gold', 'Low'),
  market: some('Individual', 'Individual', 'SHOP (Small Group)'),
  deductible: some(0, 900),
  ehbShare: some(1, 0.97, ''),
  hsa: some('Yes', ''),
  sbc: some('https://a.example/sbc', ''),
  places: some([], ['48201'], ['48201', '48157', '48113'], ['48201 77004,77005', '48113'], ['48201 77004']),
  ratedAreas: fc.subarray([8, 10]),
  rate: some(400, 450, 4000),
  tobacco: some('', 50),
  lacksAges: fc.subarray(['0-14', '40', '64 and over']),
  quarters: fc.subarray([0, 1, 2, 3]),
  benefits: some({}, { 'Specialist Visit': '$20' }, { 'Specialist Visit': '$35', Acupuncture: '$5' }),
};
/** A plan in three publications: each changes some terms of the first, or lacks the plan. */
const publications = fc.tuple(
  fc.record({ ...terms, insurer: some(11111, 22222) }),
  fc.array(fc.option(fc.record(terms, { requiredKeys: [] }), { freq: 4 }), { minLength: 3, maxLength: 3 }),
);
const places = fc.record({
  area: some(8, 10),
  successor: some('11111TX0010009', '00000XX0000000'),
  county: some('48201', '48157'),
});

test('any series of corrected files, even if interrupted, stores the same as the last files alone', async () => {
  const property = fc.asyncProperty(
    fc.array(publications, { minLength: 1, maxLength: 4 }),
    fc.array(places, { minLength: 3, maxLength: 3 }),
    fc.nat(4),
    async (plans, tables, maxWrites) => {
      const updated = new MemoryStore();
      for (const [at, { area, successor, county }] of tables.entries()) {
        const listed = plans.flatMap(([plan, changes], number) =>
          changes[at] ? { ...plan, ...changes[at], number } : [],
        );
        const files = {
          // One silver plan stays, so that the files remain those of a whole market.
          ...writeMarket([...listed, { number: 9 }], { areas: { 48201: 10, 48157: area, 48113: 8 } }),
          'crosswalk.csv': `State,PlanID_2026,FIPSCode,ZipCode,CrosswalkLevel,ReasonForCrosswalk,PlanID_2027\nTX,11111TX0010008,${county},0,2,1,${successor}`,
          'census.txt': `GEOID_ZCTA5_20|GEOID_COUNTY_20|AREALAND_PART\n77004|${county}|1`,
        };
        const { said } = await updated.import(files, { maxWrites });
        const removesMissing = said.some((text) => text.includes('may be only an extract'));
        await updated.import(files, { removesMissing });
        const fresh = new MemoryStore();
        await fresh.import(files);
        expect(updated.contents).toEqual(fresh.contents);
      }
    },
  );
  await fc.assert(property, { seed: 64, numRuns: process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 50 : 12 });
});

const [one, two, other] = [{ number: 1 }, { number: 2 }, { number: 3, insurer: 22222 }];
const [first, second] = ['11111TX0010001-01', '11111TX0010002-01'];

async function open(plans = [one, two, other], options = {}) {
  const store = new MemoryStore();
  await store.import(writeMarket(plans), options);
  return store;
}

test('a withdrawn plan is reported, and the market has no benchmark until it is gone', async () => {
  const store = await open();
  const files = writeMarket([two, other]);
  await store.import(files, { maxWrites: 0 });
  expect(store.markets['TX 2027'].benchmarkPlans).toEqual([]);
  expect(await store.import(files)).toEqual({
    kinds: ['unchanged', 'unchanged', 'deleted'],
    said: [`a:${first}:2027: withdrawn, because it is no longer in the files.`],
  });
});

const change = (terms) => [one, two, other].map((plan) => ({ ...plan, ...terms }));

test.each([
  ['it would have no plans of insurer 22222', [one, two]],
  ['it would have no rates of insurer 22222', [one, two, { ...other, ratedAreas: [] }]],
  ['it would have no benefits of insurer 22222', [one, two, { ...other, benefits: {} }]],
  ['it would lose ehbShare in 3 of 3 plan variants', change({ ehbShare: '' })],
  ['the tax credit would be lost in Harris County', [{ ...one, ehbShare: '' }, two, other]],
  ['it would move premiums in 3 plan variants', change({ rate: 200 })],
])('corrected files change no market if %s, until that is confirmed', async (reason, plans) => {
  const store = await open();
  const before = structuredClone(store.contents);
  expect(await store.import(writeMarket(plans))).toEqual({
    kinds: [],
    said: [expect.stringContaining(`TX 2027: ${reason}`)],
  });
  expect(store.contents).toEqual(before);
  await store.import(writeMarket(plans), { removesMissing: true });
  expect(store.contents).toEqual((await open(plans)).contents);
});

test('files that lack an insurer are refused even without --replace', async () => {
  const { said } = await (await open()).import(writeMarket([one, two]), { replaces: false });
  expect(said).toEqual([expect.stringContaining('no plans of insurer 22222')]);
});

test('a landscape file confirms amounts that move far', async () => {
  const plans = change({ rate: 200 });
  const files = { ...writeMarket(plans), 'landscape.csv': writeLandscape(plans.map((plan) => toRow(plan))) };
  expect((await (await open()).import(files)).kinds).toEqual(['changed', 'changed', 'changed']);
});

test('an extract, files without silver plans, and rates alone remove nothing', async () => {
  const store = await open([{ ...one, places: ['48201', '48157'] }, two, { ...other, metal: 'Low' }]);
  const before = structuredClone(store.contents);
  const { 'plans.csv': _, 'benefits.csv': __, ...rates } = writeMarket([one]);
  const kept = ['keeps what is not in the file: rating area 10 (county 48157)'];
  expect((await store.import(writeMarket([one]), { scope: 'extract' })).said).toEqual(kept);
  expect((await store.import(rates)).said).toEqual(kept);
  expect((await store.import(writeMarket([{ ...other, metal: 'Low' }]))).said).toEqual([
    'The files have no silver plans for TX 2027, so they are imported as an extract.',
  ]);
  expect(store.contents).toEqual(before);
});

test("other years and states, and the organization's own plans, stay", async () => {
  const store = await open([one, two]);
  await store.import(writeMarket([one, other], { year: 2026 }));
  const plan = (await open([two])).plans[second];
  const others = [
    { ...plan, objectId: 'a:copy:2027' },
    { ...plan, objectId: 'a:own:2027', attributes: {} },
    {
      ...plan,
      objectId: 'a:11111OK0010001-01:2027',
      state: 'OK',
      attributes: { ...plan.attributes, hiosPlanId: '11111OK0010001-01' },
    },
  ];
  for (const each of others) store.write(each.objectId, each);
  const before = store.contents.plans;
  await store.import(writeMarket([one]));
  expect(store.contents.plans).toEqual(before.filter(({ objectId }) => objectId !== plan.objectId));
});

test('a plan is not withdrawn without --replace, or if an unreadable row may be meant for it', async () => {
  const store = await open();
  const files = writeMarket([one, two, other]);
  const damaged = { ...files, 'plans.csv': files['plans.csv'].replace(first, '#REF!') };
  expect((await store.import(damaged)).said.join()).toContain('a row without a readable plan ID');
  expect((await store.import(writeMarket([two, other]), { replaces: false })).said).toEqual([
    'is no longer in the files, but is still offered',
  ]);
  expect(store.plans).toHaveProperty([first]);
});

test('a value that became unreadable keeps the plan, but a cell that always was does not', async () => {
  const store = await open([one, { ...two, hsa: 'maybe' }, other]);
  const corrected = [one, { ...two, hsa: 'maybe', rate: 450 }, { ...other, ehbShare: '#REF!' }];
  expect((await store.import(writeMarket(corrected))).kinds).toEqual(['unchanged', 'changed', 'kept']);
});

const raiseDeductible = (plan) => {
  plan.planCostShares.deductible = 950;
};

test.each([
  ['me', 'ann', 'replace'],
  ['bob', 'ann', 'replace'],
  ['bob', 'me', 'replace'],
  ['me', 'me', 'patch'],
])(
  'after an import without a reason by %s, an edit by %s (%s) outlasts all corrections',
  async (creator, actor, operation) => {
    const store = new MemoryStore();
    for (const { ehbShare: _, ...plan } of (await open([one, two])).contents.plans)
      store.write(plan.objectId, plan, { actor: creator });
    store.edit(first, raiseDeductible, { actor, operation });
    for (const [subject, rate] of [
      ['me', 400],
      ['me', 420],
      ['cy', 440],
    ]) {
      const plans = [one, two].map((plan) => ({ ...plan, rate, ehbShare: rate / 500 }));
      const { said } = await store.import(writeMarket(plans), { subject });
      expect(said).toEqual([`Deductible stays $950: it was edited by ${actor}, and the file says $900`]);
      const expected = await open(plans);
      expected.edit(first, raiseDeductible);
      expect(store.contents).toEqual(expected.contents);
    }
    await store.import(writeMarket([one, two]), { overwrites: true });
    expect(await store.import(writeMarket([{ ...one, deductible: 800 }, two]))).toEqual({
      kinds: ['changed', 'unchanged'],
      said: [],
    });
  },
);

test("a table does not undo a colleague's edit that a correction has kept", async () => {
  const store = await open([one]);
  store.edit(first, raiseDeductible, { actor: 'ann' });
  await store.import(writeMarket([{ ...one, rate: 420 }]));
  const table = `plan,planYear,deductible,benefit\n${first},2027,900,Specialist Visit`;
  expect((await store.import({ 'table.csv': table })).said).toEqual([
    'Deductible stays $950: it was edited by ann, and the file says $900',
  ]);
});

test('a table that needs the history says that it is unavailable, and blames nobody', async () => {
  const store = await open([one]);
  store.writesRecords = false;
  store.edit(first, raiseDeductible);
  await store.import(writeMarket([{ ...one, rate: 420 }]));
  store.isHistoryBehind = true;
  const table = `plan,planYear,deductible,benefit\n${first},2027,900,Specialist Visit`;
  expect((await store.import({ 'table.csv': table })).said).toEqual([
    'kept, because its history is not available yet. Try again later',
  ]);
});

test('an edited plan is withdrawn only on request, and does not stop other corrections', async () => {
  const store = await open();
  store.edit('22222TX0010003-01', raiseDeductible, { actor: 'ann' });
  expect(await store.import(writeMarket([one]))).toMatchObject({ kinds: ['unchanged', 'deleted', 'kept'] });
  await store.import(writeMarket([one]), { overwrites: true, removesMissing: true });
  expect(store.contents).toEqual((await open([one])).contents);
});

test('while the history lags, a plan that may have edits stays', async () => {
  const store = await open([one, two]);
  // Without `marks` on revisions, only the history shows whether an import has kept an edit.
  store.writesLinks = false;
  await store.import(
    writeMarket([
      { ...one, rate: 410 },
      { ...two, rate: 410 },
    ]),
  );
  store.isHistoryBehind = true;
  expect((await store.import(writeMarket([one]))).kinds).toEqual(['kept', 'kept']);
});

test.each([false, true])('corrected files keep custom fields (overwrites: %p)', async (overwrites) => {
  const toFiles = (copay) =>
    writeMarket([{ number: 1, variants: ['01'], benefits: { 'Specialist Visit': copay } }]);
  const store = new MemoryStore();
  await store.import(toFiles('$20'));
  const [plan] = Object.values(store.plans);
  const custom = { copay: 1, text: ['b', 'a'] };
  store.write(plan.objectId, { ...plan, custom, benefits: [{ ...plan.benefits[0], custom }] });
  const { said } = await store.import(toFiles('$25'), { overwrites });
  expect(said.join()).not.toContain('custom');
  expect(Object.values(store.plans)).toMatchObject([{ custom, benefits: [{ copay: 25, custom }] }]);
});
