import { describe, expect, test } from 'bun:test';
import { IssuerKeys } from '../../src/auth/issuer-keys.ts';
import { openSearch } from '../../src/es/client.ts';
import { findNodeRefusal } from '../../src/es/node-refusal.ts';
import { createLogger } from '../../src/lib/log.ts';
import { atEnd } from '../support/at-end.ts';
import { makeCertificates } from '../support/certificates.ts';
import { elasticsearch } from '../support/planbase.ts';
import { freePort } from '../support/redis.ts';
import { openStack } from '../support/stack.ts';
import { until } from '../support/until.ts';

const stack = await openStack();
atEnd(stack.stop);
const { certificate, key } = makeCertificates();
const waitMs = 30_000;

const serve = (fetch, tls?) => Bun.serve({ hostname: '127.0.0.1', port: 0, fetch, tls });
const tryNode = (url) => findNodeRefusal(openSearch([url], waitMs, stack.names));
const tryIssuer = (issuer) =>
  new IssuerKeys({ issuer, refreshMs: 1e9, keepMs: 1e9 }, createLogger('api', 'silent')).findRefusal();

describe.each([
  ['Elasticsearch', tryNode, elasticsearch],
  ['the identity provider', tryIssuer, process.env['AUTH_ISSUER']],
])('at the address of %s', (_, attempt, url) => {
  test('a wrong path or scheme is a refusal', async () => {
    expect(await attempt(url)).toBeUndefined();
    expect(await attempt(`${url}/typo`)).toMatch(/Check [A-Z_]+\.$/);
    using server = serve(() => new Response());
    expect(await attempt(`https://${server.url.host}`)).toContain('does not accept TLS');
  });

  test.each([200, 401, 403, 404])('a page with the status %i is a refusal', async (status) => {
    using server = serve(() => new Response('Sign in', { status }));
    expect(await attempt(server.url.origin)).toBeString();
  });

  test('an untrusted certificate is a refusal', async () => {
    using server = serve(() => new Response(), { cert: Bun.file(certificate), key: Bun.file(key) });
    expect(await attempt(server.url.origin)).toContain("'s certificate is");
  });

  test.each([429, 500, 503])('%i is an outage', async (status) => {
    using server = serve(() => new Response('', { status }));
    await expect(attempt(server.url.origin)).rejects.toThrow();
  });
});

const untilSaid = (role, reason, url = role.url) =>
  until(`/readyz and the log say "${reason}"`, waitMs, async () => {
    const response = await fetch(`${url}/readyz`);
    const { detail = '' } = await response.json();
    return (
      response.status === 503 &&
      detail.includes(reason) &&
      role.log().some((line) => line.reason?.includes(reason))
    );
  });

test('processes give the current reason, and become ready once access is granted', async () => {
  let status = 401;
  using proxy = serve(async (request) => {
    if (status !== 200) return new Response('', { status });
    const { pathname, search } = new URL(request.url);
    const { method, headers } = request;
    return fetch(elasticsearch + pathname + search, {
      method,
      headers,
      body: (await request.text()) || null,
    });
  });
  const roles = ['api', 'history-consumer'].map((role) =>
    stack.launch(role, { ELASTICSEARCH_URLS: proxy.url.origin }),
  );
  for (const role of roles) await untilSaid(role, 'rejected the credentials');
  status = 403;
  for (const role of roles) await untilSaid(role, 'lacks an Elasticsearch privilege');
  status = 200;
  for (const { url } of roles)
    await until('it is ready', waitMs, async () => (await fetch(`${url}/readyz`)).ok);
  await Promise.all(roles.map((role) => role.stop()));
});

test('an API with a typo in AUTH_ISSUER is unready on both ports, and stops cleanly', async () => {
  const port = freePort();
  const api = stack.launch('api', {
    AUTH_ISSUER: `${process.env['AUTH_ISSUER']}/typo`,
    API_HEALTH_PORT: `${port}`,
  });
  await untilSaid(api, 'Check AUTH_ISSUER');
  await untilSaid(api, 'Check AUTH_ISSUER', `http://127.0.0.1:${port}`);
  await api.stop();
  expect(await api.exited).toBe(0);
});

test('an API starts while Elasticsearch and the identity provider are down', async () => {
  const down = `http://127.0.0.1:${freePort()}`;
  const { url } = await stack.start('api', { AUTH_ISSUER: down, ELASTICSEARCH_URLS: down });
  expect((await fetch(`${url}/readyz`)).status).toBe(200);
});
