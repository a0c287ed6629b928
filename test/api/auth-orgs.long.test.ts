import { expect, test } from 'bun:test';
import { startIssuer } from '../support/issuer.ts';
import { call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';
import { until } from '../support/until.ts';

const [redis, issuer] = await Promise.all([startRedis(), startIssuer()]);
const env = { REDIS_URL: redis.url, AUTH_ISSUER: issuer.url };

test('organizations are separate, even with an empty claim, unless this is disabled', async () => {
  const closed = await startApi({ ...env, AUTH_ORG_CLAIM: '' });
  const open = await startApi({ ...env, AUTH_ORGS: 'off' });
  const as = async (org: string) => ({ authorization: `Bearer ${await issuer.sign({ org })}` });
  const body = planNumber(unique());
  const created = await call('POST', '/v1/plans', {
    base: closed.url,
    body,
    headers: await as('example.com'),
  });
  expect(created.status).toBe(201);
  const headers = await as('other.example');
  const read = async (base: string) =>
    (await call('GET', `/v1/plans/${body.objectId}`, { base, headers })).status;
  expect([await read(closed.url), await read(open.url)]).toEqual([404, 200]);
  const warnings = () => open.log().filter(({ msg }) => msg === 'check settings');
  await until('the log has a warning', 20_000, async () => warnings().length > 0);
  expect(warnings()).toEqual([
    expect.objectContaining({ warning: expect.stringContaining('AUTH_ORGS=off') }),
  ]);
});
