import { afterAll, expect, test } from 'bun:test';
import contract from '../../src/routes/generated/openapi.json' with { type: 'json' };
import { api, authorize, call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { startApi, startRole } from '../support/role.ts';
import { whenVisible } from '../support/when-visible.ts';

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

/** Returns the operations that need a token, but are not answered with 401. */
async function findAdmitted(base: string, headers: Record<string, string> = {}): Promise<string[]> {
  const admitted: string[] = [];
  for (const [template, item] of Object.entries(contract.paths)) {
    for (const [method, { operationId, security }] of Object.entries<{ operationId?: string; security?: [] }>(
      item as never,
    )) {
      if (operationId === undefined || security?.length === 0) continue;
      const path = template.replaceAll(/{\w+}/g, ours.objectId);
      const response = await fetch(base + path, { method: method.toUpperCase(), headers });
      await response.body?.cancel();
      if (response.status !== 401) admitted.push(operationId);
    }
  }
  return admitted.toSorted();
}

test('by default, every operation needs a token', async () => {
  expect(await findAdmitted(api)).toEqual([]);
  expect(await (await fetch(`${api}/explore`)).text()).not.toContain('data-public-org');
});

test('with a public organization, only six operations for shoppers work without a token', async () => {
  expect(await findAdmitted(open.url)).toEqual([
    'createQuote',
    'findPlaces',
    'getDrugNames',
    'getPlan',
    'listPlans',
    'suggest',
  ]);
  expect(await (await fetch(`${open.url}/explore`)).text()).toContain(`data-public-org="${org}"`);
});

test('an invalid token is still refused', async () => {
  expect(await findAdmitted(open.url, { authorization: 'Bearer wrong' })).toEqual([]);
});

test.each(['asOf', '%61sOf'])(
  'reading an earlier state of a public plan with %s needs a token',
  async (name) => {
    const response = await fetch(`${open.url}/v1/plans/${ours.objectId}?${name}=2099-01-01T00:00:00Z`);
    expect(response.status).toBe(401);
  },
);

test.each(['on', 'off'])('with AUTH_ORGS=%s, only the public organization is visible', async (setting) => {
  const { url } = setting === 'on' ? open : await startApi({ PUBLIC_ORG: org, AUTH_ORGS: setting });
  expect(await read(`${url}/v1/plans/${ours.objectId}`)).toEqual(ours);
  expect(await read(`${url}/v1/plans/${theirs.objectId}`)).toMatchObject({ status: 404 });
  expect(await read(`${url}/v1/plans`)).toMatchObject({ items: [{ objectId: ours.objectId }] });
  expect(await read(`${url}/v1/plans?org=example.com`)).toMatchObject({ items: [] });
  // Without plans in Houston County, the city of Houston would come first.
  expect(await read(`${url}/v1/places?q=houston+tx&limit=2`)).toEqual({
    items: [
      { county: '48225', name: 'Houston County, TX', state: 'TX', planYears: [2027] },
      { county: '48201', name: 'Harris County, TX', state: 'TX', city: 'Houston', planYears: [] },
    ],
  });
});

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

test.each([
  ['a trusted proxy', '127.0.0.1', [200, 429, 200]],
  ['anybody else', '192.0.2.0/24', [200, 429, 429]],
])('callers behind %s are limited apart from those who sign in', async (_, proxies, expected) => {
  const limits = { REQUESTS_PER_ADDRESS: '1', REQUESTS_PER_ORG: '1' };
  const { url } = await startApi({ PUBLIC_ORG: org, TRUSTED_PROXIES: proxies, ...limits });
  const send = async (headers: Record<string, string>) =>
    (await fetch(`${url}/v1/plans/${ours.objectId}`, { method: 'HEAD', headers })).status;
  const statuses = [];
  for (const address of ['2001:db8::1', '2001:db8::2', '198.51.100.7']) {
    statuses.push(await send({ 'x-forwarded-for': address }));
  }
  expect(statuses).toEqual(expected);
  expect(await send(headers)).toBe(200);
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
