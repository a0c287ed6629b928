import { rights } from '../../auth/claims.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { type Context, seesAllOrgs } from '../context.ts';

/** `GET /v1/me` */
export const getMe: Handlers<Context>['getMe'] = ({ principal }, context) => {
  const { subject, name, org, orgFault, scopes } = principal;
  return {
    status: 200,
    headers: { 'cache-control': 'no-store' },
    body: {
      subject,
      ...(name !== undefined && { name }),
      ...(org !== undefined && { org }),
      ...(orgFault !== undefined && { whyNoOrg: orgFault }),
      hasAllOrgs: seesAllOrgs(context, principal),
      scopes: rights.filter((scope) => scopes.has(scope)),
    },
  };
};

/** `GET /v1/sign-in` */
export const getSignIn: Handlers<Context>['getSignIn'] = (_request, { signIn }) =>
  signIn === undefined
    ? problem('not-found', {
        detail: 'This server does not say how to sign in. Ask its operator for a token.',
      })
    : { status: 200, headers: {}, body: signIn };
