import { LRUCache } from 'lru-cache';
import type { Authenticate, AuthenticationFailure, Principal } from './principal.ts';
import { explain, type Trust, verify } from './verify.ts';

/** Returns the token in an `Authorization` header; undefined if there is none. */
export type ExtractToken = (authorization: string) => Promise<string | undefined>;

/**
 * The cache has room for more than 5,000 tokens of about 1 KiB. A token is verified again after five minutes, so
 * changes of keys and rules take effect by then.
 */
const defaultLimits: TokenCacheLimits = { bytes: 16_777_216, lifetimeMs: 300_000 };

/**
 * Creates a function that verifies bearer tokens against the keys that their issuer publishes. Verified tokens are
 * cached, because an RSA check costs more than the rest of a request; the cache is cleared when an issuer removes a key.
 * Invalid tokens are not cached, but concurrent requests with the same token share one verification.
 *
 * @param issuers at least one
 * @param extractToken not called for a cached header
 * @param verified the cache of verified tokens
 */
export function createAuthenticate(
  issuers: readonly [Trust, ...Trust[]],
  extractToken: ExtractToken,
  verified = new TokenCache(defaultLimits),
): Authenticate {
  /** Verifications in progress, by header. */
  const verifying = new Map<string, Promise<Principal>>();
  for (const { keys } of issuers) {
    keys.onKeyRemoved = () => {
      verified.clear();
      // A verification in progress may have used the key.
      verifying.clear();
    };
  }

  const authenticate = async (authorization: string | null): Promise<Principal | AuthenticationFailure> => {
    if (authorization === null) {
      return { code: 'unauthenticated', detail: 'Send an access token: `Authorization: Bearer …`.' };
    }
    const token = await extractToken(authorization);
    if (token === undefined) {
      return {
        code: 'invalid-token',
        detail: 'The Authorization header must have the form `Bearer <token>`.',
      };
    }
    const header = writeBearer(token);
    const known = verified.get(header);
    if (known !== undefined) return known;
    try {
      return await verifyOnce(header, token);
    } catch (error) {
      return { code: 'invalid-token', detail: explain(error) };
    }
  };

  const verifyOnce = async (header: string, token: string): Promise<Principal> => {
    const running = verifying.get(header);
    if (running !== undefined) return await running;
    const verification = verify(token, issuers);
    verifying.set(header, verification);
    try {
      const principal = await verification;
      if (verifying.get(header) === verification) verified.set(header, principal);
      return principal;
    } finally {
      if (verifying.get(header) === verification) verifying.delete(header);
    }
  };

  return (authorization) =>
    (authorization === null ? undefined : verified.get(authorization)) ?? authenticate(authorization);
}

/**
 * Returns an `Authorization` header in the spelling that nearly every client uses. Undefined if it does not have the
 * form of RFC 6750 §2.1 and RFC 9110 §11.4: the scheme in any case, and one token68.
 */
export function normalizeBearer(authorization: string): string | undefined {
  const token = /^bearer +([A-Za-z0-9\-._~+/]+=*)$/i.exec(authorization)?.[1];
  return token === undefined ? undefined : writeBearer(token);
}

/** Returns the normalized header of a token. */
function writeBearer(token: string): string {
  return `Bearer ${token}`;
}

/** Limits of the token cache. */
export interface TokenCacheLimits {
  /** Approximate size of all tokens. */
  readonly bytes: number;
  /** Maximum time for which a token is cached. */
  readonly lifetimeMs: number;
}

/** Estimated size of a principal without its texts: objects, map entries and links. */
const overheadBytes = 512;
const scopeBytes = 64;

/**
 * Verified tokens that have not expired, by their header as `normalizeBearer` returns it. If the cache is full, the
 * least recently used token is evicted.
 */
export class TokenCache {
  readonly #lifetimeMs: number;
  readonly #principals: LRUCache<string, Principal>;

  constructor({ bytes, lifetimeMs }: TokenCacheLimits) {
    this.#lifetimeMs = lifetimeMs;
    this.#principals = new LRUCache({
      // `max` stays unset, because it would allocate memory for all entries up front.
      maxSize: bytes,
      sizeCalculation: (principal, header) => countBytes(header, principal),
      // Tokens expire by the wall clock, so the cache reads that clock, and does so at every lookup.
      perf: Date,
      ttlResolution: 0,
    });
  }

  get size(): number {
    return this.#principals.size;
  }

  get bytes(): number {
    return this.#principals.calculatedSize;
  }

  get(header: string): Principal | undefined {
    return this.#principals.get(header);
  }

  set(header: string, principal: Principal): void {
    const ttl = Math.min(principal.expiresAtS * 1_000 - Date.now(), this.#lifetimeMs);
    // A token may have expired by now. It must not be cached then, because `LRUCache` keeps a `ttl` of 0 forever.
    if (ttl > 0) this.#principals.set(header, principal, { ttl });
  }

  clear(): void {
    this.#principals.clear();
  }
}

/** Estimates the size of a cache entry, assuming at most two copies of the header's text. */
function countBytes(header: string, { scopes, subject, name = '', org = '' }: Principal): number {
  let bytes = overheadBytes + 2 * (header.length + subject.length + name.length + org.length);
  for (const scope of scopes) bytes += scopeBytes + 2 * scope.length;
  return bytes;
}
