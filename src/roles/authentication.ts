import { createAuthenticate, type ExtractToken } from '../auth/authenticate.ts';
import { IssuerKeys } from '../auth/issuer-keys.ts';
import type { Authenticate } from '../auth/principal.ts';
import type { Trust } from '../auth/verify.ts';
import type { Issuer } from '../config/issuers.ts';
import type { Config } from '../config.ts';
import type { Logger } from '../lib/log.ts';

/** Creates the authentication that the settings describe, and the keys of the issuers that it uses. */
export function openAuthentication(
  config: Config,
  logger: Logger,
  extractToken: ExtractToken,
): { readonly keys: readonly IssuerKeys[]; readonly authenticate: Authenticate } {
  const { authIssuer, authIssuers } = config;
  const findSetting = (issuer: string) =>
    issuer === authIssuer
      ? undefined
      : `entry ${authIssuers.findIndex((each) => each.issuer === issuer) + 1} of AUTH_ISSUERS`;
  const open = ({
    issuer,
    audiences,
    orgClaim = config.authOrgClaim,
    orgs,
    onlyListedOrgs,
    rolesClaim,
    grants,
  }: Issuer): Trust => ({
    issuer,
    keys: new IssuerKeys(
      {
        issuer,
        setting: findSetting(issuer),
        refreshMs: config.authKeysRefreshMs,
        keepMs: config.authKeysKeepMs,
      },
      logger,
    ),
    audiences: audiences ?? [config.authAudience],
    orgClaim: config.authOrgs === 'on' ? orgClaim : undefined,
    ...(onlyListedOrgs && { listedClaim: orgClaim }),
    orgs,
    rolesClaim,
    grants,
    addsPermissions: config.authPermissions === 'add',
    maxLifetimeS: config.authTokenLifetimeS,
    clockToleranceS: config.authClockToleranceS,
  });
  const plain = { issuer: authIssuer, orgs: new Map(), grants: new Map() };
  const first = authIssuers.find(({ issuer }) => issuer === authIssuer) ?? plain;
  const others = authIssuers.filter(({ issuer }) => issuer !== authIssuer);
  const issuers = [open(first), ...others.map(open)] as const;
  return { keys: issuers.map(({ keys }) => keys), authenticate: createAuthenticate(issuers, extractToken) };
}

/** Returns the sign-in settings that are public. */
export function toSignInSettings(config: Config) {
  const { authIssuer: issuer, authIssuers, authAudience } = config;
  return {
    issuer,
    audiences: [...(authIssuers.find((each) => each.issuer === issuer)?.audiences ?? [authAudience])],
    clientId: config.authLoginClientId ?? config.authDocsClientId,
    parameters: config.authRequestParameters?.toString() ?? '',
  };
}
