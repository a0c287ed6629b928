import { shortSeconds } from './buckets.ts';
import type { Metrics } from './metrics.ts';

/** Label for requests that match no operation: another path, or another method. */
const none = 'none';

/** Counts the answers of the API. */
export function measureRequests(metrics: Metrics): {
  recordAnswer(operation: string | undefined, status: number, seconds: number): void;
} {
  const answers = metrics.counter(
    'planbase_http_requests_total',
    'Responses, by operation (`none` for other paths) and status.',
    ['operation', 'status'],
  );
  const durations = metrics.histogram(
    'planbase_http_request_duration_seconds',
    "Time from a request's headers to the response, without streaming its body.",
    shortSeconds,
    ['operation'],
  );
  return {
    recordAnswer(operation = none, status, seconds) {
      durations.observe({ operation }, seconds);
      answers.inc({ operation, status });
    },
  };
}
