// Generated from the contract by openapi-elysia. Change the contract instead.
import type { Body, ClientSignal, Incoming, NoHeaders, ProblemAnswer, Stream } from '../answer.ts';
import type { Principal } from '../../auth/principal.ts';
import type { operations } from './types.ts';

/** All response headers of the contract. */
type HeaderName = 'accept' | 'accept-encoding' | 'accept-patch' | 'accept-post' | 'age' | 'cache-control' | 'cache-status' | 'change-token' | 'content-encoding' | 'etag' | 'idempotency-replayed' | 'indexing-state' | 'link' | 'location' | 'preference-applied' | 'ratelimit' | 'ratelimit-policy' | 'retry-after' | 'search-advice' | 'vary' | 'warning' | 'www-authenticate' | 'x-elastic-product';

/**
 * Exactly these headers: TypeScript does not check most returned values for surplus properties. Headers that are not in
 * the contract at all are detected at run time.
 */
type Only<Headers> = Headers & { readonly [Name in Exclude<HeaderName, keyof Headers>]?: never };

/** The request that a handler receives, by operation. Header names are lower case. */
export interface Requests {
  listPlans: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['org']>; readonly planType?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['planType']>; readonly objectId?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['objectId']>; readonly planYear?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['planYear']>; readonly state?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['state']>; readonly market?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['market']>; readonly metalLevel?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['metalLevel']>; readonly issuer?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['issuer']>; readonly attribute?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['attribute']>; readonly isHsaEligibleOnly?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['isHsaEligibleOnly']>; readonly variant?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['variant']>; readonly validOn?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['validOn']>; readonly county?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['county']>; readonly zipCode?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['zipCode']>; readonly age?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['age']>; readonly tobaccoAge?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['tobaccoAge']>; readonly premiumMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['premiumMax']>; readonly service?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['service']>; readonly serviceName?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['serviceName']>; readonly q?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['q']>; readonly copayMin?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['copayMin']>; readonly copayMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['copayMax']>; readonly deductibleMin?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['deductibleMin']>; readonly deductibleMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['deductibleMax']>; readonly outOfPocketLimitMin?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['outOfPocketLimitMin']>; readonly outOfPocketLimitMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['outOfPocketLimitMax']>; readonly serviceCopayMin?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['serviceCopayMin']>; readonly serviceCopayMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['serviceCopayMax']>; readonly serviceDeductibleMin?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['serviceDeductibleMin']>; readonly serviceDeductibleMax?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['serviceDeductibleMax']>; readonly createdFrom?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['createdFrom']>; readonly createdTo?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['createdTo']>; readonly sort: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['sort']>; readonly include?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['include']>; readonly facets?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['facets']>; readonly limit: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['limit']>; readonly cursor?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['cursor']>; readonly custom?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['custom']>; readonly customSort?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['customSort']>; readonly customWords?: NonNullable<NonNullable<operations['listPlans']['parameters']['query']>['customWords']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listPlans']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['listPlans']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['listPlans']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  createPlan: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly isDryRun: NonNullable<NonNullable<operations['createPlan']['parameters']['query']>['isDryRun']>; };
    readonly headers: { readonly 'idempotency-key'?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['createPlan']['parameters']['header']>['Organization']>; };
    readonly body: operations['createPlan']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  suggest: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly prefix: operations['suggest']['parameters']['query']['prefix']; readonly limit: NonNullable<operations['suggest']['parameters']['query']['limit']>; readonly include?: NonNullable<operations['suggest']['parameters']['query']['include']>; };
    readonly headers: { readonly 'cache-control'?: NonNullable<NonNullable<operations['suggest']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['suggest']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  createQuote: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['createQuote']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['createQuote']['parameters']['header']>['Organization']>; };
    readonly body: operations['createQuote']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  createGroupQuote: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['createGroupQuote']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['createGroupQuote']['parameters']['header']>['Organization']>; };
    readonly body: operations['createGroupQuote']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  findPlaces: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly q: operations['findPlaces']['parameters']['query']['q']; readonly limit: NonNullable<operations['findPlaces']['parameters']['query']['limit']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['findPlaces']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['findPlaces']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  searchPlans: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['searchPlans']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['searchPlans']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['searchPlans']['parameters']['header']>['Organization']>; };
    readonly body: operations['searchPlans']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  searchPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['default_operator']>; readonly size?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['size']>; readonly from?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['from']>; readonly sort?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['sort']>; readonly track_total_hits?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['track_total_hits']>; readonly scroll?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['scroll']>; readonly _source?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['filter_path']>; readonly batched_reduce_size?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['batched_reduce_size']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['max_concurrent_shard_requests']>; readonly pre_filter_shard_size?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['pre_filter_shard_size']>; readonly request_cache?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['request_cache']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['ccs_minimize_roundtrips']>; readonly timeout?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['timeout']>; readonly preference?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['searchPlanIndex']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['searchPlanIndex']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['searchPlanIndex']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['default_operator']>; readonly size?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['size']>; readonly from?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['from']>; readonly sort?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['sort']>; readonly track_total_hits?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['track_total_hits']>; readonly scroll?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['scroll']>; readonly _source?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['filter_path']>; readonly batched_reduce_size?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['batched_reduce_size']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['max_concurrent_shard_requests']>; readonly pre_filter_shard_size?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['pre_filter_shard_size']>; readonly request_cache?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['request_cache']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['ccs_minimize_roundtrips']>; readonly timeout?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['timeout']>; readonly preference?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['listPlanIndex']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  countPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['default_operator']>; readonly filter_path?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['countPlanIndex']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['countPlanIndex']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['countPlanIndex']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  countWholePlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['default_operator']>; readonly filter_path?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['countWholePlanIndex']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  multiSearch: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['pretty']>; readonly filter_path?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['filter_path']>; readonly max_concurrent_searches?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['max_concurrent_searches']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['max_concurrent_shard_requests']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['multiSearch']['parameters']['query']>['ccs_minimize_roundtrips']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['multiSearch']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['multiSearch']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['multiSearch']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/x-ndjson'; readonly value: operations['multiSearch']['requestBody']['content']['application/x-ndjson'] } | { readonly type: 'application/vnd.elasticsearch+x-ndjson'; readonly value: operations['multiSearch']['requestBody']['content']['application/vnd.elasticsearch+x-ndjson'] } | { readonly type: 'application/json'; readonly value: operations['multiSearch']['requestBody']['content']['application/json'] };
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  multiSearchPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['pretty']>; readonly filter_path?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['filter_path']>; readonly max_concurrent_searches?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['max_concurrent_searches']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['max_concurrent_shard_requests']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['query']>['ccs_minimize_roundtrips']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['multiSearchPlanIndex']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/x-ndjson'; readonly value: operations['multiSearchPlanIndex']['requestBody']['content']['application/x-ndjson'] } | { readonly type: 'application/vnd.elasticsearch+x-ndjson'; readonly value: operations['multiSearchPlanIndex']['requestBody']['content']['application/vnd.elasticsearch+x-ndjson'] } | { readonly type: 'application/json'; readonly value: operations['multiSearchPlanIndex']['requestBody']['content']['application/json'] };
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  searchAnyIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['default_operator']>; readonly size?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['size']>; readonly from?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['from']>; readonly sort?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['sort']>; readonly track_total_hits?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['track_total_hits']>; readonly scroll?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['scroll']>; readonly _source?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['filter_path']>; readonly batched_reduce_size?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['batched_reduce_size']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['max_concurrent_shard_requests']>; readonly pre_filter_shard_size?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['pre_filter_shard_size']>; readonly request_cache?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['request_cache']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['ccs_minimize_roundtrips']>; readonly timeout?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['timeout']>; readonly preference?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['searchAnyIndex']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['searchAnyIndex']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['searchAnyIndex']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listAnyIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly typed_keys?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['typed_keys']>; readonly search_type?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['search_type']>; readonly pretty?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['default_operator']>; readonly size?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['size']>; readonly from?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['from']>; readonly sort?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['sort']>; readonly track_total_hits?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['track_total_hits']>; readonly scroll?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['scroll']>; readonly _source?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['filter_path']>; readonly batched_reduce_size?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['batched_reduce_size']>; readonly max_concurrent_shard_requests?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['max_concurrent_shard_requests']>; readonly pre_filter_shard_size?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['pre_filter_shard_size']>; readonly request_cache?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['request_cache']>; readonly ccs_minimize_roundtrips?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['ccs_minimize_roundtrips']>; readonly timeout?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['timeout']>; readonly preference?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['listAnyIndex']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  countAnyIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['default_operator']>; readonly filter_path?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['countAnyIndex']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['countAnyIndex']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['countAnyIndex']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  countWholeAnyIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['pretty']>; readonly q?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['q']>; readonly df?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['df']>; readonly default_operator?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['default_operator']>; readonly filter_path?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['preference']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['countWholeAnyIndex']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getPlanDocument: {
    readonly params: { readonly id: operations['getPlanDocument']['parameters']['path']['id']; };
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['pretty']>; readonly _source?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['preference']>; readonly realtime?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['query']>['realtime']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getPlanDocument']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getPlanDocuments: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['pretty']>; readonly _source?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['preference']>; readonly realtime?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['query']>['realtime']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getPlanDocuments']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['getPlanDocuments']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['getPlanDocuments']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getAnyDocuments: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['pretty']>; readonly _source?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['_source']>; readonly _source_includes?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['_source_includes']>; readonly _source_excludes?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['_source_excludes']>; readonly _source_exclude_vectors?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['_source_exclude_vectors']>; readonly filter_path?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['filter_path']>; readonly preference?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['preference']>; readonly realtime?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['query']>['realtime']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getAnyDocuments']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['getAnyDocuments']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['getAnyDocuments']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  continueScroll: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['continueScroll']['parameters']['query']>['pretty']>; readonly filter_path?: NonNullable<NonNullable<operations['continueScroll']['parameters']['query']>['filter_path']>; readonly scroll?: NonNullable<NonNullable<operations['continueScroll']['parameters']['query']>['scroll']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['continueScroll']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['continueScroll']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['continueScroll']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  closeScroll: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['closeScroll']['parameters']['query']>['pretty']>; readonly filter_path?: NonNullable<NonNullable<operations['closeScroll']['parameters']['query']>['filter_path']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['closeScroll']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['closeScroll']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['closeScroll']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  openPointInTime: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<operations['openPointInTime']['parameters']['query']['pretty']>; readonly filter_path?: NonNullable<operations['openPointInTime']['parameters']['query']['filter_path']>; readonly keep_alive: operations['openPointInTime']['parameters']['query']['keep_alive']; readonly preference?: NonNullable<operations['openPointInTime']['parameters']['query']['preference']>; readonly ignore_unavailable?: NonNullable<operations['openPointInTime']['parameters']['query']['ignore_unavailable']>; readonly expand_wildcards?: NonNullable<operations['openPointInTime']['parameters']['query']['expand_wildcards']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['openPointInTime']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['openPointInTime']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['openPointInTime']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['openPointInTime']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  closePointInTime: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['closePointInTime']['parameters']['query']>['pretty']>; readonly filter_path?: NonNullable<NonNullable<operations['closePointInTime']['parameters']['query']>['filter_path']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['closePointInTime']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['closePointInTime']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['closePointInTime']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['getPlanIndex']['parameters']['query']>['pretty']>; readonly ignore_unavailable?: NonNullable<NonNullable<operations['getPlanIndex']['parameters']['query']>['ignore_unavailable']>; readonly ignore_throttled?: NonNullable<NonNullable<operations['getPlanIndex']['parameters']['query']>['ignore_throttled']>; readonly allow_no_indices?: NonNullable<NonNullable<operations['getPlanIndex']['parameters']['query']>['allow_no_indices']>; readonly expand_wildcards?: NonNullable<NonNullable<operations['getPlanIndex']['parameters']['query']>['expand_wildcards']>; };
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  pingPlanIndex: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly pretty?: NonNullable<NonNullable<operations['pingPlanIndex']['parameters']['query']>['pretty']>; };
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  findPlanFields: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly fields?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['query']>['fields']>; readonly filter_path?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['query']>['filter_path']>; readonly pretty?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['query']>['pretty']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['findPlanFields']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: NonNullable<operations['findPlanFields']['requestBody']>['content']['application/json'] } | { readonly type: 'application/vnd.elasticsearch+json'; readonly value: NonNullable<operations['findPlanFields']['requestBody']>['content']['application/vnd.elasticsearch+json'] } | undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listPlanFields: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly fields?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['query']>['fields']>; readonly filter_path?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['query']>['filter_path']>; readonly pretty?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['query']>['pretty']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['listPlanFields']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'application/vnd.elasticsearch+json';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getPlan: {
    readonly params: { readonly objectId: operations['getPlan']['parameters']['path']['objectId']; };
    readonly query: { readonly asOf?: NonNullable<NonNullable<operations['getPlan']['parameters']['query']>['asOf']>; };
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['getPlan']['parameters']['header']>['If-Match']>; readonly 'if-none-match'?: NonNullable<NonNullable<operations['getPlan']['parameters']['header']>['If-None-Match']>; readonly 'change-token'?: NonNullable<NonNullable<operations['getPlan']['parameters']['header']>['Change-Token']>; readonly 'cache-control'?: NonNullable<NonNullable<operations['getPlan']['parameters']['header']>['Cache-Control']>; readonly organization?: NonNullable<NonNullable<operations['getPlan']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  replacePlan: {
    readonly params: { readonly objectId: operations['replacePlan']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['If-Match']>; readonly 'if-none-match'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['If-None-Match']>; readonly 'idempotency-key'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['replacePlan']['parameters']['header']>['Organization']>; };
    readonly body: operations['replacePlan']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  patchPlan: {
    readonly params: { readonly objectId: operations['patchPlan']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['If-Match']>; readonly 'if-none-match'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['If-None-Match']>; readonly 'idempotency-key'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['patchPlan']['parameters']['header']>['Organization']>; };
    readonly body: { readonly type: 'application/json'; readonly value: operations['patchPlan']['requestBody']['content']['application/json'] } | { readonly type: 'application/merge-patch+json'; readonly value: operations['patchPlan']['requestBody']['content']['application/merge-patch+json'] } | { readonly type: 'application/json-patch+json'; readonly value: operations['patchPlan']['requestBody']['content']['application/json-patch+json'] };
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  deletePlan: {
    readonly params: { readonly objectId: operations['deletePlan']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['If-Match']>; readonly 'if-none-match'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['If-None-Match']>; readonly 'idempotency-key'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['deletePlan']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listRevisions: {
    readonly params: { readonly objectId: operations['listRevisions']['parameters']['path']['objectId']; };
    readonly query: { readonly limit: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['limit']>; readonly cursor?: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['cursor']>; readonly hasChangeSets: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['hasChangeSets']>; readonly hasLinks?: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['hasLinks']>; readonly hasSources?: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['hasSources']>; readonly hasNames?: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['hasNames']>; readonly ancestorsOf?: NonNullable<NonNullable<operations['listRevisions']['parameters']['query']>['ancestorsOf']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listRevisions']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['listRevisions']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getRevision: {
    readonly params: { readonly objectId: operations['getRevision']['parameters']['path']['objectId']; readonly revision: operations['getRevision']['parameters']['path']['revision']; };
    readonly query: { readonly hasLinks?: NonNullable<NonNullable<operations['getRevision']['parameters']['query']>['hasLinks']>; readonly hasSources?: NonNullable<NonNullable<operations['getRevision']['parameters']['query']>['hasSources']>; readonly hasNames?: NonNullable<NonNullable<operations['getRevision']['parameters']['query']>['hasNames']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getRevision']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getBase: {
    readonly params: { readonly objectId: operations['getBase']['parameters']['path']['objectId']; readonly revision: operations['getBase']['parameters']['path']['revision']; };
    readonly query: { readonly hasSources?: NonNullable<NonNullable<operations['getBase']['parameters']['query']>['hasSources']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getBase']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  undoRevision: {
    readonly params: { readonly objectId: operations['undoRevision']['parameters']['path']['objectId']; readonly revision: operations['undoRevision']['parameters']['path']['revision']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['If-Match']>; readonly 'idempotency-key'?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['undoRevision']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getDifference: {
    readonly params: { readonly objectId: operations['getDifference']['parameters']['path']['objectId']; };
    readonly query: { readonly from?: NonNullable<NonNullable<operations['getDifference']['parameters']['query']>['from']>; readonly to?: NonNullable<NonNullable<operations['getDifference']['parameters']['query']>['to']>; readonly with?: NonNullable<NonNullable<operations['getDifference']['parameters']['query']>['with']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getDifference']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getFindings: {
    readonly params: { readonly objectId: operations['getFindings']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getFindings']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getIndexing: {
    readonly params: { readonly objectId: operations['getIndexing']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getIndexing']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  createTransaction: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly isDryRun: NonNullable<NonNullable<operations['createTransaction']['parameters']['query']>['isDryRun']>; };
    readonly headers: { readonly 'idempotency-key'?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Idempotency-Key']>; readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Change-Reason']>; readonly 'change-set'?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Change-Set']>; readonly prefer?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Prefer']>; readonly 'change-token'?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['createTransaction']['parameters']['header']>['Organization']>; };
    readonly body: operations['createTransaction']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listChangeSets: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['org']>; readonly from?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['from']>; readonly to?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['to']>; readonly actor?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['actor']>; readonly person?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['person']>; readonly objectId?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['objectId']>; readonly isUndo?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['isUndo']>; readonly hasNames?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['hasNames']>; readonly hasGap?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['query']>['hasGap']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['listChangeSets']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listAllRevisions: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['org']>; readonly from?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['from']>; readonly to?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['to']>; readonly changeSet?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['changeSet']>; readonly isSingle: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['isSingle']>; readonly operation?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['operation']>; readonly objectId?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['objectId']>; readonly limit: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['limit']>; readonly cursor?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['cursor']>; readonly hasLinks?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['hasLinks']>; readonly hasSources?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['hasSources']>; readonly hasNames?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['hasNames']>; readonly actor?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['actor']>; readonly person?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['person']>; readonly hasChanges?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['query']>['hasChanges']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['listAllRevisions']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getObject: {
    readonly params: { readonly objectId: operations['getObject']['parameters']['path']['objectId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['getObject']['parameters']['header']>['If-Match']>; readonly 'if-none-match'?: NonNullable<NonNullable<operations['getObject']['parameters']['header']>['If-None-Match']>; readonly 'change-token'?: NonNullable<NonNullable<operations['getObject']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['getObject']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getMarket: {
    readonly params: { readonly state: operations['getMarket']['parameters']['path']['state']; readonly planYear: operations['getMarket']['parameters']['path']['planYear']; };
    readonly query: { readonly org?: NonNullable<NonNullable<operations['getMarket']['parameters']['query']>['org']>; readonly hasOptionalPlans: NonNullable<NonNullable<operations['getMarket']['parameters']['query']>['hasOptionalPlans']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['getMarket']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['getMarket']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  declareMarket: {
    readonly params: { readonly state: operations['declareMarket']['parameters']['path']['state']; readonly planYear: operations['declareMarket']['parameters']['path']['planYear']; };
    readonly query: { readonly org?: NonNullable<NonNullable<operations['declareMarket']['parameters']['query']>['org']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['declareMarket']['parameters']['header']>['Organization']>; };
    readonly body: operations['declareMarket']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listPositions: {
    readonly params: { readonly state: operations['listPositions']['parameters']['path']['state']; readonly planYear: operations['listPositions']['parameters']['path']['planYear']; };
    readonly query: { readonly age: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['age']>; readonly market: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['market']>; readonly quarter?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['quarter']>; readonly exchange: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['exchange']>; readonly metalLevel?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['metalLevel']>; readonly county?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['county']>; readonly whatIfIssuer?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['whatIfIssuer']>; readonly whatIfPercent?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['whatIfPercent']>; readonly org?: NonNullable<NonNullable<operations['listPositions']['parameters']['query']>['org']>; };
    readonly headers: { readonly 'change-token'?: NonNullable<NonNullable<operations['listPositions']['parameters']['header']>['Change-Token']>; readonly organization?: NonNullable<NonNullable<operations['listPositions']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  replaceDrugLists: {
    readonly params: { readonly state: operations['replaceDrugLists']['parameters']['path']['state']; readonly planYear: operations['replaceDrugLists']['parameters']['path']['planYear']; readonly issuerId: operations['replaceDrugLists']['parameters']['path']['issuerId']; };
    readonly query: { readonly org?: NonNullable<NonNullable<operations['replaceDrugLists']['parameters']['query']>['org']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['replaceDrugLists']['parameters']['header']>['Organization']>; };
    readonly body: operations['replaceDrugLists']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getDrugLists: {
    readonly params: { readonly state: operations['getDrugLists']['parameters']['path']['state']; readonly planYear: operations['getDrugLists']['parameters']['path']['planYear']; readonly issuerId: operations['getDrugLists']['parameters']['path']['issuerId']; };
    readonly query: { readonly org?: NonNullable<NonNullable<operations['getDrugLists']['parameters']['query']>['org']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getDrugLists']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getDrugNames: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['getDrugNames']['parameters']['query']>['org']>; };
    readonly headers: { readonly 'if-none-match'?: NonNullable<NonNullable<operations['getDrugNames']['parameters']['header']>['If-None-Match']>; readonly 'accept-encoding'?: NonNullable<NonNullable<operations['getDrugNames']['parameters']['header']>['Accept-Encoding']>; readonly organization?: NonNullable<NonNullable<operations['getDrugNames']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  replaceDrugNames: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['replaceDrugNames']['parameters']['query']>['org']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['replaceDrugNames']['parameters']['header']>['Organization']>; };
    readonly body: operations['replaceDrugNames']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getSchema: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['getSchema']['parameters']['query']>['org']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getSchema']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  replaceSchema: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly org?: NonNullable<NonNullable<operations['replaceSchema']['parameters']['query']>['org']>; readonly isDryRun: NonNullable<NonNullable<operations['replaceSchema']['parameters']['query']>['isDryRun']>; readonly after?: NonNullable<NonNullable<operations['replaceSchema']['parameters']['query']>['after']>; };
    readonly headers: { readonly 'if-match'?: NonNullable<NonNullable<operations['replaceSchema']['parameters']['header']>['If-Match']>; readonly organization?: NonNullable<NonNullable<operations['replaceSchema']['parameters']['header']>['Organization']>; };
    readonly body: operations['replaceSchema']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  changes: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly since?: NonNullable<NonNullable<operations['changes']['parameters']['query']>['since']>; readonly limit: NonNullable<NonNullable<operations['changes']['parameters']['query']>['limit']>; readonly hasChangeSets: NonNullable<NonNullable<operations['changes']['parameters']['query']>['hasChangeSets']>; };
    readonly headers: { readonly 'last-event-id'?: NonNullable<NonNullable<operations['changes']['parameters']['header']>['Last-Event-ID']>; readonly organization?: NonNullable<NonNullable<operations['changes']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** The media type that the client prefers (RFC 9110 §12.5.1). */
    readonly accept: 'application/json' | 'text/event-stream';
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getManifest: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly limit: NonNullable<NonNullable<operations['getManifest']['parameters']['query']>['limit']>; readonly cursor?: NonNullable<NonNullable<operations['getManifest']['parameters']['query']>['cursor']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['getManifest']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getPipeline: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getConsumers: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listDeadLetters: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly queue?: NonNullable<NonNullable<operations['listDeadLetters']['parameters']['query']>['queue']>; readonly limit: NonNullable<NonNullable<operations['listDeadLetters']['parameters']['query']>['limit']>; readonly cursor?: NonNullable<NonNullable<operations['listDeadLetters']['parameters']['query']>['cursor']>; };
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getDeadLetter: {
    readonly params: { readonly deadLetterId: operations['getDeadLetter']['parameters']['path']['deadLetterId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  dropDeadLetter: {
    readonly params: { readonly deadLetterId: operations['dropDeadLetter']['parameters']['path']['deadLetterId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  redriveDeadLetter: {
    readonly params: { readonly deadLetterId: operations['redriveDeadLetter']['parameters']['path']['deadLetterId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  redriveDeadLetters: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly queue?: NonNullable<NonNullable<operations['redriveDeadLetters']['parameters']['query']>['queue']>; };
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  startRebuild: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getRebuild: {
    readonly params: { readonly rebuildId: operations['getRebuild']['parameters']['path']['rebuildId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  importPlans: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly existing: NonNullable<NonNullable<operations['importPlans']['parameters']['query']>['existing']>; readonly hasToken: NonNullable<NonNullable<operations['importPlans']['parameters']['query']>['hasToken']>; };
    readonly headers: { readonly 'on-behalf-of'?: NonNullable<NonNullable<operations['importPlans']['parameters']['header']>['On-Behalf-Of']>; readonly 'change-reason'?: NonNullable<NonNullable<operations['importPlans']['parameters']['header']>['Change-Reason']>; readonly prefer?: NonNullable<NonNullable<operations['importPlans']['parameters']['header']>['Prefer']>; readonly 'change-set'?: NonNullable<NonNullable<operations['importPlans']['parameters']['header']>['Change-Set']>; readonly organization?: NonNullable<NonNullable<operations['importPlans']['parameters']['header']>['Organization']>; };
    readonly body: Incoming;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  exportPlans: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly hasMarks: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['hasMarks']>; readonly hasRevisions: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['hasRevisions']>; readonly hasSources?: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['hasSources']>; readonly from?: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['from']>; readonly state?: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['state']>; readonly planYear?: NonNullable<NonNullable<operations['exportPlans']['parameters']['query']>['planYear']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['exportPlans']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getMe: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  listSearchKeys: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['listSearchKeys']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  createSearchKey: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: { readonly isDryRun?: NonNullable<NonNullable<operations['createSearchKey']['parameters']['query']>['isDryRun']>; };
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['createSearchKey']['parameters']['header']>['Organization']>; readonly 'change-token'?: NonNullable<NonNullable<operations['createSearchKey']['parameters']['header']>['Change-Token']>; };
    readonly body: operations['createSearchKey']['requestBody']['content']['application/json'];
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  resumeSearchKey: {
    readonly params: { readonly keyId: operations['resumeSearchKey']['parameters']['path']['keyId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['resumeSearchKey']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  revokeSearchKey: {
    readonly params: { readonly keyId: operations['revokeSearchKey']['parameters']['path']['keyId']; };
    readonly query: Readonly<Record<never, never>>;
    readonly headers: { readonly organization?: NonNullable<NonNullable<operations['revokeSearchKey']['parameters']['header']>['Organization']>; };
    readonly body: undefined;
    readonly principal: Principal;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getSignIn: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: undefined;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getLiveness: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: undefined;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getReadiness: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: undefined;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
  getMetrics: {
    readonly params: Readonly<Record<never, never>>;
    readonly query: Readonly<Record<never, never>>;
    readonly headers: Readonly<Record<never, never>>;
    readonly body: undefined;
    readonly principal: undefined;
    /** A W3C traceparent. */
    readonly trace: string;
    /** Aborted when the client disconnects before the response is complete. */
    readonly signal: ClientSignal;
  };
}

/** The responses that a handler may return, by operation. Header names are lower case. */
export interface Answers {
  listPlans: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'cache-status'?: NonNullable<operations['listPlans']['responses'][200]['headers']['Cache-Status']>; readonly 'cache-control'?: NonNullable<operations['listPlans']['responses'][200]['headers']['Cache-Control']>; readonly link?: NonNullable<operations['listPlans']['responses'][200]['headers']['Link']> }>; readonly body: Body<operations['listPlans']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listPlans']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listPlans']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listPlans']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listPlans']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listPlans']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listPlans']['responses'][503]['headers']['Retry-After'] }>>;
  createPlan: 
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['createPlan']['responses'][200]['headers']['Warning']> }>; readonly body: Body<operations['createPlan']['responses'][200]['content']['application/json']> }
    | { readonly status: 201; readonly headers: Only<{ readonly warning?: NonNullable<operations['createPlan']['responses'][201]['headers']['Warning']>; readonly location: operations['createPlan']['responses'][201]['headers']['Location']; readonly etag: operations['createPlan']['responses'][201]['headers']['ETag']; readonly 'change-token': operations['createPlan']['responses'][201]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['createPlan']['responses'][201]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['createPlan']['responses'][201]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['createPlan']['responses'][201]['headers']['Preference-Applied']> }>; readonly body: Body<operations['createPlan']['responses'][201]['content']['application/json']> }
    | { readonly status: 204; readonly headers: Only<{ readonly warning?: NonNullable<operations['createPlan']['responses'][204]['headers']['Warning']>; readonly location: operations['createPlan']['responses'][204]['headers']['Location']; readonly etag: operations['createPlan']['responses'][204]['headers']['ETag']; readonly 'change-token': operations['createPlan']['responses'][204]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['createPlan']['responses'][204]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['createPlan']['responses'][204]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['createPlan']['responses'][204]['headers']['Preference-Applied']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['createPlan']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['createPlan']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'already-exists' | 'object-owned' | 'ambiguous-id', Only<{ readonly etag?: NonNullable<operations['createPlan']['responses'][409]['headers']['ETag']> }>>
    | ProblemAnswer<'body-too-large' | 'too-many-plans', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['createPlan']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['createPlan']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['createPlan']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['createPlan']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body' | 'idempotency-key-reused', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['createPlan']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['createPlan']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['createPlan']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['createPlan']['responses'][503]['headers']['Retry-After'] }>>;
  suggest: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'cache-status'?: NonNullable<operations['suggest']['responses'][200]['headers']['Cache-Status']> }>; readonly body: Body<operations['suggest']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['suggest']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['suggest']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['suggest']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['suggest']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['suggest']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['suggest']['responses'][503]['headers']['Retry-After'] }>>;
  createQuote: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['createQuote']['responses'][200]['headers']['Cache-Control'] }>; readonly body: Body<operations['createQuote']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['createQuote']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['createQuote']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['createQuote']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['createQuote']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['createQuote']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['createQuote']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['createQuote']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['createQuote']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['createQuote']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['createQuote']['responses'][503]['headers']['Retry-After'] }>>;
  createGroupQuote: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['createGroupQuote']['responses'][200]['headers']['Cache-Control'] }>; readonly body: Body<operations['createGroupQuote']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['createGroupQuote']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['createGroupQuote']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['createGroupQuote']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['createGroupQuote']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['createGroupQuote']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['createGroupQuote']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['createGroupQuote']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['createGroupQuote']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['createGroupQuote']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['createGroupQuote']['responses'][503]['headers']['Retry-After'] }>>;
  findPlaces: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['findPlaces']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['findPlaces']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['findPlaces']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['findPlaces']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['findPlaces']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['findPlaces']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['findPlaces']['responses'][503]['headers']['Retry-After'] }>>;
  searchPlans: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'cache-status'?: NonNullable<operations['searchPlans']['responses'][200]['headers']['Cache-Status']>; readonly 'search-advice'?: NonNullable<operations['searchPlans']['responses'][200]['headers']['Search-Advice']> }>; readonly body: Body<operations['searchPlans']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter' | 'foreign-cursor', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['searchPlans']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['searchPlans']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['searchPlans']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['searchPlans']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['searchPlans']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['searchPlans']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['searchPlans']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['searchPlans']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['searchPlans']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['searchPlans']['responses'][503]['headers']['Retry-After'] }>>;
  searchPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['searchPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['searchPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['searchPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['searchPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['searchPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['searchPlanIndex']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['searchPlanIndex']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['searchPlanIndex']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['searchPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['searchPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['searchPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['searchPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  listPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['listPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['listPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  countPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['countPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['countPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['countPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['countPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['countPlanIndex']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['countPlanIndex']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['countPlanIndex']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['countPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['countPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['countPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['countPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  countWholePlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['countWholePlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countWholePlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['countWholePlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['countWholePlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['countWholePlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['countWholePlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['countWholePlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['countWholePlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['countWholePlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  multiSearch: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['multiSearch']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['multiSearch']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['multiSearch']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['multiSearch']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['multiSearch']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['multiSearch']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['multiSearch']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['multiSearch']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['multiSearch']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['multiSearch']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['multiSearch']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['multiSearch']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['multiSearch']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['multiSearch']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['multiSearch']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['multiSearch']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['multiSearch']['responses'][503]['headers']['Retry-After'] }>>;
  multiSearchPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['multiSearchPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['multiSearchPlanIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['multiSearchPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['multiSearchPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['multiSearchPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['multiSearchPlanIndex']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['multiSearchPlanIndex']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['multiSearchPlanIndex']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['multiSearchPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['multiSearchPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['multiSearchPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['multiSearchPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  searchAnyIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['searchAnyIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['searchAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['searchAnyIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['searchAnyIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['searchAnyIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['searchAnyIndex']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['searchAnyIndex']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['searchAnyIndex']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['searchAnyIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['searchAnyIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['searchAnyIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['searchAnyIndex']['responses'][503]['headers']['Retry-After'] }>>;
  listAnyIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['listAnyIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['listAnyIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listAnyIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listAnyIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listAnyIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listAnyIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listAnyIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listAnyIndex']['responses'][503]['headers']['Retry-After'] }>>;
  countAnyIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['countAnyIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['countAnyIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['countAnyIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['countAnyIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['countAnyIndex']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['countAnyIndex']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['countAnyIndex']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['countAnyIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['countAnyIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['countAnyIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['countAnyIndex']['responses'][503]['headers']['Retry-After'] }>>;
  countWholeAnyIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['countWholeAnyIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['countWholeAnyIndex']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['countWholeAnyIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['countWholeAnyIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['countWholeAnyIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['countWholeAnyIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['countWholeAnyIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['countWholeAnyIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['countWholeAnyIndex']['responses'][503]['headers']['Retry-After'] }>>;
  getPlanDocument: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocument']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocument']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/json'; readonly body: Body<operations['getPlanDocument']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocument']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocument']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['getPlanDocument']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getPlanDocument']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getPlanDocument']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | { readonly status: 404; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocument']['responses'][404]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocument']['responses'][404]['headers']['Warning']> }>; readonly type: 'application/json'; readonly body: Body<operations['getPlanDocument']['responses'][404]['content']['application/json']> }
    | { readonly status: 404; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocument']['responses'][404]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocument']['responses'][404]['headers']['Warning']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['getPlanDocument']['responses'][404]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getPlanDocument']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getPlanDocument']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getPlanDocument']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getPlanDocument']['responses'][503]['headers']['Retry-After'] }>>;
  getPlanDocuments: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocuments']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocuments']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/json'; readonly body: Body<operations['getPlanDocuments']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanDocuments']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getPlanDocuments']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['getPlanDocuments']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getPlanDocuments']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getPlanDocuments']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['getPlanDocuments']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['getPlanDocuments']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['getPlanDocuments']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getPlanDocuments']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getPlanDocuments']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getPlanDocuments']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getPlanDocuments']['responses'][503]['headers']['Retry-After'] }>>;
  getAnyDocuments: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getAnyDocuments']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getAnyDocuments']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/json'; readonly body: Body<operations['getAnyDocuments']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getAnyDocuments']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['getAnyDocuments']['responses'][200]['headers']['Warning']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['getAnyDocuments']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getAnyDocuments']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getAnyDocuments']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['getAnyDocuments']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['getAnyDocuments']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['getAnyDocuments']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getAnyDocuments']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getAnyDocuments']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getAnyDocuments']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getAnyDocuments']['responses'][503]['headers']['Retry-After'] }>>;
  continueScroll: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['continueScroll']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['continueScroll']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['continueScroll']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['continueScroll']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['continueScroll']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['continueScroll']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['continueScroll']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['continueScroll']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['continueScroll']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['continueScroll']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'cursor-expired', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['continueScroll']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['continueScroll']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['continueScroll']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['continueScroll']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['continueScroll']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['continueScroll']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['continueScroll']['responses'][503]['headers']['Retry-After'] }>>;
  closeScroll: 
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['closeScroll']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['closeScroll']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/json'; readonly body: Body<operations['closeScroll']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['closeScroll']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['closeScroll']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['closeScroll']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['closeScroll']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['closeScroll']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['closeScroll']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['closeScroll']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['closeScroll']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['closeScroll']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['closeScroll']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['closeScroll']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['closeScroll']['responses'][503]['headers']['Retry-After'] }>>;
  openPointInTime: 
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['openPointInTime']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['openPointInTime']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/json'; readonly body: Body<operations['openPointInTime']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['openPointInTime']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['openPointInTime']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['openPointInTime']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['openPointInTime']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['openPointInTime']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['openPointInTime']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['openPointInTime']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['openPointInTime']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['openPointInTime']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['openPointInTime']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['openPointInTime']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['openPointInTime']['responses'][503]['headers']['Retry-After'] }>>;
  closePointInTime: 
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['closePointInTime']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['closePointInTime']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/json'; readonly body: Body<operations['closePointInTime']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly warning?: NonNullable<operations['closePointInTime']['responses'][200]['headers']['Warning']>; readonly 'x-elastic-product'?: NonNullable<operations['closePointInTime']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['closePointInTime']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['closePointInTime']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['closePointInTime']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['closePointInTime']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['closePointInTime']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['closePointInTime']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['closePointInTime']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['closePointInTime']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['closePointInTime']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['closePointInTime']['responses'][503]['headers']['Retry-After'] }>>;
  getPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanIndex']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/json'; readonly body: Body<operations['getPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['getPlanIndex']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['getPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  pingPlanIndex: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['pingPlanIndex']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/json'; readonly body: Body<operations['pingPlanIndex']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['pingPlanIndex']['responses'][200]['headers']['X-Elastic-Product']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['pingPlanIndex']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['pingPlanIndex']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['pingPlanIndex']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['pingPlanIndex']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['pingPlanIndex']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['pingPlanIndex']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['pingPlanIndex']['responses'][503]['headers']['Retry-After'] }>>;
  findPlanFields: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['findPlanFields']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['findPlanFields']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['findPlanFields']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['findPlanFields']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['findPlanFields']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['findPlanFields']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['findPlanFields']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['findPlanFields']['responses'][415]['headers']['Accept-Post']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['findPlanFields']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['findPlanFields']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['findPlanFields']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['findPlanFields']['responses'][503]['headers']['Retry-After'] }>>;
  listPlanFields: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/json'; readonly body: Body<operations['listPlanFields']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers?: Only<{ readonly 'x-elastic-product'?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['X-Elastic-Product']>; readonly warning?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['Warning']>; readonly 'cache-status'?: NonNullable<operations['listPlanFields']['responses'][200]['headers']['Cache-Status']> }>; readonly type: 'application/vnd.elasticsearch+json'; readonly body: Body<operations['listPlanFields']['responses'][200]['content']['application/vnd.elasticsearch+json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listPlanFields']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listPlanFields']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listPlanFields']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listPlanFields']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listPlanFields']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listPlanFields']['responses'][503]['headers']['Retry-After'] }>>;
  getPlan: 
    | { readonly status: 200; readonly headers: Only<{ readonly etag: operations['getPlan']['responses'][200]['headers']['ETag']; readonly 'cache-control': operations['getPlan']['responses'][200]['headers']['Cache-Control']; readonly 'cache-status': operations['getPlan']['responses'][200]['headers']['Cache-Status']; readonly age?: NonNullable<operations['getPlan']['responses'][200]['headers']['Age']> }>; readonly body: Body<operations['getPlan']['responses'][200]['content']['application/json']> }
    | { readonly status: 304; readonly headers: Only<{ readonly etag: operations['getPlan']['responses'][304]['headers']['ETag']; readonly 'cache-control': operations['getPlan']['responses'][304]['headers']['Cache-Control']; readonly 'cache-status': operations['getPlan']['responses'][304]['headers']['Cache-Status']; readonly age?: NonNullable<operations['getPlan']['responses'][304]['headers']['Age']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getPlan']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getPlan']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['getPlan']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getPlan']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getPlan']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getPlan']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getPlan']['responses'][503]['headers']['Retry-After'] }>>;
  replacePlan: 
    | { readonly status: 200; readonly headers: Only<{ readonly warning?: NonNullable<operations['replacePlan']['responses'][200]['headers']['Warning']>; readonly etag: operations['replacePlan']['responses'][200]['headers']['ETag']; readonly 'change-token': operations['replacePlan']['responses'][200]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['replacePlan']['responses'][200]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['replacePlan']['responses'][200]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['replacePlan']['responses'][200]['headers']['Preference-Applied']> }>; readonly body: Body<operations['replacePlan']['responses'][200]['content']['application/json']> }
    | { readonly status: 201; readonly headers: Only<{ readonly warning?: NonNullable<operations['replacePlan']['responses'][201]['headers']['Warning']>; readonly etag: operations['replacePlan']['responses'][201]['headers']['ETag']; readonly 'change-token': operations['replacePlan']['responses'][201]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['replacePlan']['responses'][201]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['replacePlan']['responses'][201]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['replacePlan']['responses'][201]['headers']['Preference-Applied']> }>; readonly body: Body<operations['replacePlan']['responses'][201]['content']['application/json']> }
    | { readonly status: 204; readonly headers: Only<{ readonly warning?: NonNullable<operations['replacePlan']['responses'][204]['headers']['Warning']>; readonly etag: operations['replacePlan']['responses'][204]['headers']['ETag']; readonly 'change-token': operations['replacePlan']['responses'][204]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['replacePlan']['responses'][204]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['replacePlan']['responses'][204]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['replacePlan']['responses'][204]['headers']['Preference-Applied']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['replacePlan']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['replacePlan']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'object-owned' | 'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['replacePlan']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'body-too-large' | 'too-many-plans', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['replacePlan']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['replacePlan']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['replacePlan']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['replacePlan']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'precondition-required', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['replacePlan']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['replacePlan']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['replacePlan']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['replacePlan']['responses'][503]['headers']['Retry-After'] }>>;
  patchPlan: 
    | { readonly status: 200; readonly headers: Only<{ readonly warning?: NonNullable<operations['patchPlan']['responses'][200]['headers']['Warning']>; readonly etag: operations['patchPlan']['responses'][200]['headers']['ETag']; readonly 'change-token': operations['patchPlan']['responses'][200]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['patchPlan']['responses'][200]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['patchPlan']['responses'][200]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['patchPlan']['responses'][200]['headers']['Preference-Applied']> }>; readonly body: Body<operations['patchPlan']['responses'][200]['content']['application/json']> }
    | { readonly status: 204; readonly headers: Only<{ readonly warning?: NonNullable<operations['patchPlan']['responses'][204]['headers']['Warning']>; readonly etag: operations['patchPlan']['responses'][204]['headers']['ETag']; readonly 'change-token': operations['patchPlan']['responses'][204]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['patchPlan']['responses'][204]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['patchPlan']['responses'][204]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['patchPlan']['responses'][204]['headers']['Preference-Applied']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['patchPlan']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['patchPlan']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'object-owned' | 'patch-test-failed' | 'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['patchPlan']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['patchPlan']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['patchPlan']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['patchPlan']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['patchPlan']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body' | 'patch-not-applicable' | 'invalid-result', Only<NoHeaders>>
    | ProblemAnswer<'precondition-required', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['patchPlan']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['patchPlan']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['patchPlan']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['patchPlan']['responses'][503]['headers']['Retry-After'] }>>;
  deletePlan: 
    | { readonly status: 204; readonly headers: Only<{ readonly 'change-token': operations['deletePlan']['responses'][204]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['deletePlan']['responses'][204]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['deletePlan']['responses'][204]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['deletePlan']['responses'][204]['headers']['Preference-Applied']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['deletePlan']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['deletePlan']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['deletePlan']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'precondition-required', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['deletePlan']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['deletePlan']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['deletePlan']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['deletePlan']['responses'][503]['headers']['Retry-After'] }>>;
  listRevisions: 
    | { readonly status: 200; readonly headers?: Only<{ readonly link?: NonNullable<operations['listRevisions']['responses'][200]['headers']['Link']> }>; readonly body: Body<operations['listRevisions']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listRevisions']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listRevisions']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listRevisions']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listRevisions']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listRevisions']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listRevisions']['responses'][503]['headers']['Retry-After'] }>>;
  getRevision: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getRevision']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getRevision']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getRevision']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getRevision']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getRevision']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getRevision']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getRevision']['responses'][503]['headers']['Retry-After'] }>>;
  getBase: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getBase']['responses'][200]['content']['application/json']> }
    | { readonly status: 204; readonly headers?: Only<NoHeaders>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getBase']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getBase']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getBase']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getBase']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getBase']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getBase']['responses'][503]['headers']['Retry-After'] }>>;
  undoRevision: 
    | { readonly status: 200; readonly headers: Only<{ readonly warning?: NonNullable<operations['undoRevision']['responses'][200]['headers']['Warning']>; readonly etag: operations['undoRevision']['responses'][200]['headers']['ETag']; readonly 'change-token': operations['undoRevision']['responses'][200]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['undoRevision']['responses'][200]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['undoRevision']['responses'][200]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['undoRevision']['responses'][200]['headers']['Preference-Applied']> }>; readonly body: Body<operations['undoRevision']['responses'][200]['content']['application/json']> }
    | { readonly status: 204; readonly headers: Only<{ readonly warning?: NonNullable<operations['undoRevision']['responses'][204]['headers']['Warning']>; readonly etag: operations['undoRevision']['responses'][204]['headers']['ETag']; readonly 'change-token': operations['undoRevision']['responses'][204]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['undoRevision']['responses'][204]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['undoRevision']['responses'][204]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['undoRevision']['responses'][204]['headers']['Preference-Applied']> }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['undoRevision']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['undoRevision']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'undo-conflict' | 'object-owned' | 'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['undoRevision']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'too-many-plans', Only<NoHeaders>>
    | ProblemAnswer<'invalid-result', Only<NoHeaders>>
    | ProblemAnswer<'precondition-required', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['undoRevision']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['undoRevision']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['undoRevision']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['undoRevision']['responses'][503]['headers']['Retry-After'] }>>;
  getDifference: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getDifference']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getDifference']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getDifference']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getDifference']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getDifference']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getDifference']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getDifference']['responses'][503]['headers']['Retry-After'] }>>;
  getFindings: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getFindings']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getFindings']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getFindings']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getFindings']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getFindings']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getFindings']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getFindings']['responses'][503]['headers']['Retry-After'] }>>;
  getIndexing: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getIndexing']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getIndexing']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getIndexing']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getIndexing']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getIndexing']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getIndexing']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getIndexing']['responses'][503]['headers']['Retry-After'] }>>;
  createTransaction: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'change-token': operations['createTransaction']['responses'][200]['headers']['Change-Token']; readonly 'idempotency-replayed'?: NonNullable<operations['createTransaction']['responses'][200]['headers']['Idempotency-Replayed']>; readonly 'indexing-state'?: NonNullable<operations['createTransaction']['responses'][200]['headers']['Indexing-State']>; readonly 'preference-applied'?: NonNullable<operations['createTransaction']['responses'][200]['headers']['Preference-Applied']> }>; readonly body: Body<operations['createTransaction']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['createTransaction']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['createTransaction']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'already-exists' | 'object-owned' | 'undo-conflict' | 'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large' | 'too-many-plans', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['createTransaction']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['createTransaction']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['createTransaction']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['createTransaction']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body' | 'invalid-result' | 'patch-not-applicable' | 'idempotency-key-reused', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['createTransaction']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['createTransaction']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['createTransaction']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['createTransaction']['responses'][503]['headers']['Retry-After'] }>>;
  listChangeSets: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['listChangeSets']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listChangeSets']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listChangeSets']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listChangeSets']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listChangeSets']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listChangeSets']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listChangeSets']['responses'][503]['headers']['Retry-After'] }>>;
  listAllRevisions: 
    | { readonly status: 200; readonly headers?: Only<{ readonly link?: NonNullable<operations['listAllRevisions']['responses'][200]['headers']['Link']> }>; readonly body: Body<operations['listAllRevisions']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listAllRevisions']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listAllRevisions']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listAllRevisions']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listAllRevisions']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listAllRevisions']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listAllRevisions']['responses'][503]['headers']['Retry-After'] }>>;
  getObject: 
    | { readonly status: 200; readonly headers: Only<{ readonly etag: operations['getObject']['responses'][200]['headers']['ETag']; readonly 'cache-control': operations['getObject']['responses'][200]['headers']['Cache-Control']; readonly link: operations['getObject']['responses'][200]['headers']['Link'] }>; readonly body: Body<operations['getObject']['responses'][200]['content']['application/json']> }
    | { readonly status: 304; readonly headers: Only<{ readonly etag: operations['getObject']['responses'][304]['headers']['ETag']; readonly 'cache-control': operations['getObject']['responses'][304]['headers']['Cache-Control'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getObject']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getObject']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'ambiguous-id', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['getObject']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getObject']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getObject']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getObject']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getObject']['responses'][503]['headers']['Retry-After'] }>>;
  getMarket: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'change-token'?: NonNullable<operations['getMarket']['responses'][200]['headers']['Change-Token']> }>; readonly body: Body<operations['getMarket']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getMarket']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getMarket']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getMarket']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getMarket']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getMarket']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getMarket']['responses'][503]['headers']['Retry-After'] }>>;
  declareMarket: 
    | { readonly status: 204; readonly headers: Only<{ readonly 'change-token': operations['declareMarket']['responses'][204]['headers']['Change-Token'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['declareMarket']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['declareMarket']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['declareMarket']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['declareMarket']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['declareMarket']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['declareMarket']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['declareMarket']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['declareMarket']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['declareMarket']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['declareMarket']['responses'][503]['headers']['Retry-After'] }>>;
  listPositions: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['listPositions']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listPositions']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org' | 'insurance-off', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listPositions']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listPositions']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listPositions']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listPositions']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listPositions']['responses'][503]['headers']['Retry-After'] }>>;
  replaceDrugLists: 
    | { readonly status: 204; readonly headers: Only<{ readonly 'change-token': operations['replaceDrugLists']['responses'][204]['headers']['Change-Token'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['replaceDrugLists']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['replaceDrugLists']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['replaceDrugLists']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['replaceDrugLists']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['replaceDrugLists']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['replaceDrugLists']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['replaceDrugLists']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['replaceDrugLists']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['replaceDrugLists']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['replaceDrugLists']['responses'][503]['headers']['Retry-After'] }>>;
  getDrugLists: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getDrugLists']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getDrugLists']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getDrugLists']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getDrugLists']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getDrugLists']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getDrugLists']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getDrugLists']['responses'][503]['headers']['Retry-After'] }>>;
  getDrugNames: 
    | { readonly status: 200; readonly headers: Only<{ readonly etag: operations['getDrugNames']['responses'][200]['headers']['ETag']; readonly 'cache-control': operations['getDrugNames']['responses'][200]['headers']['Cache-Control']; readonly vary: operations['getDrugNames']['responses'][200]['headers']['Vary']; readonly 'content-encoding'?: NonNullable<operations['getDrugNames']['responses'][200]['headers']['Content-Encoding']> }>; readonly body: Body<operations['getDrugNames']['responses'][200]['content']['application/json']> }
    | { readonly status: 304; readonly headers: Only<{ readonly etag: operations['getDrugNames']['responses'][304]['headers']['ETag']; readonly 'cache-control': operations['getDrugNames']['responses'][304]['headers']['Cache-Control']; readonly vary: operations['getDrugNames']['responses'][304]['headers']['Vary'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getDrugNames']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getDrugNames']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getDrugNames']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getDrugNames']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getDrugNames']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getDrugNames']['responses'][503]['headers']['Retry-After'] }>>;
  replaceDrugNames: 
    | { readonly status: 204; readonly headers: Only<{ readonly 'change-token': operations['replaceDrugNames']['responses'][204]['headers']['Change-Token'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['replaceDrugNames']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['replaceDrugNames']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['replaceDrugNames']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['replaceDrugNames']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['replaceDrugNames']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['replaceDrugNames']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['replaceDrugNames']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['replaceDrugNames']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['replaceDrugNames']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['replaceDrugNames']['responses'][503]['headers']['Retry-After'] }>>;
  getSchema: 
    | { readonly status: 200; readonly headers: Only<{ readonly etag: operations['getSchema']['responses'][200]['headers']['ETag'] }>; readonly body: Body<operations['getSchema']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getSchema']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getSchema']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getSchema']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getSchema']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getSchema']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getSchema']['responses'][503]['headers']['Retry-After'] }>>;
  replaceSchema: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['replaceSchema']['responses'][200]['content']['application/json']> }
    | { readonly status: 204; readonly headers: Only<{ readonly etag: operations['replaceSchema']['responses'][204]['headers']['ETag'] }>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['replaceSchema']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['replaceSchema']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'precondition-failed', Only<{ readonly etag?: NonNullable<operations['replaceSchema']['responses'][412]['headers']['ETag']> }>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['replaceSchema']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['replaceSchema']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['replaceSchema']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['replaceSchema']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'precondition-required', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['replaceSchema']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['replaceSchema']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['replaceSchema']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['replaceSchema']['responses'][503]['headers']['Retry-After'] }>>;
  changes: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['changes']['responses'][200]['headers']['Cache-Control']; readonly link?: NonNullable<operations['changes']['responses'][200]['headers']['Link']>; readonly 'change-token'?: NonNullable<operations['changes']['responses'][200]['headers']['Change-Token']> }>; readonly type: 'application/json'; readonly body: Body<operations['changes']['responses'][200]['content']['application/json']> }
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['changes']['responses'][200]['headers']['Cache-Control']; readonly link?: NonNullable<operations['changes']['responses'][200]['headers']['Link']>; readonly 'change-token'?: NonNullable<operations['changes']['responses'][200]['headers']['Change-Token']> }>; readonly type: 'text/event-stream'; readonly body: Stream }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['changes']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['changes']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-old', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['changes']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['changes']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['changes']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['changes']['responses'][503]['headers']['Retry-After'] }>>;
  getManifest: 
    | { readonly status: 200; readonly headers: Only<{ readonly link?: NonNullable<operations['getManifest']['responses'][200]['headers']['Link']>; readonly 'change-token': operations['getManifest']['responses'][200]['headers']['Change-Token'] }>; readonly body: Body<operations['getManifest']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getManifest']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getManifest']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getManifest']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getManifest']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getManifest']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getManifest']['responses'][503]['headers']['Retry-After'] }>>;
  getPipeline: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getPipeline']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getPipeline']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getPipeline']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getPipeline']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getPipeline']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getPipeline']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getPipeline']['responses'][503]['headers']['Retry-After'] }>>;
  getConsumers: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getConsumers']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getConsumers']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getConsumers']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getConsumers']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getConsumers']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getConsumers']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getConsumers']['responses'][503]['headers']['Retry-After'] }>>;
  listDeadLetters: 
    | { readonly status: 200; readonly headers?: Only<{ readonly link?: NonNullable<operations['listDeadLetters']['responses'][200]['headers']['Link']> }>; readonly body: Body<operations['listDeadLetters']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listDeadLetters']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listDeadLetters']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listDeadLetters']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listDeadLetters']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listDeadLetters']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listDeadLetters']['responses'][503]['headers']['Retry-After'] }>>;
  getDeadLetter: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getDeadLetter']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getDeadLetter']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getDeadLetter']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getDeadLetter']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getDeadLetter']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getDeadLetter']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getDeadLetter']['responses'][503]['headers']['Retry-After'] }>>;
  dropDeadLetter: 
    | { readonly status: 204; readonly headers?: Only<NoHeaders>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['dropDeadLetter']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['dropDeadLetter']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['dropDeadLetter']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['dropDeadLetter']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['dropDeadLetter']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['dropDeadLetter']['responses'][503]['headers']['Retry-After'] }>>;
  redriveDeadLetter: 
    | { readonly status: 202; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['redriveDeadLetter']['responses'][202]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['redriveDeadLetter']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['redriveDeadLetter']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['redriveDeadLetter']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['redriveDeadLetter']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['redriveDeadLetter']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['redriveDeadLetter']['responses'][503]['headers']['Retry-After'] }>>;
  redriveDeadLetters: 
    | { readonly status: 202; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['redriveDeadLetters']['responses'][202]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['redriveDeadLetters']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['redriveDeadLetters']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['redriveDeadLetters']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['redriveDeadLetters']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['redriveDeadLetters']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['redriveDeadLetters']['responses'][503]['headers']['Retry-After'] }>>;
  startRebuild: 
    | { readonly status: 202; readonly headers: Only<{ readonly location: operations['startRebuild']['responses'][202]['headers']['Location'] }>; readonly body: Body<operations['startRebuild']['responses'][202]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['startRebuild']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['startRebuild']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'rebuild-running', Only<{ readonly location: operations['startRebuild']['responses'][409]['headers']['Location'] }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['startRebuild']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['startRebuild']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['startRebuild']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['startRebuild']['responses'][503]['headers']['Retry-After'] }>>;
  getRebuild: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getRebuild']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getRebuild']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['getRebuild']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getRebuild']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getRebuild']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getRebuild']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getRebuild']['responses'][503]['headers']['Retry-After'] }>>;
  importPlans: 
    | { readonly status: 200; readonly headers?: Only<{ readonly 'preference-applied'?: NonNullable<operations['importPlans']['responses'][200]['headers']['Preference-Applied']> }>; readonly body: Stream }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['importPlans']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['importPlans']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['importPlans']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['importPlans']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['importPlans']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['importPlans']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['importPlans']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['importPlans']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['importPlans']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['importPlans']['responses'][503]['headers']['Retry-After'] }>>;
  exportPlans: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'change-token': operations['exportPlans']['responses'][200]['headers']['Change-Token'] }>; readonly body: Stream }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['exportPlans']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['exportPlans']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['exportPlans']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['exportPlans']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['exportPlans']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['exportPlans']['responses'][503]['headers']['Retry-After'] }>>;
  getMe: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['getMe']['responses'][200]['headers']['Cache-Control'] }>; readonly body: Body<operations['getMe']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['getMe']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['getMe']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['getMe']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['getMe']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['getMe']['responses'][503]['headers']['Retry-After'] }>>;
  listSearchKeys: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['listSearchKeys']['responses'][200]['headers']['Cache-Control'] }>; readonly body: Body<operations['listSearchKeys']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['listSearchKeys']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['listSearchKeys']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['listSearchKeys']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['listSearchKeys']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['listSearchKeys']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable', Only<{ readonly 'retry-after': operations['listSearchKeys']['responses'][503]['headers']['Retry-After'] }>>;
  createSearchKey: 
    | { readonly status: 200; readonly headers: Only<{ readonly 'cache-control': operations['createSearchKey']['responses'][200]['headers']['Cache-Control'] }>; readonly body: Body<operations['createSearchKey']['responses'][200]['content']['application/json']> }
    | { readonly status: 201; readonly headers: Only<{ readonly 'cache-control': operations['createSearchKey']['responses'][201]['headers']['Cache-Control'] }>; readonly body: Body<operations['createSearchKey']['responses'][201]['content']['application/json']> }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['createSearchKey']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['createSearchKey']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'body-timeout', Only<NoHeaders>>
    | ProblemAnswer<'body-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unsupported-media-type', Only<{ readonly 'accept-encoding'?: NonNullable<operations['createSearchKey']['responses'][415]['headers']['Accept-Encoding']>; readonly accept?: NonNullable<operations['createSearchKey']['responses'][415]['headers']['Accept']>; readonly 'accept-post'?: NonNullable<operations['createSearchKey']['responses'][415]['headers']['Accept-Post']>; readonly 'accept-patch'?: NonNullable<operations['createSearchKey']['responses'][415]['headers']['Accept-Patch']> }>>
    | ProblemAnswer<'invalid-body', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['createSearchKey']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['createSearchKey']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['createSearchKey']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['createSearchKey']['responses'][503]['headers']['Retry-After'] }>>;
  resumeSearchKey: 
    | { readonly status: 204; readonly headers?: Only<NoHeaders>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['resumeSearchKey']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['resumeSearchKey']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['resumeSearchKey']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['resumeSearchKey']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['resumeSearchKey']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['resumeSearchKey']['responses'][503]['headers']['Retry-After'] }>>;
  revokeSearchKey: 
    | { readonly status: 204; readonly headers?: Only<NoHeaders>; readonly body?: undefined }
    | ProblemAnswer<'malformed-body' | 'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'unauthenticated' | 'invalid-token', Only<{ readonly 'www-authenticate': operations['revokeSearchKey']['responses'][401]['headers']['WWW-Authenticate'] }>>
    | ProblemAnswer<'insufficient-scope' | 'foreign-org', Only<{ readonly 'www-authenticate'?: NonNullable<operations['revokeSearchKey']['responses'][403]['headers']['WWW-Authenticate']> }>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'too-many-requests', Only<{ readonly 'retry-after': operations['revokeSearchKey']['responses'][429]['headers']['Retry-After']; readonly ratelimit?: NonNullable<operations['revokeSearchKey']['responses'][429]['headers']['RateLimit']>; readonly 'ratelimit-policy'?: NonNullable<operations['revokeSearchKey']['responses'][429]['headers']['RateLimit-Policy']> }>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'outcome-unknown', Only<{ readonly 'retry-after': operations['revokeSearchKey']['responses'][503]['headers']['Retry-After'] }>>;
  getSignIn: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getSignIn']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'not-found', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>;
  getLiveness: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getLiveness']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>;
  getReadiness: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: Body<operations['getReadiness']['responses'][200]['content']['application/json']> }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>
    | ProblemAnswer<'unavailable' | 'stopping', Only<{ readonly 'retry-after': operations['getReadiness']['responses'][503]['headers']['Retry-After'] }>>;
  getMetrics: 
    | { readonly status: 200; readonly headers?: Only<NoHeaders>; readonly body: operations['getMetrics']['responses'][200]['content']['text/plain; version=0.0.4'] }
    | ProblemAnswer<'malformed-parameter', Only<NoHeaders>>
    | ProblemAnswer<'not-acceptable', Only<NoHeaders>>
    | ProblemAnswer<'head-too-large', Only<NoHeaders>>;
}

export type OperationId = keyof Requests;

/** One function for each operation. The application passes `Context` to all of them. */
export type Handlers<Context> = {
  readonly [Id in OperationId]: (request: Requests[Id], context: Context) => Answers[Id] | Promise<Answers[Id]>;
};
