import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose';
import { readContract } from '../../generator/read/contract.ts';
import { startIssuer } from '../../test/support/issuer.ts';
import { authenticationOf } from '../roles/authentication.fixture.ts';
import type { Handlers } from './generated/handlers.ts';
import { createServer } from './server.ts';
import { servingOptions } from './serving.fixture.ts';

const path = fileURLToPath(new URL('../../openapi.yaml', import.meta.url));
const { operations } = readContract(path, readFileSync(path, 'utf8')).model;
const secured = operations.filter(({ scopes }) => scopes !== undefined);

const issuer = await startIssuer();
const forger = await startIssuer();

const reached = new Set<string>();
const server = createServer({
  ...servingOptions('log').options,
  authenticate: authenticationOf({ AUTH_ISSUER: issuer.url }),
  context: undefined,
  // Answers any operation.
  handlers: new Proxy({} as Handlers<undefined>, {
    get: (_, id) => async () => {
      reached.add(String(id));
      return { status: 204, headers: {} };
    },
  }),
});

const nowS = Math.floor(Date.now() / 1_000);
const claims = { iss: issuer.url, aud: 'planbase', sub: 's', org: 'o', exp: nowS + 600 };
const all = 'plans:read plans:write plans:admin';
const publicKey = JSON.stringify((await (await fetch(`${issuer.url}/keys`)).json()).keys[0]);
const own = await generateKeyPair('ES256', { extractable: true });
const jwk = await exportJWK(own.publicKey);

/** `Authorization` headers that no operation accepts. */
const rejected: Readonly<Record<string, string | undefined>> = {
  'no token': undefined,
  'another scheme': 'Basic dXNlcjpwYXNzd29yZA==',
  'a malformed token': 'Bearer a.b.c',
  'an expired token': await issuer.sign({ scope: all, exp: nowS - 60 }),
  'a token that is not valid yet': await issuer.sign({ scope: all, nbf: nowS + 300 }),
  'a token of another issuer': await forger.sign({ scope: all }),
  'a token for another audience': await issuer.sign({ scope: all, aud: 'other' }),
  'an unsigned token': new UnsecuredJWT({ ...claims, scope: all }).encode(),
  'a token whose HMAC key is the public key': await new SignJWT({ ...claims, scope: all })
    .setProtectedHeader({ alg: 'HS256' })
    .sign(new TextEncoder().encode(publicKey)),
  'a token with an unknown key': await forger.sign({ scope: all, iss: issuer.url }),
  'a token that brings its own key': await new SignJWT({ ...claims, scope: all })
    .setProtectedHeader({ alg: 'ES256', jwk })
    .sign(own.privateKey),
};

async function send({ method, path }: (typeof operations)[number], authorization: string | undefined) {
  const url = `http://localhost${path.replaceAll(/\{\w+\}/g, 'x')}`;
  const header = authorization && !/^\w+ /.test(authorization) ? `Bearer ${authorization}` : authorization;
  const headers = header === undefined ? {} : { authorization: header };
  return await server.fetch(new Request(url, { method: method.toUpperCase(), headers }));
}

test('a rotation of the keys fails no request', async () => {
  const getPlan = secured.filter(({ operationId }) => operationId === 'getPlan');
  const statuses = new Set<number>();
  for (let round = 0; round < 3; round++) {
    const requests = Array.from({ length: 50 }, async () => {
      for (const operation of getPlan) statuses.add((await send(operation, await issuer.sign())).status);
    });
    await issuer.rotate({ keep: true });
    await Promise.all(requests);
  }
  expect([...statuses]).toEqual([204]);
});

test.each(Object.entries(rejected))('every operation refuses %s', async (name, authorization) => {
  reached.clear();
  for (const operation of secured) {
    const answer = await send(operation, authorization);
    expect([operation.operationId, answer.status]).toEqual([operation.operationId, 401]);
    const kind = name === 'no token' ? 'unauthenticated' : 'invalid-token';
    expect((await answer.json()).type).toBe(`urn:planbase:problem:${kind}`);
    expect(answer.headers.get('www-authenticate')).toStartWith('Bearer realm=');
  }
  expect([...reached]).toEqual([]);
});

test('every operation refuses a token without its scope, and accepts one with it', async () => {
  expect(secured.length).toBeGreaterThan(20);
  const [anyToken, ...more] = secured.filter(({ scopes }) => scopes?.length === 0);
  expect([anyToken?.operationId, more]).toEqual(['getMe', []]);
  for (const operation of secured.filter((each) => each !== anyToken)) {
    const { operationId: id, scopes = [] } = operation;
    const others = all.split(' ').filter((scope) => !scopes.includes(scope));
    reached.clear();
    expect([id, (await send(operation, await issuer.sign({ scope: others.join(' ') }))).status]).toEqual([
      id,
      403,
    ]);
    expect([...reached]).toEqual([]);
    // The request may still fail for a missing parameter or body, but not for its token.
    expect((await send(operation, await issuer.sign({ scope: scopes.join(' ') }))).status).not.toBeOneOf([
      401, 403,
    ]);
  }
});
