import { expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const suffix = unique();
const { objectId, _org, planCostShares, ...plan } = planNumber(suffix);
const benefit = (code: string, more: object) => {
  const ids = { _org, objectId: `${objectId}:${code}`, objectType: 'benefit' };
  return { ...ids, code: `${code}-${suffix}`, name: `${code} ${suffix}`, covered: true, ...more };
};
const real = {
  ...plan,
  _org,
  objectId,
  linkedPlanServices: [],
  planName: `Example ${suffix}`,
  planYear: 2026,
  state: 'TX',
  planCostShares: { ...planCostShares, deductible: 1500 },
  benefits: [
    benefit('visit', { copay: 30, deductibleApplies: 'no' }),
    benefit('therapy', { copay: 20, coinsurance: 0.4, deductibleApplies: 'first' }),
    benefit('surgery', { copay: 500, deductibleApplies: 'first' }),
    benefit('brand-drugs', { copay: 60, deductibleApplies: 'also' }),
    benefit('acupuncture', { covered: false }),
  ],
};
/** It has a deductible only for drugs. */
const drugs = {
  ...planNumber(`${suffix}-drugs`),
  planCostShares: { ...planNumber(`${suffix}-drugs`).planCostShares, deductible: 0, drugDeductible: 200 },
  benefits: [
    {
      ...benefit('generic-drugs', { copay: 5, deductibleApplies: 'first' }),
      objectId: `${objectId}:generic`,
    },
    { ...benefit('checkup', { copay: 600 }), objectId: `${objectId}:checkup` },
  ],
};
await createPlans([real, drugs]);

async function isListed(query: string, plan: { readonly objectId: string } = real): Promise<boolean> {
  const response = await call('GET', `/v1/plans?${query}`);
  expect(response.status).toBe(200);
  const { items } = (await response.json()) as { items: { objectId: string }[] };
  return items.some((item) => item.objectId === plan.objectId);
}

test.each([
  [`service=visit-${suffix}&serviceCopayMax=30`, true],
  [`service=visit-${suffix}&serviceCopayMax=29`, false],
  // It costs 40 %, whatever the copay.
  [`service=therapy-${suffix}&serviceCopayMax=30`, false],
  [`service=therapy-${suffix}`, true],
  [`serviceName=acupuncture+${suffix}`, false],
  [`q=${suffix}+acupuncture`, false],
  [`service=${objectId}:visit`, true],
  [`q=surg+${suffix}`, false],
  [`q=${suffix}+surg`, true],
  // The plan's deductible applies to the surgery, and not to the visit.
  [`service=visit-${suffix}&serviceDeductibleMax=0`, true],
  [`service=visit-${suffix}&serviceDeductibleMin=1`, false],
  [`service=surgery-${suffix}&serviceDeductibleMax=0`, false],
  [`service=surgery-${suffix}&serviceDeductibleMin=1500&serviceDeductibleMax=1500`, true],
  // Without a deductible of their own, drugs have that of the plan.
  [`service=brand-drugs-${suffix}&serviceDeductibleMin=1500`, true],
])('a list with %s includes the plan with benefits: %p', async (query, expected) => {
  expect(await isListed(query)).toBe(expected);
});

test.each([
  [`service=generic-drugs-${suffix}&serviceDeductibleMax=0`, false],
  [`service=generic-drugs-${suffix}&serviceDeductibleMin=200&serviceDeductibleMax=200`, true],
  // The source does not say whether the deductible applies, which is 0.
  [`service=checkup-${suffix}&serviceDeductibleMax=0`, true],
])('a list with %s has the plan with a deductible for drugs: %p', async (query, expected) => {
  expect(await isListed(query, drugs)).toBe(expected);
});

test.each([
  ['serviceCopayMin=100&sort=serviceCopay', { serviceCopay: 500, deductibleApplies: 'first' }],
  // Therapy does not match: its $20 copay comes with coinsurance, so it is not a fixed price.
  ['serviceCopayMax=40&sort=-serviceCopay', { serviceCopay: 30, deductibleApplies: 'no' }],
  ['sort=serviceCopay', { serviceCopay: 20, coinsurance: 0.4, deductibleApplies: 'first' }],
  ['serviceDeductibleMax=0&sort=serviceCopay', { serviceCopay: 30, deductibleApplies: 'no' }],
])('a list with %s has the price of a service that matches', async (query, price) => {
  const path = `/v1/plans?objectId=${objectId}&serviceName=${suffix}&${query}`;
  const { items } = (await (await call('GET', path)).json()) as { items: object[] };
  const { serviceCopay, coinsurance, deductibleApplies } = items[0] as Record<string, unknown>;
  expect({ serviceCopay, coinsurance, deductibleApplies }).toEqual({ coinsurance: undefined, ...price });
});

// One plan has both the cheapest and the dearest benefit.
test.each(['serviceCopay', '-serviceCopay'])(
  '%s sorts by the first of the benefits that match',
  async (sort) => {
    const response = await call('GET', `/v1/plans?serviceName=${suffix}&sort=${sort}`);
    expect(await response.json()).toMatchObject({ items: [{ objectId: drugs.objectId }, { objectId }] });
  },
);

test('inner hits have their own order and size', async () => {
  const inner_hits = { size: 2, sort: [{ copay: 'desc' }] };
  const query = { has_child: { type: 'benefit', query: { term: { planId: objectId } }, inner_hits } };
  const response = await call('POST', '/v1/search', { body: { query } });
  expect(await response.json()).toMatchObject({
    hits: [{ innerHits: { benefit: { total: { value: 5 }, hits: [{ sort: [500] }, { sort: [60] }] } } }],
  });
});

test('only covered benefits are suggested', async () => {
  const response = await call('GET', `/v1/suggestions?prefix=${suffix}`);
  const { serviceNames } = (await response.json()) as { serviceNames: string[] };
  const covered = [...real.benefits, ...drugs.benefits].filter((each) => each.covered);
  expect(serviceNames.toSorted()).toEqual(covered.map(({ name }) => name).toSorted());
});

async function search(body: object): Promise<string[]> {
  const response = await call('POST', '/v1/search', { body });
  expect(response.status).toBe(200);
  const { hits } = (await response.json()) as { hits: { relation: string }[] };
  return hits.map(({ relation }) => relation).toSorted();
}

test('benefits are hits like any other objects', async () => {
  const children = { has_parent: { parent_type: 'plan', query: { term: { _id: objectId } } } };
  expect(await search({ query: children })).toEqual([...real.benefits.map(() => 'benefit'), 'planCostShare']);
  const named = { match_phrase: { name: `acupuncture ${suffix}` } };
  expect(await search({ query: named })).toEqual(['benefit']);
});

test('an aggregation counts benefits without a condition that names them', async () => {
  const body = { query: { term: { planId: objectId } }, aggs: { codes: { value_count: { field: 'code' } } } };
  const response = await call('POST', '/v1/search', { body });
  expect(await response.json()).toMatchObject({ aggregations: { codes: { value: 5 } } });
});

test("a benefit's field is refused in a search for plans", async () => {
  const query = { bool: { filter: [{ term: { relation: 'plan' } }, { term: { code: 'visit' } }] } };
  const response = await call('POST', '/v1/search', { body: { query } });
  expect(await response.json()).toMatchObject({
    status: 422,
    errors: [{ pointer: '/query/bool/filter/1', detail: expect.stringContaining('write benefits.code') }],
  });
});

test('a plan has at most three highlights, even if both its services and its benefits match', async () => {
  const own = await makeOrg();
  const linkedPlanServices = [1, 2].map((number) => ({
    ...own.object(`link${number}`, 'planservice'),
    linkedService: { ...own.object(`service${number}`, 'service'), name: 'Eye exam' },
    planserviceCostShares: { ...own.object(`shares${number}`, 'membercostshare'), copay: 5, deductible: 0 },
  }));
  const benefits = [1, 2].map((number) => ({
    ...own.object(`benefit${number}`, 'benefit'),
    name: 'Eye care',
    covered: true,
  }));
  await createPlans([own.plan('elm', { linkedPlanServices, benefits })], own.headers);
  const response = await call('GET', '/v1/plans?q=eye', { headers: own.headers });
  expect(await response.json()).toMatchObject({
    items: [{ highlights: ['<em>Eye</em> exam', '<em>Eye</em> exam', '<em>Eye</em> care'] }],
  });
});
