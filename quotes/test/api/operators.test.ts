import { expect, test } from 'bun:test';
import { api, authorize, call } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { startApi } from '../../../test/support/role.ts';

const scope = 'plans:read plans:write plans:admin';
const [own, a, b] = ['own', 'a', 'b'].map((name) => `${name}.${unique()}.example`);
const asOperator = await authorize({ org: own, scope });
const named = (org: string) => ({ organization: encodeURIComponent(org) });
const any = { 'if-match': '*' };

async function send(method: string, path: string, headers = {}, body = undefined, base = api) {
  const response = await call(method, path, { headers: { ...asOperator, ...headers }, body, base });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: text && JSON.parse(text) };
}

const get = (path: string, headers = {}) => send('GET', path, headers);

const toPlan = (objectId: string, _org: string | undefined, copay = 1) => ({
  objectId,
  _org,
  planType: 'HMO',
  planCostShares: { deductible: 0, copay },
  benefits: [{ code: 'care', name: 'Care', covered: true, copay, notes: `Referral number ${copay}` }],
});

test('a list with a county is about one organization, also if the county is read from the text', async () => {
  const id = unique();
  const premiums = [{ ratingArea: 1, counties: ['48201'], prices: { 0: 500 } }];
  for (const org of [a, own])
    await send('POST', '/v1/plans', { prefer: 'wait=30' }, { ...toPlan(id, org), planYear: 2027, premiums });
  const listOrgs = async (query: string) =>
    (await get(`/v1/plans?objectId=${id}&${query}`)).body.items.map(({ _org }) => _org);
  for (const place of ['county=48201', 'q=77004&include=reading'])
    expect([await listOrgs(place), await listOrgs(`${place}&org=${a}`)]).toEqual([[own], [a]]);
  // A list of all organizations would lose the remaining plan's rate card here.
  await send('DELETE', `/v1/plans/${id}`, { ...any, ...named(a), prefer: 'wait=30' });
  expect(await listOrgs('q=77004&include=reading')).toEqual([own]);
});

test('with AUTH_ORGS=off, a list with a county is refused if organizations share an ID', async () => {
  const id = unique();
  for (const org of [a, b]) await send('POST', '/v1/plans', { prefer: 'wait=30' }, toPlan(id, org));
  const { url } = await startApi({ AUTH_ORGS: 'off' });
  const asMember = await authorize({ org: a });
  for (const place of ['county=48201', 'q=77004&include=reading'])
    expect((await send('GET', `/v1/plans?${place}`, asMember, undefined, url)).status).toBe(400);
});
