/** Readers of a site that changes, on hosts that misbehave. */
import { afterEach, describe, expect, setSystemTime, test } from 'bun:test';
import { makeFolder } from '../../../test/support/at-end.ts';
import { setDay } from '../../../test/support/day.ts';
import { readAge } from '../../published/age.ts';
import { Cache } from '../../published/cache.ts';
import { createPublishedApi } from '../../published/fetch.ts';
import { openFolder } from '../../published/folder.ts';
import { PublishedMarkets } from '../../published/markets.ts';
import { openMarkets } from '../../published/open-markets.ts';
import { counties, makePlan, publish, readAll } from './support.ts';

afterEach(() => setSystemTime());

type Files = Record<string, string>;

async function toSite(plans, declarations = []): Promise<Files> {
  const folder = makeFolder();
  await publish(folder, plans, declarations);
  return readAll(folder);
}

const toPlans = (price: number) => [
  makePlan(1, price),
  makePlan(1, price - 50, { planYear: 2026 }),
  makePlan(1, price - 100, { state: 'OK' }),
];
const [first, second] = [await toSite(toPlans(400)), await toSite(toPlans(480))];

const withManifest = (files: Files, changes: object): Files => ({
  ...files,
  'planbase.json': JSON.stringify({ ...JSON.parse(files['planbase.json']), ...changes }),
});

const toReadFile = (host: { files: Files }) => async (path: string) => Buffer.from(host.files[path]);

/** `interfere` may answer in place of the host. */
async function open(options = {}, url = 'https://plans.example/site') {
  const host = {
    files: first,
    requests: [],
    interfere: (_path: string, _init: RequestInit): unknown => undefined,
  };
  async function fetch(url: string, init: RequestInit) {
    const path = new URL(url).pathname.replace('/site/', '');
    host.requests.push({ url, path, ...init });
    const other = await host.interfere(path, init);
    return other ?? new Response(host.files[path], { status: path in host.files ? 200 : 404 });
  }
  const markets = await openMarkets(url, { fetch, ...options });
  const quote = (more = {}) => markets.quote({ county: counties.TX, people: [{ age: 40 }], ...more });
  const price = async (county = counties.TX) => (await quote({ county })).items[0].premium;
  return { host, markets, quote, price };
}

const pass = (minutes: number) => setSystemTime(Date.now() + minutes * 60_000);

describe('a new edition', () => {
  test('is found after five minutes, or at once by refresh', async () => {
    const { host, markets, price } = await open();
    expect(await price()).toBe(400);
    host.files = withManifest(second, { date: '2030-01-01' });
    pass(4);
    expect(await price()).toBe(400);
    pass(1);
    expect([await Promise.all([price(), price()]), markets.date]).toEqual([[480, 480], '2030-01-01']);
    host.files = first;
    await markets.refresh();
    expect(await price()).toBe(400);
  });

  test('is found when a file is missing, and the whole answer comes from it', async () => {
    const { host, quote, price } = await open();
    await price();
    host.files = second;
    const { renewal } = await quote({ currentPlan: toPlans(0)[1].objectId });
    expect([renewal.previous.netPremium, renewal.netPremium]).toEqual([430, 480]);
  });

  test('does not enter an answer that has begun', async () => {
    const { host, markets, quote } = await open();
    host.files = { ...first, ...second };
    host.interfere = async () => {
      host.interfere = () => undefined;
      await markets.refresh();
    };
    const { renewal } = await quote({ currentPlan: toPlans(0)[1].objectId });
    expect([renewal.previous.netPremium, renewal.netPremium]).toEqual([350, 400]);
  });

  test('is not undone by a slow response with the earlier manifest', async () => {
    const { host, markets, price } = await open();
    const slow = Promise.withResolvers();
    host.interfere = () => slow.promise;
    const early = markets.refresh();
    [host.interfere, host.files] = [() => undefined, { ...first, ...second }];
    await markets.refresh();
    slow.resolve(new Response(first['planbase.json']));
    await early;
    expect(await price()).toBe(480);
  });

  test('in a newer format ends the old prices', async () => {
    const { host, price } = await open();
    await price();
    host.files = withManifest(first, { format: 999 });
    pass(5);
    await expect(price()).rejects.toThrow('format 999');
    host.files = first;
    expect(await price()).toBe(400);
  });

  test('is left alone by a command', async () => {
    const host = { files: first };
    const { reader } = createPublishedApi(toReadFile(host), { isPinned: true });
    const opened = await reader.refresh();
    host.files = second;
    pass(5);
    expect(await reader.answer(async ({ folder }) => folder)).toBe(opened);
    await expect(reader.answer((markets) => markets.cards(counties.TX, 2027))).rejects.toThrow(
      'cannot be read',
    );
  });
});

test('a check without a change downloads only the manifest', async () => {
  const { host, markets, price } = await open();
  await price();
  [host.files, host.requests] = [withManifest(first, { checked: '2030-01-01' }), []];
  pass(5);
  await price();
  expect(host.requests).toMatchObject([{ path: 'planbase.json', cache: 'no-cache' }]);
  expect(markets.checked).toBe('2030-01-01');
});

describe('a host', () => {
  test('that fails for a moment is asked again', async () => {
    const { host, price } = await open();
    const failures = [() => new Response('', { status: 500 }), () => Promise.reject(new TypeError('reset'))];
    host.interfere = () => failures.shift()?.();
    expect(await price()).toBe(400);
  });

  test('that stays down leaves what is loaded, and its errors hide the query', async () => {
    const { host, markets, price } = await open({}, 'https://plans.example/site?key=secret');
    await price();
    host.interfere = () => Promise.reject(new TypeError(`cannot reach ${host.requests.at(-1).url}`));
    host.requests = [];
    const error = await price(counties.OK).catch((error) => error);
    expect([error.status, host.requests.length]).toEqual([503, 3]);
    expect(error.message).toMatch(/cannot reach \S+\.json\. Try again later/);
    await expect(markets.refresh()).rejects.toMatchObject({ status: 503 });
    host.interfere = () => new Promise(() => {});
    pass(5);
    expect(await price()).toBe(400);
  });

  test.each([200, 404])('whose cache has a start page with status %d is bypassed', async (status) => {
    const { host, price } = await open();
    host.interfere = (_, { cache }) => (cache === 'reload' ? undefined : new Response('<html>', { status }));
    expect(await price()).toBe(400);
  });

  test('gets the query and the headers with every request', async () => {
    const headers = { authorization: 'Bearer a' };
    const { host, price } = await open({ headers }, 'https://plans.example/site/index.html?a=%2B&b#c');
    await price();
    expect(host.requests.length).toBeGreaterThan(3);
    for (const request of host.requests)
      expect(request).toMatchObject({ url: `https://plans.example/site/${request.path}?a=%2B&b`, headers });
  });
});

test('the signal ends a download, and every later call', async () => {
  const closing = new AbortController();
  const { host, price } = await open({ signal: closing.signal });
  await price();
  host.interfere = (_, { signal }) =>
    new Promise((_, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason));
      closing.abort(new Error('closed'));
    });
  await expect(price(counties.OK)).rejects.toThrow(/^closed$/);
  await expect(price()).rejects.toBe(closing.signal.reason);
});

describe('memory', () => {
  test.each([
    [undefined, false],
    [1_000, true],
  ])('with maxBytes %p, a second quote downloads again: %p', async (maxBytes, isDownloaded) => {
    const { host, price } = await open({ maxBytes });
    await price();
    host.requests = [];
    expect([await price(), host.requests.length > 0]).toEqual([400, isDownloaded]);
  });

  test('the least recently used group of plans is evicted, and an oversized one evicts no other', async () => {
    const cache = new Cache();
    const loaded: string[] = [];
    for (const name of 'abacXacb') {
      await cache.borrow()(name, '', async (count) => {
        loaded.push(name);
        count(name === 'X' ? 21 : 10);
      });
      cache.trim(20);
    }
    expect(loaded.join('')).toBe('abcXb');
  });
});

describe("a site's age", async () => {
  const examples = await toSite([makePlan(1, 400, { attributes: { fictional: 'Yes' } })]);
  const date = '2027-01-01';
  test.each([
    ['59 days', first, { date }, '2027-03-01', {}],
    ['60 days', first, { date }, '2027-03-02', { uncheckedSince: date }],
    ['a later check', first, { date, checked: '2027-02-01' }, '2027-03-02', {}],
    ['an old check', first, { date: '2027-03-01', checked: date }, '2027-03-02', { uncheckedSince: date }],
    ['the examples', examples, { date }, '2027-12-30', {}],
    ['an ended year', first, { checked: '2028-01-01' }, '2028-01-02', { endedYear: 2027 }],
  ])('is reported only if the site is outdated: %s', async (_, files, manifest, today, expected) => {
    const folder = await openFolder(toReadFile({ files: withManifest(files, manifest) }));
    expect(await readAge(new PublishedMarkets(folder), new Date(today))).toEqual(expected);
  });
});

describe('the default year', () => {
  afterEach(() => setDay());
  test.each([
    ['is a complete one, although the next has as many plans', 2026, [2026], 3, 2026],
    ['is the newest of the complete ones', 2026, [2026, 2027], 1, 2027],
    ['is the newest if none is complete', 2026, [], 1, 2027],
    ['is not one that is over, if the next has most of its plans', 2027, [2026], 2, 2027],
    ['is one that is over, if only one plan was copied to the next', 2027, [2026], 1, 2026],
  ])('%s', async (_, thisYear, complete, nextCount, expected) => {
    setDay(`${thisYear}-06-01`);
    const { host, markets, quote } = await open();
    const toPlans = (planYear, length) =>
      Array.from({ length }, (_, at) => makePlan(at + 1, 400, { planYear }));
    const both = [...toPlans(2026, 3), ...toPlans(2027, nextCount)];
    const declarations = complete.map((planYear) => {
      const objectIds = both.filter((plan) => plan.planYear === planYear).map(({ objectId }) => objectId);
      return { state: 'TX', planYear, benchmarkPlans: [{ kind: 'silver', objectIds }] };
    });
    host.files = await toSite(both, declarations);
    await markets.refresh();
    expect((await quote()).planYear).toBe(expected);
  });

  const lawless = [2993, 2992, 2991];
  const plans = [...lawless, 2027].map((planYear) => makePlan(1, 400, { planYear }));
  const benchmarkPlans = [{ kind: 'silver', objectIds: [plans[3].objectId] }];
  test.each([
    ['is not one without law while an earlier one has a tax credit', { benchmarkPlans }, 2027],
    ['is the newest if no year has one', {}, 2993],
  ])('%s', async (_, declared, planYear) => {
    const { host, markets, quote } = await open();
    host.files = await toSite(plans, [{ state: 'TX', planYear: 2027, ...declared }]);
    await markets.refresh();
    expect((await quote()).planYear).toBe(planYear);
  });
});
