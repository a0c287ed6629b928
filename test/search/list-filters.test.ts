import { describe, expect, test } from 'bun:test';
import { walk } from '../support/pages.ts';
import { authorize, call, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';
import { adminToken, toResult } from './world.ts';

/* What a portal asks of the list of plans: filters, sorting by price, totals, facets and whole plans. */
const issuer = `Insurer ${unique()}`;
const code = `visit-${unique()}`;

const name = `Primary care visit ${code}`;
const rows = [
  ['Zebra', 2026, 'TX', 'Gold', 500, 9000, { copay: 40 }],
  ['apple', 2026, 'TX', 'Silver', 1500.55, undefined, { copay: 5.95 }],
  ['Äpfel', 2026, 'CA', 'Gold', 0, 7000, { coinsurance: 0.2 }],
  [undefined, 2025, 'TX', 'Gold', 3000, 8000, { copay: 30 }],
  ['Banana', 2025, 'NV', 'Bronze', 20, 100, { copay: 0 }],
] as const;
/** As CMS files have them, in the last two digits of the id. Imports once stored only that. */
const variants = [
  { hiosPlanId: '12345TX0010001-01', variant: '01' },
  { variant: '06' },
  { hiosPlanId: '12345CA0010001-00' },
  { hiosPlanId: '12345TX0010002-01' },
];
const plans = rows.map(
  ([planName, planYear, state, metalLevel, deductible, outOfPocketLimit, price], row) => {
    const { _org, objectId: id, ...plan } = planNumber(`${row}-${unique()}`);
    // Like that of an imported plan.
    const objectId = `${_org}:${id}:${planYear}`;
    const [service = expect.unreachable()] = plan.linkedPlanServices;
    const visit = { _org, objectId: `${objectId}:visit`, objectType: 'benefit', code, name, covered: true };
    return {
      ...plan,
      _org,
      objectId,
      issuer,
      planName,
      planYear,
      state,
      metalLevel,
      market: row < 4 ? 'Individual' : 'Group',
      attributes: { hsaEligible: row < 2 ? 'Yes' : 'No', tier: `${row}`, ...variants[row] },
      validFrom: `${planYear}-01-01`,
      ...(row === 3 && { validTo: '2025-12-31' }),
      planCostShares: { ...plan.planCostShares, deductible, outOfPocketLimit },
      // The last one has the service in the older form.
      ...(row < 4 && { benefits: [{ ...visit, ...price }] }),
      ...(row === 4 && {
        linkedPlanServices: [
          {
            ...service,
            linkedService: { ...service.linkedService, name },
            planserviceCostShares: { ...service.planserviceCostShares, ...price },
          },
        ],
      }),
    };
  },
);
await createPlans(plans);

const list = async (query: string) => {
  const answer = await call('GET', `/v1/plans?${new URLSearchParams({ issuer })}&${query}`);
  return { status: answer.status, body: await answer.json() };
};
/** Returns the rows of the listed plans, over pages of two. */
const rowsOf = async (query: string) => {
  const listed = await walk<{ objectId: string }>(
    `/v1/plans?${new URLSearchParams({ issuer, limit: '2' })}&${query}`,
  );
  return listed.map(({ objectId }) => plans.findIndex((plan) => plan.objectId === objectId));
};

test.each([
  ['planYear=2026', [0, 1, 2]],
  ['planYear=2026&state=TX&state=CA&metalLevel=Gold', [0, 2]],
  ['validOn=2025-12-31', [3, 4]],
  // Number 4 has no last day.
  ['validOn=2026-01-01', [0, 1, 2, 4]],
  ['outOfPocketLimitMax=8000', [2, 3, 4]],
  ['outOfPocketLimitMin=8000', [0, 3]],
  ['market=Group', [4]],
  ['attribute=hsaEligible:Yes', [0, 1]],
  ['attribute=hsaEligible:Yes&attribute=tier:1', [1]],
  [`state=TX&service=${code}&serviceCopayMax=30`, [1, 3]],
  ['variant=standard', [0, 3, 4]],
  ['planYear=2025,2026&state=texas,Ca&metalLevel=BRONZE,+gold', [0, 2, 3]],
  [`service=${code.toUpperCase()}&market=individual&attribute=HSAeligible:yes`, [0, 1]],
  [`q=apfel+${issuer.slice(0, -1).toLowerCase()}`, [2]],
  [`q=${plans[1]?.objectId}`, [1]],
  // The id in the imported file, and the same without its last part, which is the variant at CMS.
  [`q=${plans[1]?.objectId.split(':')[1]}`, [1]],
  [`q=${plans[1]?.objectId.split(':')[1]?.replace(/-\w+$/, '')}`, [1]],
])('a list with %s has exactly the matching plans', async (query, expected) => {
  expect((await rowsOf(query)).toSorted()).toEqual(expected);
});

describe('sorting', () => {
  test.each([
    ['planName', [2, 1, 4, 0, 3]],
    ['-planName', [0, 4, 1, 2, 3]],
    ['deductible', [2, 4, 0, 1, 3]],
    ['-deductible', [3, 1, 0, 4, 2]],
    ['outOfPocketLimit', [4, 2, 3, 0, 1]],
    ['-outOfPocketLimit', [0, 3, 2, 4, 1]],
    [`serviceCopay&serviceName=${code}`, [4, 1, 3, 0, 2]],
    [`-serviceCopay&serviceName=${code}`, [0, 3, 1, 4, 2]],
  ])('by %s, across pages', async (sort, expected) => {
    expect(await rowsOf(`sort=${sort}`)).toEqual(expected);
  });

  test.each([
    ['serviceCopay', [0, 5.95, 30, 40, undefined]],
    ['-serviceCopay', [40, 30, 5.95, 0, undefined]],
    ['deductible', [0, 20, 500, 1500.55, 3000]],
    ['outOfPocketLimit', [100, 7000, 8000, 9000, undefined]],
    ['-outOfPocketLimit', [9000, 8000, 7000, 100, undefined]],
  ])('by %s returns that amount with each plan', async (sort, expected) => {
    const { body } = await list(`serviceName=${code}&sort=${sort}`);
    expect(body.items.map((item: Record<string, number>) => item[sort.replace('-', '')])).toEqual(expected);
  });

  test('by the price of a service of the older form says that its deductible applies', async () => {
    const { body } = await list(`serviceName=${code}&sort=serviceCopay`);
    expect(body.items[0]).toMatchObject({ planName: 'Banana', deductibleApplies: 'first' });
  });

  test('by the price of no service is refused', async () => {
    expect(await list('sort=serviceCopay')).toMatchObject({
      status: 400,
      body: { detail: expect.stringContaining('select a service') },
    });
  });
});

test.each([
  ['metalLevel=Glod&state=TX', ['metalLevel']],
  // A plan may have a code that is no state.
  ['state=ZZ', ['state']],
  ['org=other.example', ['org']],
  // Each matches a plan, but none matches both.
  ['state=NV&metalLevel=Gold', []],
])('an empty list with %s says which filters match nothing', async (query, unmatched) => {
  expect((await list(query)).body).toEqual({ items: [], unmatched });
});

test('an empty list of an organization without plans blames no filter', async () => {
  const headers = await authorize({ org: `${unique()}.example` });
  const answer = await call('GET', '/v1/plans?state=TX', { headers });
  expect(await answer.json()).toEqual({ items: [], unmatched: ['org'] });
});

test('total and facets count all matching plans, not only those of the page', async () => {
  const { body } = await list('include=total&facets=state&facets=planYear&limit=1&deductibleMax=2000');
  expect(body.items).toMatchObject([
    { planName: 'Zebra', issuer, planYear: 2026, state: 'TX', metalLevel: 'Gold' },
  ]);
  expect(body.total).toBe(4);
  expect(body.facets.state).toEqual([
    { value: 'TX', count: 2 },
    { value: 'CA', count: 1 },
    { value: 'NV', count: 1 },
  ]);
  expect(body.facets.planYear).toEqual([
    { value: '2026', count: 3 },
    { value: '2025', count: 1 },
  ]);
});

test('include=plan returns several plans as they are stored', async () => {
  const wanted = plans.slice(1, 3).map(({ objectId }) => objectId);
  const { body } = await list(`include=plan&include=total&${wanted.map((id) => `objectId=${id}`).join('&')}`);
  const stored = await Promise.all(wanted.map(async (id) => (await call('GET', `/v1/plans/${id}`)).json()));
  expect(body.total).toBe(2);
  for (const { etag, revision } of body.items) expect(etag).toBe(`"${revision}"`);
  const found = new Map(
    body.items.map((item: { objectId: string; plan: object }) => [item.objectId, item.plan]),
  );
  expect(wanted.map((id) => found.get(id))).toEqual(stored);
  expect(await list('include=plan&limit=21')).toMatchObject({
    status: 400,
    body: { detail: expect.stringContaining('at most 20') },
  });
});

test('aggregations count plans without a value, and return percentiles', async () => {
  const shares = { percentiles: { field: 'deductible', percents: [0, 50] } };
  const aggs = {
    names: { terms: { field: 'planName.keyword', missing: 'unnamed', order: { _key: 'desc' }, size: 2 } },
    years: { terms: { field: 'planYear', missing: 0 } },
    shares: { children: { type: 'planCostShares' }, aggs: { shares } },
    benefits: { children: { type: 'benefit' }, aggs: { covered: { terms: { field: 'covered' } } } },
  };
  const { aggregations } = await toResult(adminToken, { query: { term: { issuer } }, size: 0, aggs });
  expect(aggregations).toMatchObject({
    names: { buckets: [{ key: 'Äpfel' }, { key: 'unnamed', docCount: 1 }] },
    years: { buckets: [{ key: 2026 }, { key: 2025 }] },
    benefits: { aggregations: { covered: { buckets: [{ key: true, docCount: 4 }] } } },
    shares: {
      aggregations: {
        shares: {
          percentiles: [
            { percent: 0, value: 0 },
            { percent: 50, value: 500 },
          ],
        },
      },
    },
  });
});

test('hits have the values by which they are sorted, and the entity tag of their plan', async () => {
  const ofPlans = { has_parent: { parent_type: 'plan', query: { term: { issuer } } } };
  const query = { bool: { filter: [ofPlans, { term: { relation: 'planCostShare' } }] } };
  const { hits } = await toResult(adminToken, { query, sort: ['outOfPocketLimit'], _source: false });
  expect(hits.map(({ sort }) => sort)).toEqual([[100], [7000], [8000], [9000], [null]]);
  const planId = plans[4]?.objectId;
  const etag = (await call('GET', `/v1/plans/${planId}`)).headers.get('etag');
  expect(hits[0]).toMatchObject({ planId, etag, revision: Number(etag?.slice(1, -1)) });
  expect(hits[0]).not.toHaveProperty('source');
});

test('hits say whose they are if the token gives access to several organizations', async () => {
  const search = { query: { term: { issuer } }, size: 1, _source: false };
  expect((await toResult(adminToken, search)).hits[0]).toHaveProperty('_org', 'example.com');
  expect((await toResult(await token(), search)).hits[0]).not.toHaveProperty('_org');
});

test('suggestions name what somebody may mean, also with a typing error', async () => {
  const suggest = async (prefix: string, limit = '20') => {
    const query = new URLSearchParams({ prefix, limit, include: 'meant' });
    return await (await call('GET', `/v1/suggestions?${query}`)).json();
  };
  for (const text of [name, `vsit ${code}`]) {
    // The second is of the older form.
    expect(await suggest(text)).toMatchObject({ services: [{ code, name }, { name }], planNames: [] });
  }
  const { services, planNames } = await suggest(issuer);
  expect([services, planNames.toSorted()]).toEqual([[], ['Banana', 'Zebra', 'apple', 'Äpfel']]);
  expect((await suggest(issuer, '2')).planNames).toHaveLength(2);
  expect((await suggest(name, '1')).services).toEqual([{ code, name }]);
  expect((await suggest('PCP')).services).toContainEqual({ code, name });
});

test.each([
  [{ term: { 'attributes.hsaEligible': 'Yes' } }, 2],
  [{ term: { 'attributes.tier': 1 } }, 1],
  [{ match: { 'attributes.hsaEligible': 'No' } }, 3],
  [{ terms: { 'attributes.tier': ['0', '4', 'No'] } }, 2],
  [{ prefix: { 'attributes.hiosPlanId': '12345TX' } }, 2],
  [{ wildcard: { 'attributes.hiosPlanId': '*-00' } }, 1],
  [{ fuzzy: { 'attributes.hsaEligible': 'Yas' } }, 2],
  [{ fuzzy: { 'attributes.hsaEligibl': 'Yes' } }, 0],
  [{ fuzzy: { 'attributes.tier': '1' } }, 1],
  [{ exists: { field: 'attributes.variant' } }, 2],
])('a search for %j finds %d plans', async (clause, count) => {
  const { hits } = await toResult(adminToken, {
    query: { bool: { filter: [{ term: { issuer } }, clause] } },
  });
  expect(hits).toHaveLength(count);
});

test('an aggregation of an attribute has only its values', async () => {
  const aggs = { hsa: { terms: { field: 'attributes.hsaEligible', size: 1 } } };
  const { aggregations } = await toResult(adminToken, { query: { term: { issuer } }, aggs });
  expect(aggregations).toEqual({ hsa: { buckets: [{ key: 'No', docCount: 3 }], otherDocCount: 2 } });
});
