import { shortSeconds } from './buckets.ts';
import type { Counter, Histogram } from './instruments.ts';
import type { Metrics } from './metrics.ts';

/** The metrics of one operation. */
interface OperationMetrics {
  readonly duration: Histogram;
  /** The response counters, by HTTP status. */
  readonly answers: Map<number, Counter>;
}

/** Label for requests that match no operation: another path, or another method. */
const none = 'none';

/**
 * Counts the answers of the API. It runs for every answer, so it caches its counters: looking them up would be most of
 * the work.
 */
export function measureRequests(metrics: Metrics): {
  recordAnswer(operation: string | undefined, status: number, seconds: number): void;
} {
  const answers = metrics.counters(
    'planbase_http_requests_total',
    'Responses, by operation (`none` for other paths) and status.',
    ['operation', 'status'],
  );
  const durations = metrics.histograms(
    'planbase_http_request_duration_seconds',
    "Time from a request's headers to the response, without streaming its body.",
    shortSeconds,
    ['operation'],
  );
  const byOperation = new Map<string, OperationMetrics>();
  const addOperation = (operation: string): OperationMetrics => {
    const own: OperationMetrics = { duration: durations.with({ operation }), answers: new Map() };
    byOperation.set(operation, own);
    return own;
  };
  const findCounter = ({ answers: known }: OperationMetrics, operation: string, status: number): Counter => {
    const counter = answers.with({ operation, status: `${status}` });
    known.set(status, counter);
    return counter;
  };
  return {
    recordAnswer(operation = none, status, seconds) {
      const own = byOperation.get(operation) ?? addOperation(operation);
      own.duration.observe(seconds);
      (own.answers.get(status) ?? findCounter(own, operation, status)).add();
    },
  };
}
