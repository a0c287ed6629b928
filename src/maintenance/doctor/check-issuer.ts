import { discover, fetchJson } from '../../auth/issuer-keys.ts';
import type { Authenticate } from '../../auth/principal.ts';
import { toReason } from '../../lib/error-reason.ts';
import type { Finding, Note } from './finding.ts';

const part = 'issuer';
const signIn = "See docs/operate/sign-in.md for this identity provider's settings.";

/** Checks that the API can find the keys of an issuer. */
export async function checkIssuer(issuer: string): Promise<Finding[]> {
  try {
    const { jwks_uri: url } = await discover(issuer);
    // A set of keys (RFC 7517 §5).
    const { keys = [] } = (await fetchJson(String(url))) as { readonly keys?: readonly unknown[] };
    if (keys.length > 0) return [];
    return [{ part, problem: `${issuer} publishes no keys, so every token is rejected.`, fix: signIn }];
  } catch (error) {
    const problem = `The keys of ${issuer} cannot be read (${toReason(error)}), so requests fail with 503.`;
    const fix = `Set AUTH_ISSUER to the exact \`issuer\` of: curl ${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
    return [{ part, problem, fix }];
  }
}

/** Checks what the API would accept of a token. */
export async function checkToken(authenticate: Authenticate, token: string): Promise<(Finding | Note)[]> {
  const found = await authenticate(`Bearer ${token}`);
  if ('detail' in found) return [{ part, problem: `The token is rejected: ${found.detail}`, fix: signIn }];
  const findings: Finding[] = [];
  const scopes = [...found.scopes].filter((scope) => scope.startsWith('plans:'));
  const seesAll = found.scopes.has('plans:admin') || (found.org ?? found.orgFault) === undefined;
  if (found.orgFault !== undefined && !seesAll) {
    findings.push({
      part,
      problem: found.orgFault,
      fix: `Set AUTH_ORG_CLAIM to the claim that holds the organization. ${signIn}`,
    });
  }
  if (scopes.length === 0) {
    const problem = 'The token has no Planbase scope, so it cannot do anything.';
    findings.push({
      part,
      problem,
      fix: `Configure the identity provider to grant plans:read or plans:write. ${signIn}`,
    });
  }
  if (findings.length > 0) return findings;
  const orgs = seesAll ? 'all organizations' : `the organization ${found.org}`;
  return [{ part, note: `The token is accepted, with ${scopes.join(' and ')} for the plans of ${orgs}.` }];
}
