import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { scrape } from '../support/metrics.ts';
import { newPlan, startPlanbase } from '../support/own-planbase.ts';
import { call, until } from '../support/planbase.ts';

interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
}

const spans: Span[] = [];
const receiver = Bun.serve({
  port: 0,
  async fetch(request) {
    // OpenTelemetry Protocol 1.5, OTLP/HTTP as JSON.
    const { resourceSpans } = (await request.json()) as {
      resourceSpans: { scopeSpans: { spans: Span[] }[] }[];
    };
    spans.push(...resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)));
    return Response.json({});
  },
});
atEnd(() => receiver.stop(true));
const planbase = await startPlanbase({
  OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${receiver.port}`,
  OTEL_TRACES_SAMPLER_ARG: '1',
  // A burst needs several batches: a single one is refreshed by its bulk.
  BATCH_PLANS: '10',
});

const findSpans = (traceId: string) => spans.filter((span) => span.traceId === traceId);
const newTraceId = () => crypto.randomUUID().replaceAll('-', '');
const expectedSpans = [
  'POST /v1/plans',
  'commit',
  'announce',
  'search.deliver',
  'search.bulk',
  'search.mark',
  'history.bulk',
  'history.mark',
];

test('the trace of a write includes both projections', async () => {
  const traceId = newTraceId();
  const caller = '00f067aa0ba902b7';
  const created = await planbase.create(newPlan(), { traceparent: `00-${traceId}-${caller}-01` });
  expect(created.status).toBe(201);
  await until('all spans have arrived', 30_000, async () => {
    const names = new Set(findSpans(traceId).map(({ name }) => name));
    return expectedSpans.every((name) => names.has(name));
  });
  const [request] = findSpans(traceId).filter(({ name }) => name === 'POST /v1/plans');
  expect(request?.parentSpanId).toBe(caller);
  for (const span of findSpans(traceId)) {
    if (span !== request) expect(span).toMatchObject({ parentSpanId: request?.spanId });
  }
});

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

test('a burst of writes has spans for separate refreshes', async () => {
  const created = await Promise.all(Array.from({ length: 100 }, () => planbase.create(newPlan())));
  expect(created.every(({ status }) => status === 201)).toBe(true);
  await until('a refresh has a span', 30_000, async () =>
    spans.some(({ name }) => name === 'search.refresh'),
  );
});

test('does not trace a request whose traceparent is not sampled', async () => {
  const traceId = newTraceId();
  const plan = newPlan();
  const headers = { traceparent: `00-${traceId}-00f067aa0ba902b7-00` };
  expect((await planbase.create(plan, headers)).status).toBe(201);
  await planbase.expectProjected([plan]);
  await Bun.sleep(1_500);
  expect(findSpans(traceId)).toEqual([]);
});

test('counts unsent spans while the receiver is unreachable', async () => {
  await receiver.stop(true);
  const plans = await planbase.createNew(20);
  await planbase.expectProjected(plans);
  const { value } = await scrape(planbase.roles.api.url);
  const [recorded, sent] = [value('planbase_spans_recorded_total'), value('planbase_spans_sent_total')];
  expect(recorded).toBeGreaterThanOrEqual((sent ?? Number.NaN) + plans.length);
});
