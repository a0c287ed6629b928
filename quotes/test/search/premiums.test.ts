import { expect, test } from 'bun:test';
import { makeOrg } from '../../../test/search/own-org.ts';
import { holdSearches } from '../../../test/support/elasticsearch-proxy.ts';
import { admin } from '../../../test/support/pipeline.ts';
import { authorize, call } from '../../../test/support/planbase.ts';
import { planNumber, unique } from '../../../test/support/plans.ts';
import { startApi } from '../../../test/support/role.ts';
import { createPlans } from '../../../test/support/searchable.ts';

/* What plans cost a month, and where they are sold. */
const issuer = `Insurer ${unique()}`;
/** Two counties, of which the second has two rating areas. */
const [whole, divided] = ['01001', '31025'];
const byAge = { '0': 300.1, '15': 310, '21': 500, '40': 650.25, '64': 1500 };
const premiums = {
  Cheap: [{ ratingArea: 1, counties: [whole], prices: byAge, tobaccoPrices: { '0': 300.1, '21': 600.5 } }],
  Split: [
    { ratingArea: 1, zipCodes: { [divided]: ['68048', '683'] }, prices: { '0': 700 } },
    {
      ratingArea: 2,
      // These are the first prices of their area, although the other area has earlier ones.
      validFrom: '2026-01-01',
      counties: [whole],
      zipCodes: { [divided]: ['69001'] },
      prices: { '0': 800 },
      lastAge: 63,
    },
    // Of two prices in one place, the higher one counts.
    { ratingArea: 3, counties: [whole], prices: { '0': 1 }, lastAge: 63 },
  ],
  Family: [
    {
      ratingArea: 1,
      counties: [whole],
      validTo: '2026-03-31',
      familyPrices: {
        adult: 10,
        adultAndOneChild: 15,
        coupleAndTwoChildren: 30,
        coupleAndThreeOrMoreChildren: 40,
      },
    },
    {
      ratingArea: 1,
      counties: [whole],
      validFrom: '2026-04-01',
      familyPrices: { adult: 11, coupleAndTwoChildren: 27.5 },
    },
  ],
};
const limits: Readonly<Record<string, object>> = {
  Cheap: { outOfPocketLimit: 9000, familyOutOfPocketLimit: 18000 },
  Split: { outOfPocketLimit: 8000, familyOutOfPocketLimit: 10000 },
};
const plans = Object.entries(premiums).map(([planName, found]) => {
  const plan = planNumber(unique());
  return {
    ...plan,
    issuer,
    planName,
    planYear: 2026,
    validFrom: '2026-01-01',
    premiums: found,
    ...(planName !== 'Family' && { diabetesCost: planName === 'Split' ? 1000.5 : 5000 }),
    planCostShares: { ...plan.planCostShares, ...limits[planName] },
  };
});
await createPlans(plans);

async function list(query: string) {
  const path = `/v1/plans?issuer=${encodeURIComponent(issuer)}&${query}`;
  const response = await call('GET', path);
  expect(response.status).toBe(200);
  return await response.json();
}

/** Returns the name and the monthly price of each plan, by price. */
const prices = async (query: string) =>
  (await list(`${query}&sort=premium`)).items.map(({ planName, premium }: never) => [planName, premium]);

test('lists what plans cost a month where people live, to the cent', async () => {
  expect(await prices(`county=${whole}&age=40`)).toEqual([
    ['Family', 10],
    ['Cheap', 650.25],
    ['Split', 800],
  ]);
  expect(await prices(`county=${whole}&tobaccoAge=70`)).toEqual([
    ['Family', 10],
    ['Cheap', 600.5],
  ]);
  // Everybody from 21 on pays, and the three oldest below.
  expect(await prices(`county=${whole}&age=41&age=21&age=20&age=16&age=14&age=2`)).toEqual([
    ['Family', 40],
    ['Cheap', 650.25 + 500 + 310 + 310 + 300.1],
    ['Split', 4000],
  ]);
  // A couple with two children, at the start of the plan and in its second quarter.
  const family = `county=${whole}&age=40&age=39&age=9&age=6`;
  expect((await prices(family))[0]).toEqual(['Family', 30]);
  expect((await prices(`${family}&validOn=2026-04-01`))[0]).toEqual(['Family', 27.5]);
});

test.each([
  ['age=14', { Family: 10, Cheap: 300.1, Split: 800 }],
  ['age=15', { Family: 10, Cheap: 310, Split: 800 }],
  ['age=63', { Family: 10, Cheap: 650.25, Split: 800 }],
  // Only one plan has prices for tobacco.
  ['tobaccoAge=21', { Family: 10, Cheap: 600.5, Split: 800 }],
  ['age=21&age=20', { Family: 15, Cheap: 810, Split: 1600 }],
  ['age=21&validOn=2026-03-31', { Family: 10, Cheap: 500, Split: 800 }],
  // Next to a couple, people under 26 are dependents.
  ['age=50&age=48&age=25&age=23', { Family: 30, Cheap: 2300.5, Split: 3200 }],
  [Array(10).fill('age=26').join('&'), { Cheap: 5000, Split: 8000 }],
])('a list with %s has the premiums %o', async (query, expected) => {
  expect(await prices(`county=${whole}&${query}`)).toEqual(Object.entries(expected));
});

test('knows which part of a county has the plan, and at what price', async () => {
  const inside = (zipCode: string) => prices(`county=${divided}&age=30&zipCode=${zipCode}`);
  expect(await Promise.all(['68048', '68399', '69001', '68047'].map(inside))).toEqual([
    [['Split', 700]],
    [['Split', 700]],
    [['Split', 800]],
    [],
  ]);
  expect(await prices(`county=${divided}&age=30`)).toEqual([]);
  expect((await list(`county=${whole}`)).items).toHaveLength(3);
  const asksFor = async (query: string) => (await list(query)).needsZipCode;
  expect(await asksFor(`county=${divided}`)).toBe(true);
  expect(await asksFor(`county=${divided}&zipCode=68048`)).toBeUndefined();
  expect(await asksFor(`county=${whole}`)).toBeUndefined();
  // Others have no plans there.
  const headers = await authorize({ org: 'other.example' });
  const theirs = await (await call('GET', `/v1/plans?county=${divided}`, { headers })).json();
  expect(theirs).toEqual({ items: [], unmatched: expect.any(Array) });
});

test('lists the cost of a year with little or much care', async () => {
  const order = async (sort: string) =>
    (await list(`county=${whole}&age=40&sort=${sort}`)).items.map((item: never) => [
      item['planName'],
      item[sort],
    ]);
  expect(await order('yearWithoutCare')).toEqual([
    ['Family', 120],
    ['Cheap', 7803],
    ['Split', 9600],
  ]);
  expect(await order('yearWithDiabetes')).toEqual([
    ['Split', 10600.5],
    ['Cheap', 12803],
    ['Family', undefined],
  ]);
  expect((await order('yearAtMost'))[0]).toEqual(['Cheap', 16803]);
  const { items } = await list(`county=${whole}&age=40&age=40&sort=yearAtMost`);
  expect(items).toMatchObject([{ yearAtMost: 19200 + 10000 }, { yearAtMost: 15606 + 18000 }]);
});

test('premiumMax includes its own amount, and counts for totals', async () => {
  const count = async (max: number) =>
    (await list(`county=${whole}&age=40&include=total&premiumMax=${max}`)).total;
  expect([await count(650.24), await count(650.25), await count(100_000)]).toEqual([1, 2, 3]);
});

test.each([
  ['age=40', 'add county'],
  ['zipCode=68048', 'add county'],
  [`county=${whole}&sort=premium`, 'add county and age'],
  [`county=${whole}&age=40&age=41&premiumMax=5`, 'one person'],
  [`county=${whole}&sort=yearAtMost`, 'add county and age'],
  [`county=${whole}&premiumMax=5`, 'one person'],
  [`county=${whole}${'&age=40'.repeat(10)}&tobaccoAge=40`, 'at most 10'],
  ['state=Texsa', 'There is no state'],
  [`state=${'TX,'.repeat(100)}TX`, '100'],
  ['county=1001&age=40', 'five digits'],
])('a list with the invalid parameters %s gets 400', async (query, reason) => {
  const response = await call('GET', `/v1/plans?${query}`);
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(reason)]);
});

test.each(['premium', 'yearWithDiabetes', 'yearAtMost'])(
  'pages by %s have each plan once, and count all',
  async (sort) => {
    const query = `county=${whole}&age=40&sort=${sort}&include=total&facets=planYear`;
    const { items } = await list(query);
    const paged = [];
    for (let cursor = ''; cursor !== undefined;) {
      const page = await list(`${query}&limit=1${cursor && `&cursor=${cursor}`}`);
      expect(page).toMatchObject({ total: 3, facets: { planYear: [{ value: '2026', count: 3 }] } });
      paged.push(...page.items);
      cursor = page.cursor;
    }
    expect(paged).toEqual(items);
  },
);

test.each([
  [`county=${whole}&age=40&premiumMax=0.5`, ['premiumMax']],
  ['county=01999&age=40&premiumMax=5', ['county']],
  [`county=${whole}&age=40&planYear=1901&sort=premium`, ['planYear']],
  [`county=${whole}&age=40&planYear=1901&premiumMax=0.5`, ['planYear', 'premiumMax']],
  ['county=01999&age=40&planYear=2026&premiumMax=5', ['county']],
])('a list with %s is empty, and reports %p as unmatched', async (query, unmatched) => {
  expect(await list(query)).toEqual({ items: [], unmatched });
});

test('the reasons for an empty list are found without sending the IDs of other years to the index', async () => {
  const proxy = holdSearches(/"each"/);
  const { url: base } = await startApi({ ELASTICSEARCH_URLS: proxy.url });
  const response = await call('GET', `/v1/plans?county=${whole}&age=40&planYear=1901&premiumMax=999`, {
    base,
  });
  expect(await response.json()).toEqual({ items: [], unmatched: ['planYear'] });
  expect(proxy.searches.join()).toContain('1901');
  expect(proxy.searches.join()).not.toContain(plans[0].objectId);
});

test('prices plans of all years and of none, and for admins those of one organization', async () => {
  const county = '01003';
  const org = `${crypto.randomUUID()}.example`;
  const toPlan = (price: number, more = {}) => ({
    ...planNumber(unique()),
    issuer,
    premiums: [{ ratingArea: 1, counties: [county], prices: { '0': price } }],
    ...more,
  });
  await createPlans([toPlan(3, { planYear: 2026 }), toPlan(1, { planYear: 2027 }), toPlan(4)]);
  await createPlans(
    [JSON.parse(JSON.stringify(toPlan(2)).replaceAll('example.com', org))],
    await authorize({ org }),
  );
  const find = async (query: string, headers = {}) => {
    const path = `/v1/plans?issuer=${encodeURIComponent(issuer)}&county=${county}&age=40&sort=premium${query}`;
    return (await (await call('GET', path, { headers })).json()).items.map(({ premium }) => premium);
  };
  expect(await find('')).toEqual([1, 3, 4]);
  expect(await find('&planYear=2026&planYear=2027')).toEqual([1, 3]);
  expect(await find('', admin)).toEqual([1, 3, 4]);
  expect(await find(`&org=${org}`, admin)).toEqual([2]);
});

test('a list from memory has the same items as one from the index, and follows a very large write', async () => {
  const { plan, headers } = await makeOrg();
  const toRates = (price: number) => ({ ratingArea: 1, counties: [whole], prices: { '0': price } });
  // In UTF-16, these two are in the opposite order of their bytes.
  const stored = [
    plan('\uFF5E', {
      planYear: 2026,
      issuer,
      planName: 'A',
      state: 'AL',
      metalLevel: 'Gold',
      premiums: [toRates(5)],
    }),
    plan('\u{1F600}', {
      planYear: 2026,
      attributes: { hiosPlanId: '11111AL0010001-01' },
      premiums: [toRates(5)],
    }),
    plan('large', { planYear: 2026, premiums: [toRates(9)] }),
  ];
  await createPlans(stored, headers);
  const find = async (query: string) =>
    (await call('GET', `/v1/plans?county=${whole}&age=40&include=total&${query}`, { headers })).json();
  const fromIndex = await find('sort=objectId&premiumMax=5');
  expect(fromIndex.total).toBe(2);
  expect(await find('sort=premium&premiumMax=5')).toEqual(fromIndex);

  const counties = Array.from({ length: 400 }, (_, at) => `${90_000 + at}`);
  const elsewhere = Array.from({ length: 50 }, (_, at) => ({ ...toRates(1), ratingArea: 2 + at, counties }));
  const body = { ...stored[2], premiums: [...elsewhere, toRates(3)] };
  const written = await call('PUT', `/v1/plans/${body.objectId}`, {
    body,
    headers: { ...headers, 'if-match': '*' },
  });
  expect((await find('sort=premium')).items[0]).toMatchObject({
    premium: 3,
    etag: written.headers.get('etag'),
  });
});
