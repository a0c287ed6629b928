import { chooseInstance } from '../../local/instance.ts';
import { defaultTokenRequest, fetchToken } from '../../local/token.ts';
import { defineCommand } from '../../src/commands/command.ts';

export const token = defineCommand(
  'token',
  'print a bearer token for the API',
  {
    purpose:
      "Prints a bearer token on the last line. The development provider's tokens are valid for 8 hours. If " +
      'AUTH_ISSUER is set, the token comes from that identity provider, which determines its lifetime, scopes, and ' +
      'organization. That requires AUTH_CLIENT_ID and AUTH_CLIENT_SECRET: this command uses neither your login nor ' +
      'AUTH_TOKEN_COMMAND.',
    options: {
      scope: { default: defaultTokenRequest.scope, value: '"SCOPE …"', text: 'Scopes, separated by spaces.' },
      org: { default: defaultTokenRequest.org, value: 'ORG', text: "The token's organization." },
      subject: {
        default: defaultTokenRequest.subject,
        value: 'NAME',
        text: "The token's subject (user name).",
      },
    },
    examples: ['token', 'token --scope "plans:read plans:admin" --org other.example'],
  },
  async ({ values, env }) => {
    const instance = chooseInstance(env);
    console.log(await fetchToken(instance, env, values));
    return 0;
  },
);
