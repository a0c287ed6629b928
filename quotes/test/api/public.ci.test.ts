import { afterAll, describe, expect, test } from 'bun:test';
import { everyKind } from '../../../test/support/custom.ts';
import { authorize, call } from '../../../test/support/planbase.ts';
import { planNumber, unique } from '../../../test/support/plans.ts';
import { startApi, startRole } from '../../../test/support/role.ts';
import { whenVisible } from '../../../test/support/when-visible.ts';

const org = `public-${unique()}.example`;
const headers = await authorize({ org });
const open = await startRole('api', { PUBLIC_ORG: org, AUTH_ORGS: 'on' });
afterAll(open.stop);

const premiums = [{ ratingArea: 1, zipCodes: { '48225': ['75835'] }, prices: { '0': 300 } }];
const ours = {
  ...JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', org)),
  planYear: 2027,
  premiums,
};
const theirs = { ...planNumber(unique()), planYear: 2026, premiums };
await call('POST', '/v1/plans', { body: theirs });
const written = await call('POST', '/v1/plans', { body: ours, headers });
const current = { 'change-token': written.headers.get('change-token') ?? '' };
await whenVisible(() => call('GET', '/v1/plans', { headers: { ...headers, ...current } }));
afterAll(async () => {
  await call('DELETE', `/v1/plans/${theirs.objectId}`, { headers: { 'if-match': '*' } });
  await call('DELETE', `/v1/plans/${ours.objectId}`, { headers: { ...headers, 'if-match': '*' } });
});

const read = async (url: string) => (await fetch(url, { headers: current })).json();

test.each(['on', 'off'])(
  'with AUTH_ORGS=%s, places have only the years of the public organization',
  async (setting) => {
    const { url } = setting === 'on' ? open : await startApi({ PUBLIC_ORG: org, AUTH_ORGS: setting });
    // Without plans in Houston County, the city of Houston would come first.
    expect(await read(`${url}/v1/places?q=houston+tx&limit=2`)).toEqual({
      items: [
        { county: '48225', name: 'Houston County, TX', state: 'TX', planYears: [2027] },
        { county: '48201', name: 'Harris County, TX', state: 'TX', city: 'Houston', planYears: [] },
      ],
    });
  },
);

test('a quote is for the public organization only', async () => {
  const quote = (more: object) =>
    fetch(`${open.url}/v1/quotes`, {
      method: 'POST',
      headers: { ...current, 'content-type': 'application/json' },
      body: JSON.stringify({ zipCode: '75835', people: [{ age: 40 }], ...more }),
    });
  expect(await (await quote({})).json()).toMatchObject({ items: [{ objectId: ours.objectId }] });
  expect((await quote({ org: 'example.com' })).status).toBe(403);
});

test('places have all counties that are declared for a ZIP code', async () => {
  const declare = (zipCodes: object[]) =>
    call('PATCH', '/v1/markets/TX/2027', { body: { zipCodes }, headers });
  await declare([{ zipCode: '75835', counties: ['48455', '48225'] }]);
  const found = await read(`${open.url}/v1/places?q=75835`);
  await declare([]);
  expect(found).toMatchObject({ items: [{ county: '48225' }, { county: '48455', zipCode: '75835' }] });
});

test('anonymous callers are charged by cost, before the work, and those who sign in are not', async () => {
  const { url } = await startApi({
    PUBLIC_ORG: org,
    TRUSTED_PROXIES: '127.0.0.1',
    REQUESTS_PER_ADDRESS: '100',
  });
  const send = (path: string, headers: Record<string, string>, body?: string) =>
    fetch(url + path, {
      headers: { ...current, ...headers, ...(body && { 'content-type': 'application/json' }) },
      ...(body && { method: 'POST', body }),
    });
  const toLeft = (response: Response) => Number(/r=(\d+)/.exec(response.headers.get('ratelimit'))[1]);
  let addresses = 0;
  const weigh = async (path: string, body?: string) =>
    100 - toLeft(await send(path, { 'x-forwarded-for': `192.0.2.${++addresses}` }, body));

  const small = { county: '48225', planYear: 2027, people: [{ age: 40 }] };
  expect(await weigh('/v1/quotes', JSON.stringify(small))).toBeGreaterThan(10);
  expect(await weigh('/v1/quotes', JSON.stringify(small))).toBe(1);
  // To explain why it is empty, the list also loads the county's years.
  expect(await weigh('/v1/plans?county=48001&planYear=2027')).toBe(21);
  expect(await weigh('/v1/plans?county=48001&planYear=2027')).toBe(1);
  expect(await weigh('/v1/plans?include=plan')).toBe(3);
  expect(await weigh('/v1/quotes', '{'.padEnd(393_216))).toBe(13);

  const people = Array(20).fill({ age: 40, careYear: 'diabetes' });
  const large = JSON.stringify({ ...small, people, limit: 200, include: ['expectedCost', 'byIncome'] });
  const before = toLeft(await send('/v1/quotes', headers, large));
  const statuses = [];
  for (let count = 0; count < 11; count++) statuses.push((await send('/v1/quotes', {}, large)).status);
  expect(statuses).toEqual([...Array(10).fill(200), 429]);
  expect(toLeft(await send('/v1/quotes', headers, large))).toBe(before - 1);
});

describe('without a token', () => {
  test('no list or quote has a value', async () => {
    const custom = { ...everyKind, tiers: [{ cap: { note: 'confidential' } }] };
    const benefits = [{ code: 'specialist', name: 'Specialist', covered: true, copay: 40, custom }];
    const replaced = await call('PUT', `/v1/plans/${ours.objectId}`, {
      body: { ...ours, custom, benefits },
      headers: { ...headers, 'if-match': '*' },
    });
    expect(replaced.status).toBe(200);
    const asVisitor = {
      'change-token': replaced.headers.get('change-token'),
      'content-type': 'application/json',
    };
    const visit = (path: string, more = {}) =>
      whenVisible(() => fetch(open.url + path, { headers: asVisitor, ...more }));
    const body = JSON.stringify({ zipCode: '75835', people: [{ age: 40 }] });
    for (const response of [
      await visit('/v1/plans?county=48225&zipCode=75835&age=40&sort=premium&include=plan'),
      await visit('/v1/quotes', { method: 'POST', body }),
    ]) {
      const text = await response.text();
      expect(text).toContain(ours.objectId);
      expect(text).not.toMatch(/confidential|starRating/);
    }
  });
});
