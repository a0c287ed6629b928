import { expect, test } from 'bun:test';
import { openInstance } from '../../local/instance.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { startIssuer } from '../../test/support/issuer.ts';
import { LoginFile } from './login-file.ts';
import { openTokens } from './tokens.ts';

const url = 'https://plans.example';
const open = (env: object, wanted = {}) =>
  openTokens({ url, ...wanted }, openInstance('dev', {}), { ...env });

const spent: string[] = [];
const issuer = await startIssuer(async (request) => {
  const used = new URLSearchParams(await request.text()).get('refresh_token');
  if (used === null) return Response.json({ access_token: 'of-client' });
  spent.push(used);
  return Response.json({ access_token: 'renewed', refresh_token: `${used}+`, token_type: 'Bearer' });
});

async function saveLogin() {
  const env = { XDG_CONFIG_HOME: makeFolder(), AUTH_ISSUER: issuer.url };
  const provider = { issuer: issuer.url, audiences: [], clientId: 'cli', parameters: '' };
  await new LoginFile(url, env).update(async () => ({
    provider,
    grant: { token: 'of-login', refreshToken: 'r' },
  }));
  return env;
}

test('a token comes from --token, else AUTH_TOKEN_COMMAND, client credentials, or a login to that API', async () => {
  const login = await saveLogin();
  const client = { ...login, AUTH_CLIENT_ID: 'a', AUTH_CLIENT_SECRET: 'b' };
  const command = { ...client, AUTH_TOKEN_COMMAND: 'echo of-command' };
  expect(await open(command, { token: 'given' })()).toBe('given');
  expect(await open(command)()).toBe('of-command');
  expect(await open(client)()).toBe('of-client');
  expect(await open(login)()).toBe('of-login');
  await expect(open(login, { url: 'https://other.example' })()).rejects.toThrow('requires a login');
});

test('commands that renew at once use the refresh token once', async () => {
  const env = await saveLogin();
  expect(await Promise.all([open(env)('of-login'), open(env)('of-login')])).toEqual(['renewed', 'renewed']);
  await open(env)('renewed');
  expect(spent).toEqual(['r', 'r+']);
});

test('a refusal during another request for a token still renews it', async () => {
  const getToken = open(await saveLogin());
  expect(await Promise.all([getToken(), getToken('of-login')])).toEqual(['of-login', 'renewed']);
});

test('the command runs again only for a refused token', async () => {
  const getToken = open({ AUTH_TOKEN_COMMAND: 'echo $$' });
  const first = await getToken();
  expect(await getToken()).toBe(first);
  expect(await getToken(first)).not.toBe(first);
});

test.each(['echo secret; exit 3', 'echo Bearer secret', 'true secret'])(
  'the failure of "%s" is explained without its text',
  async (AUTH_TOKEN_COMMAND) => {
    await expect(open({ AUTH_TOKEN_COMMAND })()).rejects.toThrow(/^AUTH_TOKEN_COMMAND (?!.*secret)/);
  },
);
