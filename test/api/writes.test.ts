import { describe, expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { hangOn } from '../support/proxy.ts';
import { startApi } from '../support/role.ts';

describe('creating a plan', () => {
  test('again without a key says whether the stored plan is equal', async () => {
    const plan = planNumber(unique());
    const etag = (await call('POST', '/v1/plans', { body: plan })).headers.get('etag') ?? '';
    for (const [body, expected, detail] of [
      [plan, etag, /^The stored plan is identical/],
      [{ ...plan, planType: 'another' }, null, /different objectIds/],
    ] as const) {
      const again = await call('POST', '/v1/plans', { body });
      expect([again.status, again.headers.get('etag')]).toEqual([409, expected]);
      expect(await again.json()).toMatchObject({
        type: 'urn:planbase:problem:already-exists',
        detail: expect.stringMatching(detail),
      });
    }
  });

  test('is 503 if Redis never replies, and can be retried safely', async () => {
    const plan = planNumber(unique());
    const proxy = await hangOn(new URL(process.env['REDIS_URL'] ?? ''), plan.objectId);
    proxy.hang();
    const own = await startApi({ REDIS_URL: proxy.url, COMMIT_DEADLINE_MS: '1000' });
    const headers = { 'idempotency-key': unique() };
    const unknown = await call('POST', '/v1/plans', { body: plan, headers, base: own.url });
    expect([unknown.status, unknown.headers.get('retry-after')]).toEqual([503, '1']);
    expect(await unknown.json()).toMatchObject({
      type: 'urn:planbase:problem:outcome-unknown',
      detail: expect.stringContaining('same Idempotency-Key'),
    });
    const repeated = await call('POST', '/v1/plans', { body: plan, headers });
    expect([repeated.status, repeated.headers.get('idempotency-replayed')]).toEqual([201, 'true']);
  });

  test('with an object of another plan is 409 and stores nothing', async () => {
    const first = planNumber(unique());
    const second = planNumber(unique());
    second.planCostShares.objectId = first.planCostShares.objectId;
    expect((await call('POST', '/v1/plans', { body: first })).status).toBe(201);
    const response = await call('POST', '/v1/plans', { body: second });
    expect(response.status).toBe(409);
    expect(response.headers.get('content-type')).toBe('application/problem+json');
    expect(await response.json()).toMatchObject({
      type: 'urn:planbase:problem:object-owned',
      owner: first.objectId,
      errors: [{ pointer: '/planCostShares/objectId' }],
    });
    expect((await call('GET', `/v1/plans/${second.objectId}`)).status).toBe(404);
  });

  test('with unusual ids has a Location that can be read', async () => {
    for (const start of ['%41%2F%C3%A9', 'ключ/?#&', '日本語', '\u{10FFFF}', '..a', ' ']) {
      const plan = { ...planNumber(unique()), objectId: `${start}${unique()}` };
      const created = await call('POST', '/v1/plans', { body: plan });
      expect(created.status).toBe(201);
      const read = await call('GET', created.headers.get('location') ?? '');
      expect(await read.json()).toEqual(plan);
      const object = await call('GET', `/v1/objects/${plan.planCostShares.objectId}`);
      expect(object.headers.get('link')).toBe(`<${created.headers.get('location')}>; rel="up"`);
    }
  });
});

test.each([
  ['with prototype keys', '{"__proto__":{"a":1},"constructor":1}'],
  ['with a number beyond doubles', JSON.stringify(planNumber('big')).replace('2000', '1e400')],
  ['with half of a surrogate pair', JSON.stringify(planNumber('bad')).replace('Yearly', '\\ud800')],
])('a plan %s is 422', async (_name, body) => {
  expect((await call('POST', '/v1/plans', { body })).status).toBe(422);
});
