import { expect, test } from 'bun:test';
import plan from '../../examples/plan.json' with { type: 'json' };
import { readLine } from '../handlers/imports/read-line.ts';
import type { Handlers } from './generated/handlers.ts';
import { createServer } from './server.ts';
import { servingOptions } from './serving.fixture.ts';

// Every request here is refused before it reaches a handler.
const handlers = {} as unknown as Handlers<undefined>;
const server = createServer({ ...servingOptions().options, handlers, context: undefined });

const repeated = JSON.stringify(plan).replace('"copay":', '"copay":0,"copay":');

test.each([
  ['POST', '/v1/plans', 'application/json', repeated],
  ['PUT', '/v1/plans/x', 'application/json', repeated],
  ['PATCH', '/v1/plans/x', 'application/json', '{"planType":"a","planType":"b"}'],
  ['PATCH', '/v1/plans/x', 'application/merge-patch+json', '{"planType":"a","planType":"b"}'],
  ['PATCH', '/v1/plans/x', 'application/json-patch+json', '[{"op":"remove","path":"/a","path":"/b"}]'],
  ['POST', '/v1/search', 'application/json', '{"size":1,"size":2}'],
])('%s %s as %s is 400 if a name occurs twice in an object', async (method, path, type, body) => {
  const headers = { authorization: 'Bearer all', 'content-type': type };
  const response = await server.fetch(new Request(`http://localhost${path}`, { method, headers, body }));
  expect([response.status, await response.json()]).toMatchObject([
    400,
    {
      type: 'urn:planbase:problem:malformed-body',
      detail: expect.stringMatching(/line 1, column \d+, a property name/),
    },
  ]);
});

test('a line of an import is 400 if a name occurs twice in an object', () => {
  expect(readLine(new TextEncoder().encode(repeated), { maxBytes: 10_000 })).toMatchObject({
    refused: { status: 400, body: { detail: expect.stringMatching(/at column \d+, a property name/) } },
  });
});
