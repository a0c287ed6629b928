import { afterAll, expect, test } from 'bun:test';
import plan from '../../examples/plan.json' with { type: 'json' };
import type { Handlers } from './generated/handlers.ts';
import { createServer } from './server.ts';
import { servingOptions } from './serving.fixture.ts';

const encoder = new TextEncoder();
const handlers = {
  async exportPlans() {
    const body = new ReadableStream<Uint8Array<ArrayBuffer>>(
      {
        pull(controller) {
          controller.enqueue(encoder.encode('{}\n'));
          controller.close();
        },
      },
      { highWaterMark: 0 },
    );
    return { status: 200, headers: { 'change-token': '1' }, body };
  },
  async createPlan({ body }) {
    return { status: 201, headers: { location: '/v1/plans/x', etag: '"1"', 'change-token': '1' }, body };
  },
  async listPlans() {
    return { status: 200, headers: { link: '</v1/plans?cursor=a>; rel="next"' }, body: { items: [] } };
  },
} satisfies Partial<Handlers<undefined>>;
const server = createServer({
  ...servingOptions().options,
  // The other operations are not called here.
  handlers: handlers as unknown as Handlers<undefined>,
  context: undefined,
});
const port = server.listen({ hostname: '127.0.0.1', port: 0 });
afterAll(() => server.stop());

function send(method: string, path: string, headers: Record<string, string> = {}, body?: string) {
  const init = { method, headers: { authorization: 'Bearer all', ...headers } };
  return fetch(`http://127.0.0.1:${port}${path}`, body === undefined ? init : { ...init, body });
}

test('streams are not buffered, and HEAD does not say that they are empty', async () => {
  const [get, head] = [await send('GET', '/v1/exports'), await send('HEAD', '/v1/exports')];
  expect([await get.text(), await head.text()]).toEqual(['{}\n', '']);
  expect([get, head].map(({ headers }) => headers.get('x-accel-buffering'))).toEqual(['no', 'no']);
  expect(head.headers.get('content-length')).toBeNull();
});

test.each([
  ['/planbase', '/planbase'],
  ['/a/b/', '/a/b'],
  ['//other.example', ''],
  ['https://other.example', ''],
  ['/a"b', ''],
])('Location and Link begin with the prefix %s of the proxy', async (given, expected) => {
  const forwarded = { 'x-forwarded-prefix': given };
  const list = await send('GET', '/v1/plans', forwarded);
  expect(list.headers.get('link')).toBe(`<${expected}/v1/plans?cursor=a>; rel="next"`);
  const json = { ...forwarded, 'content-type': 'application/json' };
  const created = await send('POST', '/v1/plans', json, JSON.stringify(plan));
  expect(created.headers.get('location')).toBe(`${expected}/v1/plans/x`);
});

test('a compressed body is 415 with the coding that is accepted', async () => {
  const headers = { 'content-type': 'application/json', 'content-encoding': 'gzip' };
  const response = await send('POST', '/v1/plans', headers, '{}');
  expect([response.status, response.headers.get('accept-encoding')]).toEqual([415, 'identity']);
});

test('a name with control characters is refused', async () => {
  const text = JSON.stringify(plan).replace('"name":"', '"name":"\\u001b[31m');
  const response = await send('POST', '/v1/plans', { 'content-type': 'application/json' }, text);
  expect([response.status, await response.json()]).toMatchObject([
    422,
    { errors: [{ detail: expect.stringContaining('control characters') }] },
  ]);
});
