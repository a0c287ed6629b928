/** The page's requests to the identity provider, whose addresses the server has put into the page. */

import * as openid from 'openid-client';
import {
  clockToleranceS,
  describeRefusal,
  type Grant,
  isImplicit,
  needsNonce,
  toGrant,
} from '../../src/lib/grant.ts';

const {
  authorizationUrl = '',
  tokenUrl = '',
  clientId = '',
  scopes = '',
  provider = '{}',
} = document.body.dataset;
const { issuer, algorithms, revocationUrl, signOutUrl, signOut } = JSON.parse(provider);
const [authorizationEndpoint = '', query] = authorizationUrl.split('?');
/** `AUTH_REQUEST_PARAMETERS`, which take precedence. */
const configured = Object.fromEntries(new URLSearchParams(query));
const redirectUri = location.origin + location.pathname;

export const usualScope = configured['scope'] ?? scopes;

/** The `prompt` that keeps the next person out of the last one's account. Keycloak and Google each know only one. */
export const promptForAccount = signOutUrl === undefined ? 'select_account' : 'login';

function configure(): openid.Configuration {
  if (authorizationUrl === '')
    throw new Error('The identity provider is unreachable. Reload this page later.');
  const server = {
    issuer: issuer ?? authorizationEndpoint,
    authorization_endpoint: authorizationEndpoint,
    token_endpoint: tokenUrl,
    revocation_endpoint: revocationUrl,
    end_session_endpoint: signOutUrl,
    id_token_signing_alg_values_supported: algorithms,
  };
  const config = new openid.Configuration(server, clientId, { [openid.clockTolerance]: clockToleranceS });
  config.timeout = 10;
  if (tokenUrl.startsWith('http:')) openid.allowInsecureRequests(config);
  return config;
}

/** What the page must remember while the user is at the provider. */
export interface Attempt {
  readonly state: string;
  readonly verifier: string;
  readonly scope: string;
}

export const newAttempt = (scope: string, statePrefix = ''): Attempt => ({
  state: statePrefix + openid.randomState(),
  verifier: openid.randomPKCECodeVerifier(),
  scope,
});

export async function toSignInUrl({ state, verifier, scope }: Attempt, prompt: string | null): Promise<URL> {
  return openid.buildAuthorizationUrl(configure(), {
    redirect_uri: redirectUri,
    state,
    // Some providers refuse parameters that the other flow needs.
    ...(isImplicit(configured)
      ? { nonce: state }
      : { code_challenge: await openid.calculatePKCECodeChallenge(verifier), code_challenge_method: 'S256' }),
    ...(prompt !== null && { prompt }),
    ...configured,
    ...(needsNonce(scope) && { nonce: state }),
    scope,
  });
}

/** Turns the parameters with which the provider has sent the user back into tokens. */
export async function redeem({ state, verifier, scope }: Attempt, answer: URLSearchParams): Promise<Grant> {
  const token = answer.get('id_token');
  if (token !== null && answer.get('state') === state) return { token };
  const url = new URL(`?${answer}`, redirectUri);
  if (issuer === undefined) url.searchParams.delete('iss');
  const checks = {
    expectedState: state,
    pkceCodeVerifier: verifier,
    ...(needsNonce(scope) && { expectedNonce: state }),
  };
  try {
    return toGrant(await openid.authorizationCodeGrant(configure(), url, checks));
  } catch (error) {
    throw new Error(`The identity provider did not sign you in: ${describeRefusal(error)}`);
  }
}

export const refresh = async (refreshToken: string) =>
  await openid.refreshTokenGrant(configure(), refreshToken);

export const revoke = async (refreshToken: string) => await openid.tokenRevocation(configure(), refreshToken);

/** Providers show an error without an ID token, or unless the operator has registered this page for signing out. */
export function toSignOutUrl(idToken: string | undefined): URL | undefined {
  if (signOut !== 'provider' || signOutUrl === undefined || idToken === undefined) return undefined;
  return openid.buildEndSessionUrl(configure(), {
    id_token_hint: idToken,
    post_logout_redirect_uri: redirectUri,
    // Cognito's name for it.
    logout_uri: redirectUri,
  });
}
