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

const ours = {
  ...JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', org)),
  planYear: 2027,
};
const theirs = { ...planNumber(unique()), planYear: 2026 };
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

test('a list with whole plans costs an anonymous caller three requests', async () => {
  const { url } = await startApi({ PUBLIC_ORG: org, REQUESTS_PER_ADDRESS: '100' });
  const response = await fetch(`${url}/v1/plans?include=plan`, { headers: current });
  expect(response.headers.get('ratelimit')).toContain('r=97');
});
