// Generated from the contract by openapi-elysia. Change the contract instead.
import type { Answers } from '../protocol.ts';
import type { OperationId } from './handlers.ts';
import * as checks from './validators.js';

/** The declared responses of each operation, by status. */
export const answers: Readonly<Record<OperationId, Answers>> = {
  listPlans: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
        { name: 'cache-control', required: false, check: checks.checkListPlans200CacheControl },
        { name: 'link', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanPage },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  createPlan: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    201: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'location', required: true, check: checks.checkLocation },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    204: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'location', required: true, check: checks.checkLocation },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  suggest: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkSuggestions },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  createQuote: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkCreateQuote200CacheControl },
      ],
      content: { 'application/json': checks.checkQuote },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  createGroupQuote: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkCreateQuote200CacheControl },
      ],
      content: { 'application/json': checks.checkGroupQuote },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  findPlaces: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkPlaces },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  searchPlans: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
        { name: 'search-advice', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  searchPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResult, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  listPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResult, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  countPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchCount, 'application/vnd.elasticsearch+json': checks.checkPlanSearchCount },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  countWholePlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchCount, 'application/vnd.elasticsearch+json': checks.checkPlanSearchCount },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  multiSearch: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResults, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResults },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  multiSearchPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResults, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResults },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  searchAnyIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResult, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  listAnyIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResult, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  countAnyIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchCount, 'application/vnd.elasticsearch+json': checks.checkPlanSearchCount },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  countWholeAnyIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchCount, 'application/vnd.elasticsearch+json': checks.checkPlanSearchCount },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  getPlanDocument: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanLookup, 'application/vnd.elasticsearch+json': checks.checkPlanLookup },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    404: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanLookup, 'application/vnd.elasticsearch+json': checks.checkPlanLookup },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  getPlanDocuments: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanLookups, 'application/vnd.elasticsearch+json': checks.checkPlanLookups },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  getAnyDocuments: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanLookups, 'application/vnd.elasticsearch+json': checks.checkPlanLookups },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  continueScroll: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanSearchResult, 'application/vnd.elasticsearch+json': checks.checkPlanSearchResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  closeScroll: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkClosedSnapshots, 'application/vnd.elasticsearch+json': checks.checkClosedSnapshots },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  openPointInTime: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkOpenedSnapshot, 'application/vnd.elasticsearch+json': checks.checkOpenedSnapshot },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  closePointInTime: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkClosedSnapshots, 'application/vnd.elasticsearch+json': checks.checkClosedSnapshots },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  getPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkElasticInfo, 'application/vnd.elasticsearch+json': checks.checkElasticInfo },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  pingPlanIndex: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkElasticInfo, 'application/vnd.elasticsearch+json': checks.checkElasticInfo },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  findPlanFields: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanFields, 'application/vnd.elasticsearch+json': checks.checkPlanFields },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  listPlanFields: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'x-elastic-product', required: false, check: checks.checkNextLink },
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'cache-status', required: false, check: checks.checkSearchCacheStatus },
      ],
      content: { 'application/json': checks.checkPlanFields, 'application/vnd.elasticsearch+json': checks.checkPlanFields },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem, 'application/vnd.elasticsearch+json': checks.checkElasticFailure },
    },
  },
  getPlan: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkGetPlan200CacheControl },
        { name: 'cache-status', required: true, check: checks.checkCacheStatus },
        { name: 'age', required: false, check: checks.checkAge },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    304: {
      mediaType: undefined,
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkCacheControl2 },
        { name: 'cache-status', required: true, check: checks.checkCacheStatus },
        { name: 'age', required: false, check: checks.checkAge },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  replacePlan: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    201: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    204: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    428: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  patchPlan: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    204: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    428: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  deletePlan: {
    204: {
      mediaType: undefined,
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    428: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listRevisions: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'link', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkRevisionPage },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getRevision: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkRevision },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getBase: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkRevision },
    },
    204: {
      mediaType: undefined,
      headers: [],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  undoRevision: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlan },
    },
    204: {
      mediaType: undefined,
      headers: [
        { name: 'warning', required: false, check: checks.checkNextLink },
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    428: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getDifference: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkDifference },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getFindings: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkFindings },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getIndexing: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkIndexing },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  createTransaction: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
        { name: 'idempotency-replayed', required: false, check: checks.checkIdempotencyReplayed },
        { name: 'indexing-state', required: false, check: checks.checkIndexingState },
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkTransactionResult },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listChangeSets: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkChangeSets },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listAllRevisions: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'link', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanRevisionPage },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getObject: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkCacheControl2 },
        { name: 'link', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkPlanObject },
    },
    304: {
      mediaType: undefined,
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkCacheControl2 },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getMarket: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'change-token', required: false, check: checks.checkPosition },
      ],
      content: { 'application/json': checks.checkMarketDeclaration },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  declareMarket: {
    204: {
      mediaType: undefined,
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listPositions: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkMarketPositions },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  replaceDrugLists: {
    204: {
      mediaType: undefined,
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getDrugLists: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkDrugLists },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getDrugNames: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkCacheControl2 },
        { name: 'vary', required: true, check: checks.checkNextLink },
        { name: 'content-encoding', required: false, check: checks.checkGetDrugNames200ContentEncoding },
      ],
      content: { 'application/json': checks.checkDrugNames },
    },
    304: {
      mediaType: undefined,
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
        { name: 'cache-control', required: true, check: checks.checkCacheControl2 },
        { name: 'vary', required: true, check: checks.checkNextLink },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  replaceDrugNames: {
    204: {
      mediaType: undefined,
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getSchema: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
      ],
      content: { 'application/json': checks.checkCustomSchemas },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  replaceSchema: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkMisfits },
    },
    204: {
      mediaType: undefined,
      headers: [
        { name: 'etag', required: true, check: checks.checkEntityTag },
      ],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    412: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'etag', required: false, check: checks.checkEntityTag },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    428: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  changes: {
    200: {
      mediaType: undefined,
      headers: [
        { name: 'cache-control', required: true, check: checks.checkCreateQuote200CacheControl },
        { name: 'link', required: false, check: checks.checkNextLink },
        { name: 'change-token', required: false, check: checks.checkPosition },
      ],
      content: { 'application/json': checks.checkChanges, 'text/event-stream': undefined },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    410: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getManifest: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'link', required: false, check: checks.checkNextLink },
        { name: 'change-token', required: true, check: checks.checkPosition },
      ],
      content: { 'application/json': checks.checkManifest },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getPipeline: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkPipeline },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getConsumers: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkConsumers },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listDeadLetters: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'link', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkDeadLetterPage },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getDeadLetter: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkDeadLetter },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  dropDeadLetter: {
    204: {
      mediaType: undefined,
      headers: [],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  redriveDeadLetter: {
    202: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkDeadLetterSummary },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  redriveDeadLetters: {
    202: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkRedriveCount },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  startRebuild: {
    202: {
      mediaType: 'application/json',
      headers: [
        { name: 'location', required: true, check: checks.checkLocation },
      ],
      content: { 'application/json': checks.checkRebuild },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    409: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'location', required: true, check: checks.checkLocation },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getRebuild: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkRebuild },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  importPlans: {
    200: {
      mediaType: 'application/x-ndjson',
      headers: [
        { name: 'preference-applied', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/x-ndjson': undefined },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  exportPlans: {
    200: {
      mediaType: 'application/x-ndjson',
      headers: [
        { name: 'change-token', required: true, check: checks.checkPosition },
      ],
      content: { 'application/x-ndjson': undefined },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getMe: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkMe },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  listSearchKeys: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkSearchKeys },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  createSearchKey: {
    200: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkSearchKeyPreview },
    },
    201: {
      mediaType: 'application/json',
      headers: [
        { name: 'cache-control', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/json': checks.checkCreatedSearchKey },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    408: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    413: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    415: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'accept-encoding', required: false, check: checks.checkNextLink },
        { name: 'accept', required: false, check: checks.checkNextLink },
        { name: 'accept-post', required: false, check: checks.checkNextLink },
        { name: 'accept-patch', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    422: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  resumeSearchKey: {
    204: {
      mediaType: undefined,
      headers: [],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  revokeSearchKey: {
    204: {
      mediaType: undefined,
      headers: [],
      content: {},
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    401: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: true, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    403: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'www-authenticate', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    429: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
        { name: 'ratelimit', required: false, check: checks.checkNextLink },
        { name: 'ratelimit-policy', required: false, check: checks.checkNextLink },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getSignIn: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkSignInSettings },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    404: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getLiveness: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkHealth },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getReadiness: {
    200: {
      mediaType: 'application/json',
      headers: [],
      content: { 'application/json': checks.checkHealth },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    503: {
      mediaType: 'application/problem+json',
      headers: [
        { name: 'retry-after', required: true, check: checks.checkRetryAfter },
      ],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
  getMetrics: {
    200: {
      mediaType: 'text/plain; version=0.0.4',
      headers: [],
      content: { 'text/plain; version=0.0.4': checks.checkMetrics },
    },
    400: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    406: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
    431: {
      mediaType: 'application/problem+json',
      headers: [],
      content: { 'application/problem+json': checks.checkProblem },
    },
  },
};
