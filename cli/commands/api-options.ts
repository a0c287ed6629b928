import { toEndpoints } from '../../local/endpoints.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { defaultTokenRequest, fetchToken, requireOrg } from '../../local/token.ts';
import type { Options } from '../../src/commands/command.ts';
import type { Api } from '../import/api.ts';

/** Options of commands that also work with another API. */
export const apiOptions = {
  url: { value: 'URL', text: 'URL of another API.' },
  token: { value: 'TOKEN', text: 'Bearer token. Default: a token from the development identity provider.' },
} as const satisfies Options;

/**
 * @param values with `org`, tokens are for this organisation. Those of another one are refused before anything is sent,
 * because an export would be empty, and each line of an import would fail
 */
export function openApi(
  values: Readonly<Partial<Record<'url' | 'token' | 'org', string | undefined>>>,
  instance: Instance,
  env: Environment,
): Api {
  return {
    url: (values.url ?? toEndpoints(instance, env).apiUrl).replace(/\/$/, ''),
    renewable: values.token === undefined,
    async newToken() {
      const { org } = values;
      const request = { ...defaultTokenRequest, ...(org && { org }) };
      const token = values.token ?? (await fetchToken(instance, env, request));
      if (org) requireOrg(token, org, env);
      return token;
    },
  };
}
