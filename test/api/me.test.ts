import { expect, test } from 'bun:test';
import { api, authorize, call } from '../support/planbase.ts';

test.each([
  ['plans:write', false],
  ['plans:admin', true],
])('/v1/me returns the organization and scopes of a token with only %s', async (scope, hasAllOrgs) => {
  const response = await call('GET', '/v1/me', { headers: await authorize({ org: 'me.example', scope }) });
  expect(response.headers.get('cache-control')).toBe('no-store');
  expect(await response.json()).toMatchObject({ org: 'me.example', hasAllOrgs, scopes: [scope] });
});

test('without a token, a caller learns only where to sign in', async () => {
  expect((await fetch(`${api}/v1/me`)).status).toBe(401);
  const settings = await (await fetch(`${api}/v1/sign-in`)).json();
  expect(settings).toMatchObject({ issuer: process.env['AUTH_ISSUER'], audiences: ['planbase'] });
});
