import type { TokenEndpointResponse } from 'openid-client';

/** The tokens of a person's sign-in. */
export interface Grant {
  readonly token: string;
  readonly renewAtMs?: number | undefined;
  readonly refreshToken?: string | undefined;
  /** The ID token, which is kept only for signing out. */
  readonly idToken?: string | undefined;
}

const renewEarlyS = 60;

/**
 * The clock skew that a sign-in tolerates. It is a whole day, because the API decides whether tokens are valid, and a
 * wrong clock on a person's device must not lock them out.
 */
export const clockToleranceS = 86_400;

/**
 * Whether a sign-in with these scopes gets an ID token. It must then send a nonce: otherwise, Cognito makes one up for
 * people who come through SAML or Google, and openid-client refuses a nonce that it does not expect. Other sign-ins
 * must expect none, because openid-client would then demand an ID token.
 */
export const needsNonce = (scope = ''): boolean => scope.split(' ').includes('openid');

/**
 * Whether a sign-in uses the implicit flow, which returns an ID token directly (OpenID Connect Core 1.0 §3.2). Google
 * needs it, because it exchanges authorization codes only with a client secret.
 */
export const isImplicit = (parameters: Record<string, string>): boolean =>
  parameters['response_type'] === 'id_token';

/** @param last the grant that was refreshed, whose other tokens stay valid unless replaced (RFC 6749 §6) */
export function toGrant(response: TokenEndpointResponse, last?: Grant): Grant {
  const { expires_in: lifeS } = response;
  return {
    token: response.access_token,
    renewAtMs: lifeS && Date.now() + 1_000 * Math.max(lifeS - renewEarlyS, lifeS / 2),
    refreshToken: response.refresh_token ?? last?.refreshToken,
    idToken: response.id_token ?? last?.idToken,
  };
}

export const isDue = ({ token, renewAtMs = Infinity }: Grant, refused: string | undefined): boolean =>
  token === refused || Date.now() >= renewAtMs;

/** Whether an error of openid-client means that the refresh token will never work again (RFC 6749 §5.2). */
export const hasEnded = (error: unknown): boolean => Object(error).error === 'invalid_grant';

/** Says why openid-client failed. Never print its errors whole: their causes can hold tokens. */
export function describeRefusal(thrown: unknown): string {
  const { error_description: description, error, message } = Object(thrown);
  return `${description ?? error ?? message}`.replace(/\.?$/, '.');
}
