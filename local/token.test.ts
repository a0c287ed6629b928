import { expect, test } from 'bun:test';
import { openApi } from '../cli/commands/api-options.ts';
import { authenticationOf } from '../src/roles/authentication.fixture.ts';
import { readEnd } from '../test/support/command.ts';
import {
  documented,
  documentedForPrograms,
  issuerNames,
  startStrictIssuer,
  withIssuer,
} from '../test/support/documented-issuers.ts';
import { startIssuer } from '../test/support/issuer.ts';
import { openInstance } from './instance.ts';
import { fetchToken } from './token.ts';

const instance = openInstance('dev', {});
const rights = ['plans:read', 'plans:write'];

// Google has no tokens for programs with a secret.
test.each(issuerNames.filter((name) => name !== 'Google'))(
  '%s gives a usable token with the documented settings',
  async (name) => {
    const issuer = await startStrictIssuer(name);
    const settings = withIssuer(documentedForPrograms(name), issuer.url);
    const env = { ...settings, AUTH_CLIENT_ID: '9example98765432', AUTH_CLIENT_SECRET: 'secret' };
    const found = await authenticationOf(settings)(`Bearer ${await fetchToken(instance, env)}`);
    expect(found).toMatchObject({ org: 'acme.com' });
    expect('scopes' in found && rights.every((right) => found.scopes.has(right))).toBe(true);
  },
);

test('in production, an import without a token says how to get one', async () => {
  const issuer = await startStrictIssuer(issuerNames[0]);
  const env = { PLANBASE_INSTANCE: 'none', AUTH_ISSUER: issuer.url };
  const line = [process.execPath, 'cli/main.ts', 'import', 'examples/plans.csv'];
  const { code, errors } = await readEnd(Bun.spawn(line, { env, stdio: ['ignore', 'pipe', 'pipe'] }));
  expect([code, errors.trim()]).toEqual([
    1,
    expect.stringMatching(/AUTH_CLIENT_SECRET, or pass a token with --token\.$/),
  ]);
});

test('a token of another organization is refused before anything is sent', async () => {
  const issuer = await startIssuer();
  const open = (token: string, org: string, env = {}) => openApi({ token, org }, instance, env).newToken();
  const own = await issuer.sign({ org: 'a.example' });
  expect(await open(own, 'a.example')).toBe(own);
  await expect(open(own, 'b.example')).rejects.toThrow('for the organization a.example, not for b.example');
  // Operators may use the plans of all.
  const admin = await issuer.sign({ org: 'a.example', scope: 'plans:admin' });
  expect(await open(admin, 'b.example')).toBe(admin);
  // Only the API knows whose token this is.
  expect(await open('opaque', 'b.example')).toBe('opaque');
  const directory = await issuer.sign({ org: undefined, tid: 'f8cd-1' });
  const settings = withIssuer(documented('Microsoft Entra ID'), issuer.url);
  expect(await open(directory, 'acme.com', settings)).toBe(directory);
  await expect(open(directory, 'b.example', settings)).rejects.toThrow('acme.com');
});
