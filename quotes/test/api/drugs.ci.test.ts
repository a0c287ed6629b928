import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';
import { api, call, token } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { rxTerms, toDrugsJson } from '../../cli/drugs/drugs-json.fixture.ts';
import { writeMarket } from '../../plan-files/cms/market.fixture.ts';
import { openMarkets } from '../../published/open-markets.ts';
import { makeLists } from '../../rules/drugs/drugs.fixture.ts';

const org = `${unique()}.example`;
const bearer = await token({ org });
const headers = { authorization: `Bearer ${bearer}` };
const folder = makeFolder();
const [first, second] = ['11111TX0010001', '22222TX0010002'];
const listsPath = '/v1/markets/TX/2027/drug-lists/11111';
const benefits = { 'Generic Drugs': '$15' };
const plans = [
  { number: 1, benefits },
  { number: 2, benefits, insurer: 22222, rate: 500 },
];

async function runImport(files: Record<string, string>, ...options: string[]) {
  for (const [name, text] of Object.entries(files)) await Bun.write(join(folder, name), text);
  const paths = Object.keys(files).map((name) => join(folder, name));
  const line = [
    process.execPath,
    'cli/main.ts',
    'import',
    ...paths,
    ...options,
    // The lists are short.
    '--confirm-values',
    '--url',
    api,
    '--token',
    bearer,
  ];
  return readEnd(Bun.spawn(line, { stdio: ['ignore', 'pipe', 'pipe'] }));
}

async function quote(more = {}) {
  const body = {
    county: '48201',
    planYear: 2027,
    people: [{ age: 40, drugs: [{ rxcui: '7318' }] }],
    ...more,
  };
  return (await call('POST', '/v1/quotes', { headers, body })).json();
}
const listCoverage = async () => (await quote()).items.map(({ drugs }) => drugs[0].coverage);

const files = { 'drugs.json': toDrugsJson([7310], [first]), 'names.txt': rxTerms, ...writeMarket(plans) };

test("a dry run next to the plans' files says who would get a list, and stores nothing", async () => {
  const { code, errors } = await runImport(files, '--dry-run');
  expect([code, errors]).toEqual([
    0,
    expect.stringContaining('11111 would get 1 list with 1 drug for 1 of 1 plan'),
  ]);
  for (const path of [listsPath, '/v1/drug-names'])
    expect((await call('GET', path, { headers })).status).toBe(404);
});

test('one import stores plans, lists and names, and the next quote has them', async () => {
  const { code, errors } = await runImport(files);
  expect([code, errors]).toEqual([0, expect.stringContaining('Drug lists for TX 2027: 1 of 2 insurers.')]);
  expect((await quote()).items).toMatchObject([
    {
      careCost: 180,
      drugs: [{ name: 'LIPREX (Oral Pill) 20 mg Tab', coverage: 'generic-listed', tier: 'GENERIC' }],
    },
    { careCostAtLeast: 0, drugs: [{ coverage: 'unknown' }] },
  ]);
});

test('a truncated file leaves the earlier list, and a whole one replaces it', async () => {
  const { code, errors } = await runImport({
    'a.json': toDrugsJson([7318, 7305], [first]).slice(0, -1),
    'b.json': toDrugsJson([7305], [second]),
  });
  expect([code, errors]).toEqual([1, expect.stringContaining('a.json: it is cut off')]);
  expect(await listCoverage()).toEqual(['generic-listed', 'not-listed']);
  await runImport({ 'a.json': toDrugsJson([7318], [first]) });
  expect(await listCoverage()).toEqual(['listed', 'not-listed']);
});

test('a renewal compares the lists of both years', async () => {
  const earlier = toDrugsJson([7318], [second], { years: [2026] });
  await runImport({ ...writeMarket(plans, { year: 2026 }), 'drugs.json': earlier });
  const { renewal } = await quote({ currentPlan: `${org}:${second}:2026` });
  expect(renewal.drugs).toMatchObject([{ change: 'loses-coverage' }]);
});

test('a folder that is published from the store gives the same answers', async () => {
  const site = join(folder, 'site');
  const line = [process.execPath, 'cli/main.ts', 'publish', site, '--url', api, '--token', bearer];
  expect(await readEnd(Bun.spawn(line, { stderr: 'pipe' }))).toMatchObject({ code: 0 });
  const markets = await openMarkets(site);
  const drugs = ['7305', '7310', '7318', '7400', '1'].map((rxcui) => ({ rxcui, price: 40 }));
  const request = { county: '48201', people: [{ age: 40, drugs }], currentPlan: `${org}:${second}:2026` };
  expect(await markets.quote(request)).toEqual(await quote(request));
  expect(await markets.drugNames()).toEqual(await (await call('GET', '/v1/drug-names', { headers })).json());
});

test('drug names are compressed on request, and sent again only after a change', async () => {
  const get = (more: Record<string, string>) =>
    fetch(`${api}/v1/drug-names`, { headers: { ...headers, ...more }, decompress: false });
  const [plain, packed] = [
    await get({ 'accept-encoding': 'identity' }),
    await get({ 'accept-encoding': 'br, gzip' }),
  ];
  expect([plain, packed].map((each) => each.headers.get('content-encoding'))).toEqual([null, 'gzip']);
  const text = await plain.text();
  expect(new TextDecoder().decode(Bun.gunzipSync(await packed.bytes()))).toBe(text);
  expect(packed.headers.get('vary')).toContain('Accept-Encoding');
  const tags = [plain, packed].map((each) => each.headers.get('etag') ?? '');
  expect(new Set(tags).size).toBe(2);
  const revalidate = () => Promise.all(tags.map(async (tag) => (await get({ 'if-none-match': tag })).status));
  const body = JSON.parse(text);
  await call('PUT', '/v1/drug-names', { headers, body: { items: body.items.slice(1) } });
  expect(await revalidate()).toEqual([200, 200]);
  await call('PUT', '/v1/drug-names', { headers, body });
  expect(await revalidate()).toEqual([304, 304]);
});

test('a quote does not know the drugs of an insurer whose lists are removed', async () => {
  const body = { ...makeLists({ [first]: [[7318, 'GENERIC']] }), lists: [] };
  expect((await call('PUT', listsPath, { headers, body })).status).toBe(204);
  expect(await listCoverage()).toEqual(['unknown', 'not-listed']);
});
