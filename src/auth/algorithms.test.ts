import { afterAll, expect, test } from 'bun:test';
import { exportJWK, generateKeyPair, SignJWT } from 'jose';
import { createLogger } from '../lib/log.ts';
import { createAuthenticate, normalizeBearer } from './authenticate.ts';
import { IssuerKeys } from './issuer-keys.ts';

const names = ['ES256', 'EdDSA', 'Ed25519'] as const;
const pairs = await Promise.all(names.map((name) => generateKeyPair(name)));
const keys = await Promise.all(
  pairs.map(async ({ publicKey }, index) => ({ ...(await exportJWK(publicKey)), kid: names[index] })),
);
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  fetch: ({ url }) =>
    Response.json(url.endsWith('/keys') ? { keys } : { issuer, jwks_uri: `${issuer}/keys` }),
});
const issuer: string = `http://127.0.0.1:${server.port}`;
afterAll(() => server.stop(true));

test.each([...names.entries()])('key %i verifies tokens that are signed with %s', async (index, alg) => {
  const issuerKeys = new IssuerKeys(
    { issuer, refreshMs: 60_000, keepMs: 60_000 },
    createLogger('test', 'silent'),
  );
  const rules = { issuer, audiences: ['planbase'], orgClaim: 'org', maxLifetimeS: 3_600, clockToleranceS: 5 };
  const trust = { ...rules, orgs: new Map(), grants: new Map(), addsPermissions: false, keys: issuerKeys };
  const authenticate = createAuthenticate([trust], async (header) => normalizeBearer(header)?.slice(7));
  const claims = { iss: issuer, aud: 'planbase', sub: 's', org: 'o' };
  const token = new SignJWT(claims).setProtectedHeader({ alg, kid: alg }).setExpirationTime('5 minutes');
  const signed = await token.sign(pairs[index]?.privateKey as CryptoKey);
  expect(await authenticate(`Bearer ${signed}`)).toMatchObject({ subject: 's', org: 'o' });
});
