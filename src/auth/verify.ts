import { decodeJwt, errors, type JWTVerifyResult, jwtVerify } from 'jose';
import { Failure } from '../failure.ts';
import { type ClaimRules, checkType, InvalidTokenError, toPrincipal } from './claims.ts';
import type { IssuerKeys } from './issuer-keys.ts';
import type { Authenticate, AuthenticationFailure, Principal } from './principal.ts';
import { TokenCache, type TokenCacheLimits } from './token-cache.ts';

/** An issuer, and the requirements that its tokens must meet. */
export interface Trust extends ClaimRules {
  readonly keys: IssuerKeys;
}

/** Returns the token in an `Authorization` header; undefined if there is none. */
export type ExtractToken = (authorization: string) => Promise<string | undefined>;

/** Only asymmetric signatures: with `none` or HMAC, callers could sign tokens themselves (RFC 8725 §3.1). */
const algorithms = [
  ...['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512', 'ES256', 'ES384', 'ES512'],
  // RFC 9864 replaces the first name by the second one.
  ...['EdDSA', 'Ed25519'],
];
/**
 * Has room for tokens of some KiB of more than 5 000 callers. A token is verified again after five minutes, so changes
 * of keys and rules take effect by then.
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

  const verify = async (token: string, trust: Trust): Promise<Principal> => {
    const { payload, protectedHeader } = await verifySignature(token, trust);
    checkType(protectedHeader);
    return toPrincipal(payload, trust, Math.floor(Date.now() / 1_000));
  };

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
    if (!isCanonicalJwt(token)) return { code: 'invalid-token', detail: notSigned };
    const header = writeBearer(token);
    const known = verified.get(header);
    if (known !== undefined) return known;
    const trust = chooseIssuer(issuers, token);
    try {
      return await verifyOnce(header, token, trust);
    } catch (error) {
      return { code: 'invalid-token', detail: explain(error) };
    }
  };

  const verifyOnce = async (header: string, token: string, trust: Trust): Promise<Principal> => {
    const running = verifying.get(header);
    if (running !== undefined) return await running;
    const verification = verify(token, trust);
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

/** Returns the issuer that a token names, which is not verified yet; the first one if it names no other. */
function chooseIssuer([first, ...others]: readonly [Trust, ...Trust[]], token: string): Trust {
  if (others.length === 0) return first;
  try {
    const { iss } = decodeJwt(token);
    return others.find(({ issuer }) => issuer === iss) ?? first;
  } catch {
    // The verification says what is wrong.
    return first;
  }
}

/** Verifies a token. If it has no `kid`, tries each of the issuer's keys with which it may be signed. */
async function verifySignature(
  token: string,
  { keys, issuer, clockToleranceS }: Trust,
): Promise<JWTVerifyResult> {
  const options = { issuer, algorithms, requiredClaims: ['exp', 'sub'], clockTolerance: clockToleranceS };
  try {
    return await jwtVerify(token, keys.find, options);
  } catch (error) {
    if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
    for await (const key of error) {
      try {
        return await jwtVerify(token, key, options);
      } catch (mismatch) {
        if (!(mismatch instanceof errors.JWSSignatureVerificationFailed)) throw mismatch;
      }
    }
    throw new errors.JWSSignatureVerificationFailed();
  }
}

/** The message for a token that is not a signed JWT. */
const notSigned = 'The token is not a signed JWT.';

/**
 * Returns the message that tells a bearer why its token is invalid.
 *
 * @throws {Failure} `unavailable` if the issuer's keys are unavailable, which is not the token's fault
 */
function explain(error: unknown): string {
  if (error instanceof InvalidTokenError) return error.message;
  if (error instanceof errors.JWTExpired) return 'The token has expired.';
  if (error instanceof errors.JWTClaimValidationFailed) return explainClaim(error);
  if (error instanceof errors.JWKSNoMatchingKey)
    return 'The token is signed with a key that the issuer does not publish.';
  if (error instanceof errors.JWSSignatureVerificationFailed)
    return "The token's signature does not match the issuer's key.";
  if (error instanceof errors.JOSEAlgNotAllowed)
    return "The token's signature algorithm is not accepted: it must be an asymmetric one, such as RS256.";
  if (error instanceof errors.JOSEError) return notSigned;
  throw new Failure('unavailable', "The issuer's keys are unavailable. Retry later.", {
    retryAfterS: 2,
    cause: error,
  });
}

function explainClaim({ claim, reason }: errors.JWTClaimValidationFailed): string {
  if (reason === 'missing') return `The token has no claim \`${claim}\`.`;
  if (claim === 'iss') return 'The token was issued by another issuer.';
  if (claim === 'nbf' && reason === 'check_failed') return 'The token is not valid yet.';
  return `The claim \`${claim}\` of the token is invalid.`;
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

/**
 * Returns whether a token is a signed JWT in its only canonical spelling: three parts in base64url (RFC 7515 §7.1),
 * without padding, and with zeros in the unused bits (RFC 4648 §3.5). Decoders ignore these bits, and some accept
 * padding, so one signature could otherwise be written in many ways.
 */
function isCanonicalJwt(token: string): boolean {
  const parts = token.split('.', 4);
  return parts.length === 3 && parts.every(isCanonicalBase64url);
}

function isCanonicalBase64url(part: string): boolean {
  return part !== '' && Buffer.from(part, 'base64url').toString('base64url') === part;
}
