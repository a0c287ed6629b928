import { parseFailpoint } from '../lib/failpoint.ts';
import { defaultPrefix, maxPrefixLength } from '../names.ts';
import { choice, type Field, integer, parameters, ratio, sentinels, text, url, urls } from './fields.ts';
import { issuers } from './issuers.ts';
import { optional, required, setting } from './setting.ts';

const failpoint = {
  parse: parseFailpoint,
  allowed: 'like `kill before relay.announce` or `freeze after consumer.read`',
};

/** Elasticsearch has templates for indices such as `logs-plans-1`, and creates only data streams with such names. */
const reservedWords = ['logs', 'metrics', 'traces', 'synthetics'];

const namePrefix = {
  parse: (value: string) =>
    value.length <= maxPrefixLength &&
    /^[a-z]([a-z0-9-]*[a-z0-9])?$/.test(value) &&
    !reservedWords.includes(value.split('-', 1)[0] ?? '')
      ? value
      : undefined,
  allowed: `up to ${maxPrefixLength} lower case letters, digits and hyphens, beginning with a letter and not ending with a hyphen. Its first word must not be ${reservedWords.join(', ')}, which Elasticsearch reserves for data streams`,
};

/** Responses that contradict the contract: an error in tests, only logged elsewhere. */
const validateResponses: Field<'throw' | 'log'> = {
  parse: (value) => (value === 'test' ? 'throw' : 'log'),
  allowed: 'any text',
};

/** Engines and addresses. */
export const processSettings = {
  redisUrl: required(
    'REDIS_URL',
    url('redis:', 'rediss:'),
    'Redis, the store. With `REDIS_SENTINELS` it may be missing, and only its user, password and database count',
  ),
  redisSentinels: optional(
    'REDIS_SENTINELS',
    sentinels,
    'Sentinels that know which Redis is the primary, for a store with replicas: [operations.md](operations.md#redis-with-replicas)',
  ),
  redisSentinelName: setting(
    'REDIS_SENTINEL_NAME',
    text,
    'planbase',
    'name of the primary in `sentinel monitor`',
  ),
  redisReplicas: optional(
    'REDIS_REPLICAS',
    integer(0, 10),
    'number of replicas that must have a write before it is confirmed. If it is not set, all that the Sentinels could promote; without Sentinels, none',
  ),
  rabbitmqUrl: required('RABBITMQ_URL', url('amqp:', 'amqps:'), 'RabbitMQ, the message broker'),
  elasticsearchUrls: required(
    'ELASTICSEARCH_URLS',
    urls('http:', 'https:'),
    'nodes of the Elasticsearch cluster',
  ),
  namePrefix: setting(
    'NAME_PREFIX',
    namePrefix,
    defaultPrefix,
    'prefix of all keys, indices, aliases, exchanges and queues, so that several installations can share engines: [operations.md](operations.md#installations-that-share-engines)',
  ),
  apiHost: setting(
    'API_HOST',
    text,
    '127.0.0.1',
    'address on which the API and the health ports of the other roles listen',
  ),
  apiPort: setting('API_PORT', integer(0, 65_535), 8080, 'port of the API'),
  healthPort: setting(
    'HEALTH_PORT',
    integer(0, 65_535),
    8081,
    'port of `/livez`, `/readyz` and `/metrics` for all other roles',
  ),
  apiHealthPort: optional(
    'API_HEALTH_PORT',
    integer(1, 65_535),
    'another port of an API process for `/livez`, `/readyz` and `/metrics`, where it is reached alone if several share `API_PORT`',
  ),
  logLevel: setting(
    'LOG_LEVEL',
    choice('fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'),
    'info',
    'minimum level of log lines',
  ),
  validateResponses: setting(
    'NODE_ENV',
    validateResponses,
    'production',
    'with `test`, a response that violates the contract becomes a 500; otherwise it is sent, counted and logged',
  ),
  otlpEndpoint: optional(
    'OTEL_EXPORTER_OTLP_ENDPOINT',
    url('http:', 'https:'),
    'base URL of an OTLP/HTTP receiver for traces, without `/v1/traces`; without it, there are [no traces](operations.md#traces)',
  ),
  traceRatio: setting(
    'OTEL_TRACES_SAMPLER_ARG',
    ratio,
    0.01,
    'share of requests to trace, if the `traceparent` of the caller does not decide it',
  ),
  shutdownGraceMs: setting(
    'SHUTDOWN_GRACE_MS',
    integer(0, 5_000),
    500,
    'how long the API accepts connections after SIGTERM, so that a load balancer notices that it is not ready',
  ),
  failpoint: optional(
    'FAILPOINT',
    failpoint,
    'step at which the process kills or freezes itself; for tests only',
  ),
};

/** The issuer and its tokens. */
export const issuerSettings = {
  authIssuer: required(
    'AUTH_ISSUER',
    url('http:', 'https:'),
    'issuer of accepted tokens; its keys are found by OpenID discovery. Must be `https`, unless it is on a loopback address or `AUTH_HTTP_ISSUER` is `allow`',
  ),
  authIssuers: setting(
    'AUTH_ISSUERS',
    issuers,
    '[]',
    'how the tokens of `AUTH_ISSUER` differ, and further issuers',
  ),
  authHttpIssuer: setting(
    'AUTH_HTTP_ISSUER',
    choice('refuse', 'allow'),
    'refuse',
    '`allow` permits an issuer without TLS. Then anyone who controls the network can forge tokens',
  ),
  authAudience: setting('AUTH_AUDIENCE', text, 'planbase', 'required audience of tokens'),
  authOrgs: setting(
    'AUTH_ORGS',
    choice('on', 'off'),
    'on',
    '`off` disables the separation of organisations: every token can read and change all plans',
  ),
  authOrgClaim: setting('AUTH_ORG_CLAIM', text, 'org', 'claim of a token that names its organisation'),
  authPermissions: setting(
    'AUTH_PERMISSIONS',
    choice('alone', 'add'),
    'alone',
    'when the claim `permissions` of a token counts: `alone`, only if neither `scope` nor `scp` has a right for Planbase; `add`, always. Then a client that has requested only `plans:read` may write if its user may',
  ),
  authKeysRefreshMs: setting(
    'AUTH_KEYS_REFRESH_MS',
    integer(100, 3_600_000),
    300_000,
    "interval at which the issuer's keys are fetched again, in the background",
  ),
  authKeysKeepMs: setting(
    'AUTH_KEYS_KEEP_MS',
    integer(0, 604_800_000),
    43_200_000,
    'how long keys can be used after they were fetched, while the issuer is unreachable',
  ),
  authTokenLifetimeS: setting(
    'AUTH_TOKEN_LIFETIME_S',
    integer(60, 31_536_000),
    86_400,
    'maximum lifetime of tokens (`exp` minus `iat`); longer ones are answered 401',
  ),
  authClockToleranceS: setting(
    'AUTH_CLOCK_TOLERANCE_S',
    integer(0, 300),
    5,
    "how far the issuer's clock may be ahead (`nbf`, `iat`); there is no tolerance for expired tokens",
  ),
  authDocsClientId: setting(
    'AUTH_DOCS_CLIENT_ID',
    text,
    'swagger-ui',
    'public OAuth client (with PKCE) with which `/docs` and `/explore` sign users in',
  ),
  authRequestParameters: optional(
    'AUTH_REQUEST_PARAMETERS',
    parameters,
    'what `/docs`, `/explore` and `./dev token` add to their requests for a token, for issuers that need more than the standard: [sign-in.md](sign-in.md)',
  ),
};
