import { describe, expect, test } from 'bun:test';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makePlan, org } from '../../contracts/consumers/plans.ts';
import { messageStates } from '../../workshop/pact/messages.ts';
import { emptyOrganization } from '../../workshop/pact/organization.ts';
import { states } from '../../workshop/pact/states.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { api, authorize, call, token } from '../support/planbase.ts';
import { largePlan, planNumber, unique } from '../support/plans.ts';
import { freePort } from '../support/ports.ts';
import { brokerToken, startBroker } from './broker.fixture.ts';

const folder = makeFolder();

function verify(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  return readEnd(
    Bun.spawn([process.execPath, 'workshop/main.ts', 'pact', ...args], {
      env: { ...process.env, PACT_BROKER_TOKEN: brokerToken, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
  );
}

/** Another team's pact, in version 3 of the specification. */
const toPact = (...interactions: readonly object[]) => ({
  consumer: { name: 'portal' },
  provider: { name: 'planbase' },
  interactions,
  metadata: { pactSpecification: { version: '3.0.0' } },
});

function writePact(...interactions: readonly object[]): string {
  const file = join(folder, `${unique()}.json`);
  writeFileSync(file, JSON.stringify(toPact(...interactions)));
  return file;
}

const ask = (method: string, path: string, response: object, ...providerStates: readonly object[]) => ({
  description: `${method} ${path}`,
  providerStates,
  request: { method, path, headers: { Authorization: 'Bearer any', 'If-Match': '*' } },
  response,
});

const missingPlan = ask('GET', '/v1/plans/pact-missing', { status: 404 });

async function createOtherPlan(): Promise<string> {
  const body = planNumber(unique());
  const path = `/v1/plans/${body.objectId}`;
  expect((await call('POST', '/v1/plans', { body })).status).toBe(201);
  atEnd(() => call('DELETE', path, { headers: { 'if-match': '*' } }));
  return path;
}

test('Planbase fulfills the pacts in the repository, and keeps none of their plans', async () => {
  const { code, output } = await verify(['contracts/pacts']);
  expect(output).toMatch(/^(\d\d) of \1 interactions passed\.$/m);
  expect(code).toBe(0);
  const manifest = await call('GET', '/v1/manifest', { headers: await authorize({ org }) });
  expect(await manifest.json()).toEqual({ items: [] });
}, 180_000);

test('every provider state is documented', () => {
  const page = readFileSync('docs/store/pacts.md', 'utf8');
  expect([...states.keys(), ...messageStates.keys()].filter((name) => !page.includes(`\`${name}\``))).toEqual(
    [],
  );
});

describe("another team's pact", () => {
  test('chooses the properties of its plan, and starts each interaction without plans', async () => {
    const given = { name: 'a plan exists', params: { objectId: 'pact-own', plan: { planName: 'Own Gold' } } };
    const file = writePact(
      ask('GET', '/v1/plans/pact-own', { status: 200, body: { planName: 'Own Gold' } }, given),
      ask('GET', '/v1/plans/pact-own/indexing', { status: 200, body: { state: 'searchable' } }, given),
    );
    // Only --broker names a broker.
    const broker = startBroker(toPact(missingPlan));
    const { code, output } = await verify([file], { PACT_BROKER_BASE_URL: broker.url });
    expect(output).toContain('2 of 2 interactions passed.');
    expect(code).toBe(0);
  });

  test('reaches the API as it was written, past a proxy in the environment', async () => {
    const post = (body) => ({
      description: `create ${body.objectId}`,
      providerStates: [{ name: 'no plan exists' }],
      request: {
        method: 'POST',
        path: '/v1/plans',
        headers: { Authorization: 'Bearer any', 'Content-Type': 'application/json' },
        body,
      },
      response: { status: 201, body: { objectId: body.objectId } },
    });
    const file = writePact(
      post(makePlan('pact-decimal')),
      post(largePlan({ objectId: 'pact-large', services: 400, org })),
      ask('HEAD', '/v1/plans/pact%2Fmissing', { status: 404 }),
      {
        description: 'no token',
        request: { method: 'GET', path: '/v1/manifest' },
        response: { status: 401 },
      },
    );
    // As Python and Java write a float.
    writeFileSync(file, readFileSync(file, 'utf8').replace('"copay":23', '"copay":23.0'));
    using proxy = Bun.serve({
      hostname: '127.0.0.1',
      port: 0,
      fetch: () => new Response('', { status: 502 }),
    });
    const { origin } = proxy.url;
    const env = { HTTP_PROXY: origin, http_proxy: origin, NO_PROXY: 'intranet.example', no_proxy: '' };
    expect((await verify([file], env)).output).toContain('4 of 4 interactions passed.');
  });

  test('fails for a state that is unknown or cannot be set up, even if the response fits', async () => {
    const given = [
      { name: 'a plan is \u202eon sale' },
      { name: 'a plan exists' },
      { name: 'a plan exists', params: { objectId: 'pact-typo', plans: {} } },
      { name: 'a plan exists', params: { objectId: 'pact-invalid', plan: { planYear: 'next' } } },
    ];
    const file = writePact(
      ...given.map((state, index) => ask('GET', `/v1/plans/pact-${index}`, { status: 404 }, state)),
    );
    const { code, output } = await verify([file]);
    expect(output).toContain('0 of 4 interactions passed.');
    expect(output).toContain(
      '"a plan is \\u202eon sale" failed. There is no such state. Choose from "no plan exists"',
    );
    expect(output).toContain('It needs the parameter objectId');
    expect(output).toContain('It has no parameter plans.');
    expect(output).toMatch(/POST \/v1\/plans returned 422.*planYear/);
    expect(code).toBe(1);
  });

  test("cannot delete another organization's plan", async () => {
    const path = await createOtherPlan();
    const { code, output } = await verify([writePact(ask('DELETE', path, { status: 204 }))]);
    expect(output).toContain('0 of 1 interaction passed.');
    expect([code, (await call('GET', path)).status]).toEqual([1, 200]);
  });

  test('is not verified with a token that reaches other organizations', async () => {
    const path = await createOtherPlan();
    const wide = await token({ org, scope: 'plans:read plans:admin' });
    await expect(emptyOrganization({ url: api, token: wide })).rejects.toThrow(
      'can also access the plans of',
    );
    expect((await call('GET', path)).status).toBe(200);
  });

  test('fails if it has no interactions', async () => {
    const { code, output } = await verify([writePact()]);
    expect([code, output]).toEqual([1, expect.stringContaining('Nothing was verified.')]);
  });
});

describe('a Pact Broker', () => {
  test('serves a pact by its URL', async () => {
    const broker = startBroker(toPact(missingPlan));
    const { code, output } = await verify([broker.pactUrl]);
    expect([code, output]).toEqual([0, expect.stringContaining('1 of 1 interaction passed.')]);
    expect(broker.received.results).toEqual([]);
  });

  test('selects the pacts, and gets the result', async () => {
    const broker = startBroker(toPact(missingPlan));
    const { code, output } = await verify(['--broker', broker.url, '--publish', '1.1.0', '--branch', 'main']);
    expect([code, output]).toEqual([0, expect.stringContaining('1 of 1 interaction passed.')]);
    expect(broker.received).toMatchObject({
      selections: [{ consumerVersionSelectors: [{ mainBranch: true }, { deployedOrReleased: true }] }],
      results: [{ success: true, providerApplicationVersion: '1.1.0' }],
      branches: ['/branches/main/1.1.0'],
    });
  });

  test('is told that a pact with an unknown state has failed', async () => {
    const broker = startBroker(toPact({ ...missingPlan, providerStates: [{ name: 'plans are sold out' }] }));
    const selector = '{"branch":"next"}';
    const { code } = await verify(['--broker', broker.url, '--selector', selector, '--publish', '1.1.0']);
    expect(code).toBe(1);
    expect(broker.received).toMatchObject({
      selections: [{ consumerVersionSelectors: [{ branch: 'next' }] }],
      results: [{ success: false }],
    });
  });

  test('fails the command if it refuses the result', async () => {
    const broker = startBroker(toPact(missingPlan), { acceptsResults: false });
    const { code, output } = await verify(['--broker', broker.url, '--publish', '1.1.0']);
    expect([code, output]).toEqual([1, expect.stringContaining('Not all results were published')]);
  });

  test('is needed to publish, because a plain URL takes no results', async () => {
    const server = Bun.serve({
      hostname: '127.0.0.1',
      port: 0,
      fetch: () => Response.json(toPact(missingPlan)),
    });
    atEnd(() => server.stop(true));
    const { code, output } = await verify([server.url.href, '--publish', '1.1.0']);
    expect([code, output]).toEqual([1, expect.stringContaining('Not all results were published')]);
  });

  test('fails the command if it has no pact', async () => {
    const { code, output } = await verify(['--broker', startBroker(undefined).url]);
    expect([code, output]).toEqual([1, expect.stringContaining('Nothing was verified.')]);
  });
});

test.each([
  [[], 2, 'Specify a pact or --broker.'],
  [['no-such-pact.json'], 1, 'There is no file or folder'],
  [['contracts/pacts', '--publish', '1.1.0'], 2, '--publish works only with pacts from a broker'],
  [['--broker', api, '--selector', 'main'], 2, '--selector must be a JSON object'],
])('pact %p says what is wrong', async (args, expected, message) => {
  const { code, errors } = await verify(args);
  expect([code, errors]).toEqual([expected, expect.stringContaining(message)]);
});

test("pact refuses to send a broker's credentials to a second server", async () => {
  const other = `http://127.0.0.1:${freePort()}/pact.json`;
  const { code, errors } = await verify(['--broker', api, other], { PACT_BROKER_TOKEN: 'secret' });
  expect([code, errors]).toEqual([2, expect.stringContaining('credentials would go to both')]);
});
