// Generated from the contract by openapi-elysia. Change the contract instead.
import * as checks from './validators.js';

export const listPlansInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'query', name: 'planType', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryPlanType },
    { in: 'query', name: 'objectId', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryObjectId },
    { in: 'query', name: 'planYear', required: false, scalar: 'integer', list: true, fallback: undefined, check: checks.checkListPlansQueryPlanYear },
    { in: 'query', name: 'state', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryState },
    { in: 'query', name: 'market', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryMarket },
    { in: 'query', name: 'metalLevel', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryMetalLevel },
    { in: 'query', name: 'issuer', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryMetalLevel },
    { in: 'query', name: 'attribute', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryAttribute },
    { in: 'query', name: 'isHsaEligibleOnly', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'variant', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryVariant },
    { in: 'query', name: 'validOn', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkDay },
    { in: 'query', name: 'county', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCounty },
    { in: 'query', name: 'zipCode', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryZipCode },
    { in: 'query', name: 'age', required: false, scalar: 'integer', list: true, fallback: undefined, check: checks.checkListPlansQueryAge },
    { in: 'query', name: 'tobaccoAge', required: false, scalar: 'integer', list: true, fallback: undefined, check: checks.checkListPlansQueryAge },
    { in: 'query', name: 'premiumMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkMonthlyPrice },
    { in: 'query', name: 'service', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'query', name: 'serviceName', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'copayMin', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'copayMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'deductibleMin', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'deductibleMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'outOfPocketLimitMin', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'outOfPocketLimitMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'serviceCopayMin', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'serviceCopayMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'serviceDeductibleMin', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'serviceDeductibleMax', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkAmount },
    { in: 'query', name: 'createdFrom', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkDay },
    { in: 'query', name: 'createdTo', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkDay },
    { in: 'query', name: 'sort', required: false, scalar: 'string', list: false, fallback: 'objectId', check: checks.checkListPlansQuerySort },
    { in: 'query', name: 'include', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryInclude },
    { in: 'query', name: 'facets', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryFacets },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 20, check: checks.checkLimit },
    { in: 'query', name: 'cursor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'custom', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryCustom },
    { in: 'query', name: 'customSort', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryCustomSort },
    { in: 'query', name: 'customWords', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCustomWords },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const createPlanInput = {
  parameters: [
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkIdempotencyKey },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'query', name: 'isDryRun', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanInput }, bulk: 'POST /v1/imports' },
} as const;

export const suggestInput = {
  parameters: [
    { in: 'query', name: 'prefix', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 10, check: checks.checkSuggestQueryLimit },
    { in: 'query', name: 'include', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkSuggestQueryInclude },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const createQuoteInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkQuoteRequest }, maxBytes: 393216, bulk: 'POST /v1/imports' },
} as const;

export const createGroupQuoteInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkGroupQuoteRequest }, maxBytes: 2097152, bulk: 'POST /v1/imports' },
} as const;

export const findPlacesInput = {
  parameters: [
    { in: 'query', name: 'q', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 10, check: checks.checkFindPlacesQueryLimit },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const searchPlansInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkSearchRequest }, bulk: 'POST /v1/imports' },
} as const;

export const searchPlanIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'from', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'sort', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'track_total_hits', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticTrackTotalHits },
    { in: 'query', name: 'scroll', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'batched_reduce_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'pre_filter_shard_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'request_cache', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'timeout', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanSearch, 'application/vnd.elasticsearch+json': checks.checkPlanSearch }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const listPlanIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'from', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'sort', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'track_total_hits', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticTrackTotalHits },
    { in: 'query', name: 'scroll', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'batched_reduce_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'pre_filter_shard_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'request_cache', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'timeout', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const countPlanIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanSearch, 'application/vnd.elasticsearch+json': checks.checkPlanSearch }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const countWholePlanIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const multiSearchInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'max_concurrent_searches', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/x-ndjson': checks.checkPlanSearchLines, 'application/vnd.elasticsearch+x-ndjson': checks.checkPlanSearchLines, 'application/json': checks.checkPlanSearchLines }, maxBytes: 131072, isText: true, bulk: 'POST /v1/imports' },
} as const;

export const multiSearchPlanIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'max_concurrent_searches', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/x-ndjson': checks.checkPlanSearchLines, 'application/vnd.elasticsearch+x-ndjson': checks.checkPlanSearchLines, 'application/json': checks.checkPlanSearchLines }, maxBytes: 131072, isText: true, bulk: 'POST /v1/imports' },
} as const;

export const searchAnyIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'from', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'sort', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'track_total_hits', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticTrackTotalHits },
    { in: 'query', name: 'scroll', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'batched_reduce_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'pre_filter_shard_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'request_cache', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'timeout', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanSearch, 'application/vnd.elasticsearch+json': checks.checkPlanSearch }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const listAnyIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'typed_keys', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'search_type', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchType },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'from', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticSize },
    { in: 'query', name: 'sort', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'track_total_hits', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticTrackTotalHits },
    { in: 'query', name: 'scroll', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'batched_reduce_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'max_concurrent_shard_requests', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'pre_filter_shard_size', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkElasticBatchedReduceSize },
    { in: 'query', name: 'request_cache', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ccs_minimize_roundtrips', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'timeout', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const countAnyIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanSearch, 'application/vnd.elasticsearch+json': checks.checkPlanSearch }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const countWholeAnyIndexInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'q', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticQ },
    { in: 'query', name: 'df', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'default_operator', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDefaultOperator },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getPlanDocumentInput = {
  parameters: [
    { in: 'path', name: 'id', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticId },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'realtime', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getPlanDocumentsInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'realtime', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const getAnyDocumentsInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: '_source', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_includes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_excludes', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticSource },
    { in: 'query', name: '_source_exclude_vectors', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'realtime', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const continueScrollInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'scroll', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 524288, bulk: 'POST /v1/imports' },
} as const;

export const closeScrollInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 524288 },
} as const;

export const openPointInTimeInput = {
  parameters: [
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'query', name: 'keep_alive', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDuration },
    { in: 'query', name: 'preference', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const closePointInTimeInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkElasticOptions, 'application/vnd.elasticsearch+json': checks.checkElasticOptions }, maxBytes: 131072 },
} as const;

export const getPlanIndexInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_unavailable', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'ignore_throttled', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'allow_no_indices', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'query', name: 'expand_wildcards', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticDf },
  ],
} as const;

export const pingPlanIndexInput = {
  parameters: [
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
  ],
} as const;

export const findPlanFieldsInput = {
  parameters: [
    { in: 'query', name: 'fields', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkFieldPaths },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanFieldsRequest, 'application/vnd.elasticsearch+json': checks.checkPlanFieldsRequest }, maxBytes: 131072, bulk: 'POST /v1/imports' },
} as const;

export const listPlanFieldsInput = {
  parameters: [
    { in: 'query', name: 'fields', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkFieldPaths },
    { in: 'query', name: 'filter_path', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFilterPath },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'pretty', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkElasticFlag },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getPlanInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'query', name: 'asOf', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetPlanQueryAsOf },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'cache-control', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const replacePlanInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkNextLink },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanInput } },
} as const;

export const patchPlanInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkNextLink },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkPlanMerge, 'application/merge-patch+json': checks.checkMergePatch, 'application/json-patch+json': checks.checkJsonPatch } },
} as const;

export const deletePlanInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkNextLink },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const listRevisionsInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 20, check: checks.checkLimit },
    { in: 'query', name: 'cursor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'hasChangeSets', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'query', name: 'hasLinks', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasSources', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasNames', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'ancestorsOf', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getRevisionInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'path', name: 'revision', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'query', name: 'hasLinks', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasSources', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasNames', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getBaseInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'path', name: 'revision', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'query', name: 'hasSources', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const undoRevisionInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'path', name: 'revision', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkNextLink },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getDifferenceInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'query', name: 'from', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'query', name: 'to', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkRevisionNumber },
    { in: 'query', name: 'with', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getFindingsInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getIndexingInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const createTransactionInput = {
  parameters: [
    { in: 'header', name: 'idempotency-key', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkIdempotencyKey },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'query', name: 'isDryRun', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCreateTransactionHeaderChangeToken },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkTransaction }, maxBytes: 2097152, bulk: 'POST /v1/imports' },
} as const;

export const listChangeSetsInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'query', name: 'from', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetPlanQueryAsOf },
    { in: 'query', name: 'to', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetPlanQueryAsOf },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'actor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHistoryActor },
    { in: 'query', name: 'person', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHistoryActor },
    { in: 'query', name: 'objectId', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryObjectId },
    { in: 'query', name: 'isUndo', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasNames', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasGap', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const listAllRevisionsInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'query', name: 'from', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetPlanQueryAsOf },
    { in: 'query', name: 'to', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetPlanQueryAsOf },
    { in: 'query', name: 'changeSet', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'query', name: 'isSingle', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'query', name: 'operation', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkRevisionOperation },
    { in: 'query', name: 'objectId', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkListPlansQueryObjectId },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 20, check: checks.checkLimit },
    { in: 'query', name: 'cursor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'hasLinks', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasSources', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'hasNames', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'actor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHistoryActor },
    { in: 'query', name: 'person', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHistoryActor },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
    { in: 'query', name: 'hasChanges', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
  ],
} as const;

export const getObjectInput = {
  parameters: [
    { in: 'path', name: 'objectId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkObjectId },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getMarketInput = {
  parameters: [
    { in: 'path', name: 'state', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkState },
    { in: 'path', name: 'planYear', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkGetMarketPathPlanYear },
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'query', name: 'hasOptionalPlans', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCreateTransactionHeaderChangeToken },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const declareMarketInput = {
  parameters: [
    { in: 'path', name: 'state', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkState },
    { in: 'path', name: 'planYear', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkGetMarketPathPlanYear },
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkMarketDeclaration } },
} as const;

export const listPositionsInput = {
  parameters: [
    { in: 'path', name: 'state', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkState },
    { in: 'path', name: 'planYear', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkGetMarketPathPlanYear },
    { in: 'query', name: 'age', required: false, scalar: 'integer', list: false, fallback: 40, check: checks.checkListPositionsQueryAge },
    { in: 'query', name: 'market', required: false, scalar: 'string', list: false, fallback: 'individual', check: checks.checkListPositionsQueryMarket },
    { in: 'query', name: 'quarter', required: false, scalar: 'integer', list: false, fallback: undefined, check: checks.checkListPositionsQueryQuarter },
    { in: 'query', name: 'exchange', required: false, scalar: 'string', list: false, fallback: 'on', check: checks.checkListPositionsQueryExchange },
    { in: 'query', name: 'metalLevel', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'county', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCounty },
    { in: 'query', name: 'whatIfIssuer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWords },
    { in: 'query', name: 'whatIfPercent', required: false, scalar: 'number', list: false, fallback: undefined, check: checks.checkListPositionsQueryWhatIfPercent },
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const replaceDrugListsInput = {
  parameters: [
    { in: 'path', name: 'state', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkState },
    { in: 'path', name: 'planYear', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkGetMarketPathPlanYear },
    { in: 'path', name: 'issuerId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryZipCode },
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkDrugLists }, maxBytes: 4194304 },
} as const;

export const getDrugListsInput = {
  parameters: [
    { in: 'path', name: 'state', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkState },
    { in: 'path', name: 'planYear', required: true, scalar: 'integer', list: false, fallback: undefined, check: checks.checkGetMarketPathPlanYear },
    { in: 'path', name: 'issuerId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkListPlansQueryZipCode },
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getDrugNamesInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'if-none-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'header', name: 'accept-encoding', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkGetDrugNamesHeaderAcceptEncoding },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const replaceDrugNamesInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkDrugNames }, maxBytes: 4194304 },
} as const;

export const getSchemaInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const replaceSchemaInput = {
  parameters: [
    { in: 'query', name: 'org', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkOrg },
    { in: 'header', name: 'if-match', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEntityTags },
    { in: 'query', name: 'isDryRun', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'query', name: 'after', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/json': checks.checkCustomSchemas }, maxBytes: 32768 },
} as const;

export const changesInput = {
  parameters: [
    { in: 'query', name: 'since', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 100, check: checks.checkChangesLimit },
    { in: 'header', name: 'last-event-id', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'hasChangeSets', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getManifestInput = {
  parameters: [
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 1000, check: checks.checkGetManifestQueryLimit },
    { in: 'query', name: 'cursor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getPipelineInput = {
  parameters: [],
} as const;

export const getConsumersInput = {
  parameters: [],
} as const;

export const listDeadLettersInput = {
  parameters: [
    { in: 'query', name: 'queue', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWorkQueue },
    { in: 'query', name: 'limit', required: false, scalar: 'integer', list: false, fallback: 20, check: checks.checkLimit },
    { in: 'query', name: 'cursor', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
  ],
} as const;

export const getDeadLetterInput = {
  parameters: [
    { in: 'path', name: 'deadLetterId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkDeadLetterId },
  ],
} as const;

export const dropDeadLetterInput = {
  parameters: [
    { in: 'path', name: 'deadLetterId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkDeadLetterId },
  ],
} as const;

export const redriveDeadLetterInput = {
  parameters: [
    { in: 'path', name: 'deadLetterId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkDeadLetterId },
  ],
} as const;

export const redriveDeadLettersInput = {
  parameters: [
    { in: 'query', name: 'queue', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkWorkQueue },
  ],
} as const;

export const startRebuildInput = {
  parameters: [],
} as const;

export const getRebuildInput = {
  parameters: [
    { in: 'path', name: 'rebuildId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkRebuildId },
  ],
} as const;

export const importPlansInput = {
  parameters: [
    { in: 'query', name: 'existing', required: false, scalar: 'string', list: false, fallback: 'keep', check: checks.checkImportPlansQueryExisting },
    { in: 'query', name: 'hasToken', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'header', name: 'on-behalf-of', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'change-reason', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkHeaderText },
    { in: 'header', name: 'prefer', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkCacheControl },
    { in: 'header', name: 'change-set', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkChangeSetId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
  requestBody: { content: { 'application/x-ndjson': undefined }, bulk: 'POST /v1/imports' },
} as const;

export const exportPlansInput = {
  parameters: [
    { in: 'query', name: 'hasMarks', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'query', name: 'hasRevisions', required: false, scalar: 'boolean', list: false, fallback: false, check: checks.checkCreatePlanQueryIsDryRun },
    { in: 'query', name: 'hasSources', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
    { in: 'query', name: 'from', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'state', required: false, scalar: 'string', list: true, fallback: undefined, check: checks.checkExportPlansQueryState },
    { in: 'query', name: 'planYear', required: false, scalar: 'integer', list: true, fallback: undefined, check: checks.checkListPlansQueryPlanYear },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getMeInput = {
  parameters: [],
} as const;

export const listSearchKeysInput = {
  parameters: [
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const createSearchKeyInput = {
  parameters: [
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
    { in: 'header', name: 'change-token', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkPosition },
    { in: 'query', name: 'isDryRun', required: false, scalar: 'boolean', list: false, fallback: undefined, check: checks.checkListPlansQueryIsHsaEligibleOnly },
  ],
  requestBody: { content: { 'application/json': checks.checkSearchKeyRequest }, maxBytes: 16384, bulk: 'POST /v1/imports' },
} as const;

export const resumeSearchKeyInput = {
  parameters: [
    { in: 'path', name: 'keyId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchKeyId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const revokeSearchKeyInput = {
  parameters: [
    { in: 'path', name: 'keyId', required: true, scalar: 'string', list: false, fallback: undefined, check: checks.checkSearchKeyId },
    { in: 'header', name: 'organization', required: false, scalar: 'string', list: false, fallback: undefined, check: checks.checkEncodedOrg },
  ],
} as const;

export const getSignInInput = {
  parameters: [],
} as const;

export const getLivenessInput = {
  parameters: [],
} as const;

export const getReadinessInput = {
  parameters: [],
} as const;

export const getMetricsInput = {
  parameters: [],
} as const;
