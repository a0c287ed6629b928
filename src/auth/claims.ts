import type { JWTHeaderParameters, JWTPayload } from 'jose';
import type { Principal } from './principal.ts';

/** What a token grants, and whose plans it is for. */
export interface AccessRules {
  /** The claim that names the organization; undefined if tokens are not bound to one. */
  readonly orgClaim: string | undefined;
  /**
   * Maps a value of `orgClaim`, or a verified email address, to an organization. An unlisted value of the claim is
   * itself the organization's name.
   */
  readonly orgs: ReadonlyMap<string, string>;
  /** The claim that lists the caller's roles. If it is set, a string there is one role. Default: `roles`. */
  readonly rolesClaim?: string | undefined;
  /** Maps a scope or role in a token to the further scopes that it grants. The key `*` applies to every token. */
  readonly grants: ReadonlyMap<string, readonly string[]>;
  /** Whether the claim `permissions` counts even if the token has scopes for Planbase. */
  readonly addsPermissions: boolean;
}

/** Rules for the claims of a token. */
export interface ClaimRules extends AccessRules {
  readonly issuer: string;
  /** The accepted audiences, of which a token must name at least one. */
  readonly audiences: readonly string[];
  /**
   * If set, `orgs` must list this claim's value or the bearer's verified email address, even if tokens are bound to no
   * organization.
   */
  readonly listedClaim?: string;
  /** Maximum time from issue to expiry. */
  readonly maxLifetimeS: number;
  /** How far the issuer's clock may be ahead of ours. */
  readonly clockToleranceS: number;
}

/** The token is invalid. The message tells its bearer why. */
export class InvalidTokenError extends Error {
  override readonly name = 'InvalidTokenError';
}

/** The limit of OpenID Connect Core 1.0 §2 for `sub`, and of the contract for organizations. */
const maxTextLength = 255;
/** The types of RFC 9068 §2.1, and those of issuers without a type for access tokens (RFC 7519 §5.1). */
const acceptedTypes = ['at+jwt', 'application/at+jwt', 'jwt', 'application/jwt'];

/**
 * Rejects tokens that were issued for another purpose (RFC 8725 §3.11). Accepts tokens without a type.
 *
 * @throws {InvalidTokenError}
 */
export function checkType({ typ }: JWTHeaderParameters): void {
  if (typ === undefined) return;
  if (typeof typ === 'string' && acceptedTypes.includes(typ.toLowerCase())) return;
  throw new InvalidTokenError('The token is not an access token: the `typ` in its header must be `at+jwt`.');
}

/**
 * Converts the claims of a token whose signature and issuer are verified. Checks every claim that is used later, because
 * these values end up in stored entries, key names and logs.
 *
 * @throws {InvalidTokenError}
 */
export function toPrincipal(payload: JWTPayload, rules: ClaimRules, nowS: number): Principal {
  checkAudience(payload, rules.audiences);
  checkListed(payload, rules);
  return {
    subject: checkText(payload.sub, 'sub'),
    ...readName(payload),
    issuer: rules.issuer,
    ...readAccess(payload, rules),
    expiresAtS: readExpiry(payload, rules, nowS),
  };
}

/**
 * Returns what the bearer may do, and whose plans it may use.
 *
 * @throws {InvalidTokenError}
 */
export function readAccess(
  payload: JWTPayload,
  rules: AccessRules,
): Pick<Principal, 'org' | 'orgFault' | 'scopes'> {
  return { ...readOrg(payload, rules), scopes: readScopes(payload, rules) };
}

/**
 * Requires an accepted audience. Without an `aud` claim, `client_id` counts as the audience, because Amazon Cognito's
 * access tokens name only the client that they were issued to.
 */
function checkAudience({ aud, client_id: client }: JWTPayload, accepted: readonly string[]): void {
  const audiences = [aud ?? client ?? []].flat();
  if (audiences.length === 0) throw new InvalidTokenError('The token has no `aud` claim.');
  if (!accepted.some((audience) => audiences.includes(audience)))
    throw new InvalidTokenError(
      `The token is for another audience: request one for ${accepted.join(' or ')}.`,
    );
}

/** Enforces `listedClaim`. This also applies to tokens with `plans:admin`, which otherwise need no organization. */
function checkListed(payload: JWTPayload, { listedClaim, orgs }: ClaimRules): void {
  if (listedClaim === undefined || findByAddress(payload, orgs) !== undefined) return;
  if (valuesIn(payload, listedClaim).some((value) => typeof value === 'string' && orgs.has(value))) return;
  throw new InvalidTokenError(
    'This account has no access. Use another one, or ask the operator to add its organization to `orgs` in AUTH_ISSUERS.',
  );
}

/**
 * Returns the caller's display name. A name that is too long or unprintable is skipped. It does not make the token
 * invalid, because the name is only for display.
 */
function readName({ name, preferred_username: username, email }: JWTPayload): Pick<Principal, 'name'> {
  const found = [name, username, email]
    .map((value) => (typeof value === 'string' ? value.trim() : ''))
    .find((text) => text !== '' && text.length <= maxTextLength && !unprintable.test(text));
  return found === undefined ? {} : { name: found };
}

/** Control characters, lone surrogates, line separators, and characters that change the direction of text. */
const unprintable = /[\p{Cc}\p{Cs}\u2028-\u202E\u2066-\u2069]/u;

function readOrg(payload: JWTPayload, { orgClaim, orgs }: AccessRules): Pick<Principal, 'org' | 'orgFault'> {
  if (orgClaim === undefined) return { org: undefined };
  const ofAddress = findByAddress(payload, orgs);
  if (ofAddress !== undefined) return { org: ofAddress };
  const [first, ...others] = valuesIn(payload, orgClaim);
  if (first === undefined) return { org: undefined, orgFault: missingOrg(orgClaim) };
  if (others.length > 0) return { org: undefined, orgFault: severalOrgs(orgClaim) };
  const name = checkText(first, orgClaim);
  return { org: orgs.get(name) ?? name };
}

function findByAddress({ email, email_verified: isVerified }: JWTPayload, orgs: AccessRules['orgs']) {
  return typeof email === 'string' && isVerified === true ? orgs.get(email) : undefined;
}

/** Issuers name organizations in a text, in a list, or as the keys of an object. */
function valuesIn(payload: JWTPayload, claim: string): readonly unknown[] {
  const value = Object.hasOwn(payload, claim) ? payload[claim] : undefined;
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? Object.keys(value) : [value ?? []].flat();
}

const missingOrg = (claim: string) =>
  `The token has no \`${claim}\` claim, which names the organization whose plans it can access. Configure your identity provider to ` +
  'add it, or set AUTH_ORG_CLAIM to the claim that holds the organization.';
const severalOrgs = (claim: string) =>
  `The token's \`${claim}\` claim names several organizations. Request a token for one of them.`;

function checkText(value: unknown, claim: string): string {
  if (typeof value !== 'string') throw new InvalidTokenError(`The \`${claim}\` claim must be a string.`);
  const characters = [...value];
  if (value === '' || characters.length > maxTextLength)
    throw new InvalidTokenError(`The \`${claim}\` claim must have 1 to ${maxTextLength} characters.`);
  if (!value.isWellFormed() || characters.some(isControl))
    throw new InvalidTokenError(`The \`${claim}\` claim contains invalid characters.`);
  return value;
}

/** The contract also rejects these characters in an `Org`. */
function isControl(character: string): boolean {
  return character < ' ' || character === '\u007F';
}

/**
 * Returns the scopes of a token, and those that the rules grant. Auth0 lists in `permissions` all that the bearer could
 * request, so this claim counts only if the client has requested no scope of Planbase.
 */
function readScopes(payload: JWTPayload, rules: AccessRules): ReadonlySet<string> {
  const { grants, addsPermissions, rolesClaim } = rules;
  // Some issuers send a single role as a string. In the default claims, a string may mean anything.
  const roles = rolesClaim === undefined ? payload['roles'] : [payload[rolesClaim]].flat();
  const withGrants = (scopes: readonly string[]) => [
    ...scopes,
    ...scopes.flatMap((scope) => grants.get(scope) ?? []),
  ];
  const requested = withGrants([...scopesIn(payload, 'scope'), ...scopesIn(payload, 'scp')]);
  const usesPermissions = addsPermissions || !requested.some((scope) => rights.includes(scope));
  return new Set([
    ...requested,
    ...withGrants(rolesIn(roles)),
    ...(usesPermissions ? withGrants(rolesIn(payload['permissions'])) : []),
    ...(grants.get('*') ?? []),
  ]);
}

/** The scopes in the contract. */
export const rights = ['plans:read', 'plans:write', 'plans:admin'];

/** RFC 8693 §4.2 defines one string. Some issuers use a list, and some name the claim `scp`. */
function scopesIn(payload: JWTPayload, claim: 'scope' | 'scp'): readonly string[] {
  const value = payload[claim] ?? [];
  const scopes: readonly unknown[] =
    typeof value === 'string' ? value.split(' ') : Array.isArray(value) ? value : [value];
  return scopes.map((scope) => {
    if (typeof scope !== 'string')
      throw new InvalidTokenError(`The \`${claim}\` claim must be a string or a list of strings.`);
    return scope;
  });
}

/**
 * Reads a claim such as `roles` or `permissions`. Anything but strings in a list is ignored, because some issuers use
 * these claims for other purposes.
 */
function rolesIn(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((role) => typeof role === 'string') : [];
}

/**
 * Returns the token's expiry time. Throws if it has passed, or if the token's lifetime is too long. The clock tolerance
 * applies only to the second check, so a token expires exactly by our clock.
 */
function readExpiry({ iat, exp }: JWTPayload, rules: ClaimRules, nowS: number): number {
  if (exp === undefined || exp <= nowS) throw new InvalidTokenError('The token has expired.');
  const issuedS = Math.min(iat ?? nowS, nowS);
  if (exp - issuedS > rules.maxLifetimeS + rules.clockToleranceS)
    throw new InvalidTokenError(`The token's lifetime exceeds the maximum of ${rules.maxLifetimeS} seconds.`);
  return exp;
}
