import { afterEach, expect, mock, setSystemTime, spyOn, test } from 'bun:test';
import { decodeJwt } from 'jose';
import { documented, issuerNames, startStrictIssuer } from '../../test/support/documented-issuers.ts';
import { freePort } from '../../test/support/redis.ts';
import { login } from '../commands/login.ts';
import { listenForCallback } from './callback.ts';
import { inBrowser, signIn } from './provider.ts';

afterEach(() => {
  mock.restore();
  setSystemTime();
});

const newRedirect = () => new URL(`http://localhost:${freePort()}/callback`);

/** Signs in with the settings of the guide. Plays the browser, which the provider sends only to the registered address. */
async function signInAt(name: string, atProvider = () => {}) {
  const { url: issuer } = await startStrictIssuer(name);
  const { AUTH_DOCS_CLIENT_ID: clientId, AUTH_REQUEST_PARAMETERS: parameters } = documented(name);
  const redirect = newRedirect();
  const printed = new Promise<string>((resolve) => spyOn(console, 'log').mockImplementation(resolve));
  const signingIn = signIn({ issuer, audiences: [], clientId, parameters }, (config, given) =>
    inBrowser(config, given, redirect),
  );
  const address = new URL((await printed).split('\n')[1]);
  expect(address.searchParams.get('redirect_uri')).toBe(redirect.href);
  const back = new URL((await fetch(address, { redirect: 'manual' })).headers.get('location'));
  atProvider();
  const isForm = address.searchParams.get('response_mode') === 'form_post';
  const page = await fetch(back, isForm ? { method: 'POST', body: back.hash.slice(1) } : {});
  expect(await page.text()).toContain('close this tab');
  return decodeJwt((await signingIn).token);
}

test.each(issuerNames)('login gets a token from %s at a registered address', async (name) => {
  expect(await signInAt(name)).toMatchObject({ sub: 's' });
});

test('login works on a computer whose clock is an hour ahead of the provider', async () => {
  expect(await signInAt('Auth0', () => setSystemTime(Date.now() + 3_600_000))).toMatchObject({ sub: 's' });
});

test('the callback ignores a token with another state, and names a port that is taken', async () => {
  const redirect = newRedirect();
  await using callback = listenForCallback('ours', redirect);
  const response = await fetch(callback.url, { method: 'POST', body: 'state=theirs&id_token=planted' });
  expect(response.status).toBe(404);
  expect(() => listenForCallback('second', redirect)).toThrow(`Cannot listen on port ${redirect.port}`);
});

test.each([
  '17489',
  'http://localhost/callback',
  'https://localhost:17489/',
  'http://localhost.example:17489/',
])('login refuses the redirect address %s', async (redirect) => {
  const args = ['--url', `http://127.0.0.1:${freePort()}`, '--redirect', redirect];
  await expect(login.run(args, {})).rejects.toThrow('--redirect must be');
});
