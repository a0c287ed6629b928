import { afterAll, beforeEach, describe, expect, test } from 'bun:test';
import { connect } from 'node:net';
import plan from '../../examples/plan.json' with { type: 'json' };
import { Failure } from '../lib/failure.ts';
import { Json, problem } from './answer.ts';
import type { Handlers, Requests } from './generated/handlers.ts';
import type { components } from './generated/types.ts';
import { RequestRate } from './request-rate.ts';
import { createServer } from './server.ts';
import { limits, servingOptions } from './serving.fixture.ts';

const planText = JSON.stringify(plan);
const validators = {
  etag: '"1"',
  'cache-control': 'private, no-cache',
  'cache-status': 'planbase; hit',
} as const;
const seen: { get?: Requests['getPlan']; create?: Requests['createPlan'] } = {};

const handlers = {
  async createPlan(request) {
    seen.create = request;
    const headers = { location: '/v1/plans/x', etag: '"1"', 'change-token': '1' };
    return { status: 201, headers, body: request.body };
  },
  async getPlan(request) {
    seen.get = request;
    const { objectId } = request.params;
    if (objectId === 'none') return problem('not-found', { detail: 'There is none.' });
    if (objectId === 'broken') throw new Error('a secret of ours');
    if (objectId === 'down') throw new Failure('unavailable', 'Redis is unreachable.', { retryAfterS: 3 });
    if (objectId === 'busy') throw new Failure('unavailable', 'Redis is busy.');
    if (objectId === 'odd') throw new Failure('no-such-code', 'x');
    if (objectId === 'wrong')
      return { status: 200, headers: validators, body: new Json('{"wrong":"secret"}') };
    return { status: 200, headers: validators, body: new Json<components['schemas']['Plan']>(planText) };
  },
  async deletePlan() {
    return { status: 204, headers: { 'change-token': '2' } };
  },
  async getIndexing() {
    return problem('precondition-failed' as 'not-found', { detail: 'Not declared here.' });
  },
  async getLiveness() {
    return { status: 200, body: { status: 'ok' } };
  },
} satisfies Partial<Handlers<undefined>>;

// The other operations are not called here.
const served = handlers as unknown as Handlers<undefined>;

const { options, lines, counted } = servingOptions();
const server = createServer({ ...options, handlers: served, context: undefined });
const port = server.listen({ hostname: '127.0.0.1', port: 0 });
afterAll(() => server.stop());
beforeEach(() => {
  lines.debug.length = 0;
  lines.info.length = 0;
  lines.error.length = 0;
});

const json = { 'content-type': 'application/json' };

function send(
  method: string,
  path: string,
  headers: Record<string, string> = {},
  body?: string | Uint8Array | ReadableStream,
): Promise<Response> {
  const init = { method, headers: { authorization: 'Bearer all', ...headers } };
  return fetch(`http://127.0.0.1:${port}${path}`, body === undefined ? init : { ...init, body });
}

async function readProblem(response: Response): Promise<components['schemas']['Problem']> {
  expect(response.headers.get('content-type')).toBe('application/problem+json');
  // The server has validated its problems against the contract.
  const read = (await response.json()) as components['schemas']['Problem'];
  expect(read.status).toBe(response.status);
  return read;
}

async function code(response: Response): Promise<string> {
  return `${response.status} ${(await readProblem(response)).type.replace('urn:planbase:problem:', '')}`;
}

/** Sends raw bytes, and reads until `done` returns true or the server closes the connection. */
function sendRaw(parts: readonly (string | Uint8Array)[], done: (read: string) => boolean): Promise<string> {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  let read = '';
  const socket = connect(port, '127.0.0.1', () => {
    for (const part of parts) socket.write(part);
  });
  socket.on('error', reject);
  socket.on('close', () => resolve(read));
  socket.on('data', (data) => {
    read += data.toString('latin1');
    if (done(read)) socket.destroy();
  });
  return promise;
}

const answered = (times: number) => (read: string) =>
  read.split('HTTP/1.1 ').length > times && read.endsWith('}');
const raw = (target: string) => [`GET ${target} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\n\r\n`];

describe('paths and methods', () => {
  test('decodes a parameter once, including its slashes', async () => {
    expect((await send('GET', '/v1/plans/a%2Fb%2520%C3%A9')).status).toBe(200);
    expect(seen.get?.params.objectId).toBe('a/b%20é');
  });

  test.each(['%zz', '%FF', '%ED%A0%80', '%', '%00', '%EF%BF%BD', 'x'.repeat(129)])(
    'rejects the invalid id %s',
    async (id) => {
      const response = await send('GET', `/v1/plans/${id}`);
      const problem = await readProblem(response);
      expect(problem.type).toBe('urn:planbase:problem:malformed-parameter');
      expect(problem.errors?.map(({ pointer }) => pointer)).toContain('objectId');
    },
  );

  test('rejects a raw byte that is not UTF-8', async () => {
    const request = Buffer.from(
      `GET /v1/plans/\xff HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\n\r\n`,
      'latin1',
    );
    expect(await sendRaw([request], answered(1))).toStartWith('HTTP/1.1 400');
  });

  test.each(['/', '/v1', '/v1/plans/', '/v1/plans/x/', '/v1/plans/x/y', '/V1/plans', '/livez/'])(
    'returns 404 for %s',
    async (path) => expect(await code(await send('GET', path))).toBe('404 not-found'),
  );

  test.each([
    ['/_search', 'To search, send the query to POST /v1/elastic/plans/_search.'],
    ['/plans/_search?size=1', 'To search, send the query to POST /v1/elastic/plans/_search.'],
    ['/search', 'The path lacks /v1. Use /v1/search.'],
    ['/plans/a%2Fb/revisions', 'The path lacks /v1. Use /v1/plans/{objectId}/revisions.'],
    ['/v1/v1/plans', 'The path repeats /v1. Use /v1/plans.'],
    ['/v1/plan', 'Did you mean /v1/plans?'],
    ['/v1/plan/', 'Did you mean /v1/plans?'],
    ['/plan/a', 'Did you mean /v1/plans/{objectId}?'],
    ['/v1/plan/a/revision', 'Did you mean /v1/plans/{objectId}/revisions?'],
    ['/api/v2/Plans', 'Did you mean /v1/plans?'],
    ['/v1/serach', 'Did you mean /v1/search?'],
    ['/v1/searches', 'Did you mean /v1/search?'],
    ['/v1/p', 'If an ID in the path contains a slash, encode it as %2F.'],
    ['/v1/plans/', 'Remove the trailing slash, or add the missing ID.'],
    ['/v1/plans/a/b', 'If an ID in the path contains a slash, encode it as %2F.'],
    ['/nothing', 'If an ID in the path contains a slash, encode it as %2F.'],
  ])('the 404 for %s advises: %s', async (path, advice) => {
    const detail = `There is no operation at this path. ${advice}`;
    expect(await readProblem(await send('POST', path, json, '{}'))).toMatchObject({ status: 404, detail });
  });

  // Sent raw, because clients may remove the empty segment.
  test('does not ignore an empty path segment', async () => {
    expect(await sendRaw(raw('//livez'), answered(1))).toStartWith('HTTP/1.1 404');
  });

  test('accepts percent-encoded letters in a fixed path segment', async () => {
    expect((await send('GET', '/v1/pl%61ns/x')).status).toBe(200);
  });

  test('ignores the body of a DELETE', async () => {
    const head = 'DELETE /v1/plans/x HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\nIf-Match: *\r\n';
    const deletion = `${head}Content-Type: text/plain\r\nContent-Length: 100000\r\n\r\n${'x'.repeat(100_000)}`;
    const read = await sendRaw([deletion, ...raw('/livez')], answered(2));
    expect(read).toStartWith('HTTP/1.1 204');
    expect(read).toContain('HTTP/1.1 200');
  });

  test('decodes a path only once', async () => {
    expect(await sendRaw(raw('/v1/pl%%36%31ns/x'), answered(1))).toStartWith('HTTP/1.1 404');
  });

  test.each(['/livez', '/livez?', 'http://elsewhere/livez'])('returns 200 for %s', async (target) => {
    expect(await sendRaw(raw(target), answered(1))).toStartWith('HTTP/1.1 200');
  });

  test('serves HTTP/1.0 clients without a Host header', async () => {
    expect(await sendRaw(['GET /livez HTTP/1.0\r\n\r\n'], () => false)).toStartWith('HTTP/1.1 200');
  });

  test('returns 405 and the allowed methods for another method', async () => {
    const response = await send('POST', '/v1/plans/x', json, '{}');
    expect(response.headers.get('allow')).toBe('DELETE, GET, HEAD, OPTIONS, PATCH, PUT');
    expect(await code(response)).toBe('405 method-not-allowed');
  });

  test('OPTIONS lists methods and accepted media types without a token', async () => {
    const response = await fetch(`http://127.0.0.1:${port}/v1/plans`, { method: 'OPTIONS' });
    expect(response.status).toBe(204);
    expect(response.headers.get('allow')).toBe('GET, HEAD, OPTIONS, POST');
    expect(response.headers.get('accept-post')).toBe('application/json');
  });

  test('HEAD returns the headers of GET without the body', async () => {
    const response = await send('HEAD', '/v1/plans/x');
    expect(response.status).toBe(200);
    expect(response.headers.get('etag')).toBe('"1"');
    expect(response.headers.get('content-length')).toBe(String(planText.length));
    expect(await response.text()).toBe('');
    expect((await send('HEAD', '/v1/plans/none')).status).toBe(404);
  });
});

describe('authentication', () => {
  test('sends a challenge without an error if there is no token', async () => {
    const response = await fetch(`http://127.0.0.1:${port}/v1/plans/x`);
    expect(response.headers.get('www-authenticate')).toBe('Bearer realm="test"');
    expect(await code(response)).toBe('401 unauthenticated');
  });

  test('describes an invalid token in characters that a header may contain', async () => {
    const response = await send('GET', '/v1/plans/x', { authorization: 'Bearer nonsense' });
    expect(response.headers.get('www-authenticate')).toBe(
      'Bearer realm="test", error="invalid_token", error_description="It is no token."',
    );
    expect(await code(response)).toBe('401 invalid-token');
  });

  test('counts requests with a token, and returns 429 beyond the limit', async () => {
    const other = createServer({
      ...options,
      rate: new RequestRate(1),
      handlers: served,
      context: undefined,
    });
    const get = () =>
      other.fetch(new Request('http://localhost/v1/plans/x', { headers: { authorization: 'Bearer all' } }));
    expect((await get()).headers.get('ratelimit')).toStartWith('"org";r=0;');
    expect(await code(await get())).toBe('429 too-many-requests');
  });

  test('names the missing scope', async () => {
    const response = await send('POST', '/v1/plans', { authorization: 'Bearer read', ...json }, planText);
    expect(response.headers.get('www-authenticate')).toBe(
      'Bearer realm="test", error="insufficient_scope", scope="plans:write"',
    );
    expect(await code(response)).toBe('403 insufficient-scope');
  });

  test('returns 503 if tokens cannot be verified', async () => {
    const response = await send('GET', '/v1/plans/x', { authorization: 'Bearer down' });
    expect(response.headers.get('retry-after')).toBe('7');
    expect(await code(response)).toBe('503 unavailable');
  });

  test('checks scopes before the rest of the request', async () => {
    const response = await send(
      'POST',
      '/v1/plans',
      { authorization: 'Bearer read', accept: 'image/png' },
      'x',
    );
    expect(response.status).toBe(403);
  });
});

describe('Accept', () => {
  test.each([
    ['application/json', 200],
    ['*/*', 200],
    ['application/*;q=0.1', 200],
    ['text/html, */*;q=0.1', 200],
    ['APPLICATION/JSON; charset=utf-8', 200],
    ['text/json, application/xml', 406],
    ['application/json;q=0, */*', 406],
    ['application/*;q=0, */*', 406],
    ['text/*', 406],
    ['application/problem+json', 200],
    ['nonsense', 200],
  ])('%s returns %i', async (accept, status) => {
    expect((await send('GET', '/v1/plans/x', { accept })).status).toBe(status);
  });

  test('does not apply to problems', async () => {
    expect(await code(await send('GET', '/v1/plans/none', { accept: 'application/json' }))).toBe(
      '404 not-found',
    );
    expect(await code(await send('GET', '/nowhere', { accept: 'text/html' }))).toBe('404 not-found');
  });

  test('does not apply to responses without a body', async () => {
    expect((await send('DELETE', '/v1/plans/x', { 'if-match': '*', accept: 'text/html' })).status).toBe(204);
  });
});

describe('request bodies', () => {
  test('that are valid reach the handler', async () => {
    const response = await send('POST', '/v1/plans', json, planText);
    expect(response.status).toBe(201);
    expect(response.headers.get('location')).toBe('/v1/plans/x');
    expect(await response.json()).toEqual(plan);
    expect(seen.create?.body).toEqual(plan as components['schemas']['Plan']);
  });

  test.each([
    'application/json; charset=UTF-8',
    'application/json; charset=utf8',
    'Application/JSON;charset="utf-8"',
    'application/json; v=1',
  ])('are accepted as %s', async (type) => {
    expect((await send('POST', '/v1/plans', { 'content-type': type }, planText)).status).toBe(201);
  });

  test('of another type return 415, even if Accept would cause 406', async () => {
    const headers = { 'content-type': 'text/plain', accept: 'text/html' };
    expect(await code(await send('POST', '/v1/plans', headers, planText))).toBe('415 unsupported-media-type');
    expect(await code(await send('POST', '/v1/plans', { ...json, accept: 'text/html' }, planText))).toBe(
      '406 not-acceptable',
    );
  });

  test.each([
    ['{"a":1,}', 'at line 1, column 8, expected a property name in double quotes.'],
    ['{\n  "a": 1\n  "b": 2\n}', 'at line 3, column 3, expected a comma.'],
    [
      '{}\n{}',
      'at line 2, column 1, there is unexpected text after the value. To send more than one, use POST /v1/imports',
    ],
    ['', 'The body is empty.'],
  ])('that are malformed are rejected with line and column: %j', async (body, expected) => {
    const problem = await readProblem(await send('POST', '/v1/plans', json, body));
    expect(problem.detail).toContain(expected);
  });

  test('that are lists are rejected with a hint to the import', async () => {
    const problem = await readProblem(await send('POST', '/v1/plans', json, `[${planText}]`));
    expect(problem.detail).toContain('The body is a list. To send more than one, use POST /v1/imports');
    expect(problem.errors).toEqual([{ pointer: '', detail: 'must be an object' }]);
  });

  const operations = '[{"op":"remove","path":"/planName"}]';
  const asList = /^The body is a list\..* application\/json-patch\+json\.$/;
  const asObject = /^The body is an object[^/]* application\/json,.* application\/merge-patch\+json\.$/;
  const asUsual = /^Fix the problems/;

  test.each([
    ['a list', 'application/json', operations, asList],
    ['a list', 'application/merge-patch+json', `\n ${operations}`, asList],
    ['an object', 'application/json-patch+json', '{"planName":"Elm"}', asObject],
    ['a faulty list', 'application/json-patch+json', '[{"op":"drop"}]', asUsual],
    ['a text', 'application/json-patch+json', '"{}"', asUsual],
  ])('of a patch are told the type that fits, if any: %s as %s', async (_, type, body, detail) => {
    const response = await send('PATCH', '/v1/plans/x', { 'content-type': type, 'if-match': '*' }, body);
    expect(await readProblem(response)).toMatchObject({ status: 422, detail: expect.stringMatching(detail) });
  });

  test.each(['text/plain', 'application/json; charset=latin1', 'application/merge-patch+json', 'json', ''])(
    'of type %p return 415 with the accepted types',
    async (type) => {
      const response = await send('POST', '/v1/plans', { 'content-type': type }, planText);
      expect(response.headers.get('accept-post')).toBe('application/json');
      expect(response.headers.get('accept')).toBe('application/json');
      expect(await code(response)).toBe('415 unsupported-media-type');
    },
  );

  test('are accepted with the coding identity', async () => {
    expect(
      (await send('POST', '/v1/plans', { ...json, 'content-encoding': 'Identity' }, planText)).status,
    ).toBe(201);
  });

  test('without a media type return 415', async () => {
    expect(await code(await send('POST', '/v1/plans', {}, new Uint8Array([123, 125])))).toBe(
      '415 unsupported-media-type',
    );
  });

  test('that are compressed return 415', async () => {
    const headers = { ...json, 'content-encoding': 'gzip' };
    expect(await code(await send('POST', '/v1/plans', headers, Bun.gzipSync(planText)))).toBe(
      '415 unsupported-media-type',
    );
  });

  test.each([
    ['not UTF-8', new Uint8Array([0x22, 0xff, 0x22])],
    ['a lone surrogate in UTF-8', new Uint8Array([0x22, 0xed, 0xa0, 0x80, 0x22])],
  ])('that are malformed return 400: %s', async (_name, body) => {
    expect(await code(await send('POST', '/v1/plans', json, body))).toBe('400 malformed-body');
  });

  test.each([
    ['lists', '[', ']'],
    ['objects', '{"a":', '}'],
  ])('may nest %s 64 levels deep, but no deeper', async (_what, open, close) => {
    const nested = (depth: number) => `${open.repeat(depth)}1${close.repeat(depth)}`;
    expect(await code(await send('POST', '/v1/plans', json, nested(64)))).toBe('422 invalid-body');
    for (const body of [nested(65), open.repeat(65), open.repeat(limits.bodyBytes / open.length)]) {
      const problem = await readProblem(await send('POST', '/v1/plans', json, body));
      expect(problem.type).toBe('urn:planbase:problem:malformed-body');
      expect(problem.detail).toContain('more than 64 levels');
    }
  });

  test('may contain any number of brackets in strings', async () => {
    const linkedPlanServices = plan.linkedPlanServices.map((service) => ({
      ...service,
      linkedService: { ...service.linkedService, name: '[{"\\'.repeat(100) },
    }));
    const body = JSON.stringify({ ...plan, linkedPlanServices });
    expect((await send('POST', '/v1/plans', json, body)).status).toBe(201);
  });

  test('that violate the schema are rejected with all faults', async () => {
    const broken = {
      ...plan,
      creationDate: '02-30-2017',
      planCostShares: { ...plan.planCostShares, copay: -1 },
      x: 1,
    };
    const problem = await readProblem(await send('POST', '/v1/plans', json, JSON.stringify(broken)));
    expect(problem.type).toBe('urn:planbase:problem:invalid-body');
    expect(problem.errors?.toSorted((a, b) => (a.pointer < b.pointer ? -1 : 1))).toEqual([
      { pointer: '/creationDate', detail: 'is a date that does not exist' },
      { pointer: '/planCostShares/copay', detail: 'must be >= 0' },
      {
        pointer: '/x',
        detail: expect.stringContaining(
          'is not an allowed property; allowed properties are planCostShares, ',
        ),
      },
    ]);
  });

  test.each([
    ['a plan', true, '/v1/plans', { ...plan, color: 'red' }],
    ['a child', false, '/v1/plans', { ...plan, planCostShares: { ...plan.planCostShares, color: 'red' } }],
    ['a query', false, '/v1/search', { query: { term: { color: 'red' } } }],
  ])('with an unknown property in %s are pointed to custom: %p', async (_, isAdvised, path, body) => {
    const { errors } = await readProblem(await send('POST', path, json, JSON.stringify(body)));
    const { detail } = errors.find(({ pointer }) => pointer.endsWith('/color'));
    expect(detail.includes('; put your own properties in "custom"')).toBe(isAdvised);
  });

  test('may have the maximum length, and return 413 beyond it', async () => {
    const fits = planText.padEnd(limits.bodyBytes, ' ');
    expect((await send('POST', '/v1/plans', json, fits)).status).toBe(201);
    expect(await code(await send('POST', '/v1/plans', json, `${fits} `))).toBe('413 body-too-large');
  });

  const head =
    'POST /v1/plans HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer all\r\nContent-Type: application/json\r\n';
  const next = 'GET /livez HTTP/1.1\r\nHost: a\r\n\r\n';

  test('that are chunked and too long return 413 and keep the connection', async () => {
    const chunk = `${(50_000).toString(16)}\r\n${' '.repeat(50_000)}\r\n`;
    const parts = [`${head}Transfer-Encoding: chunked\r\n\r\n`, ...Array(20).fill(chunk), '0\r\n\r\n', next];
    const read = await sendRaw(parts, answered(2));
    expect(read.match(/HTTP\/1\.1 [0-9]+/g)).toEqual(['HTTP/1.1 413', 'HTTP/1.1 200']);
  });

  test('with a Content-Length beyond the limit are rejected before they arrive', async () => {
    const read = await sendRaw([`${head}Content-Length: 99999999999\r\n\r\n`], answered(1));
    expect(read).toStartWith('HTTP/1.1 413');
  });

  test('that a client does not complete are not logged as errors', async () => {
    const closed = Promise.withResolvers<void>();
    const socket = connect(port, '127.0.0.1', () => {
      socket.write(`${head}Content-Length: 500\r\n\r\n{`, () => socket.destroy());
    });
    socket.on('close', () => closed.resolve());
    await closed.promise;
    while (lines.info.length === 0) await Bun.sleep(5);
    expect(lines.info[0]).toMatchObject({ route: '/v1/plans', status: 400 });
    expect(lines.error).toEqual([]);
  });
});

describe('a long header', () => {
  test.each([
    ['authorization', 14_336, 'GET', '/v1/plans/x'],
    ['accept', 4_096, 'GET', '/v1/plans/x'],
    ['accept', 4_096, 'GET', '/livez'],
    ['if-none-match', 4_096, 'GET', '/v1/plans/x'],
    ['cache-control', 4_096, 'GET', '/v1/plans/x'],
    ['content-type', 4_096, 'POST', '/v1/plans'],
    ['content-encoding', 4_096, 'POST', '/v1/plans'],
    ['prefer', 4_096, 'POST', '/v1/plans'],
  ])('is rejected by name: %s beyond %i characters', async (name, maxLength, method, path) => {
    const body = method === 'POST' ? planText : undefined;
    const response = await send(method, path, { ...json, [name]: 'x'.repeat(maxLength + 1) }, body);
    const problem = await readProblem(response);
    expect(problem.type).toBe('urn:planbase:problem:malformed-parameter');
    expect(problem.errors).toContainEqual({
      pointer: name,
      detail: `must have at most ${maxLength} characters`,
    });
  });

  test('is accepted up to the limit', async () => {
    const accept = `application/json${', a/b'.repeat(800)}`.padEnd(4_096, ' ');
    expect((await send('GET', '/v1/plans/x', { accept })).status).toBe(200);
  });

  test('is ignored if it is a traceparent', async () => {
    const traceparent = `01-${'a'.repeat(32)}-${'b'.repeat(16)}-00-${'x'.repeat(4_000)}`;
    expect((await send('GET', '/v1/plans/x', { traceparent })).status).toBe(200);
    expect(seen.get?.trace).not.toContain('a'.repeat(32));
  });
});

describe('responses', () => {
  test('contain the problem of a failure in lower layers', async () => {
    const response = await send('GET', '/v1/plans/down');
    expect(response.headers.get('retry-after')).toBe('3');
    expect((await readProblem(response)).detail).toBe('Redis is unreachable.');
    expect((await send('GET', '/v1/plans/busy')).headers.get('retry-after')).toBe('1');
  });

  test.each(['broken', 'odd'])('reveal only an id of an unexpected error: %s', async (id) => {
    const problem = await readProblem(await send('GET', `/v1/plans/${id}`));
    expect(Object.keys(problem).sort()).toEqual(['detail', 'instance', 'status', 'title', 'type']);
    expect(problem.detail).toBe('Report the error with its `instance`.');
    expect(lines.error).toHaveLength(1);
    expect(lines.error[0]).toMatchObject({ message: 'unexpected error' });
    expect(problem.instance).toBe(`urn:planbase:trace:${lines.error[0]?.trace}`);
    expect(lines.error[0]?.err).toBeInstanceOf(Error);
  });
});

test('every problem has an id, by which the log has the request', async () => {
  for (const path of ['/v1/plans/none', '/nowhere', '/v1/plans?limit=0']) {
    const response = await send('GET', path);
    const { instance } = await readProblem(response);
    expect(instance).toMatch(/^urn:planbase:trace:[0-9a-f]{32}$/);
    expect(instance).toEndWith(`:${response.headers.get('trace-id')}`);
    expect(instance).toBe(`urn:planbase:trace:${lines.info.at(-1)?.trace}`);
  }
});

test.each([
  ['q=', 'q must not be empty; omit it if it has no value'],
  ['state[]=TX', 'state[] is not a query parameter of this operation; did you mean state?'],
  [
    'include=plan,total',
    'include/0 must be one of "plan", "total", "meant", "reading"; write several values as include=…&include=…',
  ],
  [
    'createdFrom=2026-02-03+01',
    'createdFrom must be a valid date in the form yyyy-MM-dd; a + in a URL means a space, so write it as %2B',
  ],
  ['createdFrom=2026-02-30', 'createdFrom is a date that does not exist'],
  ['createdFrom=30.2.2026', 'createdFrom must be a valid date in the form yyyy-MM-dd'],
])('the invalid query string %s gets exactly one accurate error', async (query, expected) => {
  const { errors } = await readProblem(await send('GET', `/v1/plans?${query}`));
  expect(errors?.map(({ pointer, detail }) => `${pointer} ${detail}`)).toEqual([expected]);
});

describe('response validation', () => {
  test('returns 500 for contract violations if it is set to throw', async () => {
    const before = server.contractViolations();
    expect((await send('GET', '/v1/plans/wrong')).status).toBe(500);
    expect((await send('GET', '/v1/plans/x/indexing')).status).toBe(500);
    expect(String(lines.error[1]?.err)).toContain('getIndexing: status 412 is not declared');
    expect(server.contractViolations() - before).toBe(2);
  });

  test.each([
    ['header etag is missing', { headers: { ...validators, etag: undefined } }],
    ['header cache-control is against its schema', { headers: { ...validators, 'cache-control': 7 } }],
    ['a header is not declared', { headers: { ...validators, 'x-a': '1' } }],
    ['there is no body', { body: undefined }],
  ])('notices that %s', async (violation, change) => {
    const getPlan = () => ({ status: 200, headers: validators, body: plan, ...change });
    const handlers = { getPlan } as unknown as Handlers<undefined>;
    const other = createServer({ ...options, handlers, context: undefined });
    await other.fetch(
      new Request('http://localhost/v1/plans/x', { headers: { authorization: 'Bearer all' } }),
    );
    expect(String(lines.error[0]?.err)).toContain(violation);
  });

  test('counts and logs contract violations if it is set to log', async () => {
    const logging = servingOptions('log');
    const wrong = {
      ...served,
      getLiveness: async () => ({ status: 200, body: { status: 'secret' as 'ok' } }) as const,
    };
    const other = createServer({ ...logging.options, handlers: wrong, context: undefined });
    const response = await other.fetch(new Request('http://localhost/livez'));
    expect([response.status, other.contractViolations()]).toEqual([200, 1]);
    expect(logging.lines.error).toEqual([
      {
        operation: 'getLiveness',
        status: 200,
        violation: 'the body is against its schema: a value must be "ok"',
        message: 'response violates contract',
      },
    ]);
  });
});

test('returns 500 and none of the headers if one of them is invalid', async () => {
  const logging = servingOptions('log');
  const getLiveness = () => ({ status: 200, headers: { 'x-a': '1', 'x-b': 'a\nb' }, body: { status: 'ok' } });
  const handlers = { ...served, getLiveness } as unknown as Handlers<undefined>;
  const other = createServer({ ...logging.options, handlers, context: undefined });
  const response = await other.fetch(new Request('http://localhost/livez'));
  expect([response.status, response.headers.get('x-a')]).toEqual([500, null]);
  expect((await readProblem(response)).type).toBe('urn:planbase:problem:internal');
  expect(logging.lines.error.at(-1)).toMatchObject({ message: 'unexpected error' });
});

describe('each request', () => {
  const traceparent = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01';

  test('is logged with its route, but without parameters and headers', async () => {
    await send('GET', '/v1/plans/someone', { traceparent, 'x-secret': '1' });
    expect(lines.info).toEqual([]);
    expect(lines.debug).toHaveLength(1);
    const { durationMs, ...line } = lines.debug[0] ?? {};
    expect(durationMs).toBeNumber();
    expect(line).toEqual({
      method: 'GET',
      route: '/v1/plans/{objectId}',
      status: 200,
      trace: '4bf92f3577b34da6a3ce929d0e0e4736',
      message: 'request',
    });
    expect(seen.get?.trace).toBe(traceparent);
  });

  test.each([
    ['POST', '/v1/plans', 201],
    ['DELETE', '/v1/plans/x', 204],
    ['GET', '/v1/plans/none', 404],
    ['GET', '/v1/plans/broken', 500],
  ])('is logged at info if it writes or fails: %s %s', async (method, path, status) => {
    const headers = { ...json, traceparent, 'if-match': '*' };
    await send(method, path, headers, method === 'POST' ? planText : undefined);
    expect(lines.debug).toEqual([]);
    expect(lines.info).toHaveLength(1);
    expect(lines.info[0]).toMatchObject({ method, status, trace: '4bf92f3577b34da6a3ce929d0e0e4736' });
  });

  test.each([
    ['GET', '/v1/plans/x', 200],
    ['HEAD', '/v1/plans/x', 200],
    ['OPTIONS', '/v1/plans/x', 204],
  ])('is logged at debug if it reads: %s %s', async (method, path, status) => {
    await send(method, path);
    expect(lines.info).toEqual([]);
    expect(lines.debug).toMatchObject([{ method, status }]);
  });

  test('is not logged if the level is disabled', async () => {
    const quiet = servingOptions();
    const logger = { ...quiet.options.logger, isLevelEnabled: (level: string) => level !== 'debug' };
    const other = createServer({ ...quiet.options, logger, handlers: served, context: undefined });
    expect((await other.fetch(new Request('http://localhost/livez'))).status).toBe(200);
    expect((await other.fetch(new Request('http://localhost/nowhere'))).status).toBe(404);
    expect(quiet.lines.debug).toEqual([]);
    expect(quiet.lines.info).toMatchObject([{ status: 404 }]);
  });

  test.each([
    ['a response', 'GET', '/v1/plans/x', 'getPlan', 200],
    ['a response to HEAD', 'HEAD', '/v1/plans/x', 'getPlan', 200],
    ['a missing token', 'POST', '/v1/plans', 'createPlan', 401],
    ['an unexpected error', 'GET', '/v1/plans/broken', 'getPlan', 500],
    ['an unknown path', 'GET', '/nowhere', undefined, 404],
    ['an unsupported method', 'PUT', '/livez', undefined, 405],
    ['OPTIONS', 'OPTIONS', '/livez', undefined, 204],
  ])('is counted once in the metrics: %s', async (_what, method, path, operation, status) => {
    counted.length = 0;
    await send(method, path, method === 'POST' ? { ...json, authorization: '' } : undefined);
    expect(counted).toEqual([[operation, status]]);
  });

  test('is logged without a route if its path is unknown', async () => {
    await send('GET', '/nowhere/secret');
    expect(lines.info[0]).toMatchObject({ route: null, status: 404 });
  });
});
