// Generated from the contract by openapi-elysia. Change the contract instead.

/** An error in a value: a JSON pointer (RFC 6901) to it, and a description. */
export interface Fault {
  readonly pointer: string;
  readonly detail: string;
}

/** Returns the errors of a value; none if it is valid. */
export type Check = (value: unknown) => readonly Fault[];

export declare const checkAge: Check;
export declare const checkAmount: Check;
export declare const checkCacheControl: Check;
export declare const checkCacheStatus: Check;
export declare const checkChanges: Check;
export declare const checkChangesLimit: Check;
export declare const checkCounty: Check;
export declare const checkCreatePlanQueryIsDryRun: Check;
export declare const checkCreateQuote200CacheControl: Check;
export declare const checkDay: Check;
export declare const checkDeadLetter: Check;
export declare const checkDeadLetterId: Check;
export declare const checkDeadLetterPage: Check;
export declare const checkDeadLetterSummary: Check;
export declare const checkDifference: Check;
export declare const checkEntityTag: Check;
export declare const checkEntityTags: Check;
export declare const checkFindPlacesQueryLimit: Check;
export declare const checkGetMarketPathPlanYear: Check;
export declare const checkGetPlanQueryAsOf: Check;
export declare const checkGroupQuote: Check;
export declare const checkGroupQuoteRequest: Check;
export declare const checkHeaderText: Check;
export declare const checkHealth: Check;
export declare const checkIdempotencyKey: Check;
export declare const checkIdempotencyReplayed: Check;
export declare const checkImportPlansQueryExisting: Check;
export declare const checkIndexing: Check;
export declare const checkIndexingState: Check;
export declare const checkJsonPatch: Check;
export declare const checkLimit: Check;
export declare const checkListPlansQueryAge: Check;
export declare const checkListPlansQueryAttribute: Check;
export declare const checkListPlansQueryFacets: Check;
export declare const checkListPlansQueryInclude: Check;
export declare const checkListPlansQueryMarket: Check;
export declare const checkListPlansQueryMetalLevel: Check;
export declare const checkListPlansQueryObjectId: Check;
export declare const checkListPlansQueryPlanType: Check;
export declare const checkListPlansQueryPlanYear: Check;
export declare const checkListPlansQuerySort: Check;
export declare const checkListPlansQueryState: Check;
export declare const checkListPlansQueryVariant: Check;
export declare const checkListPlansQueryZipCode: Check;
export declare const checkLocation: Check;
export declare const checkMarketDeclaration: Check;
export declare const checkMergePatch: Check;
export declare const checkMetrics: Check;
export declare const checkMonthlyPrice: Check;
export declare const checkNextLink: Check;
export declare const checkObjectId: Check;
export declare const checkOrg: Check;
export declare const checkPipeline: Check;
export declare const checkPlaces: Check;
export declare const checkPlan: Check;
export declare const checkPlanMerge: Check;
export declare const checkPlanObject: Check;
export declare const checkPlanPage: Check;
export declare const checkPosition: Check;
export declare const checkPrefer: Check;
export declare const checkProblem: Check;
export declare const checkQuote: Check;
export declare const checkQuoteRequest: Check;
export declare const checkRebuild: Check;
export declare const checkRebuildId: Check;
export declare const checkRedriveCount: Check;
export declare const checkRetryAfter: Check;
export declare const checkRevision: Check;
export declare const checkRevisionNumber: Check;
export declare const checkRevisionPage: Check;
export declare const checkSearchRequest: Check;
export declare const checkSearchResult: Check;
export declare const checkState: Check;
export declare const checkSuggestQueryInclude: Check;
export declare const checkSuggestQueryLimit: Check;
export declare const checkSuggestions: Check;
export declare const checkWords: Check;
export declare const checkWorkQueue: Check;
