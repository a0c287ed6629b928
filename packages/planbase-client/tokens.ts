import { explainCertificate } from './causes.ts';
import { PlanbaseError } from './error.ts';

export type Fetch = (request: Request) => Promise<Response>;

/** A token without a lifetime is used until the API refuses it. Undefined sends a request without a token. */
export type Token = string | { readonly token: string; readonly expiresInS?: number | undefined } | undefined;

/** @param refused the last token, if the API has answered it with 401 */
export type NewToken = (refused?: string) => Token | Promise<Token>;

/** The settings of the OAuth 2.0 client credentials grant (RFC 6749 §4.4). */
export interface ClientCredentials {
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** For the token request, such as `audience`. Default: the `scope` `plans:read plans:write`. */
  readonly parameters?: Readonly<Record<string, string>>;
}

export type Auth = string | ClientCredentials | NewToken;

/**
 * Returns the cached token, or a new one if the cached token is missing, about to expire, or `refused`.
 * @param patienceMs after this time, a pending renewal is given up and another one starts
 */
export type GetToken = (refused?: string, patienceMs?: number) => Promise<string | undefined>;

const renewEarlyS = 60;
const timeoutMs = 10_000;

/** Turns off caching, for a token source that has its own cache. */
export const askEachTime =
  (getToken: GetToken): NewToken =>
  async (refused) => {
    const token = await getToken(refused);
    return token === undefined ? undefined : { token, expiresInS: 0 };
  };

/** Keeps a token until shortly before it expires. Concurrent calls share one renewal. */
export function cacheTokens(auth: Auth | undefined, fetch: Fetch): GetToken {
  if (auth === undefined || typeof auth === 'string') return async () => auth;
  const newToken: NewToken = typeof auth === 'function' ? auth : () => requestToken(auth, fetch);
  let current: string | undefined;
  let untilMs = 0;
  let renewal: Promise<string | undefined> | undefined;
  let startedMs = 0;
  let replaced: string | undefined;

  async function renew(refused: string | undefined) {
    startedMs = Date.now();
    replaced = refused;
    current = undefined;
    const issued = await newToken(refused);
    const { token, expiresInS = Infinity } = typeof issued === 'object' ? issued : { token: issued };
    untilMs = Date.now() + 1_000 * Math.max(expiresInS - renewEarlyS, expiresInS / 2);
    current = token;
    return token;
  }

  return async (refused, patienceMs = Infinity) => {
    if (Date.now() - startedMs >= patienceMs) renewal = undefined;
    // A running renewal may have begun before the API refused this token, and so may return the same token. Wait for
    // it, and check its result below.
    while (refused !== undefined && renewal !== undefined && replaced !== refused) await renewal;
    if (current !== undefined && current !== refused && Date.now() < untilMs) return current;
    if (renewal === undefined) {
      const own = renew(refused).finally(() => {
        if (renewal === own) renewal = undefined;
      });
      renewal = own;
    }
    return await renewal;
  };
}

/** The success or error response of an OAuth 2.0 token endpoint (RFC 6749 §5.1 and §5.2). */
interface TokenResponse {
  readonly access_token?: string;
  readonly expires_in?: number;
  readonly error?: string;
  readonly error_description?: string;
}

/** Asks the identity provider once. Throws a PlanbaseError with its status, and the code `no-token`. */
export async function requestToken(credentials: ClientCredentials, fetch: Fetch) {
  const { tokenUrl, clientId, clientSecret, parameters = { scope: 'plans:read plans:write' } } = credentials;
  const request = new Request(tokenUrl, {
    method: 'POST',
    // RFC 6749 §2.3.1: the ID and the secret are form-encoded first.
    headers: { authorization: `Basic ${btoa([clientId, clientSecret].map(encodeURIComponent).join(':'))}` },
    body: new URLSearchParams({ grant_type: 'client_credentials', ...parameters }),
    signal: AbortSignal.timeout(timeoutMs),
  });
  const provider = `The identity provider ${new URL(request.url).origin}`;
  const throwLost = (cause: unknown) => {
    const message = explainCertificate(provider, cause) ?? `${provider} is not responding.`;
    throw new PlanbaseError('no-token', message, { cause });
  };
  const response = await fetch(request).catch(throwLost);
  const { ok, status } = response;
  const body: TokenResponse = (await response.json().catch(ok ? throwLost : () => undefined)) ?? {};
  if (body.access_token !== undefined) return { token: body.access_token, expiresInS: body.expires_in };
  const reason = body.error_description ?? body.error ?? status;
  throw new PlanbaseError('no-token', `${provider} did not issue a token: ${reason}.`, { status });
}
