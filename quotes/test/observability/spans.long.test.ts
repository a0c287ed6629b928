import { expect, test } from 'bun:test';
import { newTraceId, startTraced } from '../../../test/observability/traced.ts';
import { call, until } from '../../../test/support/planbase.ts';

const { planbase, spans, findSpans } = await startTraced();

const care = [{ service: 'rare-condition', price: 10 }];
const household = { county: '48201', income: 48271.93, people: [{ age: 40 }] };

test.each([
  ['/v1/quotes', { ...household, people: [{ age: 40, care }] }],
  ['/v1/group-quotes', { kind: 'ichra', planYear: 2027, allowance: 400, employees: [household] }],
])('the trace of %s has no income or care', async (path, body) => {
  const traceId = newTraceId();
  const quoted = await call('POST', path, {
    base: planbase.roles.api.url,
    headers: { traceparent: `00-${traceId}-00f067aa0ba902b7-01` },
    body,
  });
  expect(quoted.status).toBe(200);
  await until('the span has arrived', 30_000, async () => findSpans(traceId).length > 0);
  expect(JSON.stringify(spans)).not.toMatch(/48271\.93|rare-condition/);
});

test('no span, log line or metric has the name or the code of a drug', async () => {
  const [name, rxcui] = ['Rarezumab', '97531864'];
  const names = { items: [{ name, products: [{ rxcui }] }] };
  const toQuote = (drug: object) => ({ ...household, people: [{ age: 40, drugs: [drug] }] });
  const statuses: number[] = [];
  let traceId = '';
  for (const [method, path, body] of [
    ['PUT', '/v1/drug-names', names],
    ['GET', '/v1/drug-names', undefined],
    ['POST', '/v1/quotes', toQuote({ rxcui })],
    ['POST', '/v1/quotes', toQuote({ rxcui: name })],
    ['POST', '/v1/quotes', toQuote({ [name]: rxcui })],
  ] as const) {
    traceId = newTraceId();
    const headers = { traceparent: `00-${traceId}-00f067aa0ba902b7-01` };
    statuses.push((await call(method, path, { base: planbase.roles.api.url, headers, body })).status);
  }
  expect(statuses).toEqual([204, 200, 200, 422, 422]);
  const readLog = () => JSON.stringify(planbase.roles.api.log());
  await until(
    'the last request is recorded',
    30_000,
    async () => findSpans(traceId).length > 0 && readLog().includes(traceId),
  );
  const metrics = await (await fetch(`${planbase.roles.api.url}/metrics`)).text();
  expect(metrics).toContain('getDrugNames');
  for (const text of [JSON.stringify(spans), readLog(), metrics])
    expect(text).not.toMatch(/Rarezumab|97531864/);
});
