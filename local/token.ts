import { decodeJwt, type JWTPayload } from 'jose';
import type { PlanbaseError } from '../packages/planbase-client/error.ts';
import { requestToken } from '../packages/planbase-client/tokens.ts';
import { readAccess } from '../src/auth/claims.ts';
import { parameters } from '../src/config/fields.ts';
import { withFiles } from '../src/config/files.ts';
import { issuers } from '../src/config/issuers.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { isProduction, program } from '../src/lib/terminal/program.ts';
import { toEndpoints } from './endpoints.ts';
import { requireExternal } from './external.ts';
import type { Environment, Instance } from './instance.ts';
import { defaultAccount, developmentClient } from './issuer/account.ts';
import { clientSecret } from './secrets.ts';
import { throwUnreachable } from './unreachable.ts';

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
 * AUTH_CLIENT_SECRET, with AUTH_REQUEST_PARAMETERS, and decides the subject and organization itself. Throws an ExplainedError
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
    : { clientId: developmentClient, clientSecret: clientSecret(instance) };
  const tokenUrl = await findTokenUrl(authIssuer);
  const asked: Record<string, string> = { ...request };
  if (isExternal) {
    const added = parameters.parse(env['AUTH_REQUEST_PARAMETERS'] ?? '');
    if (added === undefined)
      throw new ExplainedError(`AUTH_REQUEST_PARAMETERS must be ${parameters.allowed}.`);
    for (const [name, value] of added) {
      // The caller may ask for other scopes than usual.
      if (name !== 'scope' || request.scope === defaultTokenRequest.scope) asked[name] = value;
    }
  }
  const issued = requestToken({ tokenUrl, ...client, parameters: asked }, fetch);
  const { token } = await issued.catch((cause: PlanbaseError) => {
    if (cause.status === 0) throwUnreachable(`The identity provider ${authIssuer}`, cause);
    throw new ExplainedError(cause.message, { cause });
  });
  return token;
}

/** OpenID Connect Discovery 1.0 §3. */
async function findTokenUrl(issuer: string): Promise<string> {
  const url = `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) }).catch((cause) =>
    throwUnreachable(`The identity provider ${issuer}`, cause),
  );
  const { token_endpoint: tokenUrl } = (await response.json()) as { readonly token_endpoint?: string };
  if (tokenUrl === undefined)
    throw new ExplainedError(`The identity provider ${issuer} has no token endpoint.`);
  return tokenUrl;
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
      `Getting a token from ${issuer} requires a login or a client. Run ${program} login, set AUTH_CLIENT_ID and AUTH_CLIENT_SECRET, or ${other}.`,
    );
  }
  return { clientId: id, clientSecret: secret };
}

/**
 * Throws an ExplainedError if a token is bound to another organization, by the settings for its issuer. Only the API can judge a
 * token that does not show one.
 */
export function requireOrg(token: string, org: string, env: Environment): void {
  if (env['AUTH_ORGS'] === 'off') return;
  const access = tryReadAccess(token, env);
  if (access?.org === undefined || access.org === org || access.scopes.has('plans:admin')) return;
  throw new ExplainedError(`The token is for the organization ${access.org}, not for ${org}.`);
}

/** Returns a token's organization, by the settings for its issuer. Throws an ExplainedError if the token does not show it. */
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

/** Returns the organization or the subject in a token of the usual form; the API verifies the token. */
export function readClaim(token: string, name: keyof typeof options): string {
  try {
    const { [name]: claim } = decodeJwt(token);
    if (typeof claim === 'string') return claim;
  } catch {
    // Not every token can be read.
  }
  throw new ExplainedError(`The token does not reveal its "${name}" claim. Use ${options[name]} instead.`);
}
