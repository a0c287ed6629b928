import { discover } from './issuer-keys.ts';

/** Where Sign out ends the session. Default: only on the page. */
type SignOut = 'page' | 'provider';

/** The endpoints of the authorization code flow (RFC 6749 §4.1), with which users get a token. */
export interface SignIn {
  /** Includes the query parameters that this issuer needs, which take precedence over those that a page adds. */
  readonly authorizationUrl: string;
  readonly tokenUrl: string;
  /** What else the page needs to check answers and to sign out. */
  readonly provider?: {
    readonly issuer: string;
    /** The algorithms with which the issuer signs ID tokens. */
    readonly algorithms: unknown;
    readonly revocationUrl: string | undefined;
    readonly signOutUrl: string | undefined;
    readonly signOut?: SignOut | undefined;
  };
}

/**
 * Returns a function that finds the issuer's endpoints at its first call and remembers them. It rejects while the
 * issuer does not answer, or if the issuer has no such endpoints.
 *
 * @param parameters for the authorization request
 * @param retryMs how long a failure is remembered, so that anonymous requests cannot flood the issuer with attempts
 */
export function createSignIn(
  issuer: string,
  parameters?: URLSearchParams,
  retryMs = 1_000,
  signOut?: SignOut,
): () => Promise<SignIn> {
  let known: Promise<SignIn> | undefined;
  return () => {
    known ??= findSignIn(issuer, parameters, signOut).catch((error: unknown) => {
      setTimeout(() => {
        known = undefined;
      }, retryMs).unref();
      throw error;
    });
    return known;
  };
}

async function findSignIn(
  issuer: string,
  parameters = new URLSearchParams(),
  signOut?: SignOut,
): Promise<SignIn> {
  const metadata = await discover(issuer);
  const endpoints = metadata.planbase_browser_endpoints ?? metadata;
  const authorizationUrl = new URL(endpoint(endpoints.authorization_endpoint));
  for (const [name, value] of parameters) authorizationUrl.searchParams.set(name, value);
  const provider = {
    issuer,
    algorithms: metadata.id_token_signing_alg_values_supported,
    revocationUrl: toWebUrl(endpoints.revocation_endpoint),
    signOutUrl: toWebUrl(endpoints.end_session_endpoint),
    signOut,
  };
  return { authorizationUrl: authorizationUrl.href, tokenUrl: endpoint(endpoints.token_endpoint), provider };
}

function toWebUrl(value: unknown): string | undefined {
  const url = typeof value === 'string' ? URL.parse(value) : null;
  return url !== null && /^https?:$/.test(url.protocol) ? url.href : undefined;
}

function endpoint(value: unknown): string {
  const url = toWebUrl(value);
  if (url === undefined) throw new Error('The identity provider does not support sign-in');
  return url;
}
