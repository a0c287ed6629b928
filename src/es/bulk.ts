import { errors } from '@elastic/elasticsearch';
import type { BulkItems, BulkMeter } from '../metrics/bulk.ts';
import { describeDenial, securityError } from './access-errors.ts';
import type { Search } from './client.ts';
import { IndexNotFoundError, missingIndex } from './index-not-found.ts';
import { withoutValues } from './without-values.ts';

/**
 * One action of a bulk request. `index` and `delete` have an external version, in decimal digits. `create` writes a
 * document only if it does not exist. `source` is JSON.
 */
export type BulkStep = {
  readonly index: string;
  readonly id: string;
  readonly routing: string;
} & (
  | { readonly action: 'index'; readonly version: string; readonly source: string }
  | { readonly action: 'delete'; readonly version: string }
  | { readonly action: 'create'; readonly source: string }
);

/**
 * Result of one step. `conflict`: the index has, or had and removed, a later version, or already has the document;
 * `rejected`: a retry needs other content; `unfinished`: Elasticsearch failed (429, 5xx, failed shards), and the step
 * must be sent again.
 */
export type StepResult =
  /** `isVisible`: searches see it, because all copies of its shard were refreshed. */
  | { readonly result: 'done'; readonly isVisible: boolean }
  /** `version` is the one that the document has in the index; 0 if it is not known. */
  | { readonly result: 'conflict'; readonly version: number }
  | { readonly result: 'rejected'; readonly reason: string }
  | { readonly result: 'unfinished'; readonly error: Error };

/** Elasticsearch failed: the same steps must be sent again. */
export class BulkUnfinishedError extends Error {
  override readonly name = 'BulkUnfinishedError';
}

/** Elasticsearch is overloaded: less must be sent at a time. */
export class BulkOverloadError extends BulkUnfinishedError {}

/** Steps that are serialized for the request, so that the plans they came from need not stay in memory. */
export interface EncodedSteps {
  readonly targets: readonly StepTarget[];
  /** Newline-delimited JSON. */
  readonly body: Buffer;
}

/** Action and document of a step. */
type StepTarget = Pick<BulkStep, 'action' | 'index' | 'id'>;

/** The dependencies of `sendBulk`. */
export interface BulkDeps {
  readonly search: Search;
  /** Counts every bulk; undefined if bulks are not counted. */
  readonly bulks?: BulkMeter;
}

interface BulkItem {
  readonly status: number;
  readonly error?: { readonly type: string; readonly reason: string };
  readonly _shards?: { readonly failed: number };
  readonly forced_refresh?: boolean;
}

interface BulkAnswer {
  readonly items?: readonly Readonly<Record<string, BulkItem>>[];
}

/** Reasons are cut to this length, because they are stored, and some of them quote the rejected document. */
const maxReasonLength = 1_000;

/** The only fields that Elasticsearch is asked to return, which keeps the answer to a large bulk request small. */
const answerFields = [
  'error',
  'items.*.status',
  'items.*.error.type',
  'items.*.error.reason',
  'items.*._shards.failed',
  'items.*.forced_refresh',
].join();

/** Errors that smaller requests avoid. */
const overloadErrors = new Set(['es_rejected_execution_exception', 'circuit_breaking_exception']);

/** Errors that the document itself causes; any other 4xx is caused by the index or the cluster. */
const contentErrors = new Set([
  'mapper_parsing_exception',
  'document_parsing_exception',
  'strict_dynamic_mapping_exception',
  'illegal_argument_exception',
  'routing_missing_exception',
]);

/**
 * Sends steps in one request, and returns their results in the same order. It is safe to repeat a step, because a write
 * or a delete never replaces a newer version. If the request as a whole fails, this does not throw, but reports every
 * step as unfinished. The error is a `BulkOverloadError` if Elasticsearch is overloaded, finds the request too large,
 * or does not answer in time.
 *
 * @param isRefreshing whether to refresh the written shards before the answer
 */
export async function sendBulk(
  { search, bulks }: BulkDeps,
  encoded: readonly EncodedSteps[],
  isRefreshing = false,
): Promise<StepResult[]> {
  const targets = encoded.flatMap((each) => each.targets);
  if (targets.length === 0) return [];
  const bulkBody = Buffer.concat(encoded.map(({ body }) => body));
  const sentMs = performance.now();
  let items: BulkItems = { done: 0, conflict: 0, rejected: 0, unfinished: targets.length };
  try {
    // The cast is safe, because `filter_path` limits the answer to the fields of `BulkAnswer`.
    const answer = (await search.transport.request({
      method: 'POST',
      path: '/_bulk',
      querystring: { filter_path: answerFields, refresh: isRefreshing },
      bulkBody,
    })) as BulkAnswer;
    const results = targets.map((target, position) => toResult(target, answer.items?.[position]));
    items = count(results);
    return results;
  } catch (error) {
    const failure = toBulkError(error);
    return targets.map(() => unfinished(failure));
  } finally {
    bulks?.sent(items, bulkBody.length, (performance.now() - sentMs) / 1_000);
  }
}

/** Sends steps like `sendBulk`, and also throws if one is unfinished: `BulkUnfinishedError` or `IndexNotFoundError`. */
export async function bulk(deps: BulkDeps, steps: readonly BulkStep[]): Promise<void> {
  for (const each of await sendBulk(deps, [encodeSteps(steps)])) {
    if (each.result === 'unfinished') throw each.error;
  }
}

/** Prepares steps for `sendBulk`. */
export function encodeSteps(steps: readonly BulkStep[]): EncodedSteps {
  return {
    targets: steps.map(({ action, index, id }) => ({ action, index, id })),
    body: Buffer.from(steps.map(toLines).join('')),
  };
}

function count(results: readonly StepResult[]): BulkItems {
  const items = { done: 0, conflict: 0, rejected: 0, unfinished: 0 };
  for (const { result } of results) items[result] += 1;
  return items;
}

function toResult(
  { action, index }: StepTarget,
  answered: Readonly<Record<string, BulkItem>> = {},
): StepResult {
  const [item] = Object.values(answered);
  if (item === undefined)
    return unfinished(new BulkUnfinishedError('the answer has fewer items than the request'));
  if ((item._shards?.failed ?? 0) > 0) return unfinished(new BulkUnfinishedError('a shard copy failed'));
  // A 404 without an error means that a delete found no document, which is as good as deleting it.
  if (item.status < 300 || (item.status === 404 && item.error === undefined)) {
    return { result: 'done', isVisible: item.forced_refresh === true };
  }
  // A 409 is a version conflict, or a create of a document that exists. Only an `index` step needs the version, because
  // its plan may have to be rewritten with a higher version. A delete or a create needs no further work.
  if (item.status === 409) {
    return { result: 'conflict', version: action === 'index' ? versionIn(item.error?.reason) : 0 };
  }
  const type = item.error?.type ?? '';
  if (type === missingIndex) return unfinished(new IndexNotFoundError(index));
  const denial = type === securityError ? describeDenial(item.status, item.error?.reason) : undefined;
  if (denial !== undefined) return unfinished(new BulkUnfinishedError(denial));
  const reason = withoutValues(`${item.error?.type}: ${item.error?.reason}`).slice(0, maxReasonLength);
  if (overloadErrors.has(type)) return unfinished(new BulkOverloadError(reason));
  if (item.status >= 500 || !contentErrors.has(type)) return unfinished(new BulkUnfinishedError(reason));
  return { result: 'rejected', reason };
}

function unfinished(error: Error): StepResult {
  return { result: 'unfinished', error };
}

/** Converts an error of the client to `BulkOverloadError` if smaller requests help; returns others unchanged. */
function toBulkError(error: unknown): Error {
  if (error instanceof errors.TimeoutError) return new BulkOverloadError(error.message, { cause: error });
  if (error instanceof errors.ResponseError) {
    const { statusCode = 0, message } = error;
    if (
      statusCode === 429 ||
      statusCode === 413 ||
      [...overloadErrors].some((type) => message.includes(type))
    )
      return new BulkOverloadError(`${statusCode}: ${message}`.slice(0, maxReasonLength), { cause: error });
  }
  return error instanceof Error ? error : new Error(String(error));
}

/** Elasticsearch reports the version of a conflict only in the text of the reason. */
function versionIn(reason = ''): number {
  return Number(/current version \[(\d+)\]/.exec(reason)?.[1] ?? 0);
}

function toLines(step: BulkStep): string {
  const { action, index, id, routing } = step;
  const meta = `"_index":${JSON.stringify(index)},"_id":${JSON.stringify(id)},"routing":${JSON.stringify(routing)}`;
  if (action === 'create') return `{"create":{${meta}}}\n${step.source}\n`;
  // The version is a string of digits, so without quotes it is a JSON number. With `external_gte`, Elasticsearch also
  // accepts the version that the document already has, so that a step can be repeated.
  const line = `{"${action}":{${meta},"version":${step.version},"version_type":"external_gte"}}\n`;
  return action === 'delete' ? line : `${line}${step.source}\n`;
}
