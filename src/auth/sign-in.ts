import { discover } from './issuer-keys.ts';

/** The endpoints of the authorization code flow (RFC 6749 §4.1), with which users get a token. */
export interface SignIn {
  /** With the parameters that this issuer needs, which take precedence over those of a page. */
  readonly authorizationUrl: string;
  readonly tokenUrl: string;
}

/**
 * Returns a function that finds the issuer's endpoints at its first call and remembers them. It rejects while the
 * issuer does not answer, or if the issuer has no such endpoints.
 *
 * @param parameters for the authorization request
 * @param retryMs time between two attempts, because anybody may cause them
 */
export function createSignIn(
  issuer: string,
  parameters?: URLSearchParams,
  retryMs = 1_000,
): () => Promise<SignIn> {
  let known: Promise<SignIn> | undefined;
  return () => {
    known ??= findSignIn(issuer, parameters).catch((error: unknown) => {
      setTimeout(() => {
        known = undefined;
      }, retryMs).unref();
      throw error;
    });
    return known;
  };
}

async function findSignIn(issuer: string, parameters = new URLSearchParams()): Promise<SignIn> {
  const metadata = await discover(issuer);
  const { authorization_endpoint, token_endpoint } = metadata.planbase_browser_endpoints ?? metadata;
  const authorizationUrl = new URL(endpoint(authorization_endpoint));
  for (const [name, value] of parameters) authorizationUrl.searchParams.set(name, value);
  return { authorizationUrl: authorizationUrl.href, tokenUrl: endpoint(token_endpoint) };
}

function endpoint(value: unknown): string {
  const url = typeof value === 'string' ? URL.parse(value) : null;
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new Error('The identity provider does not support sign-in');
  return url.href;
}
