import { describe, expect, test } from 'bun:test';
import { rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { hasQuotes } from '../test/support/has-quotes.ts';
import { renderSettings } from './config/page.ts';
import { sections, settings } from './config/settings.ts';
import { type Environment, listWarnings, readConfig } from './config.ts';

const engines = {
  REDIS_URL: 'redis://127.0.0.1:6379',
  RABBITMQ_URL: 'amqp://127.0.0.1',
  ELASTICSEARCH_URLS: 'http://127.0.0.1:9200, http://127.0.0.1:9201',
  AUTH_ISSUER: 'https://issuer.example',
};
const read = (env: Environment = {}) => readConfig({ ...engines, ...env });
const warnings = (env: Environment = {}) => listWarnings(read(env), { ...engines, ...env });

function listMistakes(env: Environment): string[] {
  try {
    read(env);
    return [];
  } catch (error) {
    return String(error).split('\n  ').slice(1);
  }
}

test('uses defaults for unset variables', () => {
  expect(read()).toMatchObject({
    apiHost: '127.0.0.1',
    apiPort: 8080,
    elasticsearchUrls: ['http://127.0.0.1:9200', 'http://127.0.0.1:9201'],
    authOrgs: 'on',
    authOrgClaim: 'org',
    retryDelaysMs: [1_000, 10_000, 60_000],
    bodiesBytes: 268_435_456,
    validateResponses: 'log',
    failpoint: undefined,
  });
  expect(warnings()).toEqual([]);
});

test('treats empty and blank variables as unset', () => {
  const empty = Object.fromEntries(
    Object.values(settings)
      .filter(({ isRequired }) => !isRequired)
      .flatMap(({ name }, index) => [[name, index % 2 === 0 ? '' : '  ']]),
  );
  expect(read(empty)).toEqual(read());
});

test('reports all mistakes at once, without the values', () => {
  const env = {
    REDIS_URL: 'http://:secret@redis',
    API_PORT: '80a',
    CACHE_BYTES: '-1',
    AUTH_ORGS: 'no',
    ELASTICSEARCH_URLS: '',
  };
  expect(() => read(env)).toThrow(
    [
      'Some settings are invalid:',
      '  REDIS_URL must be a URL with `redis://` or `rediss://`',
      '  ELASTICSEARCH_URLS is missing',
      '  API_PORT must be a whole number from 0 to 65535',
      '  AUTH_ORGS must be `on` or `off`',
      '  CACHE_BYTES must be a whole number from 0 to 17179869184',
    ].join('\n'),
  );
});

test.each<[string, string]>([
  ['API_PORT', '1e3'],
  ['API_PORT', '0x50'],
  ['API_PORT', '80.5'],
  ['API_PORT', '65536'],
  ['BODY_BYTES', '1023'],
  ['OTEL_TRACES_SAMPLER_ARG', '1.1'],
  ['CORS_ORIGINS', 'https://app.example/'],
  ['AUTH_REQUEST_PARAMETERS', 'audience'],
  ['NAME_PREFIX', 'plans-'],
  ['NAME_PREFIX', 'Plans'],
  ['NAME_PREFIX', 'p'.repeat(100)],
  ['RETRY_DELAYS_MS', '1000,,2000'],
  ['RETRY_DELAYS_MS', '1000;2000'],
  ['ELASTICSEARCH_URLS', 'http://a,redis://b'],
  ['AUTH_ISSUER', 'issuer.example'],
  ['REDIS_SENTINELS', ':50%ff@a'],
  ['LOG_LEVEL', 'loud'],
  ['FAILPOINT', 'sleep'],
  ['NAME_PREFIX', 'logs'],
  ['NAME_PREFIX', 'metrics-eu'],
])('rejects %s=%s', (name, value) => {
  expect(() => read({ [name]: value })).toThrow(`${name} must be`);
});

const restricted = Object.values(settings).filter(({ field }) => field.allowed !== 'any text');

test.each(restricted.map(({ name }) => name))(
  'the message about a wrong %s names the setting, and has neither a Markdown link nor the value',
  (name) => {
    // Without quotes, their settings are also refused as such.
    const mistakes = listMistakes({ [name]: 'hunter2\t/hunter2' }).filter(
      (text) => hasQuotes || !text.includes('needs quotes'),
    );
    expect(mistakes).toEqual([expect.stringMatching(`^${name} must be `)]);
    expect(mistakes[0]).not.toMatch(/\]\(|hunter2/);
  },
);

describe('AUTH_ISSUERS', () => {
  const issuer = 'https://login.example';

  test.each([
    ['[{issuer:https://login.example}]', 'is not valid JSON'],
    ['{"issuer":"https://login.example"}', 'with square brackets'],
    ['["https://login.example"]', 'entry 1: it must be an object'],
    ['[null]', 'entry 1: it must be an object'],
  ])('says why %s is not a list of entries', (AUTH_ISSUERS, expected) => {
    expect(listMistakes({ AUTH_ISSUERS })).toEqual([expect.stringContaining(expected)]);
  });

  test.each<[object, string]>([
    [{ issuer: undefined }, '"issuer" is missing'],
    [{ issuer: 'hunter2' }, '"issuer" must be a URL'],
    [{ audience: [] }, '"audience" must be a nonempty string, or a list'],
    [{ audience: ['hunter2', 1] }, '"audience" must be a nonempty string, or a list'],
    [{ orgClaim: '' }, '"orgClaim" must be the name of a claim'],
    [{ rolesClaim: null }, '"rolesClaim" must be the name of a claim'],
    [{ orgs: ['hunter2'] }, '"orgs" must be an object'],
    [{ orgs: { 'hunter2@example.com': true } }, '"orgs" must be an object'],
    [{ onlyListedOrgs: 'true' }, '"onlyListedOrgs" must be true or false'],
    [{ scopes: { editor: ['hunter2'] } }, '"scopes" must be an object whose values are scopes separated'],
    [{ clientSecret: 'hunter2' }, '"clientSecret" is unknown; the properties are issuer, audience,'],
    [{ constructor: 'hunter2' }, '"constructor" is unknown'],
  ])('names the entry, the property, and the expected form, but no value, for %j', (wrong, expected) => {
    const mistakes = listMistakes({ AUTH_ISSUERS: JSON.stringify([{ issuer }, { issuer, ...wrong }]) });
    expect(mistakes).toEqual([expect.stringContaining(`AUTH_ISSUERS entry 2: ${expected}`)]);
    expect(mistakes[0]).not.toMatch(/\]\(|hunter2/);
  });

  test('reports the mistakes of all entries at once', () => {
    const entries = [{ url: issuer }, { issuer, orgs: [] }];
    expect(listMistakes({ AUTH_ISSUERS: JSON.stringify(entries) })).toEqual([
      expect.stringContaining('entry 1: "issuer" is missing'),
      expect.stringContaining('entry 1: "url" is unknown'),
      expect.stringContaining('entry 2: "orgs" must be'),
    ]);
  });
});

test('a numeric setting accepts the ends of its range', () => {
  const env = {
    API_PORT: '65535',
    BODY_BYTES: '1024',
    OTEL_TRACES_SAMPLER_ARG: '1',
    BODIES_BYTES: '4194304',
  };
  expect(read(env)).toMatchObject({
    apiPort: 65_535,
    bodyBytes: 1_024,
    traceRatio: 1,
    bodiesBytes: 4_194_304,
  });
});

test('reads a value from a file, and rejects setting both', () => {
  const file = join(tmpdir(), `planbase-${crypto.randomUUID()}`);
  writeFileSync(file, ' redis://user:secret@elsewhere:6379\n');
  const variables = { REDIS_URL: '', REDIS_URL_FILE: file };
  expect(read(variables).redisUrl).toBe('redis://user:secret@elsewhere:6379');
  expect(listWarnings(read(variables), variables)).toEqual([]);
  expect(() => read({ REDIS_URL_FILE: file })).toThrow(
    'REDIS_URL and REDIS_URL_FILE are both set; set only one',
  );
  rmSync(file);
  expect(() => read(variables)).toThrow('REDIS_URL_FILE names a file that cannot be read: ENOENT');
});

test.each(['0', '1', '2'])('REDIS_REPLICAS=%s is refused with Sentinels', (replicas) => {
  expect(() => read({ REDIS_SENTINELS: 'a', REDIS_REPLICAS: replicas })).toThrow('remove REDIS_REPLICAS');
});

test('Sentinels replace the address of Redis', () => {
  const { REDIS_URL: _, ...others } = engines;
  const sentinels = 'a, :s%3Acret@b:1, [::1]:2';
  expect(readConfig({ ...others, REDIS_SENTINELS: sentinels })).toMatchObject({
    redisSentinels: [
      { host: 'a', port: 26_379 },
      { host: 'b', port: 1, password: 's:cret' },
      { host: '::1', port: 2 },
    ],
    redisSentinelName: 'planbase',
    redisReplicas: undefined,
  });
  const mistake = 'REDIS_SENTINELS must be `host:port`';
  expect(() => readConfig({ ...others, REDIS_SENTINELS: 'redis://a' })).toThrow(mistake);
});

test('accepts a password with a percent sign', () => {
  const env = { REDIS_URL: 'redis://:100%safe@a', REDIS_SENTINELS: ':100%safe@a' };
  const { redisUrl, redisSentinels } = read(env);
  expect(decodeURIComponent(new URL(redisUrl).password)).toBe('100%safe');
  expect(redisSentinels).toEqual([{ host: 'a', port: 26_379, password: '100%safe' }]);
});

test('reads lists with blanks, and `none` as the empty list', () => {
  expect(read({ RETRY_DELAYS_MS: '10, 20' }).retryDelaysMs).toEqual([10, 20]);
  expect(read({ RETRY_DELAYS_MS: 'none' }).retryDelaysMs).toEqual([]);
});

describe('the limit for bodies in flight', () => {
  test('grows with BODY_BYTES by default', () => {
    expect(read({ BODY_BYTES: '33554432' })).toMatchObject({
      bodiesBytes: 268_435_456,
      orgBodiesBytes: 134_217_728,
    });
  });

  test('must be at least four times BODY_BYTES', () => {
    expect(() => read({ BODY_BYTES: '2097152', BODIES_BYTES: '8388607' })).toThrow(
      ' BODIES_BYTES must be at least',
    );
    expect(() => read({ BODY_BYTES: '2097152', ORG_BODIES_BYTES: '8388607' })).toThrow(
      'ORG_BODIES_BYTES must be at least 8388608, four times BODY_BYTES',
    );
  });
});

describe('an issuer without TLS', () => {
  test.each([
    'http://127.0.0.1:1',
    'http://127.1.2.3',
    'http://localhost:1',
    'http://a.localhost',
    'http://[::1]:1',
  ])('is accepted on a loopback address: %s', (issuer) => {
    expect(read({ AUTH_ISSUER: issuer }).authIssuer).toBe(issuer);
    expect(warnings({ AUTH_ISSUER: issuer })).toEqual([]);
  });

  test.each([
    'http://issuer.example',
    'http://10.0.0.1',
    'http://127.0.0.1.example',
    'http://localhost.example',
  ])('is rejected elsewhere unless AUTH_HTTP_ISSUER allows it: %s', (issuer) => {
    expect(() => read({ AUTH_ISSUER: issuer })).toThrow('AUTH_ISSUER must be https');
    expect(() => read({ AUTH_ISSUERS: JSON.stringify([{ issuer }]) })).toThrow(
      'AUTH_ISSUERS entry 1: "issuer" must be https',
    );
    const allowed = { AUTH_ISSUER: issuer, AUTH_HTTP_ISSUER: 'allow' };
    expect(read(allowed).authIssuer).toBe(issuer);
    expect(warnings(allowed)).toEqual([expect.stringContaining('AUTH_ISSUER is not https')]);
  });
});

test('disables organizations only by AUTH_ORGS=off, with a warning', () => {
  expect(read({ AUTH_ORG_CLAIM: '' })).toMatchObject({ authOrgs: 'on', authOrgClaim: 'org' });
  expect(warnings({ AUTH_ORGS: 'off' })).toEqual([expect.stringContaining('AUTH_ORGS=off')]);
});

test('warns of unknown variables that look like settings', () => {
  const env = {
    AUTH_ORGCLAIM: 'x',
    CACHE_BYTE: '1',
    API_URL: 'http://a',
    NODE_OPTIONS: '',
    HOME: '/',
    LOG_DIR: '/',
  };
  expect(warnings(env)).toEqual([
    'AUTH_ORGCLAIM is not a known setting and is ignored.',
    'CACHE_BYTE is not a known setting and is ignored.',
  ]);
});

test('documents every setting once, on an up-to-date page', async () => {
  const documented = Object.values(sections).flatMap((section) => Object.keys(section));
  expect(documented.sort()).toEqual(Object.keys(settings).sort());
  const names = Object.values(settings).map(({ name }) => name);
  expect(names).toEqual([...new Set(names)]);
  const page = await Bun.file(new URL('../docs/reference/settings.md', import.meta.url)).text();
  expect(page === renderSettings() || 'run bun run generate').toBe(true);
});

test('ignores the variables that Kubernetes injects for Services, without a warning', () => {
  const links = Object.fromEntries(
    ['API', 'HEALTH', 'API_HEALTH', 'REDIS'].flatMap((service) => [
      [`${service}_PORT`, 'tcp://10.0.0.1:80'],
      [`${service}_PORT_80_TCP`, 'tcp://10.0.0.1:80'],
      [`${service}_PORT_80_TCP_ADDR`, '10.0.0.1'],
      [`${service}_SERVICE_HOST`, '10.0.0.1'],
      [`${service}_SERVICE_PORT_HTTP`, '80'],
    ]),
  );
  expect(read(links)).toEqual(read());
  expect(warnings(links)).toEqual([]);
  expect(warnings({ REDIS_PORT: '6379' })).toEqual(['REDIS_PORT is not a known setting and is ignored.']);
});

test('the variables of compose/.env give no warning', async () => {
  const env = parseEnv(await Bun.file(join(import.meta.dir, '..', 'compose', '.env')).text());
  const own = { AUTH_ISSUER: 'https://login.example', AUTH_CLIENT_SECRET_FILE: '/secret' };
  expect(warnings({ ...env, ...own })).toEqual([]);
});
