import { chooseInstance } from '../../local/instance.ts';
import { throwUnreachable } from '../../local/unreachable.ts';
import { defineCommand, UsageError } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { DeniedError } from '../import/api.ts';
import { LoginFile, type Provider } from '../sign-in/login-file.ts';
import { readMe, withToken } from '../sign-in/me.ts';
import { inBrowser, isLoopback, onOtherDevice, signIn } from '../sign-in/provider.ts';
import { refuseWrongUrl } from '../wrong-url.ts';
import { apiOptions, toApiUrl } from './api-options.ts';

export const login = defineCommand(
  'login',
  'sign in to an API as yourself',
  {
    purpose:
      'Signs you in with a browser. Commands with the same --url then act as you, and renew their tokens. ' +
      'The tokens are saved in ~/.config/planbase/logins, or under XDG_CONFIG_HOME.',
    options: {
      url: apiOptions.url,
      device: { text: 'Use a browser on another device, such as over SSH.' },
      redirect: {
        value: 'URL',
        text: 'The redirect address that your provider allows. Default: http://127.0.0.1/callback on any free port.',
      },
    },
    examples: [
      'login --url https://plans.example.com',
      'login --url https://plans.example.com --redirect http://localhost:17489/callback',
    ],
  },
  async ({ values, env }) => {
    const url = toApiUrl(values.url, chooseInstance(env), env);
    if (!url.startsWith('https://') && !isLoopback(url))
      throw new UsageError('--url must begin with https://, or with http:// for this computer.');
    if (values.device && values.redirect !== undefined) throw new UsageError('--device needs no --redirect.');
    const redirect = values.redirect === undefined ? undefined : toRedirect(values.redirect);
    const file = new LoginFile(url, env);
    const provider = await readProvider(url);
    const approved = (await file.read())?.provider;
    if (!Bun.deepEquals(provider, approved)) approve(url, provider, approved !== undefined);
    const grant = await signIn(
      provider,
      values.device ? onOtherDevice : (config, parameters) => inBrowser(config, parameters, redirect),
    );
    const me = await readMe(withToken(url, grant.token)).catch((error) => {
      throw error instanceof DeniedError ? new ExplainedError(`${noAccess} ${error.message}`) : error;
    });
    if (!me?.scopes.length) throw new ExplainedError(noAccess);
    await file.update(async () => ({ provider, grant }));
    console.log(toPrintable(`Signed in as ${me.name ?? me.subject} (${me.org ?? 'no organization'}).`));
    if (grant.refreshToken === undefined)
      console.error('This session cannot be renewed. Ask your administrator to allow refresh tokens.');
    return 0;
  },
);

const noAccess = 'This account has no access. Ask your administrator.';

function toRedirect(text: string): URL {
  const url = URL.parse(text);
  if (url === null || !/^http:\/\/(localhost|127\.0\.0\.1):[1-9]\d*\/[^?#]*$/.test(url.href))
    throw new UsageError(
      '--redirect must be an address on this computer with a port, such as http://localhost:17489/callback.',
    );
  return url;
}

/** With control characters, a server could redraw what the person is asked to approve. */
const toPrintable = (text: string) => text.replaceAll(/\p{C}/gu, '?');

async function readProvider(url: string): Promise<Provider> {
  const response = await fetch(`${url}/v1/sign-in`, { signal: AbortSignal.timeout(10_000) }).catch((cause) =>
    throwUnreachable(url, cause),
  );
  await refuseWrongUrl(url, response);
  const { issuer, audiences, clientId, parameters } = Object(await response.json().catch(() => undefined));
  if (Array.isArray(audiences) && [issuer, clientId, parameters].every((each) => typeof each === 'string'))
    return { issuer, audiences, clientId, parameters };
  throw new ExplainedError(
    `${url} does not say how to sign in (${response.status}). Check the address. Planbase 1.1 and earlier need --token or AUTH_TOKEN_COMMAND.`,
  );
}

/** Any server can name the provider of another, and would then receive tokens that work there. */
function approve(
  url: string,
  { issuer, audiences, clientId, parameters }: Provider,
  hasChanged: boolean,
): void {
  const lines = [
    ...(hasChanged ? ['These settings have changed since your last login.'] : []),
    `API:               ${url}`,
    `Identity provider: ${issuer}`,
    `Audience:          ${audiences.join(', ')}`,
    `Client:            ${clientId}`,
    ...[...new URLSearchParams(parameters)].map(([name, value]) => `Parameter:         ${name}=${value}`),
  ];
  console.log(lines.map(toPrintable).join('\n'));
  if (!confirm('Do you trust this API with your tokens from this provider?'))
    throw new ExplainedError('The login was canceled.');
}
