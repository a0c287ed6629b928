import { expect, test } from 'bun:test';
import { authorize, call } from '../support/planbase.ts';

const path = '/v1/markets/TX/2026';
const benchmarkPlans = [{ kind: 'silver', counties: ['48201'], objectIds: ['a', 'b'] }];
const zipCodes = [{ zipCode: '77004', counties: ['48201'] }];

test('each list of a declaration is set and removed alone, and only by its organization', async () => {
  const org = `${crypto.randomUUID()}.example`;
  const headers = await authorize({ org });
  const declare = async (body: object) => (await call('PATCH', path, { headers, body })).status;
  const read = async () => (await call('GET', path, { headers })).json();
  expect([await declare({ benchmarkPlans }), await declare({ zipCodes })]).toEqual([204, 204]);
  expect(await read()).toEqual({ benchmarkPlans, zipCodes });

  const other = await authorize({ org: `other.${org}` });
  expect((await call('GET', path, { headers: other })).status).toBe(404);
  expect((await call('PATCH', `${path}?org=${org}`, { headers: other, body: { zipCodes } })).status).toBe(
    403,
  );

  await declare({ benchmarkPlans: [] });
  expect(await read()).toEqual({ zipCodes });
  await declare({ zipCodes: [] });
  expect((await call('GET', path, { headers })).status).toBe(404);
});

test("a declaration is read with the newer of its own Change-Token and the request's", async () => {
  const headers = await authorize({ org: `${crypto.randomUUID()}.example` });
  const body = { benchmarkPlans: [{ kind: 'silver', objectIds: ['a'] }] };
  const declared = (await call('PATCH', path, { headers, body })).headers.get('change-token');
  const readWith = async (token: string) =>
    (await call('GET', path, { headers: { ...headers, 'change-token': token } })).headers.get('change-token');
  const newer = `${Number(declared) + 1}`;
  expect(await readWith(newer)).toBe(newer);
  // An older or malformed token is ignored.
  for (const other of ['9', '', 'no token', '1e99']) expect(await readWith(other)).toBe(declared);
});
