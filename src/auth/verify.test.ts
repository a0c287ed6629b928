import { beforeEach, describe, expect, setSystemTime, spyOn, test } from 'bun:test';
import { decodeProtectedHeader, SignJWT } from 'jose';
import { type Members, startIssuer, withScopeList } from '../../test/support/issuer.ts';
import { until } from '../../test/support/until.ts';
import { createLogger } from '../lib/log.ts';
import {
  createAuthenticate,
  type ExtractToken,
  normalizeBearer,
  TokenCache,
  type TokenCacheLimits,
} from './authenticate.ts';
import { IssuerKeys, type IssuerKeysSettings } from './issuer-keys.ts';
import type { Principal } from './principal.ts';
import type { Trust } from './verify.ts';

const issuer = await startIssuer();
const forger = await startIssuer();

const limits: TokenCacheLimits = { bytes: 1_000_000, lifetimeMs: 60_000 };
const logger = createLogger('test', 'silent');
let extracted = 0;
const extractToken: ExtractToken = async (authorization) => {
  extracted += 1;
  return normalizeBearer(authorization)?.slice('Bearer '.length);
};
const nowS = () => Math.floor(Date.now() / 1_000);

function make(
  settings: Partial<IssuerKeysSettings> = {},
  verified = new TokenCache(limits),
  rules: Partial<Trust> = {},
) {
  const trust = {
    issuer: issuer.url,
    audiences: ['planbase'],
    orgClaim: 'org',
    orgs: new Map(),
    grants: new Map(),
    addsPermissions: false,
    maxLifetimeS: 3_600,
    clockToleranceS: 5,
  };
  const keys = new IssuerKeys(
    { issuer: issuer.url, refreshMs: 60_000, keepMs: 3_600_000, ...settings },
    logger,
  );
  return createAuthenticate([{ ...trust, keys, ...rules }], extractToken, verified);
}

let cache: TokenCache;
let authenticate: ReturnType<typeof createAuthenticate>;
beforeEach(() => {
  issuer.setReachable(true);
  cache = new TokenCache(limits);
  authenticate = make({}, cache);
});

describe('a valid token', () => {
  test('is cached, and then returned synchronously', async () => {
    const header = `Bearer ${await issuer.sign()}`;
    const principal = await authenticate(header);
    expect(withScopeList(principal)).toMatchObject({
      subject: 's',
      issuer: issuer.url,
      org: 'example.com',
      scopes: ['plans:read', 'plans:write'],
    });
    extracted = 0;
    expect(authenticate(header)).toBe(principal as Principal);
    expect(extracted).toBe(0);
  });

  test('is cached once for all spellings of its header', async () => {
    const token = await issuer.sign();
    const schemes = Array.from({ length: 64 }, (_, bits) =>
      [...'bearer'].map((one, at) => ((bits >> at) & 1 ? one.toUpperCase() : one)).join(''),
    );
    for (const scheme of schemes) {
      for (const space of [' ', '  ', ' '.repeat(50)]) {
        expect(await authenticate(`${scheme}${space}${token}`)).toMatchObject({ subject: 's' });
      }
    }
    expect(cache.size).toBe(1);
  });

  test('is rejected with a non-canonical signature encoding or extra segments', async () => {
    const token = await issuer.sign();
    const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
    const last = alphabet.indexOf(token.at(-1) ?? '');
    const spellings = [
      ...[1, 2, 3, 15].map((bits) => `${token.slice(0, -1)}${alphabet[last ^ bits]}`),
      `${token}=`,
      `${token}==`,
      token.replaceAll('-', '+').replaceAll('_', '/').concat('='),
      `${token}.`,
      `${token}.${token}`,
    ];
    for (const spelling of spellings) {
      expect(await authenticate(`Bearer ${spelling}`)).toMatchObject({ code: 'invalid-token' });
    }
    expect(cache.size).toBe(0);
  });

  test('is verified once for concurrent requests', async () => {
    const header = `Bearer ${await issuer.sign()}`;
    const [first, ...rest] = await Promise.all(Array.from({ length: 50 }, () => authenticate(header)));
    expect(rest.every((one) => one === first)).toBe(true);
  });

  test('is evicted and rejected once it expires', async () => {
    // The token's ten minutes end before the cache's `lifetimeMs` does.
    cache = new TokenCache({ ...limits, lifetimeMs: 3_600_000 });
    authenticate = make({}, cache);
    const header = `Bearer ${await issuer.sign({ exp: nowS() + 600 })}`;
    expect(await authenticate(header)).toMatchObject({ subject: 's' });
    setSystemTime(new Date(Date.now() + 601_000));
    expect(await authenticate(header)).toMatchObject({ code: 'invalid-token' });
    setSystemTime();
    expect(cache.size).toBe(0);
  });
});

test('verifies an unexpired token again once its cache entry expires', async () => {
  const brief = new TokenCache({ ...limits, lifetimeMs: 50 });
  const verify = make({}, brief);
  const header = `Bearer ${await issuer.sign()}`;
  const nowMs = Date.now();
  using clock = spyOn(Date, 'now').mockReturnValue(nowMs);
  await verify(header);
  expect(brief.get(header)).toBeDefined();
  clock.mockReturnValue(nowMs + 51);
  expect(brief.get(header)).toBeUndefined();
  expect(brief.size).toBe(0);
  expect(await verify(header)).toMatchObject({ subject: 's' });
});

describe("the issuer's keys", () => {
  const signed = async () => `Bearer ${await issuer.sign()}`;

  test('verify new tokens while the issuer is unreachable, with few refresh attempts', async () => {
    const verify = make({ refreshMs: 100 });
    await verify(await signed());
    issuer.setReachable(false);
    const before = issuer.requests.length;
    for (let count = 0; count < 20; count += 1)
      expect(await verify(await signed())).toMatchObject({ subject: 's' });
    await until('a refresh is attempted', 20_000, async () => issuer.requests.length > before);
    expect(issuer.requests.length).toBeLessThan(before + 4);
  });

  test('expire at their maximum age, while cached tokens stay valid', async () => {
    const verify = make({ keepMs: 0 });
    const header = await signed();
    expect(await verify(header)).toMatchObject({ subject: 's' });
    issuer.setReachable(false);
    expect(verify(header)).toMatchObject({ subject: 's' });
    await expect(verify(await signed())).rejects.toMatchObject({ code: 'unavailable', retryAfterS: 2 });
  });

  test('are not fetched again for each token with an unknown key', async () => {
    const forged = async (sub: string) => `Bearer ${await forger.sign({ iss: issuer.url, sub })}`;
    using _clock = spyOn(performance, 'now').mockReturnValue(performance.now());
    await authenticate(await forged('a'));
    using fetched = spyOn(globalThis, 'fetch');
    expect(await authenticate(await forged('b'))).toMatchObject({ code: 'invalid-token' });
    expect(fetched).not.toHaveBeenCalled();
  });

  test('are fetched again for a new key, even right after a fetch', async () => {
    const verify = make();
    await verify(await signed());
    await issuer.rotate({ keep: true });
    expect(await verify(await signed())).toMatchObject({ subject: 's' });
  });

  test('are not requested again for each token after a fetch has failed', async () => {
    const verify = make();
    issuer.setReachable(false);
    using _clock = spyOn(performance, 'now').mockReturnValue(performance.now());
    await expect(verify(await signed())).rejects.toMatchObject({ code: 'unavailable' });
    const header = await signed();
    using fetched = spyOn(globalThis, 'fetch');
    await expect(verify(header)).rejects.toMatchObject({ code: 'unavailable' });
    expect(fetched).not.toHaveBeenCalled();
  });

  test('are required: without them, authentication is unavailable', async () => {
    issuer.setReachable(false);
    await expect(make()(await signed())).rejects.toMatchObject({ code: 'unavailable' });
  });

  test('are not fetched without TLS from an issuer that has it', async () => {
    const secure = issuer.url.replace('http:', 'https:');
    const header = await signed();
    const answer = async () => Response.json({ issuer: secure, jwks_uri: `${issuer.url}/keys` });
    using fetched = spyOn(globalThis, 'fetch').mockImplementation(answer as unknown as typeof fetch);
    await expect(make({ issuer: secure })(header)).rejects.toMatchObject({ code: 'unavailable' });
    expect(fetched).toHaveBeenCalledTimes(1);
  });

  test('are refreshed in the background; tokens of removed keys are rejected', async () => {
    const verify = make({ refreshMs: 50 }, cache);
    const old = await signed();
    await verify(old);
    await issuer.rotate({ keep: false });
    await until('the token is rejected', 20_000, async () => 'code' in (await verify(old)));
    expect(await verify(old)).toEqual({
      code: 'invalid-token',
      detail: 'The token is signed with a key that the identity provider does not publish.',
    });
    expect(await verify(await signed())).toMatchObject({ subject: 's' });
  });

  test('that are removed while a token is being verified do not leave that token in the cache', async () => {
    const keys = new IssuerKeys({ issuer: issuer.url, refreshMs: 20, keepMs: 3_600_000 }, logger);
    const verify = make({}, cache, { keys });
    const [slow, other] = [await signed(), `Bearer ${await issuer.sign({ sub: 'other' })}`];
    const { find } = keys;
    using _find = spyOn(keys, 'find').mockImplementationOnce(async (...args) => {
      const key = await find(...args);
      await issuer.rotate({ keep: false });
      await until('the key is removed', 20_000, async () => 'code' in (await verify(other)));
      return key;
    });
    expect(await verify(slow)).toMatchObject({ subject: 's' });
    expect(await verify(slow)).toMatchObject({ code: 'invalid-token' });
  });

  test('verify tokens of both keys during a rotation, with or without a key id', async () => {
    const verify = make({ refreshMs: 20 }, cache);
    const old = await signed();
    const nameless = `Bearer ${await issuer.sign({}, { kid: undefined })}`;
    await verify(old);
    await issuer.rotate({ keep: true });
    await until('the new key is known', 20_000, async () => !('code' in (await verify(await signed()))));
    expect(verify(old)).toMatchObject({ subject: 's' });
    expect(await verify(nameless)).toMatchObject({ subject: 's' });
    const forged = await forger.sign({ iss: issuer.url }, { kid: undefined });
    expect(await verify(`Bearer ${forged}`)).toMatchObject({ code: 'invalid-token' });
  });

  test("do not verify another issuer's token without a key id, even if several could have signed it", async () => {
    await issuer.rotate({ keep: true });
    const token = await issuer.sign({ iss: forger.url }, { kid: undefined });
    expect(await authenticate(`Bearer ${token}`)).toEqual({
      code: 'invalid-token',
      detail: 'The token was issued by a different identity provider.',
    });
  });
});

describe('a token', () => {
  test.each<[string, Members, object]>([
    ['scopes in a list', { scope: ['a', 'b'] }, { scopes: ['a', 'b'] }],
    ['scopes as `scp`', { scope: undefined, scp: 'a b' }, { scopes: ['a', 'b'] }],
    ['scopes as a list `scp`', { scope: undefined, scp: ['a', 'b'] }, { scopes: ['a', 'b'] }],
    ['no scopes', { scope: undefined }, { scopes: [] }],
    ['an organization that is null', { org: null }, { org: undefined }],
    ['an organization in a list', { org: ['a'] }, { org: 'a' }],
    ['an organization as the only key', { org: { a: { id: '1' } } }, { org: 'a' }],
    ['no organization', { org: undefined }, { orgFault: expect.stringContaining('no `org` claim') }],
    ['several organizations', { org: ['a', 'b'] }, { orgFault: expect.stringContaining('several') }],
    [
      'rights as roles and permissions',
      { scope: undefined, roles: ['a'], permissions: ['b', 1] },
      { scopes: ['a', 'b'] },
    ],
    ['an issue time slightly in the future', { nbf: nowS() + 3, iat: nowS() + 3 }, { subject: 's' }],
    [
      'the longest lifetime, with the tolerance',
      { iat: nowS() - 605, exp: nowS() + 3_000 },
      { subject: 's' },
    ],
    ['a long subject', { sub: '😀'.repeat(255) }, { subject: '😀'.repeat(255) }],
  ])('with %s is accepted', async (_name, claims, expected) => {
    expect(withScopeList(await authenticate(`Bearer ${await issuer.sign(claims)}`))).toMatchObject(expected);
  });

  test.each<[string, Members, string]>([
    ['a number as subject', { sub: 7 }, 'The `sub` claim must be a string.'],
    ['a number as organization', { org: 1 }, 'The `org` claim must be a string.'],
    ['an empty organization', { org: '' }, 'The `org` claim must have 1 to 255 characters.'],
    [
      'a subject that is too long',
      { sub: 'x'.repeat(256) },
      'The `sub` claim must have 1 to 255 characters.',
    ],
    ['a lone surrogate in the subject', { sub: 'a\ud800' }, 'The `sub` claim contains invalid characters.'],
    ['a line break in the organization', { org: 'a\nb' }, 'The `org` claim contains invalid characters.'],
    ['numbers as scopes', { scope: [1] }, 'The `scope` claim must be a string or a list of strings.'],
    ['an object as scopes', { scp: {} }, 'The `scp` claim must be a string or a list of strings.'],
    ['a delete character in the subject', { sub: 'a\u007f' }, 'The `sub` claim contains invalid characters.'],
    [
      'another audience, for a client that is named like ours',
      { aud: 'b', client_id: 'planbase' },
      'The token is for another audience: request one for planbase.',
    ],
    [
      'a lifetime that is too long, most of which has passed',
      { iat: nowS() - 3_600, exp: nowS() + 600 },
      "The token's lifetime exceeds the maximum of 3600 seconds.",
    ],
    ['no subject', { sub: undefined }, 'The token has no `sub` claim.'],
    ['no audience', { aud: undefined }, 'The token has no `aud` claim.'],
    ['another audience', { aud: 'b' }, 'The token is for another audience: request one for planbase.'],
    [
      'another issuer',
      { iss: 'https://b.example' },
      'The token was issued by a different identity provider.',
    ],
    ['an expiry within the clock tolerance', { exp: nowS() - 1 }, 'The token has expired.'],
    ['an expiry long ago', { exp: nowS() - 60 }, 'The token has expired.'],
    ['a start in the future', { nbf: nowS() + 60 }, 'The token is not valid yet.'],
    [
      'a lifetime that is too long',
      { iat: nowS(), exp: nowS() + 3_700 },
      "The token's lifetime exceeds the maximum of 3600 seconds.",
    ],
    [
      'a future lifetime that is too long',
      { iat: nowS() + 7_200, exp: nowS() + 7_800 },
      "The token's lifetime exceeds the maximum of 3600 seconds.",
    ],
    [
      'a lifetime that is too long, without an issue time',
      { exp: nowS() + 3_700 },
      "The token's lifetime exceeds the maximum of 3600 seconds.",
    ],
    ['a text as expiry', { exp: 'soon' }, "The token's `exp` claim is invalid."],
  ])('with %s is rejected', async (_name, claims, detail) => {
    const token = await issuer.sign(claims);
    expect(await authenticate(`Bearer ${token}`)).toEqual({ code: 'invalid-token', detail });
  });

  test.each(['at+jwt', 'application/at+jwt', 'AT+JWT', 'JWT'])('of the type %s is accepted', async (typ) => {
    expect(await authenticate(`Bearer ${await issuer.sign({}, { typ })}`)).toMatchObject({ subject: 's' });
  });

  test.each(['logout+jwt', 'dpop+jwt', ''])('of the type "%s" is rejected', async (typ) => {
    const found = await authenticate(`Bearer ${await issuer.sign({}, { typ })}`);
    expect(found).toMatchObject({ detail: expect.stringContaining('not an access token') });
  });
});

test('explains why a token is invalid', async () => {
  const forged = await forger.sign({ iss: issuer.url });
  const { kid } = decodeProtectedHeader(await issuer.sign());
  const misattributed = await forger.sign({ iss: issuer.url }, { kid });
  const hmac = new SignJWT({}).setProtectedHeader({ alg: 'HS256' }).sign(new Uint8Array(32));
  const details = [
    [forged, 'The token is signed with a key that the identity provider does not publish.'],
    [misattributed, "The token's signature does not match the identity provider's key."],
    [
      await hmac,
      "The token's signature algorithm is not accepted. Use an asymmetric algorithm, such as RS256.",
    ],
    ['rubbish', 'The token is not a signed JWT. With Google, send the ID token.'],
    ['a.b.c', 'The token is not a signed JWT. With Google, send the ID token.'],
  ] as const;
  for (const [token, detail] of details) {
    expect(await authenticate(`Bearer ${token}`)).toEqual({ code: 'invalid-token', detail });
  }
});

describe('the token cache', () => {
  const principal = (subject: string, scopes: readonly string[] = []): Principal => ({
    subject,
    issuer: issuer.url,
    org: 'o',
    scopes: new Set(scopes),
    expiresAtS: nowS() + 60,
  });

  test('counts scopes towards its byte limit, and evicts the least recently used token', () => {
    cache.set('used', principal('used'));
    for (let number = 0; number < 5_000; number += 1) {
      cache.set(`token ${number}`, principal(`subject ${number}`, ['x'.repeat(1_000)]));
      expect(cache.get('used')).toBeDefined();
    }
    expect(cache.bytes).toBeLessThanOrEqual(1_000_000);
    expect(cache.size).toBeLessThan(1_000);
    cache.set('too large', principal('much', ['x'.repeat(600_000)]));
    expect(cache.get('too large')).toBeUndefined();
  });

  test('does not store expired tokens', () => {
    cache.set('expired', { ...principal('late'), expiresAtS: 0 });
    cache.set('expiring', { ...principal('late'), expiresAtS: Date.now() / 1_000 });
    expect(cache.size).toBe(0);
  });
});
