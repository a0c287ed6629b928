import { parseFailpoint } from '../lib/failpoint.ts';
import { defaultPrefix, maxPrefixLength } from '../names.ts';
import { choice, type Field, integer, parameters, ratio, sentinels, text, url, urls } from './fields.ts';
import { issuers } from './issuers.ts';
import { optional, required, setting } from './setting.ts';

const failpoint = {
  parse: parseFailpoint,
  allowed: 'like `kill before relay.announce` or `freeze after consumer.read`',
};

/**
 * Words with which `NAME_PREFIX` must not begin. Elasticsearch reserves names such as `logs-plans-1` for data streams,
 * and would refuse to create an ordinary index with such a name.
 */
const reservedWords = ['logs', 'metrics', 'traces', 'synthetics'];

const namePrefix = {
  parse: (value: string) =>
    value.length <= maxPrefixLength &&
    /^[a-z]([a-z0-9-]*[a-z0-9])?$/.test(value) &&
    !reservedWords.includes(value.split('-', 1)[0] ?? '')
      ? value
      : undefined,
  allowed: `up to ${maxPrefixLength} lowercase letters, digits and inner hyphens, starting with a letter. The first word cannot be one that Elasticsearch reserves (${reservedWords.join(', ')})`,
};

/** Elasticsearch returns a key in several forms. `encoded` is the Base64 of the other two: `id:api_key`. */
const apiKey: Field<string> = {
  parse: (value) =>
    /^[A-Za-z0-9+/]+={0,2}$/.test(value) && /^[!-9;-~]+:[!-~]+$/.test(Buffer.from(value, 'base64').toString())
      ? value
      : undefined,
  allowed: 'the `encoded` value of an API key',
};

/** Responses that contradict the contract: an error in tests, only logged elsewhere. */
const validateResponses: Field<'throw' | 'log'> = {
  parse: (value) => (value === 'test' ? 'throw' : 'log'),
  allowed: 'any text',
};

/** Settings for connections to Redis, RabbitMQ, and Elasticsearch, and for a process's ports, logs, and traces. */
export const processSettings = {
  redisUrl: required(
    'REDIS_URL',
    url('redis:', 'rediss:'),
    'Redis connection URL. It can name a [cluster with one shard](../operate/redis.md#managed-redis). With `REDIS_SENTINELS`, it is optional and supplies only the scheme, user, password and database',
  ),
  redisSentinels: optional(
    'REDIS_SENTINELS',
    sentinels,
    'Sentinel addresses, for [Redis with replicas](../operate/redis.md#redis-with-replicas)',
  ),
  redisSentinelName: setting(
    'REDIS_SENTINEL_NAME',
    text,
    'planbase',
    'Name of the primary in `sentinel monitor`',
  ),
  redisReplicas: optional(
    'REDIS_REPLICAS',
    integer(0, 10),
    'Replicas that must have a write before it is confirmed. Defaults to all that a cluster could promote, and otherwise to none. Not allowed with `REDIS_SENTINELS`. Set 0 for ElastiCache with synchronous durability',
  ),
  rabbitmqUrl: required('RABBITMQ_URL', url('amqp:', 'amqps:'), 'RabbitMQ connection URL'),
  elasticsearchUrls: required('ELASTICSEARCH_URLS', urls('http:', 'https:'), 'Elasticsearch nodes'),
  elasticsearchApiKey: optional(
    'ELASTICSEARCH_API_KEY',
    apiKey,
    'A key with [these privileges](../operate/systemd.md#elasticsearch-privileges), instead of a user and password in `ELASTICSEARCH_URLS`',
  ),
  namePrefix: setting(
    'NAME_PREFIX',
    namePrefix,
    defaultPrefix,
    'Prefix for keys, indices and queues, so installations can [share engines](../operate/processes.md#installations-that-share-engines)',
  ),
  apiHost: setting('API_HOST', text, '127.0.0.1', 'Listen address for the API and all health ports'),
  apiPort: setting('API_PORT', integer(0, 65_535), 8080, 'API port'),
  healthPort: setting(
    'HEALTH_PORT',
    integer(0, 65_535),
    8081,
    'Health and metrics port for roles other than the API',
  ),
  apiHealthPort: optional(
    'API_HEALTH_PORT',
    integer(1, 65_535),
    'Separate health and metrics port for an API process that shares `API_PORT`',
  ),
  logLevel: setting(
    'LOG_LEVEL',
    choice('fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'),
    'info',
    'Minimum log level',
  ),
  validateResponses: setting(
    'NODE_ENV',
    validateResponses,
    'production',
    'With `test`, responses that violate the contract become 500s instead of being sent and logged',
  ),
  otlpEndpoint: optional(
    'OTEL_EXPORTER_OTLP_ENDPOINT',
    url('http:', 'https:'),
    'OTLP/HTTP base URL, without `/v1/traces`. Enables [tracing](../operate/processes.md#traces)',
  ),
  traceRatio: setting(
    'OTEL_TRACES_SAMPLER_ARG',
    ratio,
    0.01,
    'Sampling rate for requests without a `traceparent` header',
  ),
  shutdownGraceMs: setting(
    'SHUTDOWN_GRACE_MS',
    integer(0, 5_000),
    500,
    'How long the API accepts connections after SIGTERM, so load balancers can react',
  ),
  failpoint: optional('FAILPOINT', failpoint, 'Step at which the process kills or freezes itself, for tests'),
};

/** Settings for the identity provider and its tokens. */
export const issuerSettings = {
  authIssuer: required(
    'AUTH_ISSUER',
    url('http:', 'https:'),
    "Identity provider's issuer URL. Must be `https` unless it is a loopback address",
  ),
  authIssuers: setting(
    'AUTH_ISSUERS',
    issuers,
    '[]',
    '[Claim mappings and additional identity providers](../operate/sign-in.md#provider-properties)',
  ),
  authHttpIssuer: setting(
    'AUTH_HTTP_ISSUER',
    choice('refuse', 'allow'),
    'refuse',
    '`allow` permits a provider without TLS, which lets anyone who controls the network forge tokens',
  ),
  authAudience: setting('AUTH_AUDIENCE', text, 'planbase', 'Required token audience'),
  authOrgs: setting(
    'AUTH_ORGS',
    choice('on', 'off'),
    'on',
    "`off` lets every token read and change every organization's plans",
  ),
  authOrgClaim: setting('AUTH_ORG_CLAIM', text, 'org', 'Token claim that names the organization'),
  authPermissions: setting(
    'AUTH_PERMISSIONS',
    choice('alone', 'add'),
    'alone',
    '`alone` uses the `permissions` claim only if `scope` and `scp` have no Planbase scope. `add` always uses it, so a read-only client can write if its user can',
  ),
  authKeysRefreshMs: setting(
    'AUTH_KEYS_REFRESH_MS',
    integer(100, 3_600_000),
    300_000,
    'Signing key refresh interval',
  ),
  authKeysKeepMs: setting(
    'AUTH_KEYS_KEEP_MS',
    integer(0, 604_800_000),
    43_200_000,
    'How long cached keys stay valid while the provider is unreachable',
  ),
  authTokenLifetimeS: setting(
    'AUTH_TOKEN_LIFETIME_S',
    integer(60, 31_536_000),
    86_400,
    'Maximum token lifetime (`exp` minus `iat`)',
  ),
  authClockToleranceS: setting(
    'AUTH_CLOCK_TOLERANCE_S',
    integer(0, 300),
    5,
    'Allowed clock skew for `nbf` and `iat`, but not `exp`',
  ),
  authDocsClientId: setting(
    'AUTH_DOCS_CLIENT_ID',
    text,
    'swagger-ui',
    'Public OAuth client (PKCE) for `/docs` and `/explore`',
  ),
  authLoginClientId: optional(
    'AUTH_LOGIN_CLIENT_ID',
    text,
    'Public OAuth client for `planbase login`, if it is not `AUTH_DOCS_CLIENT_ID`',
  ),
  authSignOut: optional(
    'AUTH_SIGN_OUT',
    choice('page', 'provider'),
    "With `provider`, **Sign out** also [ends the provider's session](../operate/sign-in.md#sign-in-a-person)",
  ),
  authRequestParameters: optional(
    'AUTH_REQUEST_PARAMETERS',
    parameters,
    'Extra parameters for [token requests](../operate/sign-in.md)',
  ),
};
