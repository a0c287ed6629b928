import { expect, test } from 'bun:test';
import { authorize, call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

test('a token without plans:read can write, but gets no plans', async () => {
  const headers = await authorize({ scope: 'plans:write' });
  const plan = planNumber(unique());
  const path = `/v1/plans/${plan.objectId}`;
  const created = await call('POST', '/v1/plans', { body: plan, headers });
  expect([created.status, await created.text()]).toEqual([204, '']);
  expect(created.headers.get('location')).toBe(path);
  expect(created.headers.get('preference-applied')).toBeNull();

  let etag = created.headers.get('etag') ?? '';
  for (const method of ['PUT', 'PATCH']) {
    const body = { ...plan, planType: `by ${method}` };
    const changed = await call(method, path, { body, headers: { ...headers, 'if-match': etag } });
    expect([changed.status, await changed.text()]).toEqual([204, '']);
    etag = changed.headers.get('etag') ?? '';
  }
  const upserted = planNumber(unique());
  const put = { body: upserted, headers: { ...headers, 'if-none-match': '*' } };
  expect((await call('PUT', `/v1/plans/${upserted.objectId}`, put)).status).toBe(204);
  expect((await call('GET', path, { headers })).status).toBe(403);

  const read = await call('GET', path);
  expect([read.headers.get('etag'), await read.json()]).toEqual([etag, { ...plan, planType: 'by PATCH' }]);
});

test('a token without plans:read cannot test values with a JSON patch', async () => {
  const plan = planNumber(unique());
  const path = `/v1/plans/${plan.objectId}`;
  expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
  const writer = await authorize({ scope: 'plans:write' });
  const patched = (operations: readonly object[], headers = {}) =>
    call('PATCH', path, {
      body: operations,
      headers: { 'if-match': '*', 'content-type': 'application/json-patch+json', ...headers },
    });
  const add = { op: 'replace', path: '/planType', value: 'tested' };
  const answers = [];
  for (const value of [plan.planType, 'another']) {
    const rejected = await patched([{ op: 'test', path: '/planType', value }, add], writer);
    expect(rejected.headers.get('www-authenticate')).toContain('scope="plans:read plans:write"');
    const { instance: _, ...problem } = (await rejected.json()) as { instance?: string };
    answers.push([rejected.status, problem]);
  }
  expect(answers[0]).toEqual(answers[1]);
  expect(answers[0]).toMatchObject([403, { type: 'urn:planbase:problem:insufficient-scope' }]);
  expect((await patched([add], writer)).status).toBe(204);
  expect((await patched([{ op: 'test', path: '/planType', value: 'another' }])).status).toBe(409);
  expect((await patched([{ op: 'test', path: '/planType', value: 'tested' }])).status).toBe(200);
});

test('a replayed create returns the plan only to a token with plans:read', async () => {
  const body = planNumber(unique());
  const key = { 'idempotency-key': unique() };
  const first = await call('POST', '/v1/plans', { body, headers: key });
  expect(first.status).toBe(201);
  const headers = { ...key, ...(await authorize({ scope: 'plans:write' })) };
  const again = await call('POST', '/v1/plans', { body, headers });
  expect([again.status, again.headers.get('idempotency-replayed')]).toEqual([204, 'true']);
  expect([again.headers.get('etag'), await again.text()]).toEqual([first.headers.get('etag'), '']);
});

test('a write is not replayed to a caller without access to the organization', async () => {
  const body = planNumber(unique());
  const key = { 'idempotency-key': unique() };
  const of = async (scope: string) => ({ ...key, ...(await authorize({ scope, org: 'other.example' })) });
  const admin = await of('plans:read plans:write plans:admin');
  expect((await call('POST', '/v1/plans', { body, headers: admin })).status).toBe(201);
  expect((await call('POST', '/v1/plans', { body, headers: admin })).status).toBe(201);
  const rejected = await call('POST', '/v1/plans', { body, headers: await of('plans:read plans:write') });
  expect(rejected.status).toBe(403);
  expect(await rejected.json()).toMatchObject({
    type: 'urn:planbase:problem:foreign-org',
    detail: expect.stringMatching(/"other\.example".*"example\.com"/),
  });
  const remove = (headers: Record<string, string>) =>
    call('DELETE', `/v1/plans/${body.objectId}`, { headers: { ...headers, 'if-match': '*' } });
  expect([(await remove(admin)).status, (await remove(admin)).status]).toEqual([204, 204]);
  expect((await remove(await of('plans:read plans:write'))).status).toBe(404);
});
