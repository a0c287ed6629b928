/** How the protocol differs below `/v1/elastic`, where Elasticsearch's own clients are the callers. */
import { toElasticError } from '../handlers/elastic/elastic-error.ts';
import { countSearches } from '../handlers/elastic/search-lines.ts';
import { withValidHost } from '../lib/request-url.ts';
import { HttpProblemError } from './answer.ts';
import { judgeBody } from './body-verdict.ts';
import type { Call } from './call.ts';
import type { Requests } from './generated/handlers.ts';
import type { ProblemDocument } from './generated/problems.ts';
import type { Check } from './generated/validators.js';

export const elasticBase = '/v1/elastic';
const belowBase = `${elasticBase}/`;

const vendorPrefix = 'application/vnd.elasticsearch+';

export const readPath = (url: string): string => URL.parse(withValidHost(url))?.pathname ?? '';

export const isElasticPath = (path: string): boolean => path === elasticBase || path.startsWith(belowBase);

/** Whether a request is for a path below `/v1/elastic`, even one that no operation has. */
export const isElasticCall = ({ target, request }: Call): boolean =>
  isElasticPath(target.path ?? readPath(request.url));

/** Turns `ApiKey …` into `Bearer …` below `/v1/elastic`, because the guides of Elastic's libraries send API keys. */
export const respellApiKey = ({ target }: Call, authorization: string | null): string | null =>
  authorization !== null && isElasticPath(target.path ?? '')
    ? authorization.replace(/^apikey /i, 'Bearer ')
    : authorization;

/**
 * Whether a client could take a 404 for this unknown path to mean that a plan does not exist, or is already deleted. That
 * holds for all writes, and for reads of one plan.
 */
export function couldMeanNoPlan(method: string, path: string): boolean {
  if (!isElasticPath(path)) return false;
  if (['GET', 'HEAD', 'OPTIONS'].includes(method)) return path.startsWith(`${belowBase}plans/_source/`);
  return (
    method !== 'POST' ||
    !/^[^/]+\/_(search|count|msearch|mget|pit|field_caps)$/.test(path.slice(belowBase.length))
  );
}

/**
 * Adds Elasticsearch's `error` to a problem. Elastic's clients, which ask for the vendor's type, get only that and the
 * status: they cannot read `application/problem+json`, and the one for Java fails on any further property.
 */
export function toElasticContent({ request }: Call, problem: ProblemDocument) {
  const error = toElasticError(problem);
  return request.headers.get('accept')?.toLowerCase().includes(vendorPrefix)
    ? { body: { error, status: problem.status }, mediaType: `${vendorPrefix}json` }
    : { body: { ...problem, error }, mediaType: 'application/problem+json' };
}

/**
 * Elasticsearch reads the body of a GET, but Bun drops it. Without this check, such a search would find all plans.
 *
 * @throws {HttpProblemError} 400
 */
export function refuseBodyOfGet({ method, request: { headers } }: Call): void {
  if (method === 'POST' || method === 'DELETE') return;
  if (!headers.has('transfer-encoding') && Number(headers.get('content-length')) === 0) return;
  throw new HttpProblemError('malformed-body', {
    detail: `The body of a ${method} cannot be read. Send the search with POST.`,
  });
}

/** As in Elasticsearch, an empty body finds all plans, and one that is no object gets 400 rather than 422. */
export function judgeElasticBody(bytes: Uint8Array, check: Check): ReturnType<typeof judgeBody> {
  if (bytes.length === 0) return { value: {} };
  const verdict = judgeBody(bytes, check, `To send several searches, use POST ${elasticBase}/_msearch.`);
  return 'faults' in verdict
    ? { malformed: 'The body must be a JSON object, such as {"query":{"match_all":{}}}.' }
    : verdict;
}

/** Returns how many requests a call counts as, once its body has been read: one for each of its searches. */
export function countRequests({ target, body }: Call): number {
  if (target.id !== 'multiSearch' && target.id !== 'multiSearchPlanIndex') return 1;
  // The cast is safe, because both operations have the same type of body.
  return countSearches((body as Requests['multiSearch']['body']).value);
}
