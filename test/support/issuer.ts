import {
  type CryptoKey,
  exportJWK,
  generateKeyPair,
  type JWK,
  type JWTHeaderParameters,
  SignJWT,
} from 'jose';
import type { AuthenticationFailure, Principal } from '../../src/auth/principal.ts';
import { atEnd } from './at-end.ts';

/** Members of a token, also invalid ones. Undefined members are omitted. */
export type Members = Readonly<Record<string, unknown>>;

/** A separate token issuer for a test, which is stopped `atEnd`. */
export interface OwnIssuer {
  readonly url: string;
  /** Paths of all received requests. */
  readonly requests: readonly string[];
  /** Signs a token with the newest key. By default it may read and write plans of example.com for ten minutes. */
  sign(claims?: Members, header?: Members): Promise<string>;
  /** Creates a new key for later tokens. `keep` is whether the old keys remain valid. */
  rotate(options: { readonly keep: boolean }): Promise<void>;
  /** An unreachable issuer responds 503 to all requests. */
  setReachable(isReachable: boolean): void;
}

/** @param respond answers requests at `/authorize` and `/token`, with which clients get tokens */
export async function startIssuer(
  respond?: (request: Request) => Response | Promise<Response>,
): Promise<OwnIssuer> {
  let keys: JWK[] = [];
  let isReachable = true;
  let key: CryptoKey;
  let kid = '';
  const requests: string[] = [];
  const rotate = async ({ keep }: { readonly keep: boolean }) => {
    const { publicKey, privateKey } = await generateKeyPair('ES256');
    kid = crypto.randomUUID();
    key = privateKey;
    keys = [...(keep ? keys : []), { ...(await exportJWK(publicKey)), kid, alg: 'ES256' }];
  };
  await rotate({ keep: false });
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch(request): Response | Promise<Response> {
      const { pathname } = new URL(request.url);
      requests.push(pathname);
      if (!isReachable) return new Response(null, { status: 503 });
      if (pathname === '/keys') return Response.json({ keys });
      if (respond !== undefined && !pathname.startsWith('/.well-known/')) return respond(request);
      return Response.json({
        issuer,
        jwks_uri: `${issuer}/keys`,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        id_token_signing_alg_values_supported: ['ES256'],
      });
    },
  });
  atEnd(() => server.stop(true));
  const issuer: string = `http://127.0.0.1:${server.port}`;
  const defaults = {
    iss: issuer,
    aud: 'planbase',
    sub: 's',
    org: 'example.com',
    scope: 'plans:read plans:write',
  };
  return {
    url: issuer,
    requests,
    sign: (claims, header) =>
      new SignJWT({ ...defaults, exp: Math.floor(Date.now() / 1_000) + 600, ...claims })
        // JSON omits undefined members.
        .setProtectedHeader({ alg: 'ES256', kid, ...header } as JWTHeaderParameters)
        .sign(key),
    rotate,
    setReachable(reachable) {
      isReachable = reachable;
    },
  };
}

/** Returns the result of an authentication with its scopes as a list, because `toMatchObject` ignores what is in a set. */
export const withScopeList = (found: Principal | AuthenticationFailure) =>
  'scopes' in found ? { ...found, scopes: [...found.scopes] } : found;
