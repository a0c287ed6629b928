/** A first visit needs few downloads, and begins them early. */
import { expect, test } from 'bun:test';
import { listStatesByFips } from '../../../src/plan/places/counties.ts';
import { makeFolder } from '../../../test/support/at-end.ts';
import { createPublishedApi } from '../../published/fetch.ts';
import { prefetch } from '../../published/prefetch.ts';
import { readFrom } from '../../published/read-source.ts';
import { openPage } from './open-page.ts';
import { counties, makePlan, publish, readAll } from './support.ts';

/** Each is of another insurer, and so in a group of its own. */
const plans = Array.from({ length: 20 }, (_, at) => makePlan(at, 400 + at, { issuer: `Insurer ${at}` }));
const others = [makePlan(1, 300, { planYear: 2026 }), makePlan(1, 200, { state: 'OK' })];
const folder = makeFolder();
const zipCodes = [{ zipCode: '77339', counties: [counties.TX, '48339'] }];
// A quote in a market that is not complete would look at the year before.
const benchmarkPlans = [{ kind: 'silver', objectIds: plans.map(({ objectId }) => objectId) }];
const declared = { state: 'TX', planYear: 2027, zipCodes, benchmarkPlans };
const published = await publish(folder, [...plans, ...others], [declared]);

/** Returns what was downloaded before a quote and for it, and its plans. */
async function visit(address: object, { guess = address, fails = (_path: string) => false } = {}) {
  const downloads: string[] = [];
  const read = readFrom(folder);
  const { readFile, done } = prefetch(
    async (path) => {
      downloads.push(path);
      if (fails(path)) throw new Error('offline');
      return await read(path);
    },
    { contents: published.manifest.contents, states: listStatesByFips(), ...guess },
  );
  await done;
  const early = downloads.splice(0);
  fails = () => false;
  const { fetch, reader } = createPublishedApi(readFile);
  const body = JSON.stringify({ ...address, people: [{ age: 40 }] });
  const { items } = await (
    await fetch(new Request('http://host/v1/quotes', { method: 'POST', body }))
  ).json();
  return { early, late: [...downloads], items, reader, downloads };
}

test('the smallest of a county’s many groups share a file, and each plan keeps its rates', async () => {
  const index = await published.read(
    published.contents.markets.find(({ planCount }) => planCount === 20).index,
  );
  expect((await published.read(index.counties[counties.TX])).groups).toHaveLength(12);
  const { items } = await visit({ county: counties.TX });
  expect(items.map(({ planName, premium }) => [planName, premium])).toEqual(
    plans.map((_, at) => [`Plan ${at}`, 400 + at]),
  );
});

test.each([
  [{ zipCode: '77004' }, 17],
  [{ county: counties.TX }, 16],
  [{ zipCode: '77339', county: counties.TX }, 17],
  [{ zipCode: '77004', planYear: 2026 }, 6],
  [{ county: counties.OK }, 5],
])('a link to %j downloads all of its files early, each once, and no other', async (address, count) => {
  const { early, late } = await visit(address);
  expect([early.length, late]).toEqual([count, []]);
});

test.each([
  ['no place', {}, 2],
  ['a ZIP code in two counties', { zipCode: '77339' }, 3],
  ['another county', { county: counties.OK }, 5],
  ['contents that are gone', { contents: 'a'.repeat(20), zipCode: '77004' }, 18],
  ['contents outside of the folder', { contents: '../outside' }, 2],
])('prefetching files with %s does not change the quote', async (_, guess, count) => {
  const { early, items } = await visit({ zipCode: '77004' }, { guess });
  expect([early.length, items.length]).toEqual([count, 20]);
});

test('the places and the index of a folder with one state do not wait for the manifest', async () => {
  const site = makeFolder();
  const { manifest, contents } = await publish(site, [makePlan(1, 400)]);
  const downloads: string[] = [];
  const read = (path: string) => {
    downloads.push(path);
    return path === 'planbase.json' ? Promise.reject(new Error('offline')) : readFrom(site)(path);
  };
  await prefetch(read, { contents: manifest.contents, zipCode: '77004', states: listStatesByFips() }).done;
  const names = [manifest.contents, contents.places['77'], contents.markets[0].index];
  expect(downloads).toEqual(names.map((name) => `data/${name}.json`).toSpliced(1, 0, 'planbase.json'));
});

test('a failed download is forgotten, and the manifest is read again later', async () => {
  const failed = await visit({ county: counties.TX }, { fails: (path) => path.startsWith('data/') });
  expect(failed.items).toHaveLength(20);
  const { reader, downloads } = await visit({ county: counties.TX });
  await reader.refresh();
  expect(downloads).toEqual(['planbase.json']);
});

test('the page has a county’s files before its other scripts, and downloads none twice', async () => {
  const { host, page } = await openPage(folder);
  expect(readAll(folder)['index.html']).toContain(
    `rel="preload" as="fetch" href="data/${published.manifest.contents}.json"`,
  );
  const listData = () => host.visits.map(({ url }) => url).filter((url) => url.endsWith('.json'));
  const { promise: hasData, resolve } = Promise.withResolvers();
  page.on('response', () => listData().length >= 17 && resolve());
  await page.route(/\/(main|published|style)[\w-]*\.(js|css)$/, (route) =>
    hasData.then(() => route.continue()),
  );
  await page.goto(`${host.url}#zipCode=77004&age=40`, { waitUntil: 'commit' });
  await page.locator('.offers h3 a').first().waitFor();
  expect(listData()).toEqual([...new Set(listData())]);
});
