import type { Config } from './settings.ts';

const mebibyte = 1_048_576;

/** Returns the mistakes in combinations of settings that are each valid by themselves. */
export function findConflicts(config: Config): string[] {
  const mistakes: string[] = [];
  const minBytes = minBodiesBytes(config);
  if (config.bodiesBytes < minBytes)
    mistakes.push(`BODIES_BYTES must be at least ${minBytes}, four times BODY_BYTES`);
  if (config.orgBodiesBytes < minBytes)
    mistakes.push(`ORG_BODIES_BYTES must be at least ${minBytes}, four times BODY_BYTES`);
  if (config.authHttpIssuer === 'refuse') {
    for (const place of locateInsecureIssuers(config))
      mistakes.push(
        `${place} must be https, unless it is on a loopback address; set AUTH_HTTP_ISSUER=allow to accept it anyway`,
      );
  }
  if (config.elasticsearchApiKey !== undefined && config.elasticsearchUrls?.some(hasCredentials))
    mistakes.push(
      'ELASTICSEARCH_API_KEY is set, and ELASTICSEARCH_URLS has a user or password; remove one of them',
    );
  if (config.redisSentinels !== undefined && config.redisReplicas !== undefined)
    mistakes.push(
      'REDIS_REPLICAS cannot be used with REDIS_SENTINELS, where a write is confirmed when two servers have it; remove REDIS_REPLICAS',
    );
  return mistakes;
}

/** Returns a warning for each setting that is allowed but dangerous. */
export function findDangers(config: Config): string[] {
  const dangers: string[] = [];
  if (config.authOrgs === 'off')
    dangers.push(
      'AUTH_ORGS=off: organizations are not separated, so every token can read and change every plan.',
    );
  for (const place of locateInsecureIssuers(config))
    dangers.push(`${place} is not https: anyone who controls the network can forge tokens.`);
  return dangers;
}

/**
 * Returns the lowest allowed value for each of the settings `bodiesBytes` and `orgBodiesBytes`. It leaves room for one
 * import, which holds 2 MiB of complete lines and one incomplete line in memory.
 */
export function minBodiesBytes({ bodyBytes }: Pick<Config, 'bodyBytes'>): number {
  return 4 * Math.max(bodyBytes, mebibyte);
}

function hasCredentials(url: string): boolean {
  const { username, password } = new URL(url);
  return username !== '' || password !== '';
}

/** Returns the setting or entry of each issuer without TLS. An entry that repeats `AUTH_ISSUER` is left out. */
function locateInsecureIssuers({ authIssuer, authIssuers }: Config): string[] {
  const entries = authIssuers.flatMap(({ issuer }, index) =>
    issuer !== authIssuer && isInsecure(issuer) ? [`AUTH_ISSUERS entry ${index + 1}: "issuer"`] : [],
  );
  return isInsecure(authIssuer) ? ['AUTH_ISSUER', ...entries] : entries;
}

function isInsecure(issuer: string): boolean {
  const url = URL.parse(issuer);
  return url?.protocol === 'http:' && !/^(localhost|.+\.localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname);
}
