import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';
import { api, call, token, until } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { FilesApi, SinglePlans } from '../../../web/ui/worker/api.ts';
import { writeMarket } from '../../plan-files/cms/market.fixture.ts';
import { toRow, writeLandscape } from '../../plan-files/landscape/landscape.fixture.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';

const marketPath = '/v1/markets/TX/2027';

/** A new organization with its own folder. */
async function openOrg(scope?: string) {
  const folder = makeFolder();
  const name = `${unique()}.example`;
  const bearer = await token({ org: name, ...(scope && { scope }) });
  const headers = { authorization: `Bearer ${bearer}` };
  return {
    name,
    folder,
    bearer,
    async import(files: Record<string, string>, options: string[] = [], url = api) {
      for (const [name, text] of Object.entries(files)) {
        // An import resumes only if its files are untouched.
        const file = Bun.file(join(folder, name));
        if (!(await file.exists()) || (await file.text()) !== text) await file.write(text);
      }
      const paths = Object.keys(files).map((name) => join(folder, name));
      const line = [process.execPath, 'cli/main.ts', 'import', ...paths, ...options];
      return readEnd(
        Bun.spawn([...line, '--url', url, '--token', bearer], { stdio: ['ignore', 'pipe', 'pipe'] }),
      );
    },
    /** Runs a command as another user. */
    async run(...args: string[]) {
      const target = ['--url', api, '--token', await token({ org: name, subject: 'ann' })];
      return readEnd(
        Bun.spawn([process.execPath, 'cli/main.ts', ...args, ...target], {
          stdio: ['ignore', 'pipe', 'pipe'],
        }),
      );
    },
    /** Returns the benchmark, or why there is none. */
    async benchmark() {
      const body = { planYear: 2027, county: '48201', income: 30_000, people: [{ age: 40 }] };
      const { subsidy } = await (await call('POST', '/v1/quotes', { headers, body })).json();
      return subsidy.benchmark ?? subsidy.reason;
    },
    async source() {
      const body = { planYear: 2027, county: '48201', people: [{ age: 40 }] };
      return (await (await call('POST', '/v1/quotes', { headers, body })).json()).source;
    },
    /** Returns a quote, an ICHRA and the positions, without the name of the organization. */
    async results() {
      const household = { county: '48201', people: [{ age: 40 }] };
      const responses = await Promise.all([
        call('POST', '/v1/quotes', { headers, body: { ...household, planYear: 2027, income: 40_000 } }),
        call('POST', '/v1/group-quotes', {
          headers,
          body: { kind: 'ichra', planYear: 2027, allowance: 300, employees: [household] },
        }),
        call('GET', `${marketPath}/positions`, { headers }),
      ]);
      expect(responses.map(({ status }) => status)).toEqual([200, 200, 200]);
      return Promise.all(responses.map(async (each) => JSON.parse((await each.text()).replaceAll(name, ''))));
    },
    headers,
    get: (path: string, more = {}) => call('GET', path, { headers: { ...headers, ...more } }),
  };
}

/** Sends a request on to the API. */
async function forward(request: Request, changeBody = (text: string) => text) {
  const { pathname, search } = new URL(request.url);
  const headers = [...request.headers].filter(([name]) =>
    /^(authorization|content-type|change-(set|reason))$/.test(name),
  );
  const body = changeBody(await request.text());
  const response = await fetch(api + pathname + search, {
    method: request.method,
    headers,
    body: body || undefined,
  });
  // Only `Link` tells an export that it has passed the changes of other organizations, which other suites make.
  const link = response.headers.get('link');
  const init = { status: response.status, headers: link === null ? {} : { link } };
  return { body, response: new Response((await response.text()) || null, init) };
}

const keepFirstWrite = (text: string) => JSON.stringify({ writes: JSON.parse(text).writes.slice(0, 1) });

const files = makeMarketFiles([500, 520, 540]);

test('CMS files declare their market, also if all plans exist, but not as an extract or in a dry run', async () => {
  const org = await openOrg();
  const extract = await org.import(files, ['--extract']);
  expect(extract).toMatchObject({ code: 0, errors: expect.stringContaining('3 of 3 plans, in 1 county') });
  expect((await org.import(files, ['--dry-run'])).errors).toContain('Would declare for TX 2027');
  await org.import(files, ['--out', join(org.folder, 'out.ndjson')]);
  expect(await org.benchmark()).toBe('undeclared-market');
  expect(await org.import(files)).toMatchObject({ code: 0, errors: expect.stringContaining('3 unchanged') });
  expect(await org.benchmark()).toBe(520);
});

test('the token of an import finds its plans', async () => {
  const org = await openOrg();
  const [, changeToken] = /Change-Token: (\d+)/.exec((await org.import(files)).errors);
  const { items } = await (await org.get('/v1/plans', { 'change-token': changeToken })).json();
  expect(items).toHaveLength(3);
});

test('unchanged files leave the benchmark in place, also as JSON', async () => {
  const org = await openOrg();
  await org.import(files);
  const out = join(org.folder, 'out.ndjson');
  await org.import(files, ['--out', out]);
  const declared: number[] = [];
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const { response, body } = await forward(request);
      if (request.method === 'PATCH')
        declared.push(...Object.values(JSON.parse(body)).map(({ length }) => length));
      return response;
    },
  });
  await org.import(files, [], proxy.url.origin);
  await org.import(files, ['--replace'], proxy.url.origin);
  await org.import({ 'plans.ndjson': await Bun.file(out).text() }, ['--whole-market'], proxy.url.origin);
  // CMS files declare their source, too.
  expect(declared).toEqual([1, 1, 1, 1, 1]);
});

test('a token that may only write imports CMS files', async () => {
  const org = await openOrg('plans:write');
  expect(await org.import(files)).toMatchObject({ code: 0, errors: expect.stringContaining('3 created') });
});

test('an interrupted import leaves no benchmark, rather than one from half of the new rates', async () => {
  const org = await openOrg();
  await org.import(files);
  // Passes on only the first plan.
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      if (new URL(request.url).pathname !== '/v1/transactions') return (await forward(request)).response;
      await forward(request, keepFirstWrite);
      return new Response(null, { status: 403 });
    },
  });
  const raised = makeMarketFiles([600, 620, 640]);
  const { code, errors } = await org.import(raised, ['--replace'], proxy.url.origin);
  expect([code, errors]).toEqual([1, expect.stringContaining('TX 2027 have no tax credit')]);
  expect(await org.benchmark()).toBe('undeclared-market');
  expect((await org.import(raised, ['--replace'])).errors).toContain('1 unchanged  2 replaced');
  expect(await org.benchmark()).toBe(620);
});

function findChangeSet({ errors }) {
  const advice = /undo (\S+)\.$/m;
  expect(errors).toMatch(advice);
  return advice.exec(errors)[1];
}

test('a colleague undoes an import that was resumed, and the next import finds no edits', async () => {
  const org = await openOrg();
  await org.import(files);
  let isCut = true;
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      if (new URL(request.url).pathname !== '/v1/transactions' || !isCut)
        return (await forward(request)).response;
      await forward(request, keepFirstWrite);
      return new Response(null, { status: 403 });
    },
  });
  const wrong = makeMarketFiles([600, 620, 640, 450]);
  expect(await org.import(wrong, ['--replace'], proxy.url.origin)).toMatchObject({ code: 1 });
  isCut = false;
  const id = findChangeSet(await org.import(wrong, ['--replace'], proxy.url.origin));
  expect(await org.benchmark()).toBe(600);
  expect((await org.run('change-sets', id)).output).toMatch(/create +\S+99901TX0010004-01/);
  expect((await org.run('change-sets')).output).toMatch(`${id}  `);

  const source = await org.source();
  expect(source).toHaveProperty('publisher');
  const preview = await org.run('undo', id);
  expect(preview.output).toContain('The undo would revert 3 plans and delete 1 plan.');
  expect(preview.output).toContain('from $600 to $520 a month');
  expect([await org.benchmark(), await org.source()]).toEqual([600, source]);
  expect(await org.run('undo', id, '--write')).toMatchObject({ code: 0 });
  expect([await org.benchmark(), await org.source()]).toEqual([520, { landscape: 'unchecked' }]);

  expect(await org.import(makeMarketFiles([510, 530, 550, 570]), ['--replace'])).toMatchObject({ code: 0 });
  expect(await org.benchmark()).toBe(530);
  expect(await (await org.get(`${marketPath}?hasOptionalPlans=true`)).json()).not.toHaveProperty(
    'optionalPlans',
  );
  const repeated = await org.run('undo', id, '--write');
  expect(repeated).toMatchObject({
    code: 0,
    output: expect.stringContaining('4 plans are already as they were before the change'),
  });
  expect(await org.benchmark()).toBe(530);
});

test('a market has no credit whenever the import that completed it is undone', async () => {
  const org = await openOrg();
  await org.import(makeMarketFiles([600, 700]), ['--extract']);
  const id = findChangeSet(await org.import(makeMarketFiles([600, 700, 400, 450]), ['--replace']));
  await org.run('undo', id, '--write');
  expect(await org.benchmark()).toBe('missing-plan');
  const { output } = await org.run('change-sets');
  const [, redo] = new RegExp(`${id} .*Undone. To redo it, run .* (undo \\S+ --write)`).exec(output);
  expect((await org.run('change-sets', id)).errors).toContain(redo);
  await org.run(...redo.split(' '));
  expect(await org.benchmark()).toBe(450);
  await org.run('undo', id, '--write');
  expect(await org.benchmark()).toBe('missing-plan');
});

test("a table's new silver plan counts in a declared market, until the import is undone", async () => {
  const org = await openOrg();
  await org.import(files);
  const table = {
    'new.csv': `plan,planYear,planType,state,metalLevel,market,ehbShare,validFrom,deductible,benefit,covered
P,2027,PPO,TX,Silver,Individual,1,2027-01-01,0,X-ray,yes`,
    'new.premiums.csv': 'plan,planYear,ratingArea,counties,age 0\nP,2027,10,48201,400',
  };
  expect((await org.import(table, ['--dry-run'])).errors).toContain('from $520 to $500 a month');
  const imported = await org.import(table);
  expect(imported).toMatchObject({ code: 0 });
  expect(await org.benchmark()).toBe(500);
  const site = join(org.folder, 'site');
  expect(await org.run('publish', site, '--org', org.name)).toMatchObject({ code: 0 });
  const quote = ['quote', '--from', site, '--county', '48201', '--age', '40', '--income', '30000', '--json'];
  const { output } = await readEnd(
    Bun.spawn([process.execPath, 'cli/main.ts', ...quote], { stderr: 'pipe' }),
  );
  expect(JSON.parse(output).subsidy.benchmark).toBe(500);
  expect((await org.run('undo', findChangeSet(imported), '--write')).output).toContain('deleted 1 plan');
  expect(await org.benchmark()).toBe(520);
  await until('the undo is listed', 60_000, async () =>
    /ann +1 deleted +Undo: Imported new.csv and 1 more/.test((await org.run('change-sets')).output),
  );
});

test('corrected files give the results of the corrected files alone, and keep edits and history', async () => {
  const [updated, fresh] = [await openOrg(), await openOrg()];
  const plans = [1, 2, 3, 4].map((number) => ({
    number,
    rate: 400 + 10 * number,
    places: ['48201', '48157'],
  }));
  const toPath = (number: number) => `/v1/plans/${updated.name}:11111TX001000${number}-01:2027`;
  await updated.import(writeMarket([...plans, { number: 5, insurer: 22222 }]));
  const before = await updated.results();
  const colleague = await token({ org: updated.name, subject: 'ann' });
  await call('PATCH', toPath(4), {
    headers: {
      authorization: `Bearer ${colleague}`,
      'if-match': '*',
      'content-type': 'application/merge-patch+json',
    },
    body: { birthCost: 7 },
  });

  const correct = (rate: number) =>
    writeMarket([{ ...plans[1], places: ['48157'] }, plans[2], { ...plans[3], rate }]);
  const refused = await updated.import(correct(450), ['--replace']);
  expect(refused).toMatchObject({ code: 1, errors: expect.stringContaining('add --remove-missing') });
  const preview = await updated.import(correct(450), ['--dry-run', '--remove-missing']);
  expect(preview.output).toContain('0 new  2 changed  2 deleted  0 kept  1 unchanged  0 missing');
  expect(await updated.results()).toEqual(before);

  const { errors } = await updated.import(correct(450), ['--replace', '--remove-missing']);
  expect(errors).toContain('11111TX0010001-01:2027: withdrawn');
  const page = new SinglePlans(new FilesApi({ url: api }, async () => updated.bearer), updated.name);
  expect(await page.listCmsPlans('TX', 2027)).toHaveLength(3);
  await updated.import(correct(460), ['--replace']);
  await fresh.import(correct(460));
  expect(await updated.results()).toEqual(await fresh.results());
  expect(await (await updated.get(toPath(4))).json()).toMatchObject({ birthCost: 7 });
  expect((await (await updated.get(`${toPath(1)}/revisions`)).json()).items).toMatchObject([
    { operation: 'delete' },
    { operation: 'create' },
  ]);
});

test('a silver plan without rates is reported, and leaves no benchmark', async () => {
  const org = await openOrg();
  const { code, errors } = await org.import({
    ...files,
    'rates.csv': makeMarketFiles([500, 520])['rates.csv'],
  });
  expect([code, errors]).toEqual([1, expect.stringContaining('99901TX0010003')]);
  expect(errors).toContain('2 of 3 plans');
  expect(await org.benchmark()).toBe('missing-plan');
});

test('--whole-market declares the plans of a JSON file, unless a line cannot be read', async () => {
  const org = await openOrg();
  const out = join(org.folder, 'out.ndjson');
  await org.import(files, ['--out', out]);
  const text = await Bun.file(out).text();
  const damaged = await org.import({ 'plans.ndjson': `${text}{}\n` }, ['--whole-market']);
  expect(damaged).toMatchObject({ code: 1, errors: expect.stringContaining('Nothing was imported') });
  await org.import({ 'plans.ndjson': text });
  expect(await org.benchmark()).toBe('undeclared-market');
  expect(await org.import({ 'plans.ndjson': text }, ['--whole-market'])).toMatchObject({ code: 0 });
  expect(await org.benchmark()).toBe(520);
});

test('ZIP codes and the crosswalk go to the markets of the stored plans', async () => {
  const org = await openOrg();
  const census = 'GEOID_ZCTA5_20|GEOID_COUNTY_20|AREALAND_PART\n77339|48339|1\n77339|48201|9\n82001|56021|5';
  expect(await org.import({ 'census.txt': census })).toMatchObject({ code: 1 });
  await org.import(files);
  expect(await org.import({ 'census.txt': census })).toMatchObject({ code: 0 });
  const crosswalk = `State,PlanID_2026,FIPSCode,ZipCode,CrosswalkLevel,ReasonForCrosswalk,PlanID_2027
TX,99901TX0010009,48201,00000,2,1,99901TX0010001
TX,99901TX0010009,48339,00000,2,1,99901TX0010001
TX,99901TX0010009,48157,77406,3,4,00000XX0000000`;
  expect(await org.import({ 'crosswalk.csv': crosswalk })).toMatchObject({ code: 0 });
  expect(await (await org.get(marketPath)).json()).toEqual({
    benchmarkPlans: [expect.objectContaining({ kind: 'silver', counties: ['48201'] })],
    sources: [{ source: { publisher: 'CMS', landscape: 'unchecked' } }],
    zipCodes: [{ zipCode: '77339', counties: ['48201', '48339'] }],
    crosswalk: [
      { from: '99901TX0010009', to: '99901TX0010001', reason: 1, counties: ['48201', '48339'] },
      { from: '99901TX0010009', reason: 4, counties: ['48157'], zipCodes: ['77406'] },
    ],
  });
});

const listed = [{ number: 1 }, { number: 2 }];
const landscape = { 'landscape.csv': writeLandscape(listed.map((plan) => toRow(plan))) };
const checked = { ...writeMarket(listed), ...landscape };

test('a difference from the landscape file is loaded, fails the import, and reaches quotes', async () => {
  const org = await openOrg();
  const stale = { ...writeMarket([{ number: 1, rate: 360 }, { number: 2 }]), ...landscape };
  const failure = { code: 1, errors: expect.stringContaining('Insurer 11111, TX 2027: 1 plan differs') };
  expect(await org.import(stale, ['--dry-run'])).toMatchObject(failure);
  expect(await org.import(stale)).toMatchObject(failure);
  expect(await org.import(landscape)).toMatchObject(failure);
  expect(await org.source()).toEqual({ publisher: 'CMS', landscape: 'differs' });
  expect(await org.import(checked, ['--replace'])).toMatchObject({ code: 0 });
  expect(await org.source()).toEqual({ publisher: 'CMS', landscape: 'agrees' });
});

test('JSON withdraws the source of a market only if it changes a plan, and there was no check', async () => {
  const org = await openOrg();
  const out = join(org.folder, 'out.ndjson');
  await org.import(writeMarket([{ number: 1 }, { number: 2 }]));
  await org.import(checked, ['--out', out]);
  const text = await Bun.file(out).text();
  const changed = { 'plans.ndjson': text.replaceAll('"deductible":900', '"deductible":800') };
  await org.import({ 'plans.ndjson': text }, ['--replace']);
  await org.import(changed);
  expect(await org.source()).toEqual({ publisher: 'CMS', landscape: 'unchecked' });
  await org.import(changed, ['--replace']);
  expect(await org.source()).toEqual({ landscape: 'unchecked' });
  await org.import(checked, ['--replace', '--overwrite']);
  await org.import(changed, ['--replace']);
  expect(await org.source()).toEqual({ publisher: 'CMS', landscape: 'unchecked', isEdited: true });
});

test('a market stays unchecked against the landscape file if the API refuses one of its plans', async () => {
  const org = await openOrg();
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch: async (request) =>
      (
        await forward(request, (text) =>
          text.replace(/(0010001-01:2027","revision":0.*?"planType":)"HMO"/, (_, start) => `${start}1`),
        )
      ).response,
  });
  expect(await org.import(checked, [], proxy.url.origin)).toMatchObject({ code: 1 });
  expect(await org.source()).toEqual({ publisher: 'CMS', landscape: 'unchecked' });
});

test.each([413, 422])('an API that refuses sources with %d still gets the market', async (status) => {
  const org = await openOrg();
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const isRefused = request.method === 'PATCH' && 'sources' in (await request.clone().json());
      return isRefused ? Response.json({}, { status }) : (await forward(request)).response;
    },
  });
  expect(await org.import(checked, [], proxy.url.origin)).toMatchObject({
    code: 0,
    errors: expect.stringContaining('will not say where the plans come from'),
  });
  expect(await org.benchmark()).toBe(430);
});

test('editing a checked value ends the agreement with the landscape file, also if published, until undone', async () => {
  const org = await openOrg();
  await org.import(checked);
  const [plan] = (await (await org.get('/v1/exports')).text()).split('\n', 1).map((line) => JSON.parse(line));
  const path = `/v1/plans/${plan.objectId}`;
  const write = async (method, to, body?) => {
    const response = await call(method, to, { headers: { ...org.headers, 'if-match': '*' }, body });
    expect(response.status).toBe(200);
    return response;
  };
  await write('PATCH', path, { planName: 'Renamed' });
  const agrees = { publisher: 'CMS', landscape: 'agrees' };
  expect(await org.source()).toEqual(agrees);

  const edit = await write('PATCH', path, { planCostShares: { deductible: 9 } });
  const edited = { publisher: 'CMS', landscape: 'unchecked', isEdited: true };
  const [quote, ichra, positions] = await org.results();
  expect([quote.source, ichra.source, positions.source]).toEqual([edited, edited, edited]);
  expect(quote.assumptions.map(({ code }) => code)).toContain('plans-edited');
  const run = (...args) => readEnd(Bun.spawn([process.execPath, 'cli/main.ts', ...args], { stderr: 'pipe' }));
  const site = join(org.folder, 'site');
  await run('publish', site, '--url', api, '--token', org.bearer);
  const { output } = await run('quote', '--from', site, '--county', '48201', '--age', '40', '--json');
  expect(JSON.parse(output).source).toEqual(edited);

  await write('POST', `${path}/revisions/${edit.headers.get('change-token')}/undo`);
  expect(await org.source()).toEqual(agrees);
});
