import { decodeJwt, type JWTPayload } from 'jose';
import { readAccess } from '../src/auth/claims.ts';
import { parameters } from '../src/config/fields.ts';
import { withFiles } from '../src/config/files.ts';
import { issuers } from '../src/config/issuers.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { isProduction } from '../src/terminal/program.ts';
import { throwUnreachable } from '../src/terminal/unreachable.ts';
import { toEndpoints } from './endpoints.ts';
import { requireExternal } from './external.ts';
import type { Environment, Instance } from './instance.ts';
import { defaultAccount, developmentClient } from './issuer/account.ts';
import { clientSecret } from './secrets.ts';

export interface TokenRequest {
  /** Scopes, separated by spaces. */
  readonly scope: string;
  readonly org: string;
  readonly subject: string;
}

export const defaultTokenRequest: TokenRequest = { scope: 'plans:read plans:write', ...defaultAccount };

const timeoutMs = 10_000;

/**
 * Fetches an access token with client credentials (RFC 6749 §4.4). An external issuer gets those of AUTH_CLIENT_ID and
 * AUTH_CLIENT_SECRET, with AUTH_REQUEST_PARAMETERS, and decides the subject and organisation itself. Throws a ExplainedError
 * if the issuer returns no token.
 */
export async function fetchToken(
  instance: Instance,
  env: Environment,
  request: TokenRequest = defaultTokenRequest,
): Promise<string> {
  const endpoints = toEndpoints(instance, env);
  const { authIssuer, external } = endpoints;
  const isExternal = external.has('issuer');
  if (isExternal) await requireExternal(endpoints, ['issuer']);
  const client = isExternal
    ? clientFromEnvironment(authIssuer, env)
    : { id: developmentClient, secret: clientSecret(instance) };
  const metadata = `${authIssuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  const { token_endpoint: endpoint } = await callIssuer(authIssuer, metadata);
  if (endpoint === undefined)
    throw new ExplainedError(`The identity provider ${authIssuer} has no token endpoint.`);
  // RFC 6749 §2.3.1: both are form-encoded before they become Basic credentials.
  const credentials = [client.id, client.secret].map(encodeURIComponent).join(':');
  const body = new URLSearchParams({ grant_type: 'client_credentials', ...request });
  if (isExternal) {
    const added = parameters.parse(env['AUTH_REQUEST_PARAMETERS'] ?? '');
    if (added === undefined)
      throw new ExplainedError(`AUTH_REQUEST_PARAMETERS must be ${parameters.allowed}.`);
    for (const [name, value] of added) {
      // The caller may ask for other scopes than usual.
      if (name !== 'scope' || request.scope === defaultTokenRequest.scope) body.set(name, value);
    }
  }
  const answer = await callIssuer(authIssuer, endpoint, {
    method: 'POST',
    headers: { authorization: `Basic ${btoa(credentials)}` },
    body,
  });
  if (answer.access_token !== undefined) return answer.access_token;
  const reason = answer.error_description ?? answer.error ?? answer.status;
  throw new ExplainedError(`The identity provider ${authIssuer} did not issue a token: ${reason}.`);
}

/** What an issuer answers: OpenID Connect Discovery 1.0 §3, RFC 6749 §5.1 and §5.2. */
interface Answer {
  readonly token_endpoint?: string;
  readonly access_token?: string;
  readonly error?: string;
  readonly error_description?: string;
}

async function callIssuer(issuer: string, url: string, init: RequestInit = {}) {
  const response = await fetch(url, { ...init, signal: AbortSignal.timeout(timeoutMs) }).catch((cause) =>
    throwUnreachable(`The identity provider ${issuer}`, cause),
  );
  return { status: response.status, ...((await response.json()) as Answer) };
}

function clientFromEnvironment(issuer: string, variables: Environment) {
  const mistakes: string[] = [];
  const env = withFiles(variables, new Set(['AUTH_CLIENT_ID', 'AUTH_CLIENT_SECRET']), mistakes);
  if (mistakes.length > 0) throw new ExplainedError(`${mistakes.join('. ')}.`);
  const id = env['AUTH_CLIENT_ID'];
  const secret = env['AUTH_CLIENT_SECRET'];
  if (!id || !secret) {
    const other = isProduction ? 'pass a token with --token' : 'unset AUTH_ISSUER';
    throw new ExplainedError(
      `Getting a token from ${issuer} requires a client. Set AUTH_CLIENT_ID and AUTH_CLIENT_SECRET, or ${other}.`,
    );
  }
  return { id, secret };
}

/**
 * Throws a ExplainedError if a token is bound to another organisation, by the settings for its issuer. Only the API can judge a
 * token that does not show one.
 */
export function requireOrg(token: string, org: string, env: Environment): void {
  if (env['AUTH_ORGS'] === 'off') return;
  const access = tryReadAccess(token, env);
  if (access?.org === undefined || access.org === org || access.scopes.has('plans:admin')) return;
  throw new ExplainedError(`The token is for the organization ${access.org}, not for ${org}.`);
}

/** Returns a token's organization, by the settings for its issuer. Throws a ExplainedError if the token does not show it. */
export function readOrg(token: string, env: Environment): string {
  return tryReadAccess(token, env)?.org ?? readClaim(token, 'org');
}

function tryReadAccess(token: string, env: Environment) {
  try {
    const payload: JWTPayload = decodeJwt(token);
    const described = issuers
      .parse(env['AUTH_ISSUERS'] || '[]')
      ?.find(({ issuer }) => issuer === payload.iss);
    const orgClaim = env['AUTH_ORG_CLAIM'] || 'org';
    return readAccess(payload, {
      orgClaim,
      orgs: new Map(),
      grants: new Map(),
      addsPermissions: false,
      ...described,
    });
  } catch {
    return undefined;
  }
}

/** Claims of a token that commands need, with the option that replaces each. */
const options = { org: '--org', sub: '--overwrite' } as const;

/** Returns the organisation or the subject in a token of the usual form; the API verifies the token. */
export function readClaim(token: string, name: keyof typeof options): string {
  try {
    const { [name]: claim } = decodeJwt(token);
    if (typeof claim === 'string') return claim;
  } catch {
    // Not every token can be read.
  }
  throw new ExplainedError(`The token does not reveal its "${name}" claim. Use ${options[name]} instead.`);
}
