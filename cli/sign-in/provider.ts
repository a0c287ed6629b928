/** A person's requests to the identity provider. */

import * as openid from 'openid-client';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import {
  clockToleranceS,
  describeRefusal,
  type Grant,
  hasEnded,
  isDue,
  isImplicit,
  needsNonce,
  toGrant,
} from '../../src/lib/grant.ts';
import { program } from '../../src/lib/terminal/program.ts';
import { listenForCallback } from './callback.ts';
import type { Login, LoginFile, Provider } from './login-file.ts';

export const isLoopback = (url: string): boolean =>
  ['127.0.0.1', 'localhost', '[::1]'].includes(URL.parse(url)?.hostname ?? '');

const discover = async ({ issuer, clientId }: Provider) =>
  await openid.discovery(new URL(issuer), clientId, { [openid.clockTolerance]: clockToleranceS }, undefined, {
    timeout: 10,
    execute: isLoopback(issuer) ? [openid.allowInsecureRequests] : [],
  });

const toFailure = ({ issuer }: Provider, error: unknown) =>
  new ExplainedError(`The identity provider ${issuer} did not issue a token: ${describeRefusal(error)}`);

type Flow = (
  config: openid.Configuration,
  parameters: Record<string, string>,
) => Promise<openid.TokenEndpointResponse>;

export async function signIn(provider: Provider, flow: Flow): Promise<Grant> {
  const configured = Object.fromEntries(new URLSearchParams(provider.parameters));
  try {
    return toGrant(await flow(await discover(provider), { scope: 'plans:read plans:write', ...configured }));
  } catch (error) {
    throw error instanceof ExplainedError ? error : toFailure(provider, error);
  }
}

/** RFC 8628. */
export const onOtherDevice: Flow = async (config, parameters) => {
  if (isImplicit(parameters) || config.serverMetadata().device_authorization_endpoint === undefined)
    throw new Error('it does not support --device');
  const started = await openid.initiateDeviceAuthorization(config, parameters);
  const url = new URL(started.verification_uri_complete ?? started.verification_uri);
  console.log(`On any device, open this address. Your code is ${started.user_code}.\n${url}`);
  return await openid.pollDeviceAuthorizationGrant(config, started);
};

/**
 * RFC 8252 §7.3.
 *
 * @param redirect the address to which the provider sends the browser back. Default: any free port
 */
export async function inBrowser(
  config: openid.Configuration,
  parameters: Record<string, string>,
  redirect?: URL,
): Promise<openid.TokenEndpointResponse> {
  const [state, verifier] = [openid.randomState(), openid.randomPKCECodeVerifier()];
  const hasNonce = needsNonce(parameters['scope']);
  await using callback = listenForCallback(state, redirect);
  const url = openid.buildAuthorizationUrl(config, {
    ...parameters,
    client_id: config.clientMetadata().client_id,
    redirect_uri: callback.url,
    state,
    ...(hasNonce && { nonce: state }),
    // An ID token would otherwise come in the address's fragment, which a browser does not send to a server.
    ...(isImplicit(parameters)
      ? { response_mode: 'form_post' }
      : {
          response_mode: 'query',
          code_challenge: await openid.calculatePKCECodeChallenge(verifier),
          code_challenge_method: 'S256',
        }),
  });
  const advice = redirect ? '' : ' If the provider refuses it, ask your administrator for the --redirect.';
  // Scripts take the address from the last line.
  console.log(`Open this address in a browser on this computer, or use --device.${advice}\n${url}`);
  const answer = await callback.answer;
  const idToken = answer.get('id_token');
  if (isImplicit(parameters) && idToken !== null) return { access_token: idToken, token_type: 'bearer' };
  const checks = {
    expectedState: state,
    pkceCodeVerifier: verifier,
    ...(hasNonce && { expectedNonce: state }),
  };
  return await openid.authorizationCodeGrant(config, new URL(`?${answer}`, callback.url), checks);
}

/** Returns the saved token, after a refresh if it is refused or about to expire. */
export async function renewLogin(file: LoginFile, refused: string | undefined): Promise<string> {
  const ended = new ExplainedError(`Your session has ended. Run ${program} login --url ${file.url}`);
  const renewed = await file.update(async (login) => {
    if (login === undefined) throw ended;
    const { provider, grant } = login;
    if (!isDue(grant, refused)) return login;
    try {
      if (grant.refreshToken === undefined) throw ended;
      const response = await openid.refreshTokenGrant(await discover(provider), grant.refreshToken);
      return { provider, grant: toGrant(response, grant) };
    } catch (error) {
      if (hasEnded(error)) throw ended;
      // The token may outlast the provider's outage.
      if (grant.token !== refused) return login;
      throw error === ended ? ended : toFailure(provider, error);
    }
  });
  return renewed.grant.token;
}

/** Returns why the refresh token is still valid, if it is. */
export async function revoke({ provider, grant }: Login): Promise<string | undefined> {
  try {
    if (grant.refreshToken !== undefined)
      await openid.tokenRevocation(await discover(provider), grant.refreshToken);
    return undefined;
  } catch (error) {
    return describeRefusal(error);
  }
}
