import { afterAll, expect, test } from 'bun:test';
import { importAll } from '../support/imports.ts';
import { api, authorize, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

const [owner, org] = [`urn:owner:${unique()}`, `neighbor-${unique()}.example`];
const bearer = await token({ org });
const headers = { authorization: `Bearer ${bearer}` };
const asOwner = await authorize({ org: owner });
const asAdmin = await authorize({ org, scope: 'plans:read plans:write plans:admin' });
const changing = { ...headers, 'if-match': '*' };

const toPath = (id: string) => `/v1/plans/${encodeURIComponent(id)}`;
const paths = new Set<string>();
afterAll(() =>
  Promise.all([...paths].map((path) => call('DELETE', path, { headers: { ...asAdmin, 'if-match': '*' } }))),
);

function toPlan(_org: string, objectId: string, costsId = `${objectId}:costs`) {
  paths.add(toPath(objectId));
  return {
    _org,
    objectId,
    objectType: 'plan',
    planType: 'HMO',
    creationDate: '2027-01-01',
    linkedPlanServices: [],
    planCostShares: { _org, objectId: costsId, objectType: 'membercostshare', deductible: 0, copay: 0 },
  };
}

const rename = (id: string) => ({
  headers: { ...changing, 'content-type': 'application/merge-patch+json' },
  body: JSON.stringify({ planCostShares: { objectId: id } }),
});

test("no write takes the IDs of another's import, or learns whether they are in use", async () => {
  const id = `${owner}:99901TX0010001:2027`;
  const own = toPlan(org, unique());
  expect((await call('POST', '/v1/plans', { body: own, headers })).status).toBe(201);
  const [asPlan, asObject] = [toPlan(org, id), toPlan(org, own.objectId, `${id}:costs`)];
  const tryAll = async () => {
    const responses = [
      await call('POST', '/v1/plans', { body: asPlan, headers }),
      await call('POST', '/v1/plans?isDryRun=true', { body: asPlan, headers }),
      await call('POST', '/v1/plans', { body: toPlan(org, unique(), id), headers }),
      await call('PUT', toPath(id), { body: asPlan, headers: { ...headers, 'if-none-match': '*' } }),
      await call('PUT', toPath(own.objectId), { body: asObject, headers: changing }),
      await call('PATCH', toPath(own.objectId), rename(`${id}:costs`)),
    ];
    const text = [asPlan, asObject].map((plan) => JSON.stringify(plan)).join('\n');
    const lines = await importAll(`${api}/v1/imports?existing=replace`, bearer, text);
    const problems = await Promise.all(responses.map((response) => response.json()));
    return [...problems, ...lines.map(({ problem }) => problem)].map((each) => ({ ...each, instance: '' }));
  };
  const whileFree = await tryAll();
  const detail = 'is reserved for another organization';
  const errors = expect.arrayContaining([{ pointer: '/planCostShares/objectId', detail }]);
  expect(whileFree).toEqual(Array(8).fill(expect.objectContaining({ status: 409, errors })));
  expect((await call('POST', '/v1/plans', { body: toPlan(owner, id), headers: asOwner })).status).toBe(201);
  expect(await tryAll()).toEqual(whileFree);
});

test('a stored plan with reserved IDs can be edited and restored, but takes no others', async () => {
  const id = `${owner}:99901TX0010002:2027`;
  const path = toPath(id);
  const plan = toPlan(org, id, `${owner}:99901TX0010003:2027:costs`);
  expect((await call('POST', '/v1/plans', { body: plan, headers: asAdmin })).status).toBe(201);
  const undo = (change: Response, headers: Record<string, string>) =>
    call('POST', `${path}/revisions/${change.headers.get('change-token')}/undo`, { headers });

  const [line] = await importAll(`${api}/v1/imports`, bearer, JSON.stringify(plan));
  expect(line).toMatchObject({ outcome: 'unchanged' });
  const edited = { ...plan, planType: 'PPO' };
  expect((await call('PUT', path, { body: edited, headers: changing })).status).toBe(200);
  expect((await call('PATCH', path, rename(`${owner}:99901TX0010004:2027:costs`))).status).toBe(409);
  const renamed = await call('PATCH', path, rename(`${id}:costs`));
  expect(renamed.status).toBe(200);
  expect((await undo(renamed, changing)).status).toBe(200);
  const deleted = await call('DELETE', path, { headers: changing });
  expect((await undo(deleted, headers)).status).toBe(200);
  expect(await (await call('GET', path, { headers })).json()).toEqual(edited);
});
