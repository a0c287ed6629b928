import { errors } from '@elastic/elasticsearch';
import { toReason } from '../lib/error-reason.ts';
import { Failure } from '../lib/failure.ts';
import { explainDenial, securityError } from './access-errors.ts';
import { IndexNotFoundError, missingIndex } from './index-not-found.ts';

/** Converts errors of Elasticsearch into failures for callers, here and nowhere else. */

/** A search needs too much memory, too many clauses, or too complex a pattern. A simpler form of it may succeed. */
export class TooCostlyError extends Failure {
  constructor(detail: string, options?: ErrorOptions) {
    super('malformed-parameter', detail, options);
  }
}

/** Errors below status 500 that end by themselves, or that Planbase repairs. */
const temporary = new Set([missingIndex, 'search_context_missing_exception']);

/** Errors that last until an operator changes something. */
const permanent = new Set(['index_closed_exception', 'cluster_block_exception', securityError]);

/**
 * Awaits an answer of Elasticsearch. Throws `Failure('unavailable')` if the cluster is unreachable or overloaded, lacks
 * a shard or the index, or rejects the request because of its state or configuration.
 */
export async function mapSearchErrors<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    throw asFailure(error);
  }
}

/** Turns every error of a request into `Failure('unavailable')`, such as a failed shard or a missing index. */
export async function orUnavailable<T>(request: Promise<T>): Promise<T> {
  try {
    return await mapSearchErrors(request);
  } catch (error) {
    if (error instanceof Failure) throw error;
    const reason = toReason(error);
    throw new Failure('unavailable', `Elasticsearch did not complete the request: ${reason}. Try again.`, {
      cause: error,
    });
  }
}

/** Returns the failure for the caller. Returns an error of Planbase itself unchanged. */
function asFailure(error: unknown): unknown {
  if (error instanceof IndexNotFoundError) return unavailable(missingIndex, error);
  if (!(error instanceof errors.ElasticsearchClientError)) return error;
  if (!(error instanceof errors.ResponseError)) return unavailable(error.name, error);
  const { statusCode = 500 } = error;
  if (hasFullQueue(error.body)) return queueIsFull(error);
  if (hasTooManyClauses(error.body)) {
    const detail =
      'The text has too many combinations of hyphenated words. Write them with spaces, or use fewer words.';
    return new TooCostlyError(detail, { cause: error });
  }
  if (isTooComplex(error.body)) {
    const detail = 'A wildcard or fuzzy text is too complex. Shorten it, or use fewer of * and ?.';
    return new TooCostlyError(detail, { cause: error });
  }
  const type = readType(error.body);
  // An answer without a type comes from a proxy, not from Elasticsearch.
  const isTemporary =
    statusCode >= 500 || statusCode === 408 || statusCode === 429 || temporary.has(type ?? '');
  if (isTemporary) return unavailable(type ?? `${statusCode}`, error);
  const isPermanent = statusCode === 401 || statusCode === 403 || permanent.has(type ?? '');
  if (!isPermanent) return type === undefined ? unavailable(`${statusCode}`, error) : error;
  const detail = 'The search index is rejecting requests until an operator fixes its state or configuration.';
  const reason = explainDenial(error) ?? type ?? `${statusCode}`;
  return new Failure('unavailable', detail, {
    retryAfterS: 30,
    reason: toTypeReason(reason),
    cause: error,
  });
}

function unavailable(type: string, cause: unknown): Failure {
  const detail = 'The search index is unreachable. Retry later.';
  return new Failure('unavailable', detail, { retryAfterS: 1, reason: toTypeReason(type), cause });
}

const toTypeReason = (type: string) => `elasticsearch: ${type}`;

const rejectedExecution = 'es_rejected_execution_exception';

/**
 * Whether an error's body, or a list of shard failures, says that a node's search queue is full. The status does not tell:
 * a circuit breaker also causes 429, and a full queue can cause 503 (elastic/elasticsearch#38586).
 */
export const hasFullQueue = (body: unknown) =>
  JSON.stringify(body ?? '').includes(`"type":"${rejectedExecution}"`);

export const queueIsFull = (cause?: unknown): Failure => unavailable(rejectedExecution, cause);

/**
 * A phrase with `slop` becomes one clause for each spelling of its hyphenated words. The error is a nested cause, and is
 * `too_many_nested_clauses` from version 8 on.
 */
export const hasTooManyClauses = (body: unknown) =>
  /"type":"too_many_(nested_)?clauses"/.test(JSON.stringify(body ?? ''));

/** Lucene limits the work of compiling a pattern. */
const isTooComplex = (body: unknown) =>
  /"type":"(too_complex_to_determinize|fuzzy_terms)_exception"/.test(JSON.stringify(body ?? ''));

/** A search that failed on all shards; the root cause says whether the query or the cluster is at fault. */
const searchFailed = 'search_phase_execution_exception';

/** Returns the type of the error in an answer's body; undefined if there is none. */
function readType(body: unknown): string | undefined {
  // The documented shape of errors. The checks tolerate any other.
  const error = (body as { error?: { type?: unknown; root_cause?: unknown } } | null | undefined)?.error;
  const [cause] = Array.isArray(error?.root_cause) ? error.root_cause : [];
  const type = error?.type === searchFailed ? (cause?.type ?? searchFailed) : error?.type;
  return typeof type === 'string' ? type : undefined;
}
