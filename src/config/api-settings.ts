import { integer, networks, organization, origins } from './fields.ts';
import { optional, setting } from './setting.ts';

const gib = 1_073_741_824;

/** Requests. */
export const requestSettings = {
  bodyBytes: setting(
    'BODY_BYTES',
    integer(1_024, 67_108_864),
    1_048_576,
    'maximum size of a request body, a line of an import, and a plan in canonical form: [limits.md](limits.md)',
  ),
  bodiesBytes: setting(
    'BODIES_BYTES',
    integer(4_194_304, 16 * gib),
    268_435_456,
    'maximum bytes of all request bodies in the memory of a process; further requests are answered 503. At least four times `BODY_BYTES`',
  ),
  orgBodiesBytes: setting(
    'ORG_BODIES_BYTES',
    integer(4_194_304, 16 * gib),
    67_108_864,
    'the same for one organisation',
  ),
  bodyTimeoutMs: setting(
    'BODY_TIMEOUT_MS',
    integer(100, 600_000),
    25_000,
    'maximum time to receive a request body; then the request is answered 408',
  ),
  connectionIdleS: setting(
    'CONNECTION_IDLE_S',
    integer(1, 240),
    30,
    'idle timeout of connections without a request, or whose client does not read its response; checked every four seconds. Must be longer than that of a proxy in front',
  ),
  streamIdleMs: setting(
    'STREAM_IDLE_MS',
    integer(100, 86_400_000),
    300_000,
    'maximum time in which the client of an import or export may be inactive; then the stream ends with a line that says so',
  ),
  importHeartbeatMs: setting(
    'IMPORT_HEARTBEAT_MS',
    integer(100, 3_600_000),
    15_000,
    'interval of blank lines in the response of an import while there is nothing else to send, so that proxies keep the connection open',
  ),
  corsOrigins: setting('CORS_ORIGINS', origins, 'none', 'web origins that may call the API from a browser'),
  commitDeadlineMs: setting(
    'COMMIT_DEADLINE_MS',
    integer(100, 30_000),
    5_000,
    'maximum time for a write in Redis, including retries; then it is answered 503. Redis recognises repeated attempts for a minute',
  ),
  requestsPerOrg: setting(
    'REQUESTS_PER_ORG',
    integer(1, 1_000_000_000),
    600_000,
    'maximum requests of one organisation in a minute, for each process; further ones are answered 429',
  ),
  publicOrg: optional(
    'PUBLIC_ORG',
    organization,
    'the organization whose current plans anybody may read without a token: [sign-in.md](sign-in.md#public-plans)',
  ),
  requestsPerAddress: setting(
    'REQUESTS_PER_ADDRESS',
    integer(1, 1_000_000_000),
    600,
    'maximum requests without a token from one address in a minute, for each process',
  ),
  trustedProxies: optional(
    'TRUSTED_PROXIES',
    networks,
    'proxies whose last entry in `X-Forwarded-For` counts as the address of a caller without a token',
  ),
  exports: setting('EXPORTS', integer(0, 10_000), 64, 'maximum concurrent exports of a process'),
  exportsPerOrg: setting('EXPORTS_PER_ORG', integer(0, 10_000), 4, 'the same for one organisation'),
  imports: setting(
    'IMPORTS',
    integer(0, 10_000),
    64,
    'maximum concurrent imports of a process; each may have 2 MiB of lines in flight',
  ),
  importsPerOrg: setting('IMPORTS_PER_ORG', integer(0, 10_000), 8, 'the same for one organisation'),
  waits: setting(
    'WAITS',
    integer(0, 100_000),
    2_000,
    'maximum writes of a process that wait until they are searchable (`Prefer: wait`); further ones are answered as pending at once',
  ),
  waitsPerOrg: setting('WAITS_PER_ORG', integer(0, 100_000), 200, 'the same for one organisation'),
  searches: setting('SEARCHES', integer(0, 10_000), 64, 'maximum concurrent searches of a process'),
  searchesPerOrg: setting('SEARCHES_PER_ORG', integer(0, 10_000), 16, 'the same for one organisation'),
  searchTimeoutMs: setting(
    'SEARCH_TIMEOUT_MS',
    integer(10, 4_000),
    2_000,
    'maximum time for a search in Elasticsearch; then the result is partial',
  ),
  searchCursors: setting(
    'SEARCH_CURSORS',
    integer(0, 10_000),
    200,
    'maximum open search cursors of a process, each for five minutes; they keep files of the index open',
  ),
  searchCursorsPerOrg: setting(
    'SEARCH_CURSORS_PER_ORG',
    integer(0, 10_000),
    20,
    'the same for one organisation',
  ),
};

/** Cache and feed. */
export const feedSettings = {
  cacheBytes: setting(
    'CACHE_BYTES',
    integer(0, 16 * gib),
    67_108_864,
    'size of the plan cache of an API process; 0 disables it',
  ),
  marketBytes: setting(
    'MARKET_BYTES',
    integer(0, 16 * gib),
    134_217_728,
    'memory of an API process for the rates of counties, which quotes and lists with `county` use',
  ),
  feedBytes: setting(
    'FEED_BYTES',
    integer(0, gib),
    8_388_608,
    'newest changes that an API process keeps in memory for clients of the feed',
  ),
  feedStreams: setting(
    'FEED_STREAMS',
    integer(0, 100_000),
    1_000,
    'maximum concurrent event streams of a process; further ones are answered 503',
  ),
  feedStreamsPerOrg: setting(
    'FEED_STREAMS_PER_ORG',
    integer(0, 100_000),
    25,
    'the same for one organisation; further ones are answered 429',
  ),
  feedHeartbeatMs: setting(
    'FEED_HEARTBEAT_MS',
    integer(100, 25_000),
    15_000,
    'heartbeat interval of idle event streams, so that proxies keep the connection open',
  ),
  feedSlowMs: setting(
    'FEED_SLOW_MS',
    integer(100, 25_000),
    10_000,
    'an event stream is closed if its client reads nothing for this time while changes are waiting',
  ),
};
