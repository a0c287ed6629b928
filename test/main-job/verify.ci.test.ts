import { expect, test } from 'bun:test';
import { readList } from '../../local/api.ts';
import { atEnd } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { api, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { openStack } from '../support/stack.ts';

const verify = (...args) =>
  readEnd(Bun.spawn([process.execPath, 'cli/main.ts', 'verify', ...args], { stderr: 'pipe' }));

/** Runs it through a proxy at which `answer` may replace the API's responses. Also returns the plans that remain. */
async function verifyBehind(answer, scope = 'plans:read plans:write') {
  const org = `verify-${unique()}.example`;
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const { pathname } = new URL(request.url);
      const { method, headers } = request;
      const body = (await request.text()) || null;
      const response = await fetch(api + pathname, { method, headers, body, decompress: false });
      return answer(`${method} ${pathname}`, body) ?? response;
    },
  });
  const end = await verify('--url', proxy.url.origin, '--token', await token({ org, scope }));
  const headers = { authorization: `Bearer ${await token({ org })}` };
  return { ...end, remaining: await (await fetch(`${api}/v1/exports`, { headers })).text() };
}

test('two runs at once pass every step, and leave no plan', async () => {
  const org = `verify-${unique()}.example`;
  for (const { code, output, errors } of await Promise.all([verify('--org', org), verify('--org', org)])) {
    expect([code, output.match(/: ok /g).length]).toEqual([0, 5]);
    // A busy machine may deliver late.
    expect(output + errors).toMatch(/went through the queue.*Planbase works|A relay announced it/s);
    expect(output).toMatch(/copay greater than or equal to 1 +1 +1\n/);
  }
  expect(await readList({ url: api, token: await token({ org }) }, '/v1/plans')).toEqual([]);
});

test("passes although the organization's schemas require custom fields", async () => {
  const org = `verify-${unique()}.example`;
  const headers = { authorization: `Bearer ${await token({ org })}` };
  const custom = { type: 'object', required: ['fee'], properties: { fee: { type: 'number', minimum: 5 } } };
  const stored = await call('PUT', '/v1/schema', { headers, body: { plan: custom, service: custom } });
  expect(stored.ok).toBe(true);
  atEnd(() => call('PUT', '/v1/schema', { headers: { ...headers, 'if-match': '*' }, body: {} }));
  const { code, errors } = await verify('--org', org);
  expect(code, errors).toBe(0);
});

test('passes although the response to each write is lost once', async () => {
  const seen = new Set(['POST /v1/search']);
  const loseOnce = (request) =>
    request.startsWith('GET') || seen.has(request)
      ? undefined
      : seen.add(request) && new Response('', { status: 502 });
  expect(await verifyBehind(loseOnce)).toMatchObject({ code: 0, remaining: '' });
  expect(seen.size).toBe(4);
});

const hits = (count) => Response.json({ hits: Array(count).fill({}) });

test.each([
  [
    'write a plan',
    'responded 200. Check the URL',
    (request) => (request === 'POST /v1/plans' ? new Response('Sign in') : undefined),
  ],
  [
    'find it with eight queries',
    'not as expected',
    (_, body) => (body?.includes('"gte"') ? hits(0) : undefined),
  ],
  ['change it', 'the new copay', (_, body) => (body?.includes('"term":{"copay"') ? hits(0) : undefined)],
  [
    'read its history',
    '0 of its 2',
    (request) => (request.endsWith('revisions') ? Response.json({ items: [] }) : undefined),
  ],
  ['delete it', 'still finds it', (_, body) => (body?.includes('match_all') ? hits(1) : undefined)],
])('names the step "%s" if it fails, and deletes the plan', async (step, reason, answer) => {
  const { code, errors, remaining } = await verifyBehind(answer);
  expect([code, remaining]).toEqual([1, '']);
  expect(errors).toStartWith(`The step "${step}" failed.`);
  expect(errors).toContain(reason);
});

test('names the scope that a token lacks', async () => {
  const { code, errors } = await verifyBehind(() => undefined, 'plans:read');
  expect([code, errors]).toEqual([1, expect.stringMatching(/"write a plan" failed.*403.*plans:write/)]);
});

test('warns without a relay, and does not say that Planbase works', async () => {
  const stack = await openStack({ SWEEP_AFTER_MS: '500', SWEEP_EVERY_MS: '200' });
  await using _ = { [Symbol.asyncDispose]: stack.stop };
  const [{ url }] = await Promise.all(
    ['api', 'search-consumer', 'history-consumer'].map((role) => stack.start(role)),
  );
  const { code, output, errors } = await verify('--url', url, '--token', await token());
  expect([code, errors]).toEqual([
    0,
    expect.stringMatching(/^Warning: the write did not go through the queue/),
  ]);
  expect(output).not.toContain('Planbase works');
});
