import { expect, test } from 'bun:test';
import { scrape } from '../support/metrics.ts';
import { newPlan } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { newTraceId, startTraced } from './traced.ts';

const { planbase, receiver, spans, findSpans } = await startTraced();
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
