/** The example catalog, with the custom fields that its README adds. Each private name and text contains "secret". */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { startTestBrowser } from '../support/browser.ts';
import { expectGoodView } from '../support/good-view.ts';
import { until } from '../support/planbase.ts';
import { copyCatalog, readDocumentedEdits, startCatalog } from './catalog-example.ts';
import { newCustomer } from './customer.ts';

/** The searches and tokens that Planbase got, and what a test does to its answers. */
const searches = [];
const tokens = [];
let interfere: ((forward: () => Promise<Response>) => Response | Promise<Response>) | undefined;
const customer = newCustomer(async (request, forward, body) => {
  searches.push(body);
  tokens.push(request.headers.get('authorization'));
  return interfere ? interfere(forward) : forward();
});

async function writePlan(id, deductible, properties, custom) {
  const objectId = `${customer.org}:${id}`;
  const _org = customer.org;
  const response = await customer.as('ann', 'POST', '/v1/plans', {
    headers: { 'content-type': 'application/json', prefer: 'wait=30' },
    body: JSON.stringify({
      objectId,
      _org,
      objectType: 'plan',
      planType: 'HMO',
      creationDate: '2026-12-01',
      planCostShares: {
        objectId: `${objectId}:costs`,
        _org,
        objectType: 'membercostshare',
        deductible,
        copay: 20,
      },
      linkedPlanServices: [],
      ...properties,
      custom: {
        secretMargin: deductible / 100,
        networkSecret: 'secret Lakeside rebate',
        stage: 'secret',
        ...custom,
      },
    }),
  });
  expect(response.status, await response.text()).toBe(201);
}

const markup = `<img src=x onerror="alert(1)"> <em>Oak</em> &amp; <mark>Ash's</mark>`;
await Promise.all([
  writePlan(
    'cedar',
    500,
    { planName: 'Cedar Choice', planType: 'PPO', validFrom: '2026-01-01' },
    { network: 'Lakeside', starRating: 4, tier: 4, telehealth: true },
  ),
  writePlan(
    'willow',
    3_000,
    { planName: 'Willow Basic', planType: 'EPO' },
    { network: ['North', 'South'], starRating: 4.5, tier: '4', telehealth: false },
  ),
  writePlan(
    'markup',
    4_000,
    { planName: `Juniper ${markup}`, issuer: `-${markup}` },
    { network: markup, starRating: 3 },
  ),
  writePlan('draft', 0, { planName: 'Cedar Secret' }, { stage: 'draft', telehealth: 'secret' }),
  writePlan('example', 0, { planName: 'Cedar Example', attributes: { fictional: 'Yes' } }),
  ...Array.from({ length: 10 }, (_, index) =>
    writePlan(`pine-${index}`, 7_000 + index, { planName: `Pine ${index}` }),
  ),
]);

const edits = await readDocumentedEdits();
const url = await startCatalog(customer.env, edits);
const browser = await startTestBrowser(join(makeFolder(), 'browser'));
atEnd(() => browser.close());
let page = await browser.context.newPage();

const indexName = 'plans:_score:desc';
async function post(body, base = url) {
  const response = await fetch(`${base}search`, { method: 'POST', body: JSON.stringify(body) });
  return { status: response.status, text: await response.text(), warning: response.headers.get('warning') };
}
const search = (params, base) => post([{ indexName, params }], base);

const untilCount = (count) => page.getByRole('status').getByText(count, { exact: true }).waitFor();
const untilPlans = (...names) =>
  until(`the page shows ${names}`, 10_000, async () =>
    Bun.deepEquals(await page.locator('h2').allTextContents(), names),
  );
async function open() {
  // The previous page writes its URL after a delay, which could interrupt a navigation.
  await page.close();
  page = await browser.context.newPage();
  await page.goto(url);
  await untilCount('13 plans');
}

test('a customer sorts, pages, filters, and searches with a typo', async () => {
  await open();
  await expectGoodView(page);
  await page.getByRole('combobox').selectOption('Lowest deductible');
  await page.getByRole('link', { name: 'Page 2', exact: true }).click();
  await untilPlans('Pine 9');
  await page.getByRole('checkbox', { name: 'EPO' }).click();
  await untilPlans('Willow Basic');
  expect(await page.locator('dd').allTextContents()).toEqual([
    '$3,000',
    'Not listed',
    'Not listed',
    'North, South',
  ]);
  await page.getByRole('checkbox', { name: 'PPO' }).click();
  await untilPlans('Cedar Choice', 'Willow Basic');
  await page.getByLabel('Up to $1,000').click();
  await untilPlans('Cedar Choice');
  await page.getByRole('button', { name: 'Clear filters' }).click();
  await untilCount('13 plans');
  await page.getByRole('searchbox').fill('willaw');
  await untilPlans('Willow Basic');
  expect(await page.locator('mark').allTextContents()).toEqual(['Willow']);
  expect(browser.problems).toEqual([]);
  expect(browser.requests.map((request) => request.url()).filter((other) => !other.startsWith(url))).toEqual(
    [],
  );
});

test('listed custom fields are filtered, sorted, and searched', async () => {
  await open();
  await page.getByLabel('4 stars and up').click();
  await page.getByRole('combobox').selectOption('Highest rating');
  await untilPlans('Willow Basic', 'Cedar Choice');
  await page.getByRole('group', { name: 'Telehealth' }).getByLabel('No').click();
  await untilPlans('Willow Basic');
  await open();
  await page.getByRole('searchbox').fill('lakeside');
  await untilPlans('Cedar Choice');
  expect(await page.locator('mark').allTextContents()).toEqual(['Lakeside']);
});

test.each([
  ['cedar ppo', ['Cedar Choice']],
  ['cedar epo', []],
  ['cedar basic', []],
  ['pine 3', ['Pine 3']],
  ['epo willaw bas', ['Willow Basic']],
  ['lakesyde cedar choise', ['Cedar Choice']],
  ['Cedar - Choice & (PPO)', ['Cedar Choice']],
  ["ash's juniper", [`Juniper ${markup}`]],
  ['lakeside rebate', []],
  ['&', []],
])('each word of "%s" must match a searched field', async (query, names) => {
  const { hits } = JSON.parse((await search({ query })).text).results[0];
  expect(hits.map((hit) => hit.planName)).toEqual(names);
});

test('any typed text gets an answer', async () => {
  for (const part of ['a ', 'a-', 'a.', 'gold ', 'x', '1,', '健康', '😀', '"(*\\', '\ud83d']) {
    const { status } = await search({ query: part.repeat(200).slice(0, 200) });
    expect({ part, status }).toEqual({ part, status: 200 });
  }
});

test('the URL keeps a search for reloading and going back', async () => {
  await open();
  await page.getByRole('checkbox', { name: 'PPO' }).click();
  await page.waitForURL(/PPO/);
  await page.getByRole('searchbox').fill('lakesyde ced');
  await page.waitForURL(/lakesyde/);
  await page.reload();
  await untilPlans('Cedar Choice');
  expect(await page.locator('mark').allTextContents()).toEqual(['Cedar', 'Lakeside']);
  expect(await page.getByRole('checkbox', { name: 'PPO' }).isChecked()).toBe(true);
  await page.goBack();
  await page.locator('mark').first().waitFor({ state: 'detached' });
  expect(await page.getByRole('searchbox').inputValue()).toBe('');
});

test('the longest text with the most filters gets an answer', async () => {
  const { status, text } = await search({
    query: 'cedar plan with a low deductible '.repeat(7).slice(0, 200),
    facetFilters: [['planType:PPO', ...Array.from({ length: 39 }, (_, index) => `planType:${index}`)]],
  });
  expect(status, text).toBe(200);
});

test('a word that is in a listed and in a private field is highlighted only in the listed one', async () => {
  const { text } = await search({ query: 'lakeside' });
  const { hits } = JSON.parse(text).results[0];
  expect(hits.map((hit) => Object.keys(hit._highlightResult.custom))).toEqual([['network']]);
  expect(text).not.toMatch(/secret/i);
});

test('markup in a plan stays text in its card, its facet, and its highlight', async () => {
  await open();
  await page.getByRole('checkbox', { name: markup }).click();
  await untilPlans(`Juniper ${markup}`);
  await page.getByRole('searchbox').fill('juniper');
  await page.locator('mark').waitFor();
  expect({
    name: await page.locator('h2').textContent(),
    issuer: await page.locator('article p').textContent(),
    network: await page.locator('dd').last().textContent(),
    elements: await page.locator('img, em, mark').allTextContents(),
  }).toEqual({ name: `Juniper ${markup}`, issuer: `-${markup}`, network: markup, elements: ['Juniper'] });
});

test('no response has a private field, a hidden plan, or the token', async () => {
  const { text } = await search({ facets: ['custom.telehealth'] });
  expect(text).toContain('Lakeside');
  expect(text).not.toMatch(/secret|stage/i);
  for (const path of ['', 'main.js', 'layout.json']) {
    const file = await (await fetch(url + path)).text();
    expect(['custom.stage', tokens.at(-1).split(' ')[1]].filter((part) => file.includes(part))).toEqual([]);
  }
  for (const path of ['catalog.ts', 'v1/plans']) expect((await fetch(url + path)).status).toBe(404);
});

test.each(['rebate', 'custom.networkSecret:rebate', 'custom.\\*:rebate'])(
  'the text %s finds nothing by a private field',
  async (query) => {
    expect(JSON.parse((await search({ query })).text).results[0].nbHits).toBe(0);
  },
);

test.each([
  { filters: 'custom.secretMargin:>10' },
  { filters: 'custom.\\*:rebate' },
  { filters: '_exists_ :custom.secretMargin' },
  { filters: 'rebate' },
  { facets: ['custom.secretMargin'] },
  { facets: 'custom.secretMargin' },
  { facets: ['*'] },
  { facetName: 'custom.networkSecret', facetQuery: 's' },
  { attributesToRetrieve: ['*', 'custom'] },
  { attributesToHighlight: ['*', 'custom.networkSecret'], highlightPreTag: '<script>' },
  { attributesToSnippet: ['custom.networkSecret:20'] },
  { restrictSearchableAttributes: ['custom.networkSecret'] },
  { optionalFilters: ['custom.secretMargin:5'] },
  { sort: ['custom.secretMargin'], _source: true },
  { hitsPerPage: 10_000, maxValuesPerFacet: 10_000 },
])('%j does not change the search that Planbase gets', async (params) => {
  searches.length = 0;
  await search({ query: 'cedar' });
  const { status, text } = await post([{ ...params, indexName, params: { query: 'cedar', ...params } }]);
  expect(status).toBe(200);
  expect(searches).toEqual([expect.stringContaining('cedar'), searches[0]]);
  expect(text).not.toMatch(/secret|script/i);
});

const refusedParameters = [
  { facetFilters: ['custom.secretMargin:5'] },
  { facetFilters: 'custom.stage:draft' },
  { facetFilters: [['planType:PPO', 'custom.secretMargin:5']] },
  { facetFilters: [[['custom.secretMargin:5']]] },
  { facetFilters: ['constructor:5'] },
  { facetFilters: [Array(41).fill('planType:PPO')] },
  { numericFilters: ['custom.secretMargin>=10'] },
  { numericFilters: ['custom.starRating>=x custom.secretMargin>=10'] },
  { query: { term: { 'custom.secretMargin': 5 } } },
  { query: 'a'.repeat(201) },
  { page: -1 },
  { page: 800 },
];
const refusedBodies = [
  ...refusedParameters.map((params) => [{ indexName, params }]),
  [{ indexName: 'plans:custom.secretMargin:desc' }],
  [{ indexName: `history,${indexName}` }],
  Array(20).fill({ indexName }),
  [null],
  { query: { match_all: {} } },
  undefined,
];

test('unlisted filters and sorts, and malformed requests, are refused without asking Planbase', async () => {
  searches.length = 0;
  for (const body of refusedBodies) {
    const { status } = await post(body);
    expect({ body, status, searches }).toEqual({ body, status: 400, searches: [] });
  }
});

test("the reason for Planbase's refusal stays on the server", async () => {
  expect(await search({ facetFilters: ['planYear:soon'] })).toEqual({
    status: 400,
    text: '{"message":"Try fewer words or other filters."}',
    warning: null,
  });
});

test('an incomplete result is shown as an error, and the next search recovers', async () => {
  await open();
  interfere = async (forward) => {
    interfere = undefined;
    const { responses } = await (await forward()).json();
    return Response.json({ responses: responses.map((response) => ({ ...response, timed_out: true })) });
  };
  await page.getByRole('searchbox').fill('cedar');
  await page.getByRole('alert').getByText('Try again in a moment.').waitFor();
  expect(await page.locator('h2:visible').count()).toBe(0);
  await page.getByRole('searchbox').fill('willow');
  await untilCount('1 plan');
  expect(await page.getByRole('alert').count()).toBe(0);
});

test('a token is kept until Planbase refuses it, and the customer does not notice its renewal', async () => {
  tokens.length = 0;
  await search({});
  interfere = () => {
    interfere = undefined;
    return new Response(null, { status: 401 });
  };
  expect((await search({})).status).toBe(200);
  const [first, refused, renewed] = tokens;
  expect({ isKept: refused === first, isRenewed: renewed !== first }).toEqual({
    isKept: true,
    isRenewed: true,
  });
});

test('a token is renewed before it expires', async () => {
  const provider = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const { method, headers } = request;
      const issued = await fetch(customer.env.PLANBASE_TOKEN_URL, {
        method,
        headers,
        body: await request.text(),
      });
      return Response.json({ ...(await issued.json()), expires_in: 1 });
    },
  });
  atEnd(() => provider.stop(true));
  const base = await startCatalog({ ...customer.env, PLANBASE_TOKEN_URL: provider.url.href });
  const first = tokens.at(-1);
  await until('a search has a new token', 10_000, async () => {
    const { status } = await search({}, base);
    return status === 200 && tokens.at(-1) !== first;
  });
});

test.each([
  ['validFrom', '2026-01-01', 1],
  ['custom.tier', '4', 2],
])('a facet of %s shows %s, and counts the plans that checking it finds', async (field, value, count) => {
  const base = await startCatalog(customer.env, `layout.facets.push({ field: '${field}', label: 'Added' })`);
  const { text } = await search({ facets: [field], facetFilters: [[`${field}:${value}`]] }, base);
  const { facets, nbHits } = JSON.parse(text).results[0];
  expect({ facets, nbHits }).toEqual({ facets: { [field]: { [value]: count } }, nbHits: count });
});

test('the start warns about a misspelled condition, but not about those for Marketplace plans', async () => {
  const folder = copyCatalog("conditions.push({ term: { 'custom.stag': 'live' } })");
  const script = `
    import { connectToPlanbase } from './planbase.ts';
    import { tryFields } from './search.ts';
    console.log(...(await tryFields(await connectToPlanbase())));`;
  const warnings = await Bun.$`${process.execPath} -e ${script}`.cwd(folder).env(customer.env).text();
  expect(warnings.match(/names [\w.]+/g)).toEqual(['names custom.stag']);
});

test('without settings, the catalog finds the local instance', async () => {
  expect((await search({}, await startCatalog({ PLANBASE_URL: '' }))).status).toBe(200);
});

test.each([
  ["layout.tags.push('custom')", 'can include private fields'],
  ["layout.searched.push('custom.*')", 'can include private fields'],
  ["layout.searched.push('benefits.name')", 'Show benefits'],
  ["layout.facts.push({ field: 'benefits.copay', label: 'Copay' })", 'Show benefits'],
  ["layout.ranges.push({ field: 'benefits.copay', label: 'Copay', choices: [] })", 'Show benefits'],
  ["layout.tags.push('linkedPlanServices.planserviceCostShares.copay')", 'Show benefits'],
  ["layout.facets.push({ field: 'stat', label: 'State' })", 'did you mean state'],
])('the catalog does not start after %s', async (edit, advice) => {
  expect(await startCatalog(customer.env, edit).catch(String)).toContain(advice);
});

test("the example and its README's entries have the right types", async () => {
  const result = await Bun.$`node_modules/@typescript/native/bin/tsc -p ${copyCatalog(edits)}`
    .quiet()
    .nothrow();
  expect({ errors: result.text(), status: result.exitCode }).toEqual({ errors: '', status: 0 });
});
