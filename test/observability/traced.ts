import { atEnd } from '../support/at-end.ts';
import { startPlanbase } from '../support/own-planbase.ts';

interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
}

export const newTraceId = () => crypto.randomUUID().replaceAll('-', '');

/** Starts a Planbase that traces every request, and a receiver that collects its spans. */
export async function startTraced() {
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
  return { planbase, receiver, spans, findSpans };
}
