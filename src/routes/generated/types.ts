// Generated from the contract by openapi-elysia. Change the contract instead.
export interface paths {
    "/v1/plans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List plans
         * @description Returns the plans that match all given filters. Results come from the search index, which lags writes by about a second; send a `Change-Token` to include a write, unless the index rejected that plan. Plans written while you paginate are neither repeated nor skipped, unless the write changes the property that you sort by. For a consistent snapshot, use `searchPlans` with `paged`. A list that is sorted by a cost, without facets or further filters, comes from memory instead, and also has the plans that the index lacks. Without a token, the plans lack `custom`. With `include=plan`, an item whose custom fields are hidden has the `revision` 1, so that writing it back gets 412 instead of deleting them.
         */
        get: operations["listPlans"];
        put?: never;
        /**
         * Create a plan
         * @description Creates a plan and everything in it. Planbase supplies `_org`, `objectType`, `creationDate`, and the IDs of children if you leave them out. Every `objectId` must be unique in your organization, or the request fails with 409 `object-owned`. That includes services, even if other plans cover the same ones. To identify the same service across plans, use the benefit's `code`. The new plan becomes searchable within about a second; send `Prefer: wait=5` to wait up to five seconds for that, and read the outcome in `Indexing-State`.
         */
        post: operations["createPlan"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/suggestions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Suggest search terms
         * @description Returns service names and plan types for autocompletion. A service name matches if it contains all words of `prefix`, the last of which may be incomplete; a plan type matches if it starts with `prefix`. Case is ignored.
         */
        get: operations["suggest"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote plans for a household
         * @description Returns the plans that a household can buy where it lives, with the monthly premium after the premium tax credit and the cost of care. Each plan appears once, in the variant that the household qualifies for. Nothing is stored. This is a `POST` to keep incomes and health needs out of URLs; they are never logged or cached, either. If the ZIP code spans several counties, the response is a 422 that lists them in `counties`.
         */
        post: operations["createQuote"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/group-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote an employer's census
         * @description Prices small-group plans for up to 5,000 employees and splits each premium between the employer and the employees, or tests an individual coverage HRA (ICHRA) for affordability, employee by employee. A census has no names or dates of birth, and is never stored, logged or cached. A row with a missing or impossible value gets an `error`, and the others are still quoted.
         */
        post: operations["createGroupQuote"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/places": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find counties by ZIP code, city or name
         * @description Returns the counties that match the text, each once. Counties where your organization has plans come first, then exact matches before prefix matches, then larger places before smaller ones. ZIP codes and cities are from GeoNames (geonames.org), licensed under CC BY 4.0.
         */
        get: operations["findPlaces"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Search plans and their objects
         * @description Searches with a subset of the Elasticsearch query DSL. To find plans, name a field by its path in the plan's JSON, such as `planCostShares.deductible`. Use `nested` for several conditions on the same item of a list. Without a path, every object in a plan can be a hit of its own, and `has_child` and `has_parent` match related objects. Unsupported queries fail with a 422 that points to the clause and says what to write. Results include only plans that the caller can access.
         */
        post: operations["searchPlans"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Search by URL
         * @description Finds the caller's plans that match `q`, or all of them without it, and by default returns the first ten. To send a body, use `POST`: a `GET` with a body gets 400.
         */
        get: operations["listPlanIndex"];
        put?: never;
        /**
         * Search plans as in Elasticsearch
         * @description Answers as if Elasticsearch had one read-only index, `plans`, with the JSON of the caller's plans, in which the lists are `nested`. Elastic's clients work with `/v1/elastic` as their address. Each hit shows its plan at the revision that matched. This is a subset of the query DSL: anything else gets 400, with its place and what to write. Below `/v1/elastic`, `Authorization: ApiKey TOKEN` means the same as `Bearer TOKEN`, and a search key can take the token's place. `collapse` keeps the first plan for each value of a label, such as `state`. In ranges and sorts, `_updated` is the time of a plan's last write.
         */
        post: operations["searchPlanIndex"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_count": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Count by URL
         * @description Counts the caller's plans that match `q`, or all of them without it. To send a body, use `POST`: a `GET` with a body gets 400.
         */
        get: operations["countWholePlanIndex"];
        put?: never;
        /**
         * Count the plans that match a query
         * @description Takes only a `query`, as in `POST /v1/elastic/plans/_search`.
         */
        post: operations["countPlanIndex"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_msearch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send several searches for plans
         * @description Runs up to ten searches, one after another. Each counts as a request, and they share the limits on the size of a response. An invalid search fails alone, with the `status` 400 in its response.
         */
        post: operations["multiSearch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_msearch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send several searches to the index of plans
         * @description The same as `POST /v1/elastic/_msearch`, for clients that name the index in the path.
         */
        post: operations["multiSearchPlanIndex"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Search by URL without naming the index
         * @description The same as `GET /v1/elastic/plans/_search`, for clients that name no index.
         */
        get: operations["listAnyIndex"];
        put?: never;
        /**
         * Search plans without naming the index
         * @description The same as `POST /v1/elastic/plans/_search`, for clients that name no index. A search with `pit` names none.
         */
        post: operations["searchAnyIndex"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_count": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Count by URL without naming the index
         * @description The same as `GET /v1/elastic/plans/_count`, for clients that name no index.
         */
        get: operations["countWholeAnyIndex"];
        put?: never;
        /**
         * Count plans without naming the index
         * @description The same as `POST /v1/elastic/plans/_count`, for clients that name no index.
         */
        post: operations["countAnyIndex"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_doc/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a plan as in Elasticsearch
         * @description Returns the current revision, even if it is not searchable yet. `HEAD` is a client's `exists`. Another organization's plan is not found.
         */
        get: operations["getPlanDocument"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_mget": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get several plans by their IDs
         * @description Takes up to 1,000 `ids`, or as many `docs`, each with an `_id` and optionally a `_source`. Answers in the same order.
         */
        post: operations["getPlanDocuments"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_mget": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get several plans without naming the index
         * @description The same as `POST /v1/elastic/plans/_mget`, for clients that name no index.
         */
        post: operations["getAnyDocuments"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_search/scroll": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get the next page of a scroll
         * @description Takes the previous page's `_scroll_id` as `scroll_id`, and optionally a new duration as `scroll`. Always send the newest ID, because the same ID gives the same page again. Once a scroll's first ID has delivered hits, it can be repeated once, with a warning, and then gets 410. A page that would be too large has fewer hits than `size`, and a warning. A page is empty only at the end. Each page renews the snapshot, for at most an hour in all.
         */
        post: operations["continueScroll"];
        /**
         * Close scrolls
         * @description Takes one `scroll_id`, or a list of up to 100, and releases their snapshots.
         */
        delete: operations["closeScroll"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_pit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Open a point in time
         * @description Takes a snapshot, which the same caller can search with `pit`. Each search renews it, for at most an hour in all.
         */
        post: operations["openPointInTime"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/_pit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Close a point in time
         * @description Takes its `id`, and releases the snapshot.
         */
        delete: operations["closePointInTime"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Confirm that the index of plans exists
         * @description `HEAD` is a client's `indices.exists`. The index shows neither mappings nor settings.
         */
        get: operations["getPlanIndex"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Answer an Elasticsearch client's ping
         * @description Confirms the address and the token, also with a trailing slash. It does not check the search index.
         */
        get: operations["pingPlanIndex"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/elastic/plans/_field_caps": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the searchable fields
         * @description Lists the fields of plans by their paths, including the caller's custom fields. One of those has the type `double`, `date`, or `boolean` if all its values work as that, and otherwise `text`. An object in `custom` has the type `object`, and a list of objects `nested`. Of each map, such as `custom`, the 500 most used names are listed, and a `Warning` says if there are more.
         */
        get: operations["listPlanFields"];
        put?: never;
        /**
         * List the searchable fields that a body names
         * @description Like the `GET`, but `fields` can be in the body, where Elastic's clients send it.
         */
        post: operations["findPlanFields"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        /**
         * Get a plan
         * @description Returns the plan as stored. Send its `ETag` in `If-None-Match` to get 304 if it has not changed. The response may come from a cache that is at most a second old (`Cache-Status`). Send a `Change-Token` to include a write, or `Cache-Control: no-cache` for the current state. With `asOf`, it returns an earlier state, which is never served from the cache.
         */
        get: operations["getPlan"];
        /**
         * Create or replace a plan
         * @description Replaces the whole plan if its `ETag` is in `If-Match`. With `If-None-Match: *` instead, creates the plan if it does not exist. Sending an unchanged plan keeps its revision. `objectId` and `_org` cannot be changed. If you leave out `creationDate` or the ID of a child, the stored one is kept.
         *
         *     If you get no response, retry; these preconditions keep the request from being applied twice. With an `Idempotency-Key`, the retry returns the original response. Without one, a 412 may mean that the first request succeeded, so read the plan to check.
         *
         *     To try the example, take the `ETag` from `getPlan`, with its quotes, as `If-Match`.
         */
        put: operations["replacePlan"];
        post?: never;
        /**
         * Delete a plan
         * @description Deletes the plan and everything in it if its `ETag` is in `If-Match`. Searches stop finding it within about a second. Its revisions are kept.
         */
        delete: operations["deletePlan"];
        options?: never;
        head?: never;
        /**
         * Update a plan
         * @description Changes parts of the plan if its `ETag` is in `If-Match`. The `Content-Type` selects the kind of patch:
         *
         *     - `application/json`: a partial plan. Its values replace the stored ones. An object in a list is matched by its
         *       `objectId`. Without one, it is matched by its `code`, or else by its name, in any letter case and without outer
         *       spaces. An exact name wins, and otherwise several matches return 422. A
         *       network tier's cost sharing is matched by its `tier`. An unmatched object is added to the list. Nothing is
         *       removed.
         *     - `application/merge-patch+json`: JSON Merge Patch (RFC 7396). Replaces lists as a whole.
         *     - `application/json-patch+json`: JSON Patch (RFC 6902), which can remove a service from its list. A failed
         *       `test` returns 409, and a path that does not exist returns 422. Using `test` requires the `plans:read` scope.
         *
         *     **Rates in a partial plan.** To change the rate at age 21 in rating area 10, send
         *     `{"premiums": [{"ratingArea": 10, "prices": {"21": 450}}]}`. Each entry of `premiums` that you send is matched
         *     to a stored entry and merged into it:
         *
         *     1. **Match by place.** The candidates are the stored entries with the same `ratingArea`. If you send `counties`
         *        or `zipCodes` that some of them have, only those remain.
         *     2. **Match by period.** The candidate with the same `validFrom` and `validTo` is changed. If you omit
         *        `validFrom`, the candidate without one is changed, or else the only candidate.
         *     3. **Merge.** Your prices replace those of the same ages and family tiers, and those ages leave `unknownAges`.
         *        Your counties and ZIP codes are added. If all of them are new and you send a full set of different prices,
         *        they become a separate entry instead.
         *     4. **Or add a period.** Dates that match no candidate add an entry, which replaces the days that it overlaps.
         *        Values that you omit are copied from the overlapped entry. An earlier `validTo` without new prices only
         *        shortens the stored entry.
         *
         *     The response is 422 `patch-not-applicable`, and lists the stored entries, in three cases: several entries match,
         *     a new price would also apply to places that you left out, or a new price could never be quoted, as in an entry
         *     without counties.
         *
         *     If you change a benefit's amounts, and send no `text` that fits them, the text is removed, and the header `Warning` says so.
         *
         *     With every kind of patch, a new object needs only what it needs in `createPlan`.
         *
         *     If the result is not a valid plan, nothing changes. `objectId` and `_org` cannot be changed.
         */
        patch: operations["patchPlan"];
        trace?: never;
    };
    "/v1/plans/{objectId}/revisions": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        /**
         * List the revisions of a plan
         * @description Returns who changed the plan, how, and when, newest first. Revisions outlive the plan. If other organizations have had a plan with this ID, their revisions are not listed. New revisions are listed after about a second; send a `Change-Token` to include a write.
         */
        get: operations["listRevisions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/revisions/{revision}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        /**
         * Get a revision of a plan
         * @description Returns the plan as it was at this revision. Available as soon as the write returns.
         */
        get: operations["getRevision"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/revisions/{revision}/base": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        /**
         * Get the revision before another
         * @description Returns the revision that this one replaced, which an undo goes back to. For a recovered copy, that is the revision before its original. If it has been erased or lost, the response is 404, never an older revision.
         */
        get: operations["getBase"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/revisions/{revision}/undo": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Undo a revision of a plan
         * @description Reverts the changes made in this revision and keeps all later changes. Send the plan's current `ETag` in
         *     `If-Match`. The undo is recorded as a new revision with the operation `patch`.
         *
         *     - If later revisions changed the same values, the response is 409 `undo-conflict`, and `errors` lists them.
         *     - Undoing a deletion restores the plan. Omit `If-Match`, because there is no current plan.
         *     - Undoing the plan's creation returns 409 `undo-conflict`. Delete the plan instead.
         *
         *     After the example of `deletePlan`, the plan's newest revision is its deletion, so undoing it restores the plan
         *     for the next examples.
         */
        post: operations["undoRevision"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/difference": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        /**
         * Compare a plan with an earlier state or another plan
         * @description Lists the values that differ. Without parameters, it shows what the latest write changed. IDs and list order are ignored.
         */
        get: operations["getDifference"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/findings": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        /**
         * Check a plan and its variants
         * @description Lists what is against federal law or unusual in the plan and its other variants, such as an out-of-pocket maximum above the year's limit. The other variants are the plans of the same organization and year whose `objectId` differs only in the variant. Findings are warnings: no write is refused because of them. Dental plans have none.
         */
        get: operations["getFindings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/plans/{objectId}/indexing": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        /**
         * Get the indexing status of a plan
         * @description Reports whether the plan's latest write is searchable, and when it reached each stage. Also works for a recently deleted plan, until it has been removed from the index.
         */
        get: operations["getIndexing"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transactions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Write several plans together
         * @description Stores all of the writes, or none. Each plan gets its own revision, and all of them share one change set. A quote
         *     for one county and year sees either all of the writes or none. Searches, exports, pages of the feed, and separate
         *     reads can see some before others.
         *
         *     A refusal has the problem of the first write that failed, and `errors` lists the failures of all writes, such as
         *     `/writes/1/revision`.
         *
         *     The plans must belong to one organization, and no `objectId` may appear twice or move between them. Together they
         *     can have 2 MiB and 3,000 objects, counting the larger of each plan's stored and new versions. A larger
         *     transaction returns 413.
         */
        post: operations["createTransaction"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/change-sets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List change sets
         * @description Returns the newest 200 change sets with a write that matches all filters, newest first. To undo one, list its revisions with `listAllRevisions`, and send an `undo` for each to `createTransaction`. Mark those transactions as an undo with `Change-Set: undo-RANDOM.TARGET`, where RANDOM is eight letters or digits, and TARGET is the first 100 characters of the change set's ID. To undo an undo, TARGET is only its `undo-RANDOM`.
         */
        get: operations["listChangeSets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/revisions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the revisions of all plans
         * @description Returns the writes that match all given filters, newest first, including deletions. Send a `Change-Token` to be sure that a write is included. With `changeSet`, the response includes every write so far, or is 503 if the history is too far behind. With `operation=delete` and `hasSources=true`, it includes every deletion so far, however far the history is behind. A page can then be short or empty, and still have a `cursor`.
         */
        get: operations["listAllRevisions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/objects/{objectId}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The object's `objectId`, percent-encoded. */
                objectId: components["parameters"]["ObjectId"];
            };
            cookie?: never;
        };
        /**
         * Get an object
         * @description Returns any object by its `objectId`, with everything in it: a plan, a service entry, a service, or a cost share. `ETag` and `Link` refer to the plan that contains the object.
         */
        get: operations["getObject"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/markets/{state}/{planYear}": {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: never;
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2026
                 */
                planYear: number;
            };
            cookie?: never;
        };
        /**
         * Get a market declaration
         * @description Returns what the organization has declared for a state and plan year.
         */
        get: operations["getMarket"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Declare a market
         * @description Replaces each list that you send and keeps the others. Send an empty list to remove one. There is no `ETag` check: if two requests send the same list, the later one is kept.
         */
        patch: operations["declareMarket"];
        trace?: never;
    };
    "/v1/markets/{state}/{planYear}/positions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Rank a state's plans in each rating area
         * @description Returns each medical plan that one person without tobacco use can buy, with its monthly premium in each rating area, its rank in its metal level, its distance from the lowest plan and from the benchmark, and its change since last year. A plan is ranked against all plans that are sold anywhere in the rating area; add `county` to rank it against those of one county.
         */
        get: operations["listPositions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/markets/{state}/{planYear}/drug-lists/{issuerId}": {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: never;
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2027
                 */
                planYear: number;
                /**
                 * @description The insurer's HIOS ID, with which its plan IDs begin.
                 * @example 99901
                 */
                issuerId: string;
            };
            cookie?: never;
        };
        /**
         * Get an insurer's drug lists
         * @description Returns the drug lists (formularies) of an insurer's plans in a state and plan year.
         */
        get: operations["getDrugLists"];
        /**
         * Replace an insurer's drug lists
         * @description Replaces all of the insurer's lists in one step. To remove them, send no `lists`. The `import` command converts an insurer's `drugs.json` to this form.
         */
        put: operations["replaceDrugLists"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/drug-names": {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the names of all drugs
         * @description Returns every drug with its RxCUI, the code that quotes take. There is no search parameter, because a drug's name can reveal a diagnosis: search the names on the shopper's device. The response is large, so accept `gzip`, and send its `ETag` in `If-None-Match` to get 304 if the names have not changed.
         */
        get: operations["getDrugNames"];
        /**
         * Replace the names of all drugs
         * @description To remove them, send no `items`. The `import` command converts a release of RxTerms to this form. The example leaves only one drug, so save the response of `getDrugNames` first if you want the others back.
         */
        put: operations["replaceDrugNames"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/schema": {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the schemas of your custom fields
         * @description Returns `{}` if your organization has none.
         */
        get: operations["getSchema"];
        /**
         * Replace the schemas of your custom fields
         * @description Every write that begins after the response must fit them, so the response takes a second. A stored plan may keep the values that do not fit. Send `{}` to remove the schemas. The example is a dry run: leave out `isDryRun` to store them.
         */
        put: operations["replaceSchema"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List or stream changes
         * @description Returns every change after a position, exactly once. Use it to keep a copy of the plans up to date. Changes are
         *     ordered within an organization, but not necessarily across organizations.
         *
         *     - `Accept: application/json` returns a page. `Link` always names the next page; if the page is empty, poll again
         *       later.
         *     - `Accept: text/event-stream` opens a stream of server-sent events. Each `change` event has a `Change` as its
         *       data. To resume after a disconnect, send the last event ID in `Last-Event-ID`.
         *
         *     The stream ends with one of these events, whose data includes a `reason`. Except after `resync`, resume from the
         *     event's `since` position:
         *
         *     - `resync`: the position is too old. Read all plans again (`exportPlans`), then continue from the export's
         *       `Change-Token`.
         *     - `expired`: the token has expired. Reconnect with a new one.
         *     - `slow`: the client is reading too slowly. Reconnect.
         *     - `stopping`: the server is shutting down. Reconnect.
         */
        get: operations["changes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/manifest": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the current revision of every plan
         * @description Lets a mirror catch up without a full export. Read all pages, fetch the plans whose revisions differ from yours with `Cache-Control: no-cache`, and drop those that are not listed. Then follow `changes` from the first page's `Change-Token`. A plan that changes while you read is listed again on a later page.
         */
        get: operations["getManifest"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/pipeline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the pipeline status
         * @description Shows how many changes are still being indexed, how many failed, and the state of Redis, the message broker, and the search index. Use it for monitoring and troubleshooting.
         */
        get: operations["getPipeline"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/pipeline/consumers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Check the consumers
         * @description Shows how many search consumers are connected to the message broker, and when a history consumer last reported. Both are updated every few seconds.
         */
        get: operations["getConsumers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/dead-letters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List dead letters
         * @description Returns the messages that a consumer could not process after all retries, oldest first. No plan is lost: messages only announce changes, and the plans are in the store. Fix the cause, then redrive the message, or drop it.
         */
        get: operations["listDeadLetters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/dead-letters/{deadLetterId}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
                deadLetterId: components["parameters"]["DeadLetterId"];
            };
            cookie?: never;
        };
        /**
         * Get a dead letter
         * @description Returns a dead letter with the content of its message.
         */
        get: operations["getDeadLetter"];
        put?: never;
        post?: never;
        /**
         * Drop a dead letter
         * @description Permanently deletes the message without retrying it. Its plan stays unindexed until it is written again. If the message is from the `history` queue, the revision will be missing from the history.
         */
        delete: operations["dropDeadLetter"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/dead-letters/{deadLetterId}/redrive": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
                deadLetterId: components["parameters"]["DeadLetterId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Redrive a dead letter
         * @description Marks the plan or revision as pending again and removes the message. An old message never restores an old plan, because the search consumer always indexes the current one. An unreadable message returns 404 and can only be dropped.
         */
        post: operations["redriveDeadLetter"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/dead-letter-redrives": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Redrive all dead letters
         * @description Redrives every dead letter with a readable message, optionally for one queue only. See `redriveDeadLetter`.
         */
        post: operations["redriveDeadLetters"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/index-rebuilds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Rebuild the search index
         * @description Builds a new search index alongside the live one and switches to it when it is complete. Reads, writes, and searches continue. Use it after an upgrade that changes the mapping. Only one rebuild can run at a time. Track its progress with `getRebuild`.
         */
        post: operations["startRebuild"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/index-rebuilds/{rebuildId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a rebuild
         * @description Returns the state and progress of a rebuild. The last 100 are kept.
         */
        get: operations["getRebuild"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/imports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Import plans
         * @description Writes any number of plans in one streaming request. Send one plan per line (NDJSON); the response has one
         *     result per line, in the same order, while you are still sending. Each line is a separate write: one that fails
         *     does not affect the others.
         *
         *     - A plan that is identical to the stored one returns 200 `unchanged`, so you can safely repeat an import.
         *     - A plan that differs from the stored one returns 409, unless you send `existing=replace`.
         *     - A line `{"revision": 1511222400000000, "plan": {…}}`, as exported with `hasRevisions=true`, replaces only that
         *       revision. If someone has changed or deleted the plan since, the line returns 412.
         *     - A line `{"revision": 1511222400000000, "delete": "OBJECT-ID"}` deletes that plan, regardless of `existing`,
         *       and returns 204 `deleted`. It returns 412 if someone has changed the plan since that revision. If there is no
         *       such plan, it returns 204 `unchanged`.
         *     - Read the results while sending. If you stop reading, so does the server.
         *     - Skip blank lines in the response; they keep the connection alive.
         *     - Add `hasToken=true` to search the plans right after the import. The response then ends with a line
         *       `{"token":"…"}`. Send this token as `Change-Token`.
         *
         *     The import ends early when the store is unavailable or the server shuts down (503), when the token expires
         *     (401), or when you send nothing for several minutes (408). Check every result, not only the last: lines are
         *     written concurrently, so those after a 503 may still succeed. Find the first line that has one of these statuses
         *     or no result, and send it and all later lines again. A result's `line` is the number of its line in the request.
         */
        post: operations["importPlans"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/exports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export plans
         * @description Streams every plan that the caller can access, one per line (NDJSON), in a form that `importPlans` accepts.
         *     It has every plan that exists throughout the export, once. To keep a copy current, read all changes after the
         *     response's `Change-Token` (`changes`).
         *
         *     Add `hasMarks=true` to make the export resumable. Progress marks between the plans then carry a `token`, and the
         *     last line has `complete`, or `problem` if the export failed. To resume, send the last token as `from`. Without
         *     marks, a failed export drops the connection, which HTTP/1.0 clients and proxies cannot tell from a normal end.
         *     With `hasMarks` or `from`, a plan that changes before its turn is left to those changes.
         */
        get: operations["exportPlans"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the caller
         * @description Shows how this server reads your token. Use it instead of decoding the token, because the meaning of its claims depends on the server's settings. Any valid token will do.
         */
        get: operations["getMe"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/search-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List search keys
         * @description Lists all of the organization's search keys, oldest first, without their secrets.
         */
        get: operations["listSearchKeys"];
        put?: never;
        /**
         * Create a search key
         * @description Below `/v1/elastic`, the key's holder gets the answers of a store that has only these plans, with only these fields. The key works nowhere else, so you can put it in a web page or give it to a partner. It cannot be edited. An organization can have 200 keys.
         */
        post: operations["createSearchKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/search-keys/{keyId}/suspension": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description An `id` from `createSearchKey` or `listSearchKeys`.
                 * @example 2c26b46b68ffc68ff99b453c1d304134
                 */
                keyId: components["parameters"]["SearchKeyId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Resume a suspended search key
         * @description All keys are suspended after a restore, and after Redis has lost writes, because a revoked key may have come back. Resume those that should still work. For a key that is not suspended, this changes nothing.
         */
        delete: operations["resumeSearchKey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/search-keys/{keyId}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /**
                 * @description An `id` from `createSearchKey` or `listSearchKeys`.
                 * @example 2c26b46b68ffc68ff99b453c1d304134
                 */
                keyId: components["parameters"]["SearchKeyId"];
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke a search key
         * @description Deletes the key. Every request with it that begins after the response gets 401.
         */
        delete: operations["revokeSearchKey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/sign-in": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the sign-in settings
         * @description Tells a command-line program where a person gets a token. Any server can name any identity provider, so have the person confirm the issuer and the audience before you send this server a token.
         */
        get: operations["getSignIn"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/livez": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Check liveness
         * @description Returns 200 as long as the process runs, even if its dependencies are down.
         */
        get: operations["getLiveness"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/readyz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Check readiness
         * @description Returns 200 if the process can serve requests. To become ready, it needs Redis, and neither Elasticsearch nor an identity provider may refuse it, as they do with a wrong key or URL. It then stays ready during a Redis or Elasticsearch outage, because some requests still work: searches without Redis, and writes without Elasticsearch.
         */
        get: operations["getReadiness"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/metrics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get metrics
         * @description Returns the metrics of this process in the Prometheus text format.
         */
        get: operations["getMetrics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /**
         * @description The object's ID, unique in its organization and at most 128 characters. A write gets 409 `object-owned` if another plan of the organization uses the ID.
         * @example 12xvxc345ssdsds-508
         */
        ObjectId: string;
        /**
         * @description An opaque position. Store and send it as is; do not parse or compare it.
         * @example 1511222400000000
         */
        Position: string;
        /** @description The name of an organization, encoded as by `encodeURIComponent`. */
        EncodedOrg: string;
        /** @description Text of up to 500 characters, encoded as by `encodeURIComponent`. Only `%` and non-ASCII characters must be encoded. */
        HeaderText: string;
        /** @description What the client said about its change. Planbase does not verify it. */
        StatedByClient: {
            /**
             * @description The person the change was made for.
             * @example Joëlle Baker
             */
            onBehalfOf?: string;
            /** @example The insurer corrected its rates */
            reason?: string;
            /** @description Only in `listAllRevisions`, or with `hasChangeSets=true`. */
            changeSet?: components["schemas"]["ChangeSetId"];
        };
        /**
         * @description Identifies the writes of one change within an organization.
         * @example 5d1e08b2
         */
        ChangeSetId: string;
        /**
         * @description A strong entity tag, including its quotes.
         * @example "1511222400000000"
         */
        EntityTag: string;
        /** @description A comma-separated list of entity tags, or `*`. Tags altered by a compressing proxy match the original: `W/"1"` and `"1-gzip"` both match `"1"`. */
        EntityTags: string;
        /**
         * @description The organization that owns the plan. Must be the same in all objects of the plan.
         * @example example.com
         */
        Org: string;
        /**
         * Format: double
         * @description An amount of money.
         * @example 23
         */
        Amount: number;
        /**
         * @description A health plan, with its cost sharing, benefits, and rates.
         * @example {
         *       "planCostShares": {
         *         "deductible": 2000,
         *         "_org": "example.com",
         *         "copay": 23,
         *         "objectId": "1234vxc2324sdf-501",
         *         "objectType": "membercostshare"
         *       },
         *       "linkedPlanServices": [
         *         {
         *           "linkedService": {
         *             "_org": "example.com",
         *             "objectId": "1234520xvc30asdf-502",
         *             "objectType": "service",
         *             "name": "Yearly physical"
         *           },
         *           "planserviceCostShares": {
         *             "deductible": 10,
         *             "_org": "example.com",
         *             "copay": 0,
         *             "objectId": "1234512xvc1314asdfs-503",
         *             "objectType": "membercostshare"
         *           },
         *           "_org": "example.com",
         *           "objectId": "27283xvx9asdff-504",
         *           "objectType": "planservice"
         *         },
         *         {
         *           "linkedService": {
         *             "_org": "example.com",
         *             "objectId": "1234520xvc30sfs-505",
         *             "objectType": "service",
         *             "name": "well baby"
         *           },
         *           "planserviceCostShares": {
         *             "deductible": 10,
         *             "_org": "example.com",
         *             "copay": 175,
         *             "objectId": "1234512xvc1314sdfsd-506",
         *             "objectType": "membercostshare"
         *           },
         *           "_org": "example.com",
         *           "objectId": "27283xvx9sdf-507",
         *           "objectType": "planservice"
         *         }
         *       ],
         *       "_org": "example.com",
         *       "objectId": "12xvxc345ssdsds-508",
         *       "objectType": "plan",
         *       "planType": "inNetwork",
         *       "creationDate": "12-12-2017"
         *     }
         */
        Plan: {
            planCostShares: components["schemas"]["MemberCostShare"];
            linkedPlanServices: components["schemas"]["PlanService"][];
            _org: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType: "plan";
            /** @example inNetwork */
            planType: string;
            creationDate: components["schemas"]["CalendarDate"];
            /**
             * @description The plan's marketing name. Search it with `planName`, or sort by `planName.keyword`.
             * @example UHC Gold Standard
             */
            planName?: string;
            /**
             * @description The insurance company that issues the plan.
             * @example UnitedHealthcare
             */
            issuer?: string;
            /** @example 2026 */
            planYear?: number;
            /** @description The plan's effective date. */
            validFrom?: components["schemas"]["Day"];
            /** @description The last day the plan is in effect; absent if it has no end date. It must not be before `validFrom`. */
            validTo?: components["schemas"]["Day"];
            state?: components["schemas"]["State"];
            /**
             * @description Who can buy the plan: `Individual` for people who buy their own coverage, or `Small Group` or `Large Group` for employers.
             * @example Individual
             */
            market?: components["schemas"]["Label"];
            /**
             * @description The plan category as CMS writes it, such as `Gold` or `Expanded Bronze`. It indicates the share of covered costs that the plan pays on average, from about 60% for Bronze to 90% for Platinum.
             * @example Gold
             */
            metalLevel?: components["schemas"]["Label"];
            documents?: components["schemas"]["Documents"];
            attributes?: components["schemas"]["Attributes"];
            /** @description The plan's monthly rates and where it is sold. One entry per rating area, or several if rates change during the year. */
            premiums?: components["schemas"]["Premium"][];
            /**
             * Format: double
             * @description The share of the premium that pays for essential health benefits (EHB); for a dental plan, the share that pays for children's dental care. Only this share counts toward the premium tax credit.
             * @example 0.9631
             */
            ehbShare?: number;
            /**
             * @description `children`: a child-only plan, sold only if everyone is under 21. `adults`: never sold to children alone. Absent if the plan is sold to both.
             * @enum {string}
             */
            offeredTo?: "adults" | "children";
            /** @description The member's in-network cost for having a baby, as the insurer filed it. This is one of the three standard coverage examples in a Summary of Benefits and Coverage (SBC). */
            birthCost?: components["schemas"]["Amount"];
            /** @description The member's cost in the SBC coverage example for a year of managing type 2 diabetes. */
            diabetesCost?: components["schemas"]["Amount"];
            /** @description The member's cost in the SBC coverage example for a simple fracture. */
            fractureCost?: components["schemas"]["Amount"];
            /** @description The services that the plan covers or excludes, with their cost sharing. */
            benefits?: components["schemas"]["Benefit"][];
            custom?: components["schemas"]["Custom"];
        };
        /**
         * @description A plan's monthly rates in one rating area, before tax credits. A rating area is a region of a state within which a plan's rates do not vary by location.
         * @example {
         *       "ratingArea": 11,
         *       "counties": [
         *         "01001",
         *         "01051"
         *       ],
         *       "prices": {
         *         "0": 325.37,
         *         "21": 512.4,
         *         "25": 514.45
         *       }
         *     }
         */
        Premium: {
            /** @description The rating area's number within the state; 0 if rates are the same everywhere. */
            ratingArea: number;
            /** @description The counties in the rating area where the plan is sold countywide. */
            counties?: components["schemas"]["County"][];
            /**
             * @description Counties that are only partly in the rating area or the plan's service area, with the ZIP codes or ZIP code prefixes of that part.
             * @example {
             *       "31025": [
             *         "68048",
             *         "683"
             *       ]
             *     }
             */
            zipCodes?: {
                [key: string]: string[];
            };
            /** @description The first day these rates apply; absent if they apply for as long as the plan does. */
            validFrom?: components["schemas"]["Day"];
            /** @description The last day these rates apply. It must not be before `validFrom`. */
            validTo?: components["schemas"]["Day"];
            /** @description The monthly rate for one person. */
            prices?: components["schemas"]["AgePrices"];
            /** @description The monthly rate for one person who uses tobacco, if it differs. */
            tobaccoPrices?: components["schemas"]["AgePrices"];
            /** @description Ages whose rate is unknown. They are not quoted, rather than quoted at a younger age's rate. */
            unknownAges?: components["schemas"]["AgeBands"];
            /** @description Ages whose tobacco rate is unknown. */
            unknownTobaccoAges?: components["schemas"]["AgeBands"];
            /** @description The oldest age at which a person can buy the plan, if there is a limit. */
            lastAge?: number;
            /**
             * @description Monthly rates by family tier, for a plan that is not rated by age. Each covers the whole family.
             * @example {
             *       "adult": 28.5,
             *       "couple": 57
             *     }
             */
            familyPrices?: {
                adult?: components["schemas"]["MonthlyPrice"];
                couple?: components["schemas"]["MonthlyPrice"];
                adultAndOneChild?: components["schemas"]["MonthlyPrice"];
                adultAndTwoChildren?: components["schemas"]["MonthlyPrice"];
                adultAndThreeOrMoreChildren?: components["schemas"]["MonthlyPrice"];
                coupleAndOneChild?: components["schemas"]["MonthlyPrice"];
                coupleAndTwoChildren?: components["schemas"]["MonthlyPrice"];
                coupleAndThreeOrMoreChildren?: components["schemas"]["MonthlyPrice"];
            };
        };
        /** @description A county's five-digit FIPS code. */
        County: string;
        /**
         * @description Monthly rates by age. Each rate applies from its age up to the next age listed. Ages 0 to 14 share one rate, as do ages 64 and older.
         * @example {
         *       "0": 325.37,
         *       "21": 512.4,
         *       "25": 514.45
         *     }
         */
        AgePrices: {
            [key: string]: components["schemas"]["MonthlyPrice"];
        };
        /**
         * @description Single ages, where 0 stands for everyone up to 14, and 64 for everyone 64 or older.
         * @example [
         *       40
         *     ]
         */
        AgeBands: number[];
        /**
         * Format: double
         * @description Dollars per month.
         */
        MonthlyPrice: number;
        /** @description A service that the plan covers, with what the member pays for it. */
        PlanService: {
            linkedService: components["schemas"]["Service"];
            planserviceCostShares: components["schemas"]["MemberCostShare"];
            _org: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType: "planservice";
            custom?: components["schemas"]["Custom"];
        };
        /** @description A medical service. */
        Service: {
            _org: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType: "service";
            /**
             * @description Display name. In `/v1/search`, search it with `name`, or sort by `name.keyword`. Below `/v1/elastic`, use its whole path, `linkedPlanServices.linkedService.name`.
             * @example Yearly physical
             */
            name: string;
        };
        /** @description Cost sharing: what the member pays for care, apart from the premium. The `deductible` is what the member pays each year before the plan starts to pay, and the `copay` is a fixed amount per service. A plan that has `benefits` may leave out its own `copay`. Any other plan needs one, and so does every linked service. */
        MemberCostShare: {
            deductible: components["schemas"]["Amount"];
            copay?: components["schemas"]["Amount"];
            _org: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType: "membercostshare";
            /** @description The deductible for the whole family. */
            familyDeductible?: components["schemas"]["Amount"];
            /** @description A separate deductible for prescription drugs, which are the benefits whose `code` contains the word `drugs`. If absent, `deductible` includes drugs. */
            drugDeductible?: components["schemas"]["Amount"];
            familyDrugDeductible?: components["schemas"]["Amount"];
            /** @description The out-of-pocket maximum: the most a member pays for covered care in a year, not counting premiums. After that, the plan pays 100%. */
            outOfPocketLimit?: components["schemas"]["Amount"];
            familyOutOfPocketLimit?: components["schemas"]["Amount"];
            /** @description The deductible for each person in a family (the embedded deductible), if it differs from `deductible`. Equals `familyDeductible` if the family must meet that first (an aggregate deductible). */
            familyDeductiblePerPerson?: components["schemas"]["Amount"];
            /** @description The drug deductible for each person in a family, if it differs from `drugDeductible`. */
            familyDrugDeductiblePerPerson?: components["schemas"]["Amount"];
            /** @description The out-of-pocket maximum for each person in a family, if it differs from `outOfPocketLimit`. */
            familyOutOfPocketLimitPerPerson?: components["schemas"]["Amount"];
            /** @description The same amounts for other network tiers, such as out of network. */
            otherTiers?: components["schemas"]["PlanTier"][];
        };
        /**
         * @description The two-letter postal code of a US state or territory. A write cannot give a plan any other code.
         * @example TX
         */
        State: string;
        Label: string;
        /**
         * @description A network tier, which is a group of providers with its own cost sharing: `in-network-2`, `out-of-network`, `combined` (in and out of network together), or a name of your own.
         * @example out-of-network
         */
        Tier: string;
        /**
         * @description Document URLs by kind, such as `sbc` (Summary of Benefits and Coverage), `brochure`, `formulary` (drug list), and `providerDirectory`.
         * @example {
         *       "sbc": "https://www.example.com/sbc.pdf"
         *     }
         */
        Documents: {
            [key: string]: string;
        };
        /**
         * @description Texts that are published with the plan. For private or typed fields, use `custom`.
         * @example {
         *       "hsaEligible": "Yes"
         *     }
         */
        Attributes: {
            [key: string]: string;
        };
        /**
         * @description Your own fields. Each is a string, a number, a boolean, an object, a list of plain values, or a list of objects. A path has up to five names and two lists of objects, and only its first name may be `keyword`. A plan can have 5,000 values and objects, including those of its benefits and services. Callers without a token do not get them, unless their search key shows them.
         * @example {
         *       "starRating": 4.5,
         *       "approvedOn": "2026-08-14",
         *       "isFeatured": true,
         *       "channels": [
         *         "broker",
         *         "web"
         *       ]
         *     }
         */
        Custom: {
            [key: string]: string | number | boolean | components["schemas"]["Custom"] | (string | number | boolean | components["schemas"]["Custom"])[];
        };
        /**
         * @description A JSON Schema for the `custom` of each kind of object.
         * @example {
         *       "plan": {
         *         "type": "object",
         *         "additionalProperties": false,
         *         "properties": {
         *           "riderName": {
         *             "type": "string"
         *           }
         *         }
         *       }
         *     }
         */
        CustomSchemas: {
            plan?: components["schemas"]["CustomSchema"];
            benefit?: components["schemas"]["CustomSchema"];
            service?: components["schemas"]["CustomSchema"];
        };
        /** @description A subset of JSON Schema, without `pattern`, `$ref`, and alternatives. Each keyword must suit the `type`. An organization's schemas can have 300 fields in all. Names that are not in `properties` are refused only with `additionalProperties: false`. */
        CustomSchema: {
            $schema?: string;
            /** @enum {string} */
            type: "string" | "number" | "integer" | "boolean" | "array" | "object";
            title?: string;
            description?: string;
            enum?: (string | number)[];
            /** @enum {string} */
            format?: "date" | "date-time";
            /** Format: double */
            minimum?: number;
            /** Format: double */
            maximum?: number;
            minLength?: number;
            maxLength?: number;
            minItems?: number;
            maxItems?: number;
            items?: components["schemas"]["CustomSchema"];
            required?: string[];
            additionalProperties?: boolean;
            properties?: {
                [key: string]: components["schemas"]["CustomSchema"];
            };
        };
        /** @description The stored plans that do not fit, each with its first ten faults. With `next`, there are more plans to check. */
        Misfits: {
            /**
             * Format: int32
             * @description The number of plans that this request has checked.
             */
            checked: number;
            next?: components["schemas"]["Position"];
            items: {
                objectId: components["schemas"]["ObjectId"];
                errors: {
                    pointer: string;
                    detail: string;
                }[];
            }[];
        };
        PlanTier: {
            tier: components["schemas"]["Tier"];
            deductible?: components["schemas"]["Amount"];
            familyDeductible?: components["schemas"]["Amount"];
            drugDeductible?: components["schemas"]["Amount"];
            familyDrugDeductible?: components["schemas"]["Amount"];
            outOfPocketLimit?: components["schemas"]["Amount"];
            familyOutOfPocketLimit?: components["schemas"]["Amount"];
        };
        /** @description A service that the plan covers or excludes. Its cost sharing applies to the first network tier; see `otherTiers` for the rest. */
        Benefit: {
            _org: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType: "benefit";
            /**
             * @description Identifies the service. The code is the same in every plan.
             * @example primary-care
             */
            code?: string;
            /**
             * @description Display name.
             * @example Primary Care Visit to Treat an Injury or Illness
             */
            name: string;
            covered: boolean;
            /** @description The fixed amount that the member pays. 0 only if there is no charge, or no charge after the deductible. */
            copay?: components["schemas"]["Amount"];
            coinsurance?: components["schemas"]["Coinsurance"];
            per?: components["schemas"]["Per"];
            deductibleApplies?: components["schemas"]["DeductibleApplies"];
            text?: components["schemas"]["PriceText"];
            otherTiers?: components["schemas"]["BenefitTier"][];
            /**
             * @description A quantity limit on coverage, such as 30 visits per year.
             * @example {
             *       "quantity": 30,
             *       "unit": "visit",
             *       "period": "year"
             *     }
             */
            limit?: {
                /** Format: double */
                quantity: number;
                unit: string;
                period: string;
            };
            /** @description How many of a member's first visits each year are at no charge. */
            freeVisits?: number;
            /** @description How many visits after `freeVisits` cost only the copay, before the deductible and coinsurance apply. */
            copayVisits?: number;
            /** @description The maximum number of days per stay for which a daily copay is charged. */
            maxCopayDays?: number;
            /**
             * Format: double
             * @description The maximum coinsurance per service or prescription, in dollars.
             */
            maxCoinsurance?: number;
            /** @description True if what the member pays in network does not count toward the out-of-pocket maximum. */
            isExcludedFromOutOfPocketLimit?: boolean;
            exclusions?: string;
            notes?: string;
            custom?: components["schemas"]["Custom"];
        };
        BenefitTier: {
            tier: components["schemas"]["Tier"];
            copay?: components["schemas"]["Amount"];
            coinsurance?: components["schemas"]["Coinsurance"];
            per?: components["schemas"]["Per"];
            deductibleApplies?: components["schemas"]["DeductibleApplies"];
            text?: components["schemas"]["PriceText"];
        };
        /**
         * Format: double
         * @description The member's share of the allowed amount, which is the price that the plan has agreed to for a service. 0.25 means 25%.
         * @example 0.25
         */
        Coinsurance: number;
        /**
         * @description The unit that the copay is charged for. Absent if the source does not say.
         * @enum {string}
         */
        Per: "visit" | "day" | "stay" | "prescription";
        /**
         * @description `no`: the deductible does not apply. `first`: the member pays the full cost until the deductible is met, and then the copay or coinsurance. `also`: the member pays the copay, and the rest of the cost counts toward the deductible.
         * @enum {string}
         */
        DeductibleApplies: "no" | "first" | "also";
        /** @description The cost sharing exactly as the source words it. A write drops a text that reads as another price than the fields beside it. */
        PriceText: string;
        /**
         * @description A valid date as `MM-dd-yyyy` or `yyyy-MM-dd`. Returned as sent.
         * @example 12-12-2017
         */
        CalendarDate: string;
        Day: string;
        Words: string;
        /** @description Any object in a plan. */
        PlanObject: components["schemas"]["Plan"] | components["schemas"]["PlanService"] | components["schemas"]["Service"] | components["schemas"]["MemberCostShare"] | components["schemas"]["Benefit"];
        /**
         * @description A partial plan. Objects are matched by `objectId`, `code`, or name. For a typed client, `PartialPlan` has its properties.
         * @example {
         *       "objectId": "maple-silver",
         *       "planType": "PPO"
         *     }
         */
        PlanMerge: {
            [key: string]: unknown;
        };
        /**
         * @description JSON Merge Patch (RFC 7396). Null removes a property. A list replaces the entire stored list. For a typed client, `PlanMergePatch` has its properties at every level.
         * @example {
         *       "planType": "outOfNetwork"
         *     }
         */
        MergePatch: {
            planType?: string | null;
            creationDate?: string | null;
            planName?: string | null;
            issuer?: string | null;
            planYear?: number | null;
            validFrom?: string | null;
            validTo?: string | null;
            state?: string | null;
            market?: string | null;
            metalLevel?: string | null;
            documents?: {
                [key: string]: string | null;
            } | null;
            attributes?: {
                [key: string]: string | null;
            } | null;
            premiums?: {
                [key: string]: unknown;
            }[] | null;
            /** Format: double */
            ehbShare?: number | null;
            offeredTo?: string | null;
            /** Format: double */
            birthCost?: number | null;
            /** Format: double */
            diabetesCost?: number | null;
            /** Format: double */
            fractureCost?: number | null;
            planCostShares?: {
                [key: string]: unknown;
            } | null;
            linkedPlanServices?: {
                [key: string]: unknown;
            }[] | null;
            benefits?: {
                [key: string]: unknown;
            }[] | null;
            custom?: {
                [key: string]: unknown;
            } | null;
        } & {
            [key: string]: unknown;
        };
        /**
         * @description JSON Patch (RFC 6902).
         * @example [
         *       {
         *         "op": "replace",
         *         "path": "/planType",
         *         "value": "outOfNetwork"
         *       }
         *     ]
         */
        JsonPatch: ({
            /** @enum {string} */
            op: "add" | "replace" | "test";
            path: components["schemas"]["JsonPointer"];
            /** @description Any JSON value. */
            value: unknown;
        } | {
            /** @constant */
            op: "remove";
            path: components["schemas"]["JsonPointer"];
        } | {
            /** @enum {string} */
            op: "move" | "copy";
            from: components["schemas"]["JsonPointer"];
            path: components["schemas"]["JsonPointer"];
        })[];
        /**
         * @description JSON Pointer (RFC 6901).
         * @example /planType
         */
        JsonPointer: string;
        /**
         * @example {
         *       "writes": [
         *         {
         *           "action": "put",
         *           "objectId": "harbor-gold",
         *           "revision": 0,
         *           "plan": {
         *             "objectId": "harbor-gold",
         *             "planType": "HMO",
         *             "planCostShares": {
         *               "deductible": 1500,
         *               "copay": 25
         *             }
         *           }
         *         }
         *       ]
         *     }
         */
        Transaction: {
            writes: components["schemas"]["TransactionWrite"][];
            /** @description Set this when you add or withdraw plans on purpose, so that tax credits follow. In a market that is declared complete, a new silver or dental plan then counts toward the benchmark premium, and one that is deleted or leaves a county is not reported as missing. The plan needs a `state` and a `planYear`. It is added to the market's `optionalPlans`. */
            updatesBenchmark?: boolean;
        };
        TransactionWrite: {
            /**
             * @description `put` creates or replaces the plan. `undo` reverses one revision and keeps later changes, and also needs the scope `plans:read`. Undoing a creation deletes the plan, unless it has been edited. If the revision has already been undone, the outcome is `unchanged`. `patch` merges a partial plan into the stored one, as `patchPlan` does for `application/json`, and its outcome is `replaced` or `unchanged`.
             * @enum {string}
             */
            action: "put" | "delete" | "undo" | "patch";
            objectId: components["schemas"]["ObjectId"];
            /**
             * Format: int64
             * @description The plan's current revision, which is its `ETag` without the quotes, or 0 for a `put` that creates it. For `undo`, the revision to reverse.
             */
            revision: number;
            /** @description Required for `put`, and not allowed otherwise. */
            plan?: components["schemas"]["PlanInput"];
            /** @description Required for `patch`, and not allowed otherwise. */
            patch?: components["schemas"]["PlanMerge"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
        };
        TransactionResult: {
            changeSet: components["schemas"]["ChangeSetId"];
            /** @description One for each write, in the same order. */
            items: components["schemas"]["TransactionItem"][];
        };
        TransactionItem: {
            objectId: components["schemas"]["ObjectId"];
            /** @enum {string} */
            outcome: "created" | "replaced" | "deleted" | "unchanged";
            /**
             * Format: int64
             * @description The revision that this write created. In a dry run, or if the outcome is `unchanged`, it is the plan's current revision instead, or 0 if the plan does not exist.
             */
            revision: number;
            warning?: components["schemas"]["WriteWarning"];
        };
        /**
         * @description Names each `text` of a price that the write has dropped, because the fields beside it differ.
         * @example Dropped /benefits/0/text, because the price beside it differs. To keep a text, send one that agrees with its price.
         */
        WriteWarning: string;
        SearchKeyRequest: {
            /** @description Who or what has the key. */
            name: string;
            /** @description The plans that the key shows, as a query of `/v1/elastic` that compares whole values: `term`, `terms`, `ids`, `range`, `prefix`, and `exists`, within `bool` and `nested`. It may use `now`, and fields that the key hides. `{"match_all":{}}` shows all plans, including drafts. */
            plans: {
                [key: string]: unknown;
            };
            /** @description The fields that the key shows, such as `planName`, `benefits.copay`, or `custom.tagline`. An object, such as `benefits`, stands for everything in it except `custom`. */
            fields: string[];
            /** @description Requests per minute from each address, in each API process. Defaults to the server's `REQUESTS_PER_ADDRESS`. All keys of an organization together never get more than `REQUESTS_PER_ORG`. */
            requestsPerAddress?: number;
            /**
             * Format: date-time
             * @description When the key stops working. Defaults to never.
             */
            expiresAt?: string;
        };
        SearchKey: {
            /** @description Identifies the key in URLs and logs. It is not secret. */
            id: string;
            name: string;
            plans: {
                [key: string]: unknown;
            };
            fields: string[];
            /** Format: int32 */
            requestsPerAddress?: number;
            /** Format: date-time */
            expiresAt?: string;
            /**
             * @description Only an `active` key works. `resumeSearchKey` makes a `suspended` one active again.
             * @enum {string}
             */
            status: "active" | "expired" | "suspended";
            /** Format: date-time */
            createdAt: string;
            /** @description The subject of the token that created the key. */
            createdBy: string;
        };
        SearchKeys: {
            items: components["schemas"]["SearchKey"][];
        };
        SearchKeyPreview: {
            /**
             * Format: int64
             * @description How many plans the key shows now.
             */
            shownPlans: number;
            /**
             * Format: int64
             * @description How many searchable plans the organization has.
             */
            totalPlans: number;
            /** @description One of the shown plans, as the key's holder gets it. Absent if the key shows none. */
            sample?: {
                [key: string]: unknown;
            };
        };
        CreatedSearchKey: {
            /** @description Identifies the key in URLs and logs. It is not secret. */
            id: string;
            /** @description Send it as `Authorization: ApiKey SECRET`. Planbase stores only its hash. */
            secret: string;
            /**
             * Format: int64
             * @description How many plans the key shows now.
             */
            shownPlans: number;
            /**
             * Format: int64
             * @description How many searchable plans the organization has.
             */
            totalPlans: number;
        };
        Me: {
            /**
             * @description The token's `sub` claim, which is the `actor` of your revisions.
             * @example 6f1c2a9e-4b7d-4c1e-9a53-0d8e7b2f5c41
             */
            subject: string;
            name?: components["schemas"]["ActorName"];
            /**
             * @description Your organization. Use it as the `_org` of new plans.
             * @example example.com
             */
            org?: string;
            /** @description Why `org` is missing, if this server expects tokens to name one. */
            whyNoOrg?: string;
            /** @description Whether you can access the plans of every organization. */
            hasAllOrgs: boolean;
            /**
             * @description Your Planbase scopes, including those that your roles grant.
             * @example [
             *       "plans:read",
             *       "plans:write"
             *     ]
             */
            scopes: string[];
        };
        /**
         * @description The token's `name`, `preferred_username`, or `email` claim. Use it only for display: it isn't unique, and people can often change their own.
         * @example Ann Example
         */
        ActorName: string;
        SignInSettings: {
            /**
             * @description The OpenID Connect identity provider.
             * @example https://keycloak.example/realms/planbase
             */
            issuer: string;
            /**
             * @description A token must be for one of these.
             * @example [
             *       "planbase"
             *     ]
             */
            audiences: string[];
            /**
             * @description The public client for a loopback redirect or the device flow.
             * @example planbase-cli
             */
            clientId: string;
            /**
             * @description What to add to the authorization request, as a query string. A `scope` replaces your own.
             * @example scope=openid+organization
             */
            parameters: string;
        };
        Manifest: {
            items: {
                objectId: components["schemas"]["ObjectId"];
                /** @description The plan's organization. Only for callers who may see all organizations. */
                _org?: components["schemas"]["Org"];
                revision: components["schemas"]["RevisionNumber"];
            }[];
            cursor?: components["schemas"]["NextCursor"];
        };
        /** @description The result of one line of an import. */
        ImportLine: {
            line: components["schemas"]["LineNumber"];
            objectId: components["schemas"]["ObjectId"];
            /** @enum {integer} */
            status: 200 | 201;
            etag: components["schemas"]["EntityTag"];
            /** @enum {string} */
            outcome: "created" | "replaced" | "unchanged";
            /** @description With `Prefer: count-removed-custom`, how many custom fields the plan has lost, if any. */
            removedCustom?: number;
            warning?: components["schemas"]["WriteWarning"];
        } | {
            line: components["schemas"]["LineNumber"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            status: 204;
            /**
             * @description `unchanged` if there is no such plan.
             * @enum {string}
             */
            outcome: "deleted" | "unchanged";
        } | {
            line: components["schemas"]["LineNumber"];
            /** @description Absent if the line is not a valid plan. */
            objectId?: components["schemas"]["ObjectId"];
            /** @enum {integer} */
            status: 400 | 401 | 403 | 408 | 409 | 412 | 413 | 422 | 503;
            problem: components["schemas"]["Problem"];
        };
        /** @description The last line of the response to an import. Only with `hasToken=true`. */
        ImportToken: {
            /** @description The import's `Change-Token`. It covers every line that was written or `unchanged`. */
            token: components["schemas"]["Position"];
        };
        /** @description A line of an export. */
        ExportLine: components["schemas"]["Plan"] | components["schemas"]["PlanAtRevision"] | components["schemas"]["ExportMark"];
        /** @description A plan and its revision. Exports use this form only with `hasRevisions=true`. */
        PlanAtRevision: {
            /**
             * Format: int64
             * @description The entity tag of the plan is this number in quotes. In an import, 0 means that the plan must not exist yet.
             * @example 1511222400000000
             */
            revision: number;
            plan: components["schemas"]["Plan"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
        };
        /** @description A line of an import that writes a plan if it still has this revision. A `PlanAtRevision` is one, too. */
        PlanInputAtRevision: {
            /**
             * Format: int64
             * @description The plan's `ETag` without the quotes, or 0 if the plan must not exist yet.
             * @example 1511222400000000
             */
            revision: number;
            plan: components["schemas"]["PlanInput"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
        };
        /**
         * @description A line of an import that deletes a plan if it still has this revision.
         * @example {
         *       "revision": 1511222400000000,
         *       "delete": "12xvxc345ssdsds-508"
         *     }
         */
        PlanDeletion: {
            revision: components["schemas"]["RevisionNumber"];
            delete: components["schemas"]["ObjectId"];
            marks?: components["schemas"]["Marks"];
        };
        /** @description Progress of the export. Only with `hasMarks=true`. */
        ExportMark: {
            token: components["schemas"]["Position"];
            /** @description Always true. The export is complete. */
            complete?: boolean;
            problem?: components["schemas"]["Problem"];
        };
        /**
         * Format: int64
         * @description Line number in the request, starting at 1. Blank lines count.
         */
        LineNumber: number;
        Indexing: {
            objectId: components["schemas"]["ObjectId"];
            /**
             * Format: int64
             * @description The latest revision of the plan, including its deletion.
             */
            committed: number;
            /**
             * Format: int64
             * @description The revision that searches find; 0 if there is none, or while the plan's documents are being repaired.
             */
            searchable: number;
            /**
             * @description `pending`: not searchable yet. `searchable`: searches find the latest revision. `failed`: the index rejected the plan; see `reason`, then correct the plan and write it again.
             * @enum {string}
             */
            state: "pending" | "searchable" | "failed";
            /** @description Why the index rejected the plan. */
            reason?: string;
            timeline?: components["schemas"]["Timeline"];
            /** @description The trace ID (W3C Trace Context) of the request that wrote the latest revision. */
            traceId?: string;
        };
        /** @description When the latest revision reached each stage. Stages that it has not reached, or whose time is unknown, are absent. */
        Timeline: {
            /**
             * Format: date-time
             * @description Durably stored.
             */
            committed?: string;
            /**
             * Format: date-time
             * @description Announced to the message broker.
             */
            relayed?: string;
            /**
             * Format: date-time
             * @description Received by a consumer.
             */
            delivered?: string;
            /**
             * Format: date-time
             * @description Written to the search index.
             */
            indexed?: string;
            /**
             * Format: date-time
             * @description Found by searches.
             */
            searchable?: string;
        };
        /**
         * Format: int64
         * @description Increases with every write in an organization. Do not compare revisions across organizations.
         * @example 1511222400000000
         */
        RevisionNumber: number;
        /**
         * @description Facts about an organization's market in one state and plan year.
         * @example {
         *       "benchmarkPlans": [
         *         {
         *           "kind": "silver",
         *           "counties": [
         *             "48201"
         *           ],
         *           "objectIds": [
         *             "example.com:99901TX0010003-01:2026"
         *           ]
         *         }
         *       ]
         *     }
         */
        MarketDeclaration: {
            /** @description All individual silver and dental plans on the exchange, grouped by the counties where they are sold. The benchmark premium for the tax credit is calculated from these. */
            benchmarkPlans?: {
                /** @enum {string} */
                kind: "silver" | "dental";
                /** @description Omit for all counties in the state. */
                counties?: components["schemas"]["County"][];
                objectIds: components["schemas"]["ObjectId"][];
            }[];
            /** @description Plans that count toward the benchmark premium wherever they are sold, but are never reported as missing. A transaction with `updatesBenchmark` adds to this list. If you send `benchmarkPlans` without `optionalPlans`, the plans that you list there are removed from this list. */
            optionalPlans?: components["schemas"]["ObjectId"][];
            /** @description The counties that each ZIP code is in, including those in other states. The list applies to all plan years; where lists differ, the newest year's wins. */
            zipCodes?: {
                zipCode: string;
                counties: components["schemas"]["County"][];
            }[];
            /** @description The plans that the previous year's plans renew into, by HIOS plan ID (the 14-character federal ID, without the variant). */
            crosswalk?: {
                from: string;
                /** @description Absent if the plan has no successor. */
                to?: string;
                /** @description The successor for members who have become too old for `to`, such as a catastrophic plan. */
                ageOffTo?: string;
                /** @description The `ReasonForCrosswalk` code from the CMS Plan ID Crosswalk. */
                reason?: number;
                /** @description Omit for all counties in the state. */
                counties?: components["schemas"]["County"][];
                /** @description Omit for entire counties. */
                zipCodes?: string[];
            }[];
            /** @description Where the plans come from. The first entry that applies to a county is the `source` of its quotes. */
            sources?: {
                source: components["schemas"]["PlanSource"];
                /** @description Omit for all counties in the state. */
                counties?: components["schemas"]["County"][];
                /** @description Lets Planbase notice later edits. For each of the `counties`, imports write a hash of the values that agreed with the landscape file. Without hashes, a county counts as edited as soon as one of its plans is written after the organization's latest declaration. */
                fingerprints?: number[];
            }[];
        };
        /** @description Where plans come from, as their last import declared it. */
        PlanSource: {
            /** @description `CMS` for the Public Use Files. Absent if it is unknown. */
            publisher?: components["schemas"]["Label"];
            /** @description The latest `ImportDate` in the files of that state and year. Absent if they have none. */
            date?: components["schemas"]["Day"];
            /**
             * @description How the county's plans, premiums, EHB shares, deductibles and out-of-pocket maximums compare with CMS's landscape file. Quotes of dental, small-group or off-exchange plans are always `unchecked`.
             * @enum {string}
             */
            landscape: "agrees" | "differs" | "unchecked";
            /** @description Present and true if the plans agreed with the landscape file, but have been edited since. `landscape` is then `unchecked`. */
            isEdited?: boolean;
        };
        /**
         * @description An insurer's drug lists (formularies) in one state and plan year. To save space, the drugs are listed once in `rxcuiSteps`, and the tiers and restrictions once in `terms`. Each of the `lists` refers to them by position.
         * @example {
         *       "date": "2026-11-01",
         *       "rxcuiSteps": [
         *         617310,
         *         8
         *       ],
         *       "terms": [
         *         {
         *           "tiers": [
         *             "GENERIC"
         *           ],
         *           "needsPriorAuthorization": false
         *         }
         *       ],
         *       "lists": [
         *         {
         *           "planIds": [
         *             "99901TX0010003"
         *           ],
         *           "terms": [
         *             1,
         *             0
         *           ]
         *         }
         *       ]
         *     }
         */
        DrugLists: {
            /** @description When the insurer's files were last changed. With `isUndated`, it is only the day on which they were read. */
            date: components["schemas"]["Day"];
            /** @description Whether the files have no date. If so, quotes have no `drugListDate`. */
            isUndated?: boolean;
            /** @description True if the files do not say which plan year they are for. If that is so in two years in a row, both may be the same list, so a renewal does not report that a drug's coverage is unchanged. */
            lacksYears?: boolean;
            /** @description Whether some drugs could not be read, or a list is implausibly short. If so, the coverage of a drug that a list lacks is unknown. */
            isPartial?: boolean;
            /** @description The drugs in ascending order, each as the difference between its RxCUI and the one before. `[617310, 8]` means 617310 and 617318. */
            rxcuiSteps: number[];
            /** @description Each combination of tier and restrictions that occurs. An absent restriction is unknown. */
            terms: {
                /** @description As the insurer writes them. Usually one, but some lists give a drug several. */
                tiers: components["schemas"]["Words"][];
                /** @description Whether the insurer must approve the drug first. */
                needsPriorAuthorization?: boolean;
                /** @description Whether a cheaper drug must be tried first. */
                needsStepTherapy?: boolean;
                hasQuantityLimit?: boolean;
            }[];
            lists: {
                /** @description The HIOS IDs of the plans that use this list, without the variant. */
                planIds: string[];
                /** @description One number for each drug in `rxcuiSteps`: the position of its entry in the top-level `terms`, counted from 1, or 0 if the drug is not on this list. */
                terms: number[];
            }[];
        };
        /**
         * @description Prescription drugs by name, from RxTerms of the U.S. National Library of Medicine.
         * @example {
         *       "items": [
         *         {
         *           "name": "LIPITOR (Oral Pill)",
         *           "genericName": "atorvastatin",
         *           "products": [
         *             {
         *               "rxcui": "617318",
         *               "strength": "20 mg Tab",
         *               "genericRxcui": "617310"
         *             }
         *           ]
         *         }
         *       ]
         *     }
         */
        DrugNames: {
            items: {
                name: components["schemas"]["Words"];
                /** @description The ingredients of a brand. */
                genericName?: components["schemas"]["Words"];
                synonym?: components["schemas"]["Words"];
                products: {
                    rxcui: components["schemas"]["Rxcui"];
                    /** @description The strength and the form. */
                    strength?: components["schemas"]["Words"];
                    /** @description The generic of a brand. */
                    genericRxcui?: components["schemas"]["Rxcui"];
                    /** @description A code that all brands and packages of one ingredient, strength, and form share, such as two sizes of an inhaler. Defaults to `genericRxcui`, or else `rxcui`. */
                    medicine?: components["schemas"]["Rxcui"];
                    /** @description Whether RxTerms advises against offering it in a search. Its code can still be quoted. */
                    isSuppressed?: boolean;
                    /** @description Whether the code is obsolete, so that lists may have the drug under a newer one. */
                    isRetired?: boolean;
                }[];
            }[];
        };
        /**
         * @description The RxNorm code of a drug in one strength and form.
         * @example 617310
         */
        Rxcui: string;
        MarketPositions: {
            /** @example TX */
            state: string;
            /** Format: int32 */
            planYear: number;
            /** @enum {string} */
            market: "individual" | "small-group";
            /** Format: int32 */
            quarter?: number;
            /** Format: int32 */
            age: number;
            /** @description Where the plans come from. Its `landscape` is `differs` if that is so in any of the counties. */
            source?: components["schemas"]["PlanSource"];
            ratingAreas: {
                /**
                 * Format: int32
                 * @description The rating area's number. If plans disagree about which area a county or ZIP code is in, it is assigned to the area that most of their rates name.
                 */
                ratingArea: number;
                /** @description The area's counties in which stored plans are sold. */
                counties: components["schemas"]["County"][];
                /** @description The area's benchmark premiums. There can be several, because the benchmark is determined for each county or ZIP code. Empty for the small-group market. */
                benchmarks: {
                    /** @description The counties that have this benchmark. A county whose benchmark differs by ZIP code appears under each of its benchmarks. */
                    counties: components["schemas"]["County"][];
                    /** @description The monthly benchmark premium. As in a quote, it counts only essential health benefits. */
                    premium?: components["schemas"]["Dollars"];
                    /** @description Why there is no `premium`. */
                    reason?: components["schemas"]["NoBenchmarkReason"];
                    /** @description The benchmark plan. With a `reason`, the plan that keeps the benchmark from being calculated. */
                    objectId?: string;
                }[];
            }[];
            /** @description What is missing or assumed. Show these with the ranks. */
            assumptions: components["schemas"]["Note"][];
            /** @description Each plan once, by `objectId`. */
            items: {
                objectId: string;
                planName?: string;
                issuer?: string;
                metalLevel?: string;
                planType?: string;
                /** @description `00` if the plan is sold only off-exchange. */
                variant?: string;
                /** @description One for each rating area, or for each premium if the plan has several in one area. Empty if it has no rates for any county. */
                positions: components["schemas"]["AreaPosition"][];
            }[];
        };
        /** @description A plan in one rating area. Amounts are dollars a month. */
        AreaPosition: {
            /** Format: int32 */
            ratingArea: number;
            /**
             * Format: int32
             * @description The number of the area's counties in which the plan is sold, even if only in part of the county.
             */
            countyCount: number;
            /** @description True if the plan is sold in every part of the area in which any stored plan is sold. */
            isWholeArea: boolean;
            premium?: components["schemas"]["Dollars"];
            /**
             * @description Why there is no premium, and so no comparison.
             * @enum {string}
             */
            noPremium?: "needs-zip-code" | "unknown-rate" | "no-family-tier" | "missing-variant";
            /**
             * Format: int32
             * @description 1 is the lowest premium of the metal level. Ties share a rank: 1, 2, 2, 4. Absent without a metal level.
             */
            rank?: number;
            /**
             * Format: int32
             * @description The number of plans that are ranked together.
             */
            rankedCount?: number;
            /**
             * Format: int32
             * @description The number of other plans of the metal level in the area whose premium is unknown.
             */
            unpricedCount?: number;
            aboveLowest?: components["schemas"]["Dollars"];
            /** @description The plan's premium minus the benchmark premium. It is a range, because the benchmark can vary within the area. The benchmark counts only essential health benefits, so the benchmark plan itself can be above it. */
            aboveBenchmark?: {
                /** Format: double */
                min: number;
                /** Format: double */
                max: number;
            };
            /** @description Why one of those places has no benchmark. */
            noBenchmark?: components["schemas"]["NoBenchmarkReason"];
            /** @description The previous year's plans that renew into this one in the same places, according to the stored crosswalk or else by having the same ID. If several plans were merged into this one and one of them has the same ID, only that one is listed. Empty if none is stored. */
            previous?: {
                objectId: string;
                /** @description Absent if it is unknown. */
                premium?: components["schemas"]["Dollars"];
                /** Format: double */
                change?: number;
                /**
                 * Format: double
                 * @example 8.25
                 */
                changePercent?: number;
            }[];
        };
        /** @enum {string} */
        NoBenchmarkReason: "undeclared-market" | "missing-plan" | "no-silver-plan" | "no-dental-plan" | "needs-zip-code" | "unknown-rate" | "unknown-ehb-share" | "unknown-child-dental";
        /** @description A household and where it lives. Send `county`, `zipCode` or both. */
        QuoteRequest: {
            /** @description The plan year to quote. Defaults to the year of `effectiveDate`, or else to the year after that of `currentPlan`. Without either, Planbase takes the newest year in which the county has such plans, preferring real plans to fictional ones. It prefers an earlier year whose market is declared complete in two cases. One is that the quote needs a tax credit, and Planbase lacks the newest year's figures. The other is that the newest year's market is not declared complete, for example because only a few plans have been copied to it. In that second case, a year that has already ended is chosen only if it has more than twice as many plans as the newest year. */
            planYear?: number;
            /** @description The first day of coverage. An individual plan ends on December 31, so a later start has fewer `months`. Without it, coverage lasts 12 months, at each plan's earliest rates for the year. */
            effectiveDate?: components["schemas"]["Day"];
            county?: components["schemas"]["County"];
            zipCode?: string;
            /** @description Whose plans to quote. Defaults to your own organization. */
            org?: components["schemas"]["Org"];
            /**
             * Format: double
             * @description The household's expected modified adjusted gross income (MAGI) for the year, in dollars. Without it, no credit is calculated.
             */
            income?: number;
            /**
             * Format: double
             * @description The household's current monthly income, in dollars, if it has changed during the year. It is used only for Medicaid and CHIP eligibility. Requires `income`, on which the tax credit is based.
             */
            monthlyIncome?: number;
            /** @description Health insurance that a job offers. Whoever has an affordable offer gets no tax credit. The job's plan is assumed to have minimum value. Leave out a premium that you don't know: the credit is then kept. */
            jobOffer?: {
                /** @description The position in `people` of the person with the job, counted from 0. */
                employee: number;
                /** @description What the employee would pay each month for the job's cheapest employee-only plan. It determines whether the offer is affordable for the employee. */
                employeePremium?: components["schemas"]["MonthlyPrice"];
                /** @description What the employee would pay each month for the job's cheapest plan that covers the whole family. It determines whether the offer is affordable for the other family members. */
                familyPremium?: components["schemas"]["MonthlyPrice"];
            };
            /** @description Everyone on the tax return, including people who are not listed. Defaults to the number of `people`. */
            householdSize?: number;
            people: components["schemas"]["QuotePerson"][];
            /** @description The monthly benchmark premium, if you know it. Requires `income`. */
            benchmark?: components["schemas"]["MonthlyPrice"];
            /** @description The monthly tax credit, if you know it. Add `income` to get cost-sharing reductions, too. */
            credit?: components["schemas"]["MonthlyPrice"];
            /** @description The household's plan in the year before `planYear`, which adds `renewal`. Without its variant, as in `example.com:99901TX0010003:2026`, it means the variant that the household qualified for. */
            currentPlan?: components["schemas"]["ObjectId"];
            /**
             * Format: double
             * @description The household's income in the year of `currentPlan`. Requires `income`, and defaults to it.
             */
            previousIncome?: number;
            /** @description Whether the household has a hardship or affordability exemption. If so, the quote includes catastrophic plans even if someone is 30 or older. */
            hasCatastrophicExemption?: boolean;
            /**
             * @description Defaults to `medical`.
             * @enum {string}
             */
            coverage?: "medical" | "dental";
            /**
             * @description Defaults to `individual`.
             * @enum {string}
             */
            market?: "individual" | "small-group";
            /**
             * @description Defaults to `on`. With `any`, a plan that is sold both ways appears in its on-exchange variant.
             * @enum {string}
             */
            exchange?: "on" | "off" | "any";
            filter?: components["schemas"]["QuoteFilter"];
            /** @description Services whose cost sharing each item should show. */
            services?: components["schemas"]["ServiceCode"][];
            /**
             * @description Lowest first, with unknown amounts last. With drugs, an unknown `yearlyCost` ranks by `estimatedYearlyCost`, or else by the worst case. Ties in `yearlyCost` and `expectedYearlyCost` go to the lower worst case. Defaults to `netPremium`.
             * @enum {string}
             */
            sort?: "netPremium" | "premium" | "yearlyCost" | "worstCase" | "deductible" | "outOfPocketLimit" | "expectedYearlyCost";
            /** @description How many items to skip. */
            offset?: number;
            /** @description Maximum number of items to return. Defaults to 20. */
            limit?: number;
            /** @description `careYears` also adds `defaultPrices`. `expectedCost` adds `expectedCareCost`, `expectedYearlyCost` and `badYearCost`, as does sorting by `expectedYearlyCost`. `byIncome` cannot be combined with `benchmark` or `credit`. */
            include?: ("facets" | "careYears" | "previousPlans" | "picks" | "expectedCost" | "byIncome")[];
        };
        /** @description Narrows the list, but never changes the credit. A list matches any of its values. */
        QuoteFilter: {
            /** @description Bronze includes Expanded Bronze. */
            metalLevel?: components["schemas"]["Words"][];
            planType?: components["schemas"]["Words"][];
            issuer?: components["schemas"]["Words"][];
            /** @description The ID of any variant selects the plan. */
            objectId?: components["schemas"]["ObjectId"][];
            deductibleMax?: components["schemas"]["Dollars"];
            netPremiumMax?: components["schemas"]["Dollars"];
            isHsaEligible?: boolean;
            isStandardized?: boolean;
            hasChildDental?: boolean;
            hasAdultDental?: boolean;
            /** @description Whether the plan lists each of the household's drugs or its generic. */
            coversDrugs?: boolean;
        };
        QuotePerson: {
            /** @description Age on the first day of coverage. */
            age: number;
            /** @description Defaults to true. False for someone on the tax return who buys nothing, such as a spouse covered at work. That person counts toward the household size, but not toward the premium, the benchmark or the care. */
            needsCoverage?: boolean;
            /** @description True for someone on the tax return who enrolls in another Marketplace plan. Requires `needsCoverage: false`. The household's credit is calculated with that person, and is then split between the two policies in proportion to their benchmark premiums. The quote shows this policy's part. */
            hasOtherPlan?: boolean;
            /** @description Defaults to true. False for someone who buys the plan but can't get a tax credit: after declining affordable coverage from an employer, after losing Medicaid under the work requirement, or because of an immigration status. That person counts toward the premium, but not toward the benchmark premium. The credit pays only for the other people's part of the premium, and nobody on the policy gets income-based cost-sharing reductions. */
            isCreditEligible?: boolean;
            /** @description For a renewal: whether this person could get a tax credit in the year of `currentPlan`. Defaults to true if that plan is Silver 73, 87, or 94 or has zero cost sharing, and otherwise to `isCreditEligible`. */
            wasCreditEligible?: boolean;
            /** @description Applies the state's Medicaid income limit for pregnancy to this person, and counts the unborn child in the household size for that test only. In a renewal (`currentPlan`), a person who would qualify only through the pregnancy keeps the tax credit, unless you set `program`. */
            isPregnant?: boolean;
            usesTobacco?: boolean;
            /** @description A member of a federally recognized tribe or an Alaska Native corporation shareholder. */
            isTribalMember?: boolean;
            /**
             * @description Matters for plans priced by family tier. By default, the two oldest people 21 or older are a couple, and others under 26 are dependents. A third adult, or a dependent of 26 or older, has a single policy.
             * @enum {string}
             */
            relationship?: "self" | "spouse" | "dependent";
            /** @description Overrides the estimate based on age and income. Use `none` to quote this person regardless. */
            program?: components["schemas"]["Program"];
            /**
             * @description Last year's visits and prescription fills, for the expected cost: `low` is 0 to 3, `medium` 4 to 19, and `high` 20 or more, or a hospital stay. Without it, the age and the named care decide.
             * @enum {string}
             */
            pastUse?: "low" | "medium" | "high";
            careYear?: components["schemas"]["CareYearName"];
            /** @description Expected care, in addition to `careYear`. At most 100 entries for all people together. */
            care?: components["schemas"]["Care"][];
            /** @description Prescription drugs, priced after the person's other care. At most 30 for all people together. */
            drugs?: components["schemas"]["Prescription"][];
        };
        /**
         * @description The public program that probably covers a person instead of a Marketplace plan.
         * @enum {string}
         */
        Program: "none" | "medicaid" | "medicaid-or-chip" | "medicare" | "state-program";
        /**
         * @description A preset year of care. `"include": ["careYears"]` shows what each one contains.
         * @enum {string}
         */
        CareYearName: "low" | "medium" | "high" | "diabetes" | "birth";
        Care: {
            service: components["schemas"]["ServiceCode"];
            /** @description Visits, stays, or prescriptions in 12 months. Defaults to 1. If coverage lasts fewer `months`, the count is prorated, but is at least 1. */
            count?: number;
            /** @description The length of each stay, for daily copays. Defaults to 1, and in the expected cost to 1.6. */
            days?: number;
            /**
             * Format: double
             * @description The allowed amount for one visit, whole stay or prescription. Required unless the service has a default price.
             */
            price?: number;
        };
        Prescription: {
            rxcui: components["schemas"]["Rxcui"];
            /** @description Fills in 12 months, each at the cost sharing of a one-month supply. Defaults to 12. If coverage lasts fewer `months`, the count is prorated, but is at least 1. */
            fills?: number;
            /**
             * Format: double
             * @description The full price of one fill. Not needed if the plan charges only a copay for the drug.
             */
            price?: number;
        };
        /** @description How a plan covers one person's drug. An absent restriction is unknown. */
        QuotedDrug: {
            /**
             * Format: int32
             * @description The position in `people`, counted from 0.
             */
            person: number;
            rxcui: string;
            /** @example LIPITOR (Oral Pill) 20 mg Tab */
            name?: string;
            /**
             * @description Whether the drug is on the plan's drug list. `generic-listed`: only its generic is, and the other properties describe that generic. `unknown`: no list is loaded for the plan, or the list lacks this code but may have the drug under another.
             * @enum {string}
             */
            coverage: "listed" | "generic-listed" | "not-listed" | "unknown";
            /** @description With `generic-listed`, the generic that the list has. */
            alternative?: {
                rxcui: string;
                name?: string;
            };
            /**
             * @description With `listed`, the product that the list has in place of the requested one: a brand of the same ingredient, or another size of the pen or inhaler.
             * @example ELIQUIS
             */
            listedAs?: string;
            /**
             * @description As the insurer writes it. Several tiers are joined with commas.
             * @example PREFERRED-BRAND
             */
            tier?: string;
            /**
             * @description The code of the plan's benefit for this tier, such as `generic-drugs`. Absent if the tier's name does not identify one, and for a preventive tier, which costs nothing.
             * @example preferred-brand-drugs
             */
            service?: string;
            /** @description Whether the insurer must approve the drug first. */
            needsPriorAuthorization?: boolean;
            /** @description Whether a cheaper drug must be tried first. */
            needsStepTherapy?: boolean;
            hasQuantityLimit?: boolean;
            /** @description What the year's fills add to the cost of care. They are priced after the person's other care, which may already have met the deductible. */
            cost?: components["schemas"]["Dollars"];
            /**
             * @description Why `cost` is absent. With `needs-generic-price`, quote the generic with its own price.
             * @enum {string}
             */
            costUnknownReason?: "needs-price" | "needs-generic-price" | "unknown-tier" | "unknown-cost-sharing" | "unknown-coverage";
            /** @description An estimate of the drug's yearly cost, in whole dollars. It prices the person's drugs together, without any other care, and is this drug's share. If `coverage` is `unknown`, it assumes that the drug is covered. */
            estimatedCost?: components["schemas"]["Dollars"];
            /** @description An estimate for the first month, in whole dollars. Only if a deductible makes it at least twice the monthly average of `estimatedCost`, and at least $50 more. */
            firstMonthCost?: components["schemas"]["Dollars"];
            /** @description The assumptions behind `estimatedCost` and the expected cost. Absent if `cost` is known and no price, benefit, or insulin cap had to be assumed. */
            estimate?: {
                /** @description The full price of one fill. */
                price: components["schemas"]["Dollars"];
                /**
                 * @description Where `price` comes from: the request, or a typical price. Real specialty prices vary widely, so if a plan does not cover a `typical-specialty` drug, tell the shopper that rather than showing the plan's totals.
                 * @enum {string}
                 */
                priceSource: "request" | "typical" | "typical-specialty";
                /**
                 * @description The benefit that pays. Absent if the drug is free or not covered.
                 * @example preferred-brand-drugs
                 */
                service?: string;
                /** @description True if the drug list does not say which benefit pays, so that `service` is inferred from the tier's number, the tier's other drugs, or the kind of drug. */
                isServiceAssumed: boolean;
                /** @description With an assumed `service`, another benefit that might pay instead. */
                otherService?: string;
                /** @description What `estimatedCost` would be with `otherService`, or in the cheaper tier if the list gives the drug two. */
                otherCost?: components["schemas"]["Dollars"];
                /** @description The state's cap on a month of this insulin. */
                insulinCap?: components["schemas"]["Dollars"];
            };
        };
        /**
         * @description The `code` of a benefit.
         * @example primary-care
         */
        ServiceCode: string;
        /** Format: double */
        Dollars: number;
        /**
         * Format: double
         * @description An estimate, in whole dollars, of what such a household pays for care on average. It includes the care that the request names.
         */
        ExpectedCareCost: number;
        /**
         * Format: double
         * @description The net premiums of all `months` plus `expectedCareCost`, in whole dollars.
         */
        ExpectedYearlyCost: number;
        /**
         * Format: double
         * @description An estimate in whole dollars: one year in ten costs this much or more, premiums included.
         */
        BadYearCost: number;
        Note: {
            /** @description Identifies the kind of note. Later versions may add kinds. */
            code: string;
            /** @description A sentence for the shopper. */
            text: string;
            values?: components["schemas"]["TextValues"];
        };
        /**
         * @description The amounts and names in a text, so that a client can say it in another language. Amounts are in dollars.
         * @example {
         *       "distance": 440,
         *       "limit": 86560,
         *       "credit": 2145
         *     }
         */
        TextValues: {
            [key: string]: string | number;
        };
        Quote: {
            /** Format: int32 */
            planYear: number;
            /**
             * Format: int32
             * @description The number of months of coverage: from the month of `effectiveDate` through December. It is 12 without an `effectiveDate`, and for small-group plans. Every yearly cost, saving, and worst case covers this many months. The deductible and the out-of-pocket maximum are not prorated.
             * @example 12
             */
            months?: number;
            county: components["schemas"]["County"];
            /** @example Harris County, TX */
            countyName: string;
            /** @example TX */
            state: string;
            /** @description True if no ZIP code was sent, and plans or rates differ within the county. */
            needsZipCode: boolean;
            /** @description Absent if the county has no plans in this year. */
            source?: components["schemas"]["PlanSource"];
            subsidy?: components["schemas"]["Subsidy"];
            /** @description In the same order as in the request. */
            people: {
                program: components["schemas"]["Program"];
                /** @description Whether premiums and care include this person. */
                isQuoted: boolean;
                /** @description True if `jobOffer` is affordable for this person, who then gets no tax credit. Otherwise absent. */
                hasAffordableOffer?: boolean;
            }[];
            /**
             * @description The tier assumed for plans priced by family tier, if the county has any.
             * @example coupleAndOneChild
             */
            familyTier?: string;
            items: components["schemas"]["QuoteItem"][];
            /**
             * Format: int32
             * @description The number of plans that match the filter.
             */
            total: number;
            /** @description Plans to start with, each once. The filter does not apply. They are not recommendations. */
            picks?: {
                /** @description Why this plan was picked. A quote with expected costs uses `expectedYearlyCost` (the lowest expected cost), `worstCaseNearLowestCost` (the lowest worst case among the plans within $250 of that), and `costOfAnotherInsurer` (the lowest expected cost among the other insurers). Any other quote uses `yearlyCost`, `netPremium`, and `worstCase`, each for the plan with the lowest such amount. Empty if the plan was picked only for `isReducedSilver`. */
                lowest: ("yearlyCost" | "netPremium" | "worstCase" | "worstCaseNearLowestCost" | "expectedYearlyCost" | "costOfAnotherInsurer")[];
                /** @description True for the best Silver 87 or Silver 94 plan, and otherwise absent. The best is the one with the lowest expected cost, or the lowest `yearlyCost` in a quote without expected costs. A household that qualifies for such a plan always has it among its picks, where it may replace the third pick. */
                isReducedSilver?: boolean;
                item: components["schemas"]["QuoteItem"];
            }[];
            /** @description What a few plans would cost at other incomes: the first of `items`, the `picks`, and the silver plan with the lowest premium, each once and in that order. Only for individual medical plans. */
            byIncome?: components["schemas"]["PlanByIncome"][];
            /** @description Plans that these people may be able to buy, but that cannot be priced. The filter does not apply. */
            leftOut: {
                objectId: string;
                planName?: string;
                issuer?: string;
                /** @enum {string} */
                reason: "needs-zip-code" | "unknown-rate" | "no-family-tier" | "missing-variant";
            }[];
            /** Format: int32 */
            leftOutTotal: number;
            /** @description Plan counts by value. Each count ignores the filter on its own property. */
            facets?: {
                metalLevel: components["schemas"]["FacetValues"];
                planType: components["schemas"]["FacetValues"];
                issuer: components["schemas"]["FacetValues"];
                /** @description The yes-or-no filters, such as `isHsaEligible`. */
                features: components["schemas"]["FacetValues"];
            };
            /** @description The preset years of care. You can edit a list and send it as a person's `care`. */
            careYears?: {
                name: string;
                label: string;
                care: components["schemas"]["Care"][];
            }[];
            defaultPrices?: {
                service: string;
                name: string;
                price: components["schemas"]["Dollars"];
            }[];
            renewal?: components["schemas"]["Renewal"];
            /** @description The county's plans of this kind in the year before, each once. */
            previousPlans?: {
                /** @description Without a variant. Send it as `currentPlan`. */
                objectId: string;
                planName?: string;
                /** @description The other names that its variants have, as on a member's card. Absent if there are none. */
                variantNames?: string[];
                issuer?: string;
                metalLevel?: string;
            }[];
            assumptions: components["schemas"]["Note"][];
            disclaimer: string;
        };
        /** @description The plan that follows `currentPlan` at this address, with both years' monthly premiums. Filters do not apply. An unknown amount is absent, never 0. */
        Renewal: {
            /**
             * @description `same-plan`, `other-plan`, and `other-insurer` say what the successor is. `unknown-premium`: there is a successor, but it cannot be priced. `ended`: the crosswalk says that there is no successor. `not-stored`: no successor is stored, which does not mean that the plan ends. `not-offered`: this household cannot buy the successor. `needs-zip-code`: the successor differs within the county. `ambiguous`: the crosswalk lists several.
             * @enum {string}
             */
            status: "same-plan" | "other-plan" | "other-insurer" | "unknown-premium" | "ended" | "not-stored" | "not-offered" | "needs-zip-code" | "ambiguous";
            /** @description The result, in words for the shopper. */
            detail: string;
            /** @description True if the market is declared complete, and the current insurer has no plan on the exchange in the county. Otherwise absent. */
            hasInsurerLeft?: boolean;
            /** @description The successor, in the variant that this household gets. An off-exchange plan renews off-exchange. */
            objectId?: string;
            planName?: string;
            issuer?: string;
            premium?: components["schemas"]["Dollars"];
            credit?: components["schemas"]["Dollars"];
            netPremium?: components["schemas"]["Dollars"];
            expectedCareCost?: components["schemas"]["ExpectedCareCost"];
            expectedYearlyCost?: components["schemas"]["ExpectedYearlyCost"];
            badYearCost?: components["schemas"]["BadYearCost"];
            /** @description The successor as `items` would show it, if it has a premium. */
            item?: components["schemas"]["QuoteItem"];
            /** @description Plans to switch to, each once, from at least two insurers if there are two. */
            alternatives: {
                /** @description Why this plan was chosen. A similar plan has the same metal level and covers about as much, including the household's drugs. `similar`, `similarOfSameInsurer`, and `similarOfAnotherInsurer` mark the one with the lowest expected cost, or the lowest premium in a quote without expected costs. The other values mean the same as in `picks`. Can be empty for the plan with `isBestChoice`. */
                rules: ("similar" | "similarOfSameInsurer" | "similarOfAnotherInsurer" | "worstCaseNearLowestCost" | "expectedYearlyCost" | "costOfAnotherInsurer")[];
                /** @description True for the plan to switch to, if there is one. Compared with the successor, it saves more than $250 in expected cost, costs no more in a bad year or in the worst case, and keeps the household's drugs covered. No other plan is better than it by the same test. If there is no successor, the `similar` plan is the best choice, unless another plan is better by that test. Doctors and networks are not considered. */
                isBestChoice: boolean;
                item: components["schemas"]["QuoteItem"];
                /**
                 * Format: double
                 * @description The successor's `netPremium` minus this plan's. Negative if this plan costs more.
                 */
                monthlySaving?: number;
                /**
                 * Format: double
                 * @description The successor's `expectedYearlyCost` minus this plan's.
                 */
                yearlySaving?: number;
            }[];
            /** @description The current plan, with everyone a year younger, and with that year's rates, benchmark and tax rules. */
            previous: {
                /** Format: int32 */
                planYear: number;
                objectId: string;
                planName?: string;
                issuer?: string;
                metalLevel?: string;
                /** @example 06 */
                variant?: string;
                planType?: string;
                isHsaEligible?: boolean;
                /** @description For the people of the quoted year. */
                deductible?: components["schemas"]["Dollars"];
                premium?: components["schemas"]["Dollars"];
                credit?: components["schemas"]["Dollars"];
                netPremium?: components["schemas"]["Dollars"];
                subsidy?: components["schemas"]["Subsidy"];
            };
            /** @description Facts about the household that the request leaves out, and that Planbase infers from the current plan. They apply to the whole quote, and `notes` explains them. */
            carriedOver?: {
                /** @description The positions in `people` of those who are assumed to be tribal members, because the current plan is variant 02 or 03. */
                tribalMembers?: number[];
                /** @description The positions in `people` of those who are assumed not to qualify for a public program, because the current plan is variant 02, 04, 05, or 06. */
                withoutProgram?: number[];
                /** @description True if someone had the catastrophic plan at 30 or older. They need the exemption again. */
                hasCatastrophicExemption?: boolean;
            };
            /** @description How the coverage of each drug changes in the successor. `notes` has the same in words. */
            drugs?: {
                /**
                 * @description How the coverage changes. A brand that leaves the list counts as losing coverage, even if its generic stays listed.
                 * @enum {string}
                 */
                change: "loses-coverage" | "gains-coverage" | "other-tier" | "new-restriction" | "none" | "unknown";
                /** @description Without a cost. */
                previous: components["schemas"]["QuotedDrug"];
                /** @description Without a cost. */
                next: components["schemas"]["QuotedDrug"];
            }[];
            /** @description What was assumed, and why an amount is absent. */
            notes: components["schemas"]["Note"][];
        };
        /** @description The premium tax credit, a federal subsidy that lowers the monthly premium. Only for individual medical plans, and only if the request has `income` or `credit`. */
        Subsidy: {
            status: components["schemas"]["SubsidyStatus"];
            /** @description Why the status is `no-benchmark`. */
            reason?: components["schemas"]["NoBenchmarkReason"];
            /** @description The result, worded for the shopper. */
            detail: string;
            /** @description The monthly credit, rounded up to a whole dollar as HealthCare.gov appears to do. Absent if it is unknown. */
            credit?: components["schemas"]["Dollars"];
            /** @description The monthly premium for essential health benefits in the second-lowest-cost silver plan. */
            benchmark?: components["schemas"]["Dollars"];
            /** @description The `objectId` of that plan. */
            benchmarkPlan?: string;
            /**
             * Format: int32
             * @description How many silver plans the benchmark was chosen from.
             */
            silverPlanCount?: number;
            /**
             * Format: int32
             * @description How many insurers offer them.
             */
            issuerCount?: number;
            povertyLine?: components["schemas"]["Dollars"];
            /**
             * Format: int32
             * @description Income as a whole-number percentage of the federal poverty level.
             */
            povertyPercent?: number;
            /** @description The lowest yearly income that gets a credit, which is the poverty line. If the household is below it and has no public program, a note in `assumptions` says by how much. */
            incomeFloor?: components["schemas"]["Dollars"];
            isCoverageGap?: components["schemas"]["IsCoverageGap"];
            /** @description The highest yearly income that gets a credit. Absent in a year without a limit. Within 10% of it, `assumptions` has a warning. */
            incomeLimit?: components["schemas"]["Dollars"];
            /**
             * Format: double
             * @description The percentage of income that the household is expected to pay for the benchmark plan. The credit uses it without rounding.
             * @example 6.6
             */
            applicablePercentage?: number;
            yearlyContribution?: components["schemas"]["Dollars"];
            monthlyContribution?: components["schemas"]["Dollars"];
            /**
             * @description The silver plan variant that the household qualifies for. Variants `02` to `06` have cost-sharing reductions, such as a lower deductible.
             * @example 06
             */
            silverVariant: string;
            /** @example Silver 94 */
            silverVariantLabel: string;
            /** @description The calculation, with the source of each step. */
            steps: {
                /**
                 * @description Identifies the kind of step. Later versions may add kinds.
                 * @example poverty-line
                 */
                code: string;
                text: string;
                values?: components["schemas"]["TextValues"];
                source: string;
            }[];
        };
        /**
         * @description Whether a tax credit was calculated, or why not. Unless it is `estimated`, plans are shown at full price. `not-eligible` means that everyone who buys the plan has `isCreditEligible: false` or an affordable `jobOffer`.
         * @enum {string}
         */
        SubsidyStatus: "estimated" | "income-too-low" | "income-too-high" | "other-program" | "unknown-year" | "unknown-state" | "no-benchmark" | "not-eligible";
        /** @description True if the income is too low for a credit, in a state where a low income alone does not qualify an adult for Medicaid. Otherwise absent. */
        IsCoverageGap: boolean;
        /** @description One plan for this household at every income. */
        PlanByIncome: {
            /** @description The ID of the variant that the household gets at its own income. */
            objectId: string;
            planName?: string;
            issuer?: string;
            metalLevel?: string;
            /** @description What the household would owe with its taxes if it took this plan's credit until the end of the year, and its income turned out to be above `subsidy.incomeLimit`. It includes the credit of people with `hasOtherPlan`. Absent without a credit or a limit. */
            repayment?: components["schemas"]["Dollars"];
            /** @description Consecutive income ranges, starting at $0. Every plan has the same ranges. */
            ranges: components["schemas"]["IncomeRange"][];
        };
        /** @description A range of yearly incomes within which the household's public programs and silver variant stay the same, as does whether it gets a tax credit. */
        IncomeRange: {
            /** @description The lowest income in whole dollars. */
            from: components["schemas"]["Dollars"];
            /** @description The highest income in whole dollars. Absent in the last range. */
            to?: components["schemas"]["Dollars"];
            /** @description Whether the request's `income` is in this range. */
            isCurrent: boolean;
            status: components["schemas"]["SubsidyStatus"];
            /** @description Whether the household's credit is above 0. Absent if it is unknown. */
            hasCredit?: boolean;
            isCoverageGap?: components["schemas"]["IsCoverageGap"];
            /** @description True if `jobOffer` is affordable for someone at these incomes, who then gets no credit. Otherwise absent. */
            hasAffordableOffer?: boolean;
            /** @description For each person of the request. */
            programs: components["schemas"]["Program"][];
            /** @example 06 */
            silverVariant: string;
            /** @description As in `items`, for the variant of this range. Absent if that variant is not stored. */
            deductible?: components["schemas"]["Dollars"];
            outOfPocketLimit?: components["schemas"]["Dollars"];
            /** @description Exact monthly amounts at sample incomes, lowest income first. The samples are both ends of the range, the request's `income`, and round incomes in between (at most 101 in all ranges together). The amounts are absent if the credit is unknown, everyone has a public program, or the plan cannot be priced. */
            prices: {
                income: components["schemas"]["Dollars"];
                /** @description The part of the credit that applies to this plan. */
                credit?: components["schemas"]["Dollars"];
                netPremium?: components["schemas"]["Dollars"];
            }[];
        };
        /** @description A plan for this household. Unknown values are omitted, never reported as 0. */
        QuoteItem: {
            /** @description The ID of the variant that this household qualifies for. */
            objectId: string;
            planName?: string;
            issuer?: string;
            metalLevel?: string;
            planType: string;
            /** @example 06 */
            variant?: string;
            /** @example Silver 94 */
            variantLabel?: string;
            /** @description The monthly premium before the credit. */
            premium: components["schemas"]["Dollars"];
            /** @description The part of the monthly credit that applies to this plan. */
            credit: components["schemas"]["Dollars"];
            /** @description The monthly premium after the credit. */
            netPremium: components["schemas"]["Dollars"];
            /**
             * Format: int32
             * @description The quote's `months`, if they are fewer than 12. The costs of care and of the year count only these.
             */
            months?: number;
            /** @description What the household pays for the care in the request. */
            careCost?: components["schemas"]["Dollars"];
            careCostParts?: {
                deductible: components["schemas"]["Dollars"];
                copay: components["schemas"]["Dollars"];
                coinsurance: components["schemas"]["Dollars"];
                notCovered: components["schemas"]["Dollars"];
            };
            /** @description The net premiums of all `months` plus the cost of care. */
            yearlyCost?: components["schemas"]["Dollars"];
            /** @description For a household with drugs, the known part of the cost of care if `careCost` is absent. */
            careCostAtLeast?: components["schemas"]["Dollars"];
            /** @description The net premiums of all `months` plus `careCostAtLeast`. */
            yearlyCostAtLeast?: components["schemas"]["Dollars"];
            /** @description Takes the place of `yearlyCost` if only the cost of a drug is unknown. Such a drug counts with the price and the benefit of its `estimate`, and in full if the plan does not cover it. In whole dollars. */
            estimatedYearlyCost?: components["schemas"]["Dollars"];
            expectedCareCost?: components["schemas"]["ExpectedCareCost"];
            expectedYearlyCost?: components["schemas"]["ExpectedYearlyCost"];
            badYearCost?: components["schemas"]["BadYearCost"];
            /** @description The drugs of the people who are quoted, in the order of the request. */
            drugs?: components["schemas"]["QuotedDrug"][];
            /** @description Whether a drug list is loaded for the plan, with or without a date. Only if the household has drugs. */
            hasDrugList?: boolean;
            /**
             * @description The date of the plan's drug list, if it is known and the household has drugs. `documents.formulary` links to the insurer's own.
             * @example 2026-11-01
             */
            drugListDate?: string;
            /** @description The net premiums of all `months` plus the out-of-pocket maximum. Care that does not count toward that maximum is extra. */
            worstCase?: components["schemas"]["Dollars"];
            /** @description The full price of the named care and drugs that the plan does not cover, if there are any. A drug without a `price` counts with a typical one. Add it to `worstCase`, as sorts and picks do. */
            uncoveredCost?: components["schemas"]["Dollars"];
            /** @description The individual deductible for one person, or the family deductible for two or more. */
            deductible?: components["schemas"]["Dollars"];
            /** @description The deductible for each family member. */
            deductiblePerPerson?: components["schemas"]["Dollars"];
            /** @description The separate deductible for drugs, if there is one. */
            drugDeductible?: components["schemas"]["Dollars"];
            drugDeductiblePerPerson?: components["schemas"]["Dollars"];
            /** @description The individual out-of-pocket maximum for one person, or the family maximum for two or more. */
            outOfPocketLimit?: components["schemas"]["Dollars"];
            outOfPocketLimitPerPerson?: components["schemas"]["Dollars"];
            isHsaEligible?: boolean;
            /** @description Whether this is a standardized plan, whose cost sharing is set by CMS. */
            isStandardized: boolean;
            /** @description Whether seeing a specialist requires a referral. */
            needsReferral?: boolean;
            /** @description Whether the plan covers checkups, basic dental care, and major dental care for children. */
            hasChildDental?: boolean;
            /** @description Whether the plan covers checkups, basic dental care, and major dental care for adults. */
            hasAdultDental: boolean;
            documents?: components["schemas"]["Documents"];
            services?: components["schemas"]["QuotedServices"];
            /** @description What the shopper should know about these figures. */
            notes?: components["schemas"]["Note"][];
        };
        /** @description In-network cost sharing for the requested `services`, with the properties of a `Benefit`. If `covered` is absent, the plan does not list the service. */
        QuotedServices: {
            service: string;
            covered?: boolean;
            copay?: components["schemas"]["Dollars"];
            /** Format: double */
            coinsurance?: number;
            per?: components["schemas"]["Per"];
            deductibleApplies?: components["schemas"]["DeductibleApplies"];
            /** @description The source's wording, if it states no amount. */
            text?: string;
            limit?: {
                /** Format: double */
                quantity: number;
                unit: string;
                period: string;
            };
            /** Format: int32 */
            freeVisits?: number;
            /** Format: int32 */
            copayVisits?: number;
            /** Format: int32 */
            maxCopayDays?: number;
            maxCoinsurance?: components["schemas"]["Dollars"];
            isExcludedFromOutOfPocketLimit?: boolean;
        }[];
        GroupQuoteRequest: {
            /** @enum {string} */
            kind: "small-group" | "ichra";
            /** @description Defaults to the year of `effectiveDate`. */
            planYear?: number;
            /** @description The first day of coverage. Required for small-group plans, whose rates change each quarter. */
            effectiveDate?: components["schemas"]["Day"];
            /** @description Whose plans to quote. Defaults to your own organization. */
            org?: components["schemas"]["Org"];
            employees: components["schemas"]["GroupEmployee"][];
            /** @description Small group: the employer's county. Send `county`, `zipCode` or both. */
            county?: components["schemas"]["County"];
            /** @description Small group: the employer's ZIP code. */
            zipCode?: string;
            /** @description Small group: what the employer pays each month. Defaults to nothing. */
            contribution?: {
                /** @description Toward the premium of employee-only coverage. */
                employee?: components["schemas"]["Contribution"];
                /** @description Toward the rest of each family's premium. */
                dependents?: components["schemas"]["Contribution"];
            };
            /**
             * @description Small group: defaults to `any`, because most of these plans are sold off the exchange.
             * @enum {string}
             */
            exchange?: "on" | "off" | "any";
            /** @description Small group: narrows the list. `deductibleMax` is for one person, and `netPremiumMax` for the whole group. */
            filter?: components["schemas"]["QuoteFilter"];
            /** @description How many items to skip. */
            offset?: number;
            /** @description The most items to return. Defaults to 20. */
            limit?: number;
            /** @description Small group: services whose cost sharing each item should show. */
            services?: components["schemas"]["ServiceCode"][];
            /** @description Adds `shares` to the first items, up to 25,000 shares in all. */
            include?: "shares"[];
            /** @description ICHRA: the monthly allowance for employee-only coverage. */
            allowance?: components["schemas"]["MonthlyPrice"];
        };
        /** @description Either `percent` or `amount`. The employer never pays more than the premium. */
        Contribution: {
            /** Format: double */
            percent?: number;
            amount?: components["schemas"]["MonthlyPrice"];
        };
        /** @description A row of a census. Its values are checked row by row, not by this schema, so that a bad row fails alone. */
        GroupEmployee: {
            /** @description The employee and the dependents who enroll, at most 20. The employee is `self`, or else the first person without a `relationship`. */
            people?: {
                /**
                 * Format: double
                 * @description In whole years from 0 to 120, on the first day of coverage.
                 */
                age?: number;
                usesTobacco?: boolean;
                /** @enum {string} */
                relationship?: "self" | "spouse" | "dependent";
            }[];
            /** @description ICHRA: the FIPS code of the employee's home county, or of the work site under the location safe harbor. */
            county?: string;
            /** @description ICHRA: five digits, instead of `county` or with it. */
            zipCode?: string;
            /**
             * Format: double
             * @description ICHRA: yearly household income in dollars, or pay under a safe harbor.
             */
            income?: number;
            /**
             * Format: double
             * @description ICHRA: this employee's monthly allowance, if it differs by class or age.
             */
            allowance?: number;
        };
        /** @description Premiums, costs and allowances are monthly. */
        GroupQuote: {
            /** @enum {string} */
            kind: "small-group" | "ichra";
            /** Format: int32 */
            planYear: number;
            /** @description Where the plans come from. For several counties, `date` is the oldest, and `landscape` is `differs` if that is so in any of them. */
            source?: components["schemas"]["PlanSource"];
            /** @description In the order of the request. All properties but `error` are for an ICHRA. */
            employees: {
                /** @description Why this row is not quoted or tested. */
                error?: components["schemas"]["Note"];
                /** @description Absent if the ZIP code is in several counties with the same premium. */
                county?: components["schemas"]["County"];
                countyName?: string;
                /** @description The full premium of the lowest-cost silver plan on the exchange, for the employee alone, without tobacco. */
                lowestSilver?: components["schemas"]["Dollars"];
                /** @description The lowest-cost silver plan. */
                plan?: {
                    objectId: string;
                    planName?: string;
                    issuer?: string;
                };
                allowance?: components["schemas"]["Dollars"];
                /** @description `lowestSilver` less the allowance. */
                employeeCost?: components["schemas"]["Dollars"];
                /** @description The most that `employeeCost` may be at this income. */
                affordableCost?: components["schemas"]["Dollars"];
                isAffordable?: boolean;
                /** @description The lowest allowance that is affordable. */
                minimumAllowance?: components["schemas"]["Dollars"];
            }[];
            /**
             * Format: int32
             * @description The number of employees with an `error`. No total includes them.
             */
            failedTotal: number;
            /**
             * Format: int32
             * @description ICHRA: the number of employees for whom it is affordable.
             */
            affordableTotal?: number;
            /** @description ICHRA: the lowest allowance that is affordable for everyone who was tested. */
            minimumAllowance?: components["schemas"]["Dollars"];
            county?: components["schemas"]["County"];
            /** @description Small group: where the census is rated. */
            countyName?: string;
            /** @description Small group: the plans, lowest premium first. */
            items?: components["schemas"]["GroupQuoteItem"][];
            /**
             * Format: int32
             * @description The number of plans that match the filter.
             */
            total?: number;
            /** @description Plans in which at least one family cannot be priced. The filter does not apply. */
            leftOut?: {
                objectId: string;
                planName?: string;
                issuer?: string;
                /** @enum {string} */
                reason: "needs-zip-code" | "unknown-rate" | "no-family-tier" | "missing-variant" | "not-for-everyone";
            }[];
            /** Format: int32 */
            leftOutTotal?: number;
            assumptions: components["schemas"]["Note"][];
            disclaimer: string;
        };
        /** @description A small-group plan for this census. Unknown values are absent, never 0. */
        GroupQuoteItem: {
            objectId: string;
            planName?: string;
            issuer?: string;
            metalLevel?: string;
            planType: string;
            /** @description The sum of all families' premiums. */
            premium: components["schemas"]["Dollars"];
            employerCost: components["schemas"]["Dollars"];
            /** @description What all employees pay together. */
            employeeCost: components["schemas"]["Dollars"];
            /** @description For one person. */
            deductible?: components["schemas"]["Dollars"];
            familyDeductible?: components["schemas"]["Dollars"];
            /** @description The separate drug deductible for one person, if there is one. */
            drugDeductible?: components["schemas"]["Dollars"];
            /** @description The out-of-pocket maximum for one person. */
            outOfPocketLimit?: components["schemas"]["Dollars"];
            familyOutOfPocketLimit?: components["schemas"]["Dollars"];
            isHsaEligible?: boolean;
            documents?: components["schemas"]["Documents"];
            services?: components["schemas"]["QuotedServices"];
            /** @description Each family's premium, and who pays it. */
            shares?: {
                /**
                 * Format: int32
                 * @description The position in `employees`, from 0.
                 */
                employee: number;
                premium: components["schemas"]["Dollars"];
                employerCost: components["schemas"]["Dollars"];
                employeeCost: components["schemas"]["Dollars"];
            }[];
        };
        PlanPage: {
            items: components["schemas"]["PlanSummary"][];
            cursor?: components["schemas"]["NextCursor"];
            /**
             * Format: int64
             * @description The total number of matching plans. Only with `include=total`.
             */
            total?: number;
            meant?: components["schemas"]["MeantText"];
            reading?: components["schemas"]["PhraseReading"];
            /**
             * @description Present only if no plan matches. Lists the parameters that match no plans even on their own. If it is empty, each parameter matches some plans, but no plan matches them all. `org` means that the organization has no plans.
             * @example [
             *       "service"
             *     ]
             */
            unmatched?: string[];
            /** @description True on the first page if you sent `county` without `zipCode`, and some plans of the requested years are sold in only part of the county or have rates that vary within it. */
            needsZipCode?: boolean;
            /** @description The most frequent values by field. Only with `facets`. */
            facets?: {
                planYear?: components["schemas"]["FacetValues"];
                state?: components["schemas"]["FacetValues"];
                market?: components["schemas"]["FacetValues"];
                metalLevel?: components["schemas"]["FacetValues"];
                issuer?: components["schemas"]["FacetValues"];
                planType?: components["schemas"]["FacetValues"];
            };
        };
        /** @description How `q` was read. Only with `include=reading` and `q`. */
        PhraseReading: {
            conditions: components["schemas"]["PhraseConditions"];
            /** @description The same filters for display, in the order of the text. A negation, span, or bound that cannot be applied has a label that begins with "Not understood", and the list is then empty. */
            filters: components["schemas"]["PhraseFilter"][];
            /**
             * @description The words that do not narrow the list.
             * @example [
             *       "plans",
             *       "in"
             *     ]
             */
            ignored: string[];
        };
        /**
         * @description What the text asks for, in addition to the request's other filters. Each property means the same as the parameter of that name. `q` has the remaining words. A negation or a span is given as the values that it leaves; an empty array means that none is left. Unlike the parameter, `hsaEligible` also follows the law that makes individual bronze and catastrophic plans eligible from 2026.
         * @example {
         *       "metalLevel": [
         *         "Gold"
         *       ],
         *       "county": "48201"
         *     }
         */
        PhraseConditions: {
            q?: string;
            planYear?: number[];
            state?: string[];
            market?: string[];
            metalLevel?: string[];
            planType?: string[];
            issuer?: string[];
            attribute?: string[];
            county?: components["schemas"]["County"];
            zipCode?: string;
            deductibleMin?: components["schemas"]["Amount"];
            deductibleMax?: components["schemas"]["Amount"];
            outOfPocketLimitMin?: components["schemas"]["Amount"];
            outOfPocketLimitMax?: components["schemas"]["Amount"];
        };
        PhraseFilter: {
            /**
             * @description The filter in English.
             * @example Harris County, TX
             */
            label: string;
            /**
             * @description The text without this filter. It may be empty.
             * @example gold plans
             */
            without: string;
        };
        /**
         * @description The corrected text that was searched for instead of yours. Only with `include=meant`, and only if your text had typos. Numbers and IDs are never corrected.
         * @example blue shield
         */
        MeantText: string;
        /** @description The `cursor` for the next page. Send it with the same request. Absent on the last page. */
        NextCursor: string;
        FacetValues: {
            /** @example Gold */
            value: string;
            /** Format: int64 */
            count: number;
        }[];
        Places: {
            items: components["schemas"]["Place"][];
            /** @description Present and true if the search index was unavailable. The counties are complete, but `planYears` then has only the years that are in memory, so an empty list does not mean that a county has no plans. */
            mayLackYears?: boolean;
        };
        /**
         * @example {
         *       "county": "48201",
         *       "name": "Harris County, TX",
         *       "state": "TX",
         *       "city": "Houston",
         *       "planYears": [
         *         2027,
         *         2026
         *       ]
         *     }
         */
        Place: {
            county: components["schemas"]["County"];
            name: string;
            state: string;
            /** @description The city that matched, or the ZIP code's city. */
            city?: string;
            /** @description Present if the text matched as a ZIP code, not as a FIPS code. */
            zipCode?: string;
            /** @description The years for which your organization has plans in the county, newest first. */
            planYears: number[];
        };
        Suggestions: {
            /**
             * @example [
             *       "Yearly physical"
             *     ]
             */
            serviceNames: string[];
            /**
             * @example [
             *       "inNetwork"
             *     ]
             */
            planTypes: string[];
            /** @description Only with `include=meant`. To list the plans that cover a service, pass its code as `service`, or its name as `serviceName` if it has no code. */
            services?: {
                /** @example primary-care */
                code?: string;
                /** @example Primary care visit */
                name: string;
            }[];
            /** @description Only with `include=meant`. The names of plans that `listPlans` finds with this text as `q`, except those that match only by a service. */
            planNames?: string[];
            meant?: components["schemas"]["MeantText"];
        };
        PlanSummary: {
            objectId: components["schemas"]["ObjectId"];
            _org: components["schemas"]["Org"];
            planType: string;
            creationDate: components["schemas"]["CalendarDate"];
            revision: components["schemas"]["RevisionNumber"];
            /** @description The `ETag` of this revision, or of `plan`. Send it in `If-Match` to change the plan. */
            etag: components["schemas"]["EntityTag"];
            /** @example UHC Gold Standard */
            planName?: string;
            /** @example UnitedHealthcare */
            issuer?: string;
            /** @example 2026 */
            planYear?: number;
            /** @example TX */
            state?: string;
            /** @example Gold */
            metalLevel?: string;
            /** @description Only if the list is sorted by it. */
            deductible?: components["schemas"]["Amount"];
            /** @description Only if the list is sorted by it. */
            outOfPocketLimit?: components["schemas"]["Amount"];
            /** @description The copay for the selected service. Only if the list is sorted by it and the service has one. `coinsurance` and `deductibleApplies` show what else the member pays. */
            serviceCopay?: components["schemas"]["Amount"];
            /** @description The member's share of the cost of this service, in addition to any copay. Only when sorted by `serviceCopay`. */
            coinsurance?: components["schemas"]["Coinsurance"];
            /** @description Whether the member must meet the deductible first. Absent if the source does not say. Only when sorted by `serviceCopay`. */
            deductibleApplies?: components["schemas"]["DeductibleApplies"];
            /** @description The monthly premium for the people in `age` and `tobaccoAge`, before tax credits. */
            premium?: components["schemas"]["Amount"];
            /** @description 12 monthly premiums. Like `yearWithDiabetes` and `yearAtMost`, present only with `age`. */
            yearWithoutCare?: components["schemas"]["Amount"];
            /** @description 12 monthly premiums plus one person's `diabetesCost`. */
            yearWithDiabetes?: components["schemas"]["Amount"];
            /** @description The worst case, which is 12 monthly premiums plus the individual or family in-network out-of-pocket maximum. */
            yearAtMost?: components["schemas"]["Amount"];
            /** @description Only with `include=plan`. */
            plan?: components["schemas"]["Plan"];
            /**
             * @description Up to three names of matching services, as HTML with the matching words in `<em>`. Only with `q`.
             * @example [
             *       "<em>Yearly</em> physical"
             *     ]
             */
            highlights?: string[];
        };
        RevisionPage: {
            items: components["schemas"]["RevisionSummary"][];
            cursor?: components["schemas"]["NextCursor"];
        };
        RevisionSummary: {
            revision: components["schemas"]["RevisionNumber"];
            operation: components["schemas"]["RevisionOperation"];
            /** Format: date-time */
            at: string;
            actor: components["schemas"]["Actor"];
            actorName?: components["schemas"]["ActorName"];
            statedByClient?: components["schemas"]["StatedByClient"];
            _org: components["schemas"]["RevisionOrg"];
            base?: components["schemas"]["RevisionBase"];
            copyOf?: components["schemas"]["RevisionCopyOf"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
        };
        PlanRevisionPage: {
            items: components["schemas"]["PlanRevision"][];
            cursor?: components["schemas"]["NextCursor"];
        };
        PlanRevision: {
            objectId: components["schemas"]["ObjectId"];
            revision: components["schemas"]["RevisionNumber"];
            operation: components["schemas"]["RevisionOperation"];
            /** Format: date-time */
            at: string;
            actor: components["schemas"]["Actor"];
            actorName?: components["schemas"]["ActorName"];
            statedByClient?: components["schemas"]["StatedByClient"];
            _org: components["schemas"]["RevisionOrg"];
            base?: components["schemas"]["RevisionBase"];
            copyOf?: components["schemas"]["RevisionCopyOf"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
            /** @description With `hasChanges`, how the plan differs from the revision that this write replaced. A creation has only `to` values, and a deletion only `from` values. */
            changes?: components["schemas"]["ValueChange"][];
            /** @description Whether `changes` is complete. It holds at most 1,000 changes. */
            isComplete?: boolean;
            /** @description With `hasChanges`, why there are no `changes`, such as that the replaced revision has been erased. */
            changesUnknown?: string;
        };
        ChangeSets: {
            items: components["schemas"]["ChangeSetSummary"][];
            /** @description False if there are more. Use `to` or `org` to list them. */
            isComplete: boolean;
            /**
             * Format: date-time
             * @description Only with `hasGap`, and if revisions have been erased or lost. A change set that began until this time may have more writes than the history lists.
             */
            gapAt?: string;
        };
        /** @description Describes all writes of a change set, including those that do not match the filters. */
        ChangeSetSummary: {
            changeSet: components["schemas"]["ChangeSetId"];
            _org: components["schemas"]["RevisionOrg"];
            /** @description The most frequent `Change-Reason` of its writes. */
            reason?: string;
            /** @description Up to five, those with the most writes first. */
            actors: components["schemas"]["Actor"][];
            /** @description The name of each of the `actors`, or the subject if it has none. Only with `hasNames=true`. */
            actorNames?: string[];
            /** Format: date-time */
            firstAt: string;
            /** Format: date-time */
            lastAt: string;
            /**
             * Format: int64
             * @description Writes that created a plan.
             */
            created: number;
            /**
             * Format: int64
             * @description Writes that replaced or patched one.
             */
            changed: number;
            /**
             * Format: int64
             * @description Writes that deleted one.
             */
            deleted: number;
        };
        Revision: {
            revision: components["schemas"]["RevisionNumber"];
            operation: components["schemas"]["RevisionOperation"];
            /** Format: date-time */
            at: string;
            actor: components["schemas"]["Actor"];
            actorName?: components["schemas"]["ActorName"];
            statedByClient?: components["schemas"]["StatedByClient"];
            _org: components["schemas"]["RevisionOrg"];
            base?: components["schemas"]["RevisionBase"];
            copyOf?: components["schemas"]["RevisionCopyOf"];
            marks?: components["schemas"]["Marks"];
            sources?: components["schemas"]["Sources"];
            /** @description The plan at this revision; null if it was deleted. */
            plan: components["schemas"]["Plan"] | null;
        };
        Difference: {
            from: components["schemas"]["PlanState"];
            to: components["schemas"]["PlanState"];
            changes: components["schemas"]["ValueChange"][];
            /** @description Whether `changes` is complete. It holds at most 1,000 changes. */
            isComplete: boolean;
        };
        Findings: {
            /** @description The variants that were checked, including the plan itself. */
            variants: components["schemas"]["PlanState"][];
            /** @description Whether Planbase has the figures for the plan's year. If not, the checks that need them are skipped. */
            isYearKnown: boolean;
            /** @description The illegal ones come first. */
            findings: components["schemas"]["Finding"][];
            /** @description Whether `findings` is complete. It holds at most 200. */
            isComplete: boolean;
        };
        /**
         * @description Something to review in a plan. It has exactly one of `limit`, `service`, and `ratingArea`.
         * @example {
         *       "code": "maximum-above-limit",
         *       "severity": "illegal",
         *       "objectIds": [
         *         "example.com:99901TX0010003-01:2026"
         *       ],
         *       "limit": "outOfPocketLimit",
         *       "text": "The out-of-pocket maximum of $86,000 is above the 2026 limit of $10,600."
         *     }
         */
        Finding: {
            /** @description The check, such as `maximum-above-limit`. Codes keep their meaning, and later versions may add more. */
            code: string;
            /**
             * @description Whether it is against federal law, or allowed but often a typo.
             * @enum {string}
             */
            severity: "illegal" | "unusual";
            /** @description The variants that the finding is about. If it compares variants, all of them are listed. */
            objectIds: components["schemas"]["ObjectId"][];
            /** @description A property of `planCostShares`, such as `deductible`. */
            limit?: string;
            /** @description A benefit's `code`. For a benefit without one, and for a linked service, its `objectId`. */
            service?: string;
            /**
             * Format: int32
             * @description The rating area whose rates it is about.
             */
            ratingArea?: number;
            /** @description An explanation in English, with the amounts. The wording may change. */
            text: string;
        };
        /** @description What was compared. */
        PlanState: {
            objectId: components["schemas"]["ObjectId"];
            revision: components["schemas"]["RevisionNumber"];
        };
        /**
         * @description A value that differs. `from` or `to` is absent if that side does not have it.
         * @example {
         *       "path": "/benefits/primary-care/copay",
         *       "from": 35,
         *       "to": 40
         *     }
         */
        ValueChange: {
            /** @description Like a JSON Pointer, except that list items are identified by name instead of index: a benefit by its `code`, a service by its `objectId`, and a network tier by its `tier`. When two plans are compared, services and benefits without a code are identified by their `name`. */
            path: string;
            /** @description The earlier value. */
            from?: unknown;
            /** @description The later value. */
            to?: unknown;
        };
        /**
         * @description The kind of write. Planbase itself writes a `repair` after Redis is restored from a backup; it does not change the plan.
         * @enum {string}
         */
        RevisionOperation: "create" | "replace" | "patch" | "delete" | "repair";
        /** @description The subject (`sub`) of the token that made the change. */
        Actor: string;
        /** @description The organization that owned the plan; empty if unknown. */
        RevisionOrg: string;
        /**
         * Format: int64
         * @description The stored revision that this one replaced, or 0. A creation may name a recent deletion. Only with `hasLinks=true`, and absent if the revision was recorded without it.
         */
        RevisionBase: number;
        /**
         * Format: int64
         * @description The lost revision that `planbase recover` wrote again as this one. Such a copy is neither a creation nor an edit, whatever its `operation`. Only with `hasLinks=true`.
         */
        RevisionCopyOf: number;
        /**
         * @description The record of what files last said about a plan, by which `planbase import` and `planbase sync` recognize edits. It is no part of the plan, and its values mean nothing to the API. An empty text removes it. A new record makes a revision even if the plan stays the same. A write without `sources` keeps the record, a deletion keeps it in its revision, and an undo brings back the earlier one. If the record has changed since, the undo reads it as URL parameters, and takes back only those that are still as the write left them. Read it with `hasSources=true`.
         * @example source=import&said=0q1yx0b1a7tzk3
         */
        Sources: string;
        /**
         * @description Labels that a client stores with a revision, and reads with `hasLinks=true`. `planbase import` and `planbase sync` use `imported` for a change that comes from a table or from JSON, `edited` instead if that file names a revision, `partial` if it could not create the plan, `clean` for a plan that retains no edits, `adopted` if a sync's file has taken over some of a plan's edits, and `undeclared-market` for one whose market had no declaration.
         * @example [
         *       "reviewed"
         *     ]
         */
        Marks: string[];
        /** @description `search` and `observedAt` are absent until a relay has counted the search consumers. */
        Consumers: {
            /**
             * Format: int64
             * @description The number of search consumers.
             */
            search?: number;
            /**
             * Format: date-time
             * @description When they were counted.
             */
            observedAt?: string;
            /**
             * Format: int64
             * @description How many search consumers usually run. If `search` is lower, some have gone. A higher number becomes the usual one after a minute, and a lower one after an hour.
             */
            usualSearch?: number;
            /**
             * Format: date-time
             * @description When a history consumer last reported that it is running, as each does every five seconds. Absent until the first report.
             */
            historySeenAt?: string;
        };
        Pipeline: {
            /** Format: date-time */
            observedAt: string;
            /** @description Identifies the store. Redis and the search index must belong to the same one. */
            store: {
                /** @description Absent until a consumer has started. */
                id?: string;
                /** @description Why this process is not ready: Redis and Elasticsearch belong to different stores. Includes how to fix it. */
                refusal?: string;
            };
            /** @description The name of the live search index. Absent until a consumer has created one. */
            generation?: string;
            /** @description What Elasticsearch told this API process within the last three seconds. */
            elasticsearch?: {
                /** @description One item for each address in `ELASTICSEARCH_URLS`. A load balancer counts as one node. */
                nodes: {
                    /** @description Host and port. */
                    address: string;
                    /** @description The node's name; absent if it has never answered this process. */
                    name?: string;
                    /** @description Whether it answered within two seconds and accepted the credentials. */
                    isUp: boolean;
                    /** @description Why it is not up. */
                    reason?: string;
                }[];
                /**
                 * @description The health of the search index; absent if no node reported it. `yellow`: a replica is missing, as it always is with one node. `red`: all or part of the index is unavailable.
                 * @enum {string}
                 */
                health?: "green" | "yellow" | "red";
            };
            search: components["schemas"]["Backlog"];
            history: components["schemas"]["Backlog"];
            stream: {
                /** Format: int64 */
                entries: number;
                /**
                 * Format: int64
                 * @description Approximate size of the entries.
                 */
                bytes: number;
                /**
                 * Format: int64
                 * @description When `bytes` reaches this limit, writes return 503 until the relay and the history consumer have caught up.
                 */
                limitBytes: number;
                /** Format: date-time */
                oldestAt?: string;
                /** Format: date-time */
                newestAt?: string;
            };
            /** @description Redis memory usage. */
            memory: {
                /** Format: int64 */
                usedBytes: number;
                /**
                 * Format: int64
                 * @description The `maxmemory` setting; absent if there is no limit. Above 90% of it, creates and updates that make a plan larger return 503. Delete plans or raise the limit.
                 */
                limitBytes?: number;
                /** @description Which writes are rejected because memory is low, and how to prevent it. */
                warnings: string[];
            };
            /** @description Redis settings that decide whether writes survive a crash. */
            durability: {
                /** @description The `maxmemory-policy` setting. Must be `noeviction`. */
                evictionPolicy: string;
                /** @description Whether the append-only file is enabled. */
                appendOnly: boolean;
                /** @description The `appendfsync` setting; absent if Redis does not allow `CONFIG GET`. */
                fsync?: string;
                /** @description Redis replicas; absent if writes do not wait for any. */
                replicas?: {
                    /**
                     * Format: int64
                     * @description How many replicas must have a write before it is confirmed.
                     */
                    required: number;
                    /**
                     * Format: int64
                     * @description How many there are, including those that are down.
                     */
                    known: number;
                };
                /** @description How writes could be lost, and how to prevent it. A loss that has happened comes first, until it is recovered or accepted. */
                warnings: string[];
            };
            /** @description The Redis clock, which sets revisions and times. */
            clock: {
                /**
                 * Format: double
                 * @description How far the Redis clock is ahead of the clock of this process.
                 */
                offsetSeconds: number;
                /** @description Clocks that differ by more than five seconds, or revisions that are ahead of the clock. */
                warnings: string[];
            };
            /** @description Settings that must be the same in all processes. */
            settings: {
                /** @description Settings that differ, and how to fix them. */
                warnings: string[];
            };
            /** @description The current rebuild of the search index; absent if there is none. */
            rebuild?: {
                rebuildId: components["schemas"]["RebuildId"];
                state: components["schemas"]["RebuildState"];
                plans: components["schemas"]["RebuildProgress"];
                /**
                 * Format: int64
                 * @description Plans that the new index rejected.
                 */
                rejected: number;
            };
            /** @description Changes that have not been announced to the broker. Empty until a relay has run. */
            relay: {
                /** Format: int64 */
                waiting?: number;
                /** Format: date-time */
                oldestAt?: string;
                /** Format: double */
                oldestAgeSeconds?: number;
            };
            /** @description The state of the message broker, as last seen by the relay. Absent until a relay has run. */
            broker?: {
                /** Format: date-time */
                observedAt: string;
                queues: {
                    name: string;
                    /**
                     * Format: int64
                     * @description Messages waiting for delivery. Each announces up to 100 changes. For `history`, the number of pending revisions.
                     */
                    messages: number;
                }[];
                /**
                 * Format: int64
                 * @description Failed messages that have not been moved to the store yet.
                 */
                deadLetters: number;
            };
            /** @description Messages that failed after all retries. */
            deadLetters: {
                /** Format: int64 */
                stored: number;
                /** Format: int64 */
                bytes: number;
                /**
                 * Format: int64
                 * @description Always 0, because redriven messages are removed immediately.
                 */
                redriving: number;
            };
            /** @description Parts of processes that are waiting for a dependency, such as a consumer without Elasticsearch. They resume automatically. */
            pauses: {
                /** @description Host name and process ID. */
                process: string;
                /** @description The part that is paused. */
                part: string;
                /** @description The error that caused the pause. */
                reason: string;
                /** Format: date-time */
                since: string;
                /**
                 * Format: date-time
                 * @description When the process last reported the pause.
                 */
                seenAt: string;
            }[];
            /** @description Present after the history index was deleted, until `audit --repair --history` finds no differences. */
            historyLost?: {
                /**
                 * Format: date-time
                 * @description When the loss was last detected.
                 */
                foundAt: string;
                /**
                 * Format: date-time
                 * @description Revisions older than this are lost.
                 */
                before: string;
            };
            /** @description Changes made to the search index outside Planbase. Planbase finds and repairs them. Absent before the first check. */
            drift?: {
                /** Format: date-time */
                observedAt: string;
                /**
                 * Format: int64
                 * @description Sections of the index, out of 1024, whose documents differ from the store.
                 */
                buckets: number;
                /**
                 * Format: int64
                 * @description Plans with documents that differ.
                 */
                plans: number;
                /**
                 * Format: int64
                 * @description Documents written outside Planbase.
                 */
                documents: number;
                /**
                 * Format: int64
                 * @description Index writes that have not been checked yet.
                 */
                behind: number;
                /**
                 * Format: int64
                 * @description Repairs requested so far.
                 */
                repairs: number;
            };
        };
        /**
         * @description Identifies a rebuild.
         * @example 1511222400000000
         */
        RebuildId: string;
        /**
         * @description `wanted`: waiting for a search consumer of the new version. `filling`: writing plans to the new index. `auditing`: comparing the new index with the store. `swapping`: replacing the live index. `abandoning`: removing the new index. `ended`: see `outcome`.
         * @enum {string}
         */
        RebuildState: "wanted" | "filling" | "auditing" | "swapping" | "abandoning" | "ended";
        RebuildProgress: {
            /**
             * Format: int64
             * @description Number of plans at the start.
             */
            total: number;
            /**
             * Format: int64
             * @description Plans that still have to be written, including those that the audit found missing.
             */
            left: number;
        };
        /** @description A rebuild of the search index. */
        Rebuild: {
            rebuildId: components["schemas"]["RebuildId"];
            state: components["schemas"]["RebuildState"];
            /** @description The name of the new search index. */
            generation: string;
            /** @description Identifies the mapping of the new index. */
            mapping: string;
            startedBy?: components["schemas"]["Actor"];
            /** Format: date-time */
            requestedAt: string;
            /**
             * Format: date-time
             * @description When writes began going to the new index as well.
             */
            beganAt?: string;
            /** Format: date-time */
            endedAt?: string;
            /**
             * @description The result. The live index is replaced only if the rebuild `finished`.
             * @enum {string}
             */
            outcome?: "finished" | "failed" | "abandoned";
            /** @description Why the rebuild did not finish. */
            reason?: string;
            plans: components["schemas"]["RebuildProgress"];
            /** @description Plans that the new index rejects even though the live one has them. The rebuild fails if any are left at the end. Correct each plan and write it again. */
            rejections: {
                /** Format: int64 */
                count: number;
                /** @description Whether all rejected plans are listed. If there are more than 100, the rebuild fails immediately. */
                isComplete: boolean;
                items: {
                    objectId: components["schemas"]["ObjectId"];
                    /** @description The plan's organization. Absent if the store no longer knows the plan. */
                    _org?: components["schemas"]["Org"];
                    revision: components["schemas"]["RevisionNumber"];
                    reason: string;
                }[];
            };
        };
        /** @description Changes that have not been processed yet. */
        Backlog: {
            /**
             * Format: int64
             * @description Number of plans (search) or revisions (history) waiting.
             */
            pending: number;
            /**
             * Format: int64
             * @description Number that were rejected because of their content.
             */
            failed: number;
            /**
             * Format: date-time
             * @description When the oldest waiting change was made.
             */
            oldestAt?: string;
            /** Format: double */
            oldestAgeSeconds?: number;
        };
        /**
         * @description Identifies the message. The same message from the same queue always has the same ID.
         * @example 2c26b46b68ffc68ff99b453c1d304134
         */
        DeadLetterId: string;
        /**
         * @description The consumer that rejected the change: that of the search index, or that of the history.
         * @example search
         * @enum {string}
         */
        WorkQueue: "search" | "history";
        DeadLetterPage: {
            items: components["schemas"]["DeadLetterSummary"][];
            cursor?: components["schemas"]["NextCursor"];
        };
        DeadLetterSummary: {
            deadLetterId: components["schemas"]["DeadLetterId"];
            queue: components["schemas"]["WorkQueue"];
            /** @description Why the last attempt failed. */
            reason: string;
            /**
             * Format: int64
             * @description Number of attempts.
             */
            attempts: number;
            /**
             * Format: date-time
             * @description When the first attempt failed.
             */
            firstAt: string;
            /**
             * Format: date-time
             * @description When the last attempt failed.
             */
            lastAt: string;
            /**
             * Format: date-time
             * @description When the message was moved from the broker to the store.
             */
            storedAt: string;
            /**
             * @description `kept` in lists; `redriving` in the response to a redrive, which removes the dead letter.
             * @enum {string}
             */
            state: "kept" | "redriving";
            objectId?: components["schemas"]["ObjectId"];
            /** @description The plan's organization. Absent if the store no longer knows the plan. */
            _org?: components["schemas"]["Org"];
            revision?: components["schemas"]["RevisionNumber"];
        };
        DeadLetter: {
            deadLetterId: components["schemas"]["DeadLetterId"];
            queue: components["schemas"]["WorkQueue"];
            /** @description Why the last attempt failed. */
            reason: string;
            /**
             * Format: int64
             * @description Number of attempts.
             */
            attempts: number;
            /**
             * Format: date-time
             * @description When the first attempt failed.
             */
            firstAt: string;
            /**
             * Format: date-time
             * @description When the last attempt failed.
             */
            lastAt: string;
            /**
             * Format: date-time
             * @description When the message was moved from the broker to the store.
             */
            storedAt: string;
            /**
             * @description `kept` in lists; `redriving` in the response to a redrive, which removes the dead letter.
             * @enum {string}
             */
            state: "kept" | "redriving";
            objectId?: components["schemas"]["ObjectId"];
            /** @description The plan's organization. Absent if the store no longer knows the plan. */
            _org?: components["schemas"]["Org"];
            revision?: components["schemas"]["RevisionNumber"];
            message: components["schemas"]["DeadMessage"];
        };
        /** @description The original message. */
        DeadMessage: {
            messageId?: string;
            contentType?: string;
            /** @description AMQP headers. Binary values are `{"base64": …}`. */
            headers: {
                [key: string]: unknown;
            };
            /**
             * @description Encoding of `content`; `base64` if the content is not UTF-8 text.
             * @enum {string}
             */
            encoding: "utf-8" | "base64";
            content: string;
        };
        RedriveCount: {
            /**
             * Format: int64
             * @description Number of dead letters that were redriven.
             */
            redriving: number;
        };
        /** @description Tells the consumers that a plan has changed. Contains no document: a consumer reads the current plan from the store. Without `plan`, it refers to the revision alone. */
        Announcement: {
            /** @description The plan's key. That is its `objectId`, with a suffix if another organization had that first. */
            plan?: string;
            /** @description The revision of the change; `0` if it refers to no particular one. */
            revision: string;
            /** @description The W3C `traceparent` of the request that made the change. */
            trace: string;
            /** @description Whether a client is waiting for the change to become searchable. */
            waits?: boolean;
        };
        /** @description Several announcements in one message. Each succeeds or fails on its own. */
        AnnouncementBatch: {
            changes: components["schemas"]["Announcement"][];
        };
        Changes: {
            items: components["schemas"]["Change"][];
        };
        /** @description A change to one plan. */
        Change: {
            position: components["schemas"]["Position"];
            revision: components["schemas"]["RevisionNumber"];
            /**
             * @description The kind of write. `touch` is a repair by Planbase itself, which gives an unchanged plan a new revision.
             * @enum {string}
             */
            operation: "create" | "replace" | "patch" | "delete" | "touch";
            objectId: components["schemas"]["ObjectId"];
            _org?: components["schemas"]["Org"];
            /** @description The subject (`sub`) of the token that made the change. */
            actor?: string;
            statedByClient?: components["schemas"]["StatedByClient"];
            /**
             * Format: date-time
             * @description When the change was stored.
             */
            at: string;
            /** @description The `ETag` of the plan after the change; absent if it was deleted. */
            etag?: components["schemas"]["EntityTag"];
            /** @description The plan after the change; null if it was deleted. */
            plan: components["schemas"]["Plan"] | null;
        };
        /**
         * @description A search in a subset of the Elasticsearch query DSL. Limits: 8 levels of clauses, 100 clauses, 1,000 values in `terms` and `ids`, 1,000 characters of search text (multiplied by the number of fields in `multi_match`), and 5,000 aggregation buckets. Up to 10 clauses may be wildcard or fuzzy, with 64 bytes each and 200 in all. A plan's custom attribute is the field `attributes.NAME`, and is compared as text. `attributes` has them all, as `NAME:VALUE`.
         *
         *     These spellings, which Kibana writes, are also accepted: `match_phrase` on any field that `match` takes, `.keyword` after a keyword field, a field's number or boolean in quotes, quoted numbers for `size`, `from`, `boost`, `interval`, and `minimum_should_match`, a clause's date with an ISO time and `format`, operators and orders in capitals, `aggregations` for `aggs`, and a `sort` without a list or with `unmapped_type`. A stored date counts as midnight in UTC. Errors point to the schema's spelling.
         * @example {
         *       "query": {
         *         "match": {
         *           "_id": "12xvxc345ssdsds-508"
         *         }
         *       }
         *     }
         */
        SearchRequest: {
            query?: components["schemas"]["SearchQuery"];
            /** @description Maximum number of hits. Defaults to 10. */
            size?: number;
            /** @description Number of hits to skip. To go further, use `paged` instead. */
            from?: number;
            sort?: components["schemas"]["SearchSort"];
            aggs?: components["schemas"]["SearchAggregations"];
            highlight?: components["schemas"]["SearchHighlight"];
            _source?: components["schemas"]["SearchSource"];
            /** @description Whether to count all hits, or the number up to which to count them. Defaults to 10,000. */
            track_total_hits?: boolean | number;
            /** @description Whether to return a `cursor` for the next page. Defaults to false. All pages show the index as of the first request. */
            paged?: boolean;
            /**
             * @description The `cursor` from the previous page. Send it with the same request within five minutes of the first page. Aggregations are returned on the first page only.
             * @example eyJvcGFxdWUiOnRydWV9
             */
            cursor?: string;
            /** @description Whether to end a paged search before its last page, so that it no longer counts toward the limit on open cursors. Send it with the same request and its `cursor`. The response has no hits. Defaults to false. */
            closeCursor?: boolean;
        };
        /** @description A query clause. Exactly one property must be set. */
        SearchQuery: {
            match?: components["schemas"]["MatchClause"];
            match_phrase?: components["schemas"]["MatchPhraseClause"];
            multi_match?: components["schemas"]["MultiMatchClause"];
            term?: components["schemas"]["TermClause"];
            terms?: components["schemas"]["TermsClause"];
            range?: components["schemas"]["RangeClause"];
            exists?: components["schemas"]["ExistsClause"];
            prefix?: components["schemas"]["PrefixClause"];
            wildcard?: components["schemas"]["WildcardClause"];
            fuzzy?: components["schemas"]["FuzzyClause"];
            ids?: components["schemas"]["IdsClause"];
            bool?: components["schemas"]["BoolClause"];
            has_child?: components["schemas"]["HasChildClause"];
            has_parent?: components["schemas"]["HasParentClause"];
            parent_id?: components["schemas"]["ParentIdClause"];
            match_all?: components["schemas"]["MatchAllClause"];
            nested?: components["schemas"]["NestedClause"];
        };
        /**
         * @description The value or text to search for.
         * @example physical
         */
        SearchText: string;
        /**
         * Format: double
         * @description Multiplies the score of this clause.
         * @example 2
         */
        Boost: number;
        /** @description Matches a text field by its words, or any other field by its value. It ignores the case of A to Z, except in IDs and with `.keyword`. */
        MatchClause: {
            _id?: components["schemas"]["MatchWhole"];
            planId?: components["schemas"]["MatchWhole"];
            attributes?: components["schemas"]["MatchWhole"];
            _org?: components["schemas"]["MatchWhole"];
            objectId?: components["schemas"]["MatchWhole"];
            objectType?: components["schemas"]["MatchWhole"];
            planType?: components["schemas"]["MatchWhole"];
            creationDate?: components["schemas"]["MatchDate"];
            planName?: components["schemas"]["MatchWords"];
            "planName.keyword"?: components["schemas"]["MatchWhole"];
            issuer?: components["schemas"]["MatchWhole"];
            planYear?: components["schemas"]["MatchNumber"];
            validFrom?: components["schemas"]["MatchDate"];
            validTo?: components["schemas"]["MatchDate"];
            state?: components["schemas"]["MatchWhole"];
            market?: components["schemas"]["MatchWhole"];
            metalLevel?: components["schemas"]["MatchWhole"];
            birthCost?: components["schemas"]["MatchNumber"];
            diabetesCost?: components["schemas"]["MatchNumber"];
            fractureCost?: components["schemas"]["MatchNumber"];
            deductible?: components["schemas"]["MatchNumber"];
            copay?: components["schemas"]["MatchNumber"];
            familyDeductible?: components["schemas"]["MatchNumber"];
            drugDeductible?: components["schemas"]["MatchNumber"];
            familyDrugDeductible?: components["schemas"]["MatchNumber"];
            outOfPocketLimit?: components["schemas"]["MatchNumber"];
            familyOutOfPocketLimit?: components["schemas"]["MatchNumber"];
            familyDeductiblePerPerson?: components["schemas"]["MatchNumber"];
            familyDrugDeductiblePerPerson?: components["schemas"]["MatchNumber"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["MatchNumber"];
            name?: components["schemas"]["MatchWords"];
            "name.keyword"?: components["schemas"]["MatchWhole"];
            code?: components["schemas"]["MatchWhole"];
            covered?: components["schemas"]["MatchFlag"];
            coinsurance?: components["schemas"]["MatchNumber"];
            deductibleApplies?: components["schemas"]["MatchWhole"];
            per?: components["schemas"]["MatchWhole"];
            freeVisits?: components["schemas"]["MatchNumber"];
            copayVisits?: components["schemas"]["MatchNumber"];
            maxCopayDays?: components["schemas"]["MatchNumber"];
            maxCoinsurance?: components["schemas"]["MatchNumber"];
            isExcludedFromOutOfPocketLimit?: components["schemas"]["MatchFlag"];
            exclusions?: components["schemas"]["MatchWords"];
            notes?: components["schemas"]["MatchWords"];
            "planCostShares.deductible"?: components["schemas"]["MatchNumber"];
            "planCostShares.copay"?: components["schemas"]["MatchNumber"];
            "planCostShares._org"?: components["schemas"]["MatchWhole"];
            "planCostShares.objectId"?: components["schemas"]["MatchWhole"];
            "planCostShares.objectType"?: components["schemas"]["MatchWhole"];
            "planCostShares.familyDeductible"?: components["schemas"]["MatchNumber"];
            "planCostShares.drugDeductible"?: components["schemas"]["MatchNumber"];
            "planCostShares.familyDrugDeductible"?: components["schemas"]["MatchNumber"];
            "planCostShares.outOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "planCostShares.familyOutOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "planCostShares.familyDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "planCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "planCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices._org"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.objectId"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.objectType"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.linkedService.name"?: components["schemas"]["MatchWords"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.planserviceCostShares.deductible"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.copay"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["MatchWhole"];
            "linkedPlanServices.planserviceCostShares.familyDeductible"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.drugDeductible"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductible"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.outOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["MatchNumber"];
            "benefits._org"?: components["schemas"]["MatchWhole"];
            "benefits.objectId"?: components["schemas"]["MatchWhole"];
            "benefits.objectType"?: components["schemas"]["MatchWhole"];
            "benefits.code"?: components["schemas"]["MatchWhole"];
            "benefits.name"?: components["schemas"]["MatchWords"];
            "benefits.name.keyword"?: components["schemas"]["MatchWhole"];
            "benefits.covered"?: components["schemas"]["MatchFlag"];
            "benefits.copay"?: components["schemas"]["MatchNumber"];
            "benefits.coinsurance"?: components["schemas"]["MatchNumber"];
            "benefits.per"?: components["schemas"]["MatchWhole"];
            "benefits.deductibleApplies"?: components["schemas"]["MatchWhole"];
            "benefits.freeVisits"?: components["schemas"]["MatchNumber"];
            "benefits.copayVisits"?: components["schemas"]["MatchNumber"];
            "benefits.maxCopayDays"?: components["schemas"]["MatchNumber"];
            "benefits.maxCoinsurance"?: components["schemas"]["MatchNumber"];
            "benefits.isExcludedFromOutOfPocketLimit"?: components["schemas"]["MatchFlag"];
            "benefits.exclusions"?: components["schemas"]["MatchWords"];
            "benefits.notes"?: components["schemas"]["MatchWords"];
            "linkedService._org"?: components["schemas"]["MatchWhole"];
            "linkedService.objectId"?: components["schemas"]["MatchWhole"];
            "linkedService.objectType"?: components["schemas"]["MatchWhole"];
            "linkedService.name"?: components["schemas"]["MatchWords"];
            "linkedService.name.keyword"?: components["schemas"]["MatchWhole"];
            "planserviceCostShares.deductible"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.copay"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares._org"?: components["schemas"]["MatchWhole"];
            "planserviceCostShares.objectId"?: components["schemas"]["MatchWhole"];
            "planserviceCostShares.objectType"?: components["schemas"]["MatchWhole"];
            "planserviceCostShares.familyDeductible"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.drugDeductible"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.familyDrugDeductible"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.outOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["MatchNumber"];
            "planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["MatchNumber"];
        } & {
            [key: string]: components["schemas"]["MatchWords"] | components["schemas"]["MatchNumber"] | components["schemas"]["MatchFlag"];
        };
        MatchWords: string | components["schemas"]["MatchWordsOptions"];
        MatchWordsOptions: {
            query: components["schemas"]["SearchText"];
            /**
             * @description Defaults to `or`.
             * @enum {string}
             */
            operator?: "or" | "and";
            boost?: components["schemas"]["Boost"];
            fuzziness?: components["schemas"]["Fuzziness"];
            prefix_length?: components["schemas"]["PrefixLength"];
        };
        MatchWhole: string | components["schemas"]["MatchWholeOptions"];
        MatchWholeOptions: {
            query: components["schemas"]["SearchText"];
            boost?: components["schemas"]["Boost"];
            fuzziness?: components["schemas"]["Fuzziness"];
            prefix_length?: components["schemas"]["PrefixLength"];
        };
        MatchNumber: number | components["schemas"]["MatchNumberOptions"];
        MatchNumberOptions: {
            /**
             * Format: double
             * @example 23
             */
            query: number;
            boost?: components["schemas"]["Boost"];
        };
        MatchDate: components["schemas"]["CalendarDate"] | components["schemas"]["MatchDateOptions"];
        MatchDateOptions: {
            query: components["schemas"]["CalendarDate"];
            boost?: components["schemas"]["Boost"];
        };
        MatchFlag: boolean | components["schemas"]["MatchFlagOptions"];
        MatchFlagOptions: {
            query: boolean;
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches consecutive words. */
        MatchPhraseClause: {
            planName?: components["schemas"]["MatchPhrase"];
            name?: components["schemas"]["MatchPhrase"];
            exclusions?: components["schemas"]["MatchPhrase"];
            notes?: components["schemas"]["MatchPhrase"];
            "linkedPlanServices.linkedService.name"?: components["schemas"]["MatchPhrase"];
            "benefits.name"?: components["schemas"]["MatchPhrase"];
            "benefits.exclusions"?: components["schemas"]["MatchPhrase"];
            "benefits.notes"?: components["schemas"]["MatchPhrase"];
            "linkedService.name"?: components["schemas"]["MatchPhrase"];
        };
        MatchPhrase: string | components["schemas"]["MatchPhraseOptions"];
        MatchPhraseOptions: {
            query: components["schemas"]["SearchText"];
            /** @description Defaults to 0. */
            slop?: number;
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches words in any of several fields. */
        MultiMatchClause: {
            query: components["schemas"]["SearchText"];
            fields: components["schemas"]["WordsField"][];
            /**
             * @description Defaults to `best_fields`.
             * @enum {string}
             */
            type?: "best_fields" | "most_fields" | "phrase";
            /**
             * @description Defaults to `or`.
             * @enum {string}
             */
            operator?: "or" | "and";
            boost?: components["schemas"]["Boost"];
            fuzziness?: components["schemas"]["Fuzziness"];
            prefix_length?: components["schemas"]["PrefixLength"];
        };
        /** @description Matches an exact value. */
        TermClause: {
            _id?: components["schemas"]["TermText"];
            planId?: components["schemas"]["TermText"];
            attributes?: components["schemas"]["TermText"];
            relation?: components["schemas"]["TermRelation"];
            revision?: components["schemas"]["TermNumber"];
            _org?: components["schemas"]["TermText"];
            objectId?: components["schemas"]["TermText"];
            objectType?: components["schemas"]["TermText"];
            planType?: components["schemas"]["TermText"];
            creationDate?: components["schemas"]["TermDate"];
            "planName.keyword"?: components["schemas"]["TermText"];
            issuer?: components["schemas"]["TermText"];
            planYear?: components["schemas"]["TermNumber"];
            validFrom?: components["schemas"]["TermDate"];
            validTo?: components["schemas"]["TermDate"];
            state?: components["schemas"]["TermText"];
            market?: components["schemas"]["TermText"];
            metalLevel?: components["schemas"]["TermText"];
            birthCost?: components["schemas"]["TermNumber"];
            diabetesCost?: components["schemas"]["TermNumber"];
            fractureCost?: components["schemas"]["TermNumber"];
            deductible?: components["schemas"]["TermNumber"];
            copay?: components["schemas"]["TermNumber"];
            familyDeductible?: components["schemas"]["TermNumber"];
            drugDeductible?: components["schemas"]["TermNumber"];
            familyDrugDeductible?: components["schemas"]["TermNumber"];
            outOfPocketLimit?: components["schemas"]["TermNumber"];
            familyOutOfPocketLimit?: components["schemas"]["TermNumber"];
            familyDeductiblePerPerson?: components["schemas"]["TermNumber"];
            familyDrugDeductiblePerPerson?: components["schemas"]["TermNumber"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["TermNumber"];
            "name.keyword"?: components["schemas"]["TermText"];
            code?: components["schemas"]["TermText"];
            covered?: components["schemas"]["TermFlag"];
            coinsurance?: components["schemas"]["TermNumber"];
            deductibleApplies?: components["schemas"]["TermText"];
            per?: components["schemas"]["TermText"];
            freeVisits?: components["schemas"]["TermNumber"];
            copayVisits?: components["schemas"]["TermNumber"];
            maxCopayDays?: components["schemas"]["TermNumber"];
            maxCoinsurance?: components["schemas"]["TermNumber"];
            isExcludedFromOutOfPocketLimit?: components["schemas"]["TermFlag"];
            "planCostShares.deductible"?: components["schemas"]["TermNumber"];
            "planCostShares.copay"?: components["schemas"]["TermNumber"];
            "planCostShares._org"?: components["schemas"]["TermText"];
            "planCostShares.objectId"?: components["schemas"]["TermText"];
            "planCostShares.objectType"?: components["schemas"]["TermText"];
            "planCostShares.familyDeductible"?: components["schemas"]["TermNumber"];
            "planCostShares.drugDeductible"?: components["schemas"]["TermNumber"];
            "planCostShares.familyDrugDeductible"?: components["schemas"]["TermNumber"];
            "planCostShares.outOfPocketLimit"?: components["schemas"]["TermNumber"];
            "planCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermNumber"];
            "planCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "planCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "planCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermNumber"];
            "linkedPlanServices._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.deductible"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.copay"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.familyDeductible"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.drugDeductible"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductible"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.outOfPocketLimit"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermNumber"];
            "benefits._org"?: components["schemas"]["TermText"];
            "benefits.objectId"?: components["schemas"]["TermText"];
            "benefits.objectType"?: components["schemas"]["TermText"];
            "benefits.code"?: components["schemas"]["TermText"];
            "benefits.name.keyword"?: components["schemas"]["TermText"];
            "benefits.covered"?: components["schemas"]["TermFlag"];
            "benefits.copay"?: components["schemas"]["TermNumber"];
            "benefits.coinsurance"?: components["schemas"]["TermNumber"];
            "benefits.per"?: components["schemas"]["TermText"];
            "benefits.deductibleApplies"?: components["schemas"]["TermText"];
            "benefits.freeVisits"?: components["schemas"]["TermNumber"];
            "benefits.copayVisits"?: components["schemas"]["TermNumber"];
            "benefits.maxCopayDays"?: components["schemas"]["TermNumber"];
            "benefits.maxCoinsurance"?: components["schemas"]["TermNumber"];
            "benefits.isExcludedFromOutOfPocketLimit"?: components["schemas"]["TermFlag"];
            "linkedService._org"?: components["schemas"]["TermText"];
            "linkedService.objectId"?: components["schemas"]["TermText"];
            "linkedService.objectType"?: components["schemas"]["TermText"];
            "linkedService.name.keyword"?: components["schemas"]["TermText"];
            "planserviceCostShares.deductible"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.copay"?: components["schemas"]["TermNumber"];
            "planserviceCostShares._org"?: components["schemas"]["TermText"];
            "planserviceCostShares.objectId"?: components["schemas"]["TermText"];
            "planserviceCostShares.objectType"?: components["schemas"]["TermText"];
            "planserviceCostShares.familyDeductible"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.drugDeductible"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.familyDrugDeductible"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.outOfPocketLimit"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermNumber"];
            "planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermNumber"];
        } & {
            [key: string]: components["schemas"]["TermText"] | components["schemas"]["TermNumber"] | components["schemas"]["TermFlag"];
        };
        TermText: string | components["schemas"]["TermTextOptions"];
        TermTextOptions: {
            value: components["schemas"]["SearchText"];
            boost?: components["schemas"]["Boost"];
        };
        TermRelation: components["schemas"]["Relation"] | components["schemas"]["TermRelationOptions"];
        TermRelationOptions: {
            value: components["schemas"]["Relation"];
            boost?: components["schemas"]["Boost"];
        };
        TermNumber: number | components["schemas"]["TermNumberOptions"];
        TermNumberOptions: {
            /**
             * Format: double
             * @example 23
             */
            value: number;
            boost?: components["schemas"]["Boost"];
        };
        TermDate: components["schemas"]["CalendarDate"] | components["schemas"]["TermDateOptions"];
        TermDateOptions: {
            value: components["schemas"]["CalendarDate"];
            boost?: components["schemas"]["Boost"];
        };
        TermFlag: boolean | components["schemas"]["TermFlagOptions"];
        TermFlagOptions: {
            value: boolean;
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches any of several exact values. */
        TermsClause: {
            _id?: components["schemas"]["TermsText"];
            planId?: components["schemas"]["TermsText"];
            attributes?: components["schemas"]["TermsText"];
            _org?: components["schemas"]["TermsText"];
            objectId?: components["schemas"]["TermsText"];
            objectType?: components["schemas"]["TermsText"];
            planType?: components["schemas"]["TermsText"];
            creationDate?: components["schemas"]["TermsDate"];
            "planName.keyword"?: components["schemas"]["TermsText"];
            issuer?: components["schemas"]["TermsText"];
            planYear?: components["schemas"]["TermsNumber"];
            validFrom?: components["schemas"]["TermsDate"];
            validTo?: components["schemas"]["TermsDate"];
            state?: components["schemas"]["TermsText"];
            market?: components["schemas"]["TermsText"];
            metalLevel?: components["schemas"]["TermsText"];
            birthCost?: components["schemas"]["TermsNumber"];
            diabetesCost?: components["schemas"]["TermsNumber"];
            fractureCost?: components["schemas"]["TermsNumber"];
            deductible?: components["schemas"]["TermsNumber"];
            copay?: components["schemas"]["TermsNumber"];
            familyDeductible?: components["schemas"]["TermsNumber"];
            drugDeductible?: components["schemas"]["TermsNumber"];
            familyDrugDeductible?: components["schemas"]["TermsNumber"];
            outOfPocketLimit?: components["schemas"]["TermsNumber"];
            familyOutOfPocketLimit?: components["schemas"]["TermsNumber"];
            familyDeductiblePerPerson?: components["schemas"]["TermsNumber"];
            familyDrugDeductiblePerPerson?: components["schemas"]["TermsNumber"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["TermsNumber"];
            "name.keyword"?: components["schemas"]["TermsText"];
            code?: components["schemas"]["TermsText"];
            coinsurance?: components["schemas"]["TermsNumber"];
            deductibleApplies?: components["schemas"]["TermsText"];
            relation?: components["schemas"]["TermsRelation"];
            per?: components["schemas"]["TermsText"];
            freeVisits?: components["schemas"]["TermsNumber"];
            copayVisits?: components["schemas"]["TermsNumber"];
            maxCopayDays?: components["schemas"]["TermsNumber"];
            maxCoinsurance?: components["schemas"]["TermsNumber"];
            "planCostShares.deductible"?: components["schemas"]["TermsNumber"];
            "planCostShares.copay"?: components["schemas"]["TermsNumber"];
            "planCostShares._org"?: components["schemas"]["TermsText"];
            "planCostShares.objectId"?: components["schemas"]["TermsText"];
            "planCostShares.objectType"?: components["schemas"]["TermsText"];
            "planCostShares.familyDeductible"?: components["schemas"]["TermsNumber"];
            "planCostShares.drugDeductible"?: components["schemas"]["TermsNumber"];
            "planCostShares.familyDrugDeductible"?: components["schemas"]["TermsNumber"];
            "planCostShares.outOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "planCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "planCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "planCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "planCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices._org"?: components["schemas"]["TermsText"];
            "linkedPlanServices.objectId"?: components["schemas"]["TermsText"];
            "linkedPlanServices.objectType"?: components["schemas"]["TermsText"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["TermsText"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["TermsText"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["TermsText"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["TermsText"];
            "linkedPlanServices.planserviceCostShares.deductible"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.copay"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["TermsText"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["TermsText"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["TermsText"];
            "linkedPlanServices.planserviceCostShares.familyDeductible"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.drugDeductible"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductible"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.outOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermsNumber"];
            "benefits._org"?: components["schemas"]["TermsText"];
            "benefits.objectId"?: components["schemas"]["TermsText"];
            "benefits.objectType"?: components["schemas"]["TermsText"];
            "benefits.code"?: components["schemas"]["TermsText"];
            "benefits.name.keyword"?: components["schemas"]["TermsText"];
            "benefits.copay"?: components["schemas"]["TermsNumber"];
            "benefits.coinsurance"?: components["schemas"]["TermsNumber"];
            "benefits.per"?: components["schemas"]["TermsText"];
            "benefits.deductibleApplies"?: components["schemas"]["TermsText"];
            "benefits.freeVisits"?: components["schemas"]["TermsNumber"];
            "benefits.copayVisits"?: components["schemas"]["TermsNumber"];
            "benefits.maxCopayDays"?: components["schemas"]["TermsNumber"];
            "benefits.maxCoinsurance"?: components["schemas"]["TermsNumber"];
            "linkedService._org"?: components["schemas"]["TermsText"];
            "linkedService.objectId"?: components["schemas"]["TermsText"];
            "linkedService.objectType"?: components["schemas"]["TermsText"];
            "linkedService.name.keyword"?: components["schemas"]["TermsText"];
            "planserviceCostShares.deductible"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.copay"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares._org"?: components["schemas"]["TermsText"];
            "planserviceCostShares.objectId"?: components["schemas"]["TermsText"];
            "planserviceCostShares.objectType"?: components["schemas"]["TermsText"];
            "planserviceCostShares.familyDeductible"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.drugDeductible"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.familyDrugDeductible"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.outOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["TermsNumber"];
            "planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["TermsNumber"];
        } & {
            [key: string]: components["schemas"]["TermsText"] | components["schemas"]["TermsNumber"];
        };
        TermsText: components["schemas"]["SearchText"][];
        TermsRelation: components["schemas"]["Relation"][];
        TermsNumber: number[];
        TermsDate: components["schemas"]["CalendarDate"][];
        /** @description Matches a range of values. */
        RangeClause: {
            revision?: components["schemas"]["RangeNumber"];
            creationDate?: components["schemas"]["RangeDate"];
            planYear?: components["schemas"]["RangeNumber"];
            validFrom?: components["schemas"]["RangeDate"];
            validTo?: components["schemas"]["RangeDate"];
            birthCost?: components["schemas"]["RangeNumber"];
            diabetesCost?: components["schemas"]["RangeNumber"];
            fractureCost?: components["schemas"]["RangeNumber"];
            deductible?: components["schemas"]["RangeNumber"];
            copay?: components["schemas"]["RangeNumber"];
            familyDeductible?: components["schemas"]["RangeNumber"];
            drugDeductible?: components["schemas"]["RangeNumber"];
            familyDrugDeductible?: components["schemas"]["RangeNumber"];
            outOfPocketLimit?: components["schemas"]["RangeNumber"];
            familyOutOfPocketLimit?: components["schemas"]["RangeNumber"];
            familyDeductiblePerPerson?: components["schemas"]["RangeNumber"];
            familyDrugDeductiblePerPerson?: components["schemas"]["RangeNumber"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["RangeNumber"];
            coinsurance?: components["schemas"]["RangeNumber"];
            freeVisits?: components["schemas"]["RangeNumber"];
            copayVisits?: components["schemas"]["RangeNumber"];
            maxCopayDays?: components["schemas"]["RangeNumber"];
            maxCoinsurance?: components["schemas"]["RangeNumber"];
            "planCostShares.deductible"?: components["schemas"]["RangeNumber"];
            "planCostShares.copay"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyDeductible"?: components["schemas"]["RangeNumber"];
            "planCostShares.drugDeductible"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyDrugDeductible"?: components["schemas"]["RangeNumber"];
            "planCostShares.outOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyOutOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "planCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.deductible"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.copay"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyDeductible"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.drugDeductible"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductible"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.outOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["RangeNumber"];
            "benefits.copay"?: components["schemas"]["RangeNumber"];
            "benefits.coinsurance"?: components["schemas"]["RangeNumber"];
            "benefits.freeVisits"?: components["schemas"]["RangeNumber"];
            "benefits.copayVisits"?: components["schemas"]["RangeNumber"];
            "benefits.maxCopayDays"?: components["schemas"]["RangeNumber"];
            "benefits.maxCoinsurance"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.deductible"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.copay"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyDeductible"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.drugDeductible"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyDrugDeductible"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.outOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["RangeNumber"];
            "planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["RangeNumber"];
        };
        /** @description At least one bound. Use either `gt` or `gte`, and either `lt` or `lte`. */
        RangeNumber: {
            /**
             * Format: double
             * @example 1
             */
            gt?: number;
            /**
             * Format: double
             * @example 1
             */
            gte?: number;
            /**
             * Format: double
             * @example 100
             */
            lt?: number;
            /**
             * Format: double
             * @example 100
             */
            lte?: number;
            boost?: components["schemas"]["Boost"];
        };
        /** @description At least one bound. Use either `gt` or `gte`, and either `lt` or `lte`. */
        RangeDate: {
            gt?: components["schemas"]["CalendarDate"];
            gte?: components["schemas"]["CalendarDate"];
            lt?: components["schemas"]["CalendarDate"];
            lte?: components["schemas"]["CalendarDate"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches documents that have a value for the field. */
        ExistsClause: {
            field: components["schemas"]["AnyField"] | components["schemas"]["AttributeField"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches values that start with the text. */
        PrefixClause: {
            planId?: components["schemas"]["TermText"];
            attributes?: components["schemas"]["TermText"];
            _org?: components["schemas"]["TermText"];
            objectId?: components["schemas"]["TermText"];
            objectType?: components["schemas"]["TermText"];
            planType?: components["schemas"]["TermText"];
            "planName.keyword"?: components["schemas"]["TermText"];
            issuer?: components["schemas"]["TermText"];
            state?: components["schemas"]["TermText"];
            market?: components["schemas"]["TermText"];
            metalLevel?: components["schemas"]["TermText"];
            "name.keyword"?: components["schemas"]["TermText"];
            code?: components["schemas"]["TermText"];
            deductibleApplies?: components["schemas"]["TermText"];
            per?: components["schemas"]["TermText"];
            "planCostShares._org"?: components["schemas"]["TermText"];
            "planCostShares.objectId"?: components["schemas"]["TermText"];
            "planCostShares.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["TermText"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["TermText"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["TermText"];
            "benefits._org"?: components["schemas"]["TermText"];
            "benefits.objectId"?: components["schemas"]["TermText"];
            "benefits.objectType"?: components["schemas"]["TermText"];
            "benefits.code"?: components["schemas"]["TermText"];
            "benefits.name.keyword"?: components["schemas"]["TermText"];
            "benefits.per"?: components["schemas"]["TermText"];
            "benefits.deductibleApplies"?: components["schemas"]["TermText"];
            "linkedService._org"?: components["schemas"]["TermText"];
            "linkedService.objectId"?: components["schemas"]["TermText"];
            "linkedService.objectType"?: components["schemas"]["TermText"];
            "linkedService.name.keyword"?: components["schemas"]["TermText"];
            "planserviceCostShares._org"?: components["schemas"]["TermText"];
            "planserviceCostShares.objectId"?: components["schemas"]["TermText"];
            "planserviceCostShares.objectType"?: components["schemas"]["TermText"];
        } & {
            [key: string]: components["schemas"]["TermText"];
        };
        /** @description Matches values, or words of a text field, by a pattern: `*` stands for any characters, and `?` for one. A pattern has at most eight of them. The words of a text field are in lowercase. */
        WildcardClause: {
            planId?: components["schemas"]["WildcardText"];
            attributes?: components["schemas"]["WildcardText"];
            _org?: components["schemas"]["WildcardText"];
            objectId?: components["schemas"]["WildcardText"];
            objectType?: components["schemas"]["WildcardText"];
            planType?: components["schemas"]["WildcardText"];
            planName?: components["schemas"]["WildcardText"];
            "planName.keyword"?: components["schemas"]["WildcardText"];
            issuer?: components["schemas"]["WildcardText"];
            state?: components["schemas"]["WildcardText"];
            market?: components["schemas"]["WildcardText"];
            metalLevel?: components["schemas"]["WildcardText"];
            name?: components["schemas"]["WildcardText"];
            "name.keyword"?: components["schemas"]["WildcardText"];
            code?: components["schemas"]["WildcardText"];
            deductibleApplies?: components["schemas"]["WildcardText"];
            per?: components["schemas"]["WildcardText"];
            exclusions?: components["schemas"]["WildcardText"];
            notes?: components["schemas"]["WildcardText"];
            "planCostShares._org"?: components["schemas"]["WildcardText"];
            "planCostShares.objectId"?: components["schemas"]["WildcardText"];
            "planCostShares.objectType"?: components["schemas"]["WildcardText"];
            "linkedPlanServices._org"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.objectId"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.objectType"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.linkedService.name"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["WildcardText"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["WildcardText"];
            "benefits._org"?: components["schemas"]["WildcardText"];
            "benefits.objectId"?: components["schemas"]["WildcardText"];
            "benefits.objectType"?: components["schemas"]["WildcardText"];
            "benefits.code"?: components["schemas"]["WildcardText"];
            "benefits.name"?: components["schemas"]["WildcardText"];
            "benefits.name.keyword"?: components["schemas"]["WildcardText"];
            "benefits.per"?: components["schemas"]["WildcardText"];
            "benefits.deductibleApplies"?: components["schemas"]["WildcardText"];
            "benefits.exclusions"?: components["schemas"]["WildcardText"];
            "benefits.notes"?: components["schemas"]["WildcardText"];
            "linkedService._org"?: components["schemas"]["WildcardText"];
            "linkedService.objectId"?: components["schemas"]["WildcardText"];
            "linkedService.objectType"?: components["schemas"]["WildcardText"];
            "linkedService.name"?: components["schemas"]["WildcardText"];
            "linkedService.name.keyword"?: components["schemas"]["WildcardText"];
            "planserviceCostShares._org"?: components["schemas"]["WildcardText"];
            "planserviceCostShares.objectId"?: components["schemas"]["WildcardText"];
            "planserviceCostShares.objectType"?: components["schemas"]["WildcardText"];
        } & {
            [key: string]: components["schemas"]["WildcardText"];
        };
        WildcardText: components["schemas"]["SearchText"] | components["schemas"]["WildcardOptions"];
        WildcardOptions: {
            value: components["schemas"]["SearchText"];
            /** @description Defaults to false. */
            case_insensitive?: boolean;
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches similar values, or similar words of a text field, which are in lowercase. `fuzziness` defaults to `AUTO`. */
        FuzzyClause: {
            planId?: components["schemas"]["FuzzyText"];
            attributes?: components["schemas"]["FuzzyText"];
            _org?: components["schemas"]["FuzzyText"];
            objectId?: components["schemas"]["FuzzyText"];
            objectType?: components["schemas"]["FuzzyText"];
            planType?: components["schemas"]["FuzzyText"];
            planName?: components["schemas"]["FuzzyText"];
            "planName.keyword"?: components["schemas"]["FuzzyText"];
            issuer?: components["schemas"]["FuzzyText"];
            state?: components["schemas"]["FuzzyText"];
            market?: components["schemas"]["FuzzyText"];
            metalLevel?: components["schemas"]["FuzzyText"];
            name?: components["schemas"]["FuzzyText"];
            "name.keyword"?: components["schemas"]["FuzzyText"];
            code?: components["schemas"]["FuzzyText"];
            deductibleApplies?: components["schemas"]["FuzzyText"];
            per?: components["schemas"]["FuzzyText"];
            exclusions?: components["schemas"]["FuzzyText"];
            notes?: components["schemas"]["FuzzyText"];
            "planCostShares._org"?: components["schemas"]["FuzzyText"];
            "planCostShares.objectId"?: components["schemas"]["FuzzyText"];
            "planCostShares.objectType"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices._org"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.objectId"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.objectType"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.linkedService.name"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["FuzzyText"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["FuzzyText"];
            "benefits._org"?: components["schemas"]["FuzzyText"];
            "benefits.objectId"?: components["schemas"]["FuzzyText"];
            "benefits.objectType"?: components["schemas"]["FuzzyText"];
            "benefits.code"?: components["schemas"]["FuzzyText"];
            "benefits.name"?: components["schemas"]["FuzzyText"];
            "benefits.name.keyword"?: components["schemas"]["FuzzyText"];
            "benefits.per"?: components["schemas"]["FuzzyText"];
            "benefits.deductibleApplies"?: components["schemas"]["FuzzyText"];
            "benefits.exclusions"?: components["schemas"]["FuzzyText"];
            "benefits.notes"?: components["schemas"]["FuzzyText"];
            "linkedService._org"?: components["schemas"]["FuzzyText"];
            "linkedService.objectId"?: components["schemas"]["FuzzyText"];
            "linkedService.objectType"?: components["schemas"]["FuzzyText"];
            "linkedService.name"?: components["schemas"]["FuzzyText"];
            "linkedService.name.keyword"?: components["schemas"]["FuzzyText"];
            "planserviceCostShares._org"?: components["schemas"]["FuzzyText"];
            "planserviceCostShares.objectId"?: components["schemas"]["FuzzyText"];
            "planserviceCostShares.objectType"?: components["schemas"]["FuzzyText"];
        } & {
            [key: string]: components["schemas"]["FuzzyText"];
        };
        FuzzyText: components["schemas"]["SearchText"] | components["schemas"]["FuzzyOptions"];
        FuzzyOptions: {
            value: components["schemas"]["SearchText"];
            fuzziness?: components["schemas"]["Fuzziness"];
            prefix_length?: components["schemas"]["PrefixLength"];
            /** @description Whether two swapped characters are one edit. Defaults to true. */
            transpositions?: boolean;
            boost?: components["schemas"]["Boost"];
        };
        /**
         * @description How many characters of a word may differ. `AUTO` allows one from three characters on, and two from six on. All similar words match, with the same score.
         * @example AUTO
         */
        Fuzziness: number | string;
        /** @description With `fuzziness`, the number of leading characters that must not differ. Defaults to 0. */
        PrefixLength: number;
        /** @description Matches documents by `objectId`. */
        IdsClause: {
            values: components["schemas"]["TermsText"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Combines clauses. */
        BoolClause: {
            must?: components["schemas"]["SearchQueries"];
            filter?: components["schemas"]["SearchQueries"];
            should?: components["schemas"]["SearchQueries"];
            must_not?: components["schemas"]["SearchQueries"];
            /** @description How many `should` clauses must match. */
            minimum_should_match?: number;
            boost?: components["schemas"]["Boost"];
        };
        SearchQueries: components["schemas"]["SearchQuery"] | components["schemas"]["SearchQuery"][];
        /** @description Matches if one and the same object at the path meets the whole query. Inner hits are named by the path. */
        NestedClause: {
            path: components["schemas"]["ObjectPath"];
            query: components["schemas"]["SearchQuery"];
            /**
             * @description Defaults to `max` if the query has words or a boost, and otherwise to `none`.
             * @enum {string}
             */
            score_mode?: "none" | "avg" | "sum" | "max" | "min";
            inner_hits?: components["schemas"]["SearchInnerHits"];
            boost?: components["schemas"]["Boost"];
        };
        /**
         * @description The path of an object in a plan's JSON. It may omit its first steps.
         * @enum {string}
         */
        ObjectPath: "planCostShares" | "linkedPlanServices" | "linkedPlanServices.linkedService" | "linkedPlanServices.planserviceCostShares" | "benefits" | "linkedService" | "planserviceCostShares";
        /** @description Matches documents with a matching child. */
        HasChildClause: {
            type: components["schemas"]["ChildRelation"];
            query: components["schemas"]["SearchQuery"];
            /**
             * @description Defaults to `none`.
             * @enum {string}
             */
            score_mode?: "none" | "avg" | "sum" | "max" | "min";
            /** @description Minimum number of matching children. */
            min_children?: number;
            /** @description Maximum number of matching children. */
            max_children?: number;
            inner_hits?: components["schemas"]["SearchInnerHits"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches documents with a matching parent. */
        HasParentClause: {
            parent_type: components["schemas"]["ParentRelation"];
            query: components["schemas"]["SearchQuery"];
            /** @description Whether to use the score of the parent. Defaults to false. */
            score?: boolean;
            inner_hits?: components["schemas"]["SearchInnerHits"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches the children of one object. */
        ParentIdClause: {
            type: components["schemas"]["ChildRelation"];
            id: components["schemas"]["SearchText"];
            boost?: components["schemas"]["Boost"];
        };
        /** @description Matches all documents. */
        MatchAllClause: {
            boost?: components["schemas"]["Boost"];
        };
        /** @description Returns the matching children or parent with each hit. In nested joins, the outer join needs `inner_hits` too. Hits and inner hits together are limited to 1,000. */
        SearchInnerHits: {
            name?: components["schemas"]["SearchName"];
            /** @description Defaults to 3. */
            size?: number;
            sort?: components["schemas"]["SearchSort"];
            highlight?: components["schemas"]["SearchHighlight"];
            _source?: components["schemas"]["SearchSource"];
        };
        /**
         * @description A name of your choice for this part of the response.
         * @example services
         */
        SearchName: string;
        /** @description Sort criteria, in order of priority. Ties are sorted by `objectId`. */
        SearchSort: (components["schemas"]["SortField"] | components["schemas"]["SortClause"])[];
        /**
         * @description A field to sort by.
         * @enum {string}
         */
        SortField: "_score" | "planId" | "revision" | "_org" | "objectId" | "objectType" | "planType" | "creationDate" | "planName.keyword" | "issuer" | "planYear" | "validFrom" | "validTo" | "state" | "market" | "metalLevel" | "birthCost" | "diabetesCost" | "fractureCost" | "deductible" | "copay" | "familyDeductible" | "drugDeductible" | "familyDrugDeductible" | "outOfPocketLimit" | "familyOutOfPocketLimit" | "familyDeductiblePerPerson" | "familyDrugDeductiblePerPerson" | "familyOutOfPocketLimitPerPerson" | "name.keyword" | "code" | "covered" | "coinsurance" | "deductibleApplies" | "per" | "freeVisits" | "copayVisits" | "maxCopayDays" | "maxCoinsurance" | "isExcludedFromOutOfPocketLimit" | "planCostShares.deductible" | "planCostShares.copay" | "planCostShares._org" | "planCostShares.objectId" | "planCostShares.objectType" | "planCostShares.familyDeductible" | "planCostShares.drugDeductible" | "planCostShares.familyDrugDeductible" | "planCostShares.outOfPocketLimit" | "planCostShares.familyOutOfPocketLimit" | "planCostShares.familyDeductiblePerPerson" | "planCostShares.familyDrugDeductiblePerPerson" | "planCostShares.familyOutOfPocketLimitPerPerson" | "linkedPlanServices._org" | "linkedPlanServices.objectId" | "linkedPlanServices.objectType" | "linkedPlanServices.linkedService._org" | "linkedPlanServices.linkedService.objectId" | "linkedPlanServices.linkedService.objectType" | "linkedPlanServices.linkedService.name.keyword" | "linkedPlanServices.planserviceCostShares.deductible" | "linkedPlanServices.planserviceCostShares.copay" | "linkedPlanServices.planserviceCostShares._org" | "linkedPlanServices.planserviceCostShares.objectId" | "linkedPlanServices.planserviceCostShares.objectType" | "linkedPlanServices.planserviceCostShares.familyDeductible" | "linkedPlanServices.planserviceCostShares.drugDeductible" | "linkedPlanServices.planserviceCostShares.familyDrugDeductible" | "linkedPlanServices.planserviceCostShares.outOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson" | "benefits._org" | "benefits.objectId" | "benefits.objectType" | "benefits.code" | "benefits.name.keyword" | "benefits.covered" | "benefits.copay" | "benefits.coinsurance" | "benefits.per" | "benefits.deductibleApplies" | "benefits.freeVisits" | "benefits.copayVisits" | "benefits.maxCopayDays" | "benefits.maxCoinsurance" | "benefits.isExcludedFromOutOfPocketLimit" | "linkedService._org" | "linkedService.objectId" | "linkedService.objectType" | "linkedService.name.keyword" | "planserviceCostShares.deductible" | "planserviceCostShares.copay" | "planserviceCostShares._org" | "planserviceCostShares.objectId" | "planserviceCostShares.objectType" | "planserviceCostShares.familyDeductible" | "planserviceCostShares.drugDeductible" | "planserviceCostShares.familyDrugDeductible" | "planserviceCostShares.outOfPocketLimit" | "planserviceCostShares.familyOutOfPocketLimit" | "planserviceCostShares.familyDeductiblePerPerson" | "planserviceCostShares.familyDrugDeductiblePerPerson" | "planserviceCostShares.familyOutOfPocketLimitPerPerson";
        SortClause: {
            _score?: components["schemas"]["SortOrder"];
            planId?: components["schemas"]["SortOrder"];
            revision?: components["schemas"]["SortOrder"];
            _org?: components["schemas"]["SortOrder"];
            objectId?: components["schemas"]["SortOrder"];
            objectType?: components["schemas"]["SortOrder"];
            planType?: components["schemas"]["SortOrder"];
            creationDate?: components["schemas"]["SortOrder"];
            "planName.keyword"?: components["schemas"]["SortOrder"];
            issuer?: components["schemas"]["SortOrder"];
            planYear?: components["schemas"]["SortOrder"];
            validFrom?: components["schemas"]["SortOrder"];
            validTo?: components["schemas"]["SortOrder"];
            state?: components["schemas"]["SortOrder"];
            market?: components["schemas"]["SortOrder"];
            metalLevel?: components["schemas"]["SortOrder"];
            birthCost?: components["schemas"]["SortOrder"];
            diabetesCost?: components["schemas"]["SortOrder"];
            fractureCost?: components["schemas"]["SortOrder"];
            deductible?: components["schemas"]["SortOrder"];
            copay?: components["schemas"]["SortOrder"];
            familyDeductible?: components["schemas"]["SortOrder"];
            drugDeductible?: components["schemas"]["SortOrder"];
            familyDrugDeductible?: components["schemas"]["SortOrder"];
            outOfPocketLimit?: components["schemas"]["SortOrder"];
            familyOutOfPocketLimit?: components["schemas"]["SortOrder"];
            familyDeductiblePerPerson?: components["schemas"]["SortOrder"];
            familyDrugDeductiblePerPerson?: components["schemas"]["SortOrder"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["SortOrder"];
            "name.keyword"?: components["schemas"]["SortOrder"];
            code?: components["schemas"]["SortOrder"];
            covered?: components["schemas"]["SortOrder"];
            coinsurance?: components["schemas"]["SortOrder"];
            deductibleApplies?: components["schemas"]["SortOrder"];
            per?: components["schemas"]["SortOrder"];
            freeVisits?: components["schemas"]["SortOrder"];
            copayVisits?: components["schemas"]["SortOrder"];
            maxCopayDays?: components["schemas"]["SortOrder"];
            maxCoinsurance?: components["schemas"]["SortOrder"];
            isExcludedFromOutOfPocketLimit?: components["schemas"]["SortOrder"];
            "planCostShares.deductible"?: components["schemas"]["SortOrder"];
            "planCostShares.copay"?: components["schemas"]["SortOrder"];
            "planCostShares._org"?: components["schemas"]["SortOrder"];
            "planCostShares.objectId"?: components["schemas"]["SortOrder"];
            "planCostShares.objectType"?: components["schemas"]["SortOrder"];
            "planCostShares.familyDeductible"?: components["schemas"]["SortOrder"];
            "planCostShares.drugDeductible"?: components["schemas"]["SortOrder"];
            "planCostShares.familyDrugDeductible"?: components["schemas"]["SortOrder"];
            "planCostShares.outOfPocketLimit"?: components["schemas"]["SortOrder"];
            "planCostShares.familyOutOfPocketLimit"?: components["schemas"]["SortOrder"];
            "planCostShares.familyDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "planCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "planCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["SortOrder"];
            "linkedPlanServices._org"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.objectId"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.objectType"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.linkedService._org"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.linkedService.objectId"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.linkedService.objectType"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.linkedService.name.keyword"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.deductible"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.copay"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares._org"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.objectId"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.objectType"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyDeductible"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.drugDeductible"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductible"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.outOfPocketLimit"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["SortOrder"];
            "benefits._org"?: components["schemas"]["SortOrder"];
            "benefits.objectId"?: components["schemas"]["SortOrder"];
            "benefits.objectType"?: components["schemas"]["SortOrder"];
            "benefits.code"?: components["schemas"]["SortOrder"];
            "benefits.name.keyword"?: components["schemas"]["SortOrder"];
            "benefits.covered"?: components["schemas"]["SortOrder"];
            "benefits.copay"?: components["schemas"]["SortOrder"];
            "benefits.coinsurance"?: components["schemas"]["SortOrder"];
            "benefits.per"?: components["schemas"]["SortOrder"];
            "benefits.deductibleApplies"?: components["schemas"]["SortOrder"];
            "benefits.freeVisits"?: components["schemas"]["SortOrder"];
            "benefits.copayVisits"?: components["schemas"]["SortOrder"];
            "benefits.maxCopayDays"?: components["schemas"]["SortOrder"];
            "benefits.maxCoinsurance"?: components["schemas"]["SortOrder"];
            "benefits.isExcludedFromOutOfPocketLimit"?: components["schemas"]["SortOrder"];
            "linkedService._org"?: components["schemas"]["SortOrder"];
            "linkedService.objectId"?: components["schemas"]["SortOrder"];
            "linkedService.objectType"?: components["schemas"]["SortOrder"];
            "linkedService.name.keyword"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.deductible"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.copay"?: components["schemas"]["SortOrder"];
            "planserviceCostShares._org"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.objectId"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.objectType"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyDeductible"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.drugDeductible"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyDrugDeductible"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.outOfPocketLimit"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyOutOfPocketLimit"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyDrugDeductiblePerPerson"?: components["schemas"]["SortOrder"];
            "planserviceCostShares.familyOutOfPocketLimitPerPerson"?: components["schemas"]["SortOrder"];
        };
        SortOrder: ("asc" | "desc") | components["schemas"]["SortOrderOptions"];
        SortOrderOptions: {
            /** @enum {string} */
            order: "asc" | "desc";
            /**
             * @description Where to put documents without the field. Defaults to `_last`.
             * @enum {string}
             */
            missing?: "_first" | "_last";
        };
        /** @description The fields to return. A benefit's `notes`, `exclusions`, `per`, `freeVisits`, `copayVisits`, `maxCopayDays`, `maxCoinsurance`, and `isExcludedFromOutOfPocketLimit` are returned only if they are named. */
        SearchSource: boolean | components["schemas"]["SourceField"] | components["schemas"]["SourceField"][] | components["schemas"]["SearchSourceOptions"];
        SearchSourceOptions: {
            includes?: components["schemas"]["SourceFields"];
            excludes?: components["schemas"]["SourceFields"];
        };
        SourceFields: components["schemas"]["SourceField"][];
        /**
         * @description A field of the returned documents.
         * @enum {string}
         */
        SourceField: "_org" | "objectId" | "objectType" | "planType" | "creationDate" | "planName" | "issuer" | "planYear" | "validFrom" | "validTo" | "state" | "market" | "metalLevel" | "birthCost" | "diabetesCost" | "fractureCost" | "deductible" | "copay" | "familyDeductible" | "drugDeductible" | "familyDrugDeductible" | "outOfPocketLimit" | "familyOutOfPocketLimit" | "familyDeductiblePerPerson" | "familyDrugDeductiblePerPerson" | "familyOutOfPocketLimitPerPerson" | "name" | "code" | "covered" | "coinsurance" | "deductibleApplies" | "per" | "freeVisits" | "copayVisits" | "maxCopayDays" | "maxCoinsurance" | "isExcludedFromOutOfPocketLimit" | "exclusions" | "notes";
        /**
         * @description Any indexed field, or the path of an object.
         * @enum {string}
         */
        AnyField: "planId" | "relation" | "revision" | "attributes" | "_org" | "objectId" | "objectType" | "planType" | "creationDate" | "planName" | "planName.keyword" | "issuer" | "planYear" | "validFrom" | "validTo" | "state" | "market" | "metalLevel" | "birthCost" | "diabetesCost" | "fractureCost" | "deductible" | "copay" | "familyDeductible" | "drugDeductible" | "familyDrugDeductible" | "outOfPocketLimit" | "familyOutOfPocketLimit" | "familyDeductiblePerPerson" | "familyDrugDeductiblePerPerson" | "familyOutOfPocketLimitPerPerson" | "name" | "name.keyword" | "code" | "covered" | "coinsurance" | "deductibleApplies" | "per" | "freeVisits" | "copayVisits" | "maxCopayDays" | "maxCoinsurance" | "isExcludedFromOutOfPocketLimit" | "exclusions" | "notes" | "planCostShares" | "planCostShares.deductible" | "planCostShares.copay" | "planCostShares._org" | "planCostShares.objectId" | "planCostShares.objectType" | "planCostShares.familyDeductible" | "planCostShares.drugDeductible" | "planCostShares.familyDrugDeductible" | "planCostShares.outOfPocketLimit" | "planCostShares.familyOutOfPocketLimit" | "planCostShares.familyDeductiblePerPerson" | "planCostShares.familyDrugDeductiblePerPerson" | "planCostShares.familyOutOfPocketLimitPerPerson" | "linkedPlanServices" | "linkedPlanServices._org" | "linkedPlanServices.objectId" | "linkedPlanServices.objectType" | "linkedPlanServices.linkedService" | "linkedPlanServices.linkedService._org" | "linkedPlanServices.linkedService.objectId" | "linkedPlanServices.linkedService.objectType" | "linkedPlanServices.linkedService.name" | "linkedPlanServices.linkedService.name.keyword" | "linkedPlanServices.planserviceCostShares" | "linkedPlanServices.planserviceCostShares.deductible" | "linkedPlanServices.planserviceCostShares.copay" | "linkedPlanServices.planserviceCostShares._org" | "linkedPlanServices.planserviceCostShares.objectId" | "linkedPlanServices.planserviceCostShares.objectType" | "linkedPlanServices.planserviceCostShares.familyDeductible" | "linkedPlanServices.planserviceCostShares.drugDeductible" | "linkedPlanServices.planserviceCostShares.familyDrugDeductible" | "linkedPlanServices.planserviceCostShares.outOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson" | "benefits" | "benefits._org" | "benefits.objectId" | "benefits.objectType" | "benefits.code" | "benefits.name" | "benefits.name.keyword" | "benefits.covered" | "benefits.copay" | "benefits.coinsurance" | "benefits.per" | "benefits.deductibleApplies" | "benefits.freeVisits" | "benefits.copayVisits" | "benefits.maxCopayDays" | "benefits.maxCoinsurance" | "benefits.isExcludedFromOutOfPocketLimit" | "benefits.exclusions" | "benefits.notes" | "linkedService" | "linkedService._org" | "linkedService.objectId" | "linkedService.objectType" | "linkedService.name" | "linkedService.name.keyword" | "planserviceCostShares" | "planserviceCostShares.deductible" | "planserviceCostShares.copay" | "planserviceCostShares._org" | "planserviceCostShares.objectId" | "planserviceCostShares.objectType" | "planserviceCostShares.familyDeductible" | "planserviceCostShares.drugDeductible" | "planserviceCostShares.familyDrugDeductible" | "planserviceCostShares.outOfPocketLimit" | "planserviceCostShares.familyOutOfPocketLimit" | "planserviceCostShares.familyDeductiblePerPerson" | "planserviceCostShares.familyDrugDeductiblePerPerson" | "planserviceCostShares.familyOutOfPocketLimitPerPerson";
        /**
         * @description One of a plan's custom attributes.
         * @example attributes.hsaEligible
         */
        AttributeField: string;
        /**
         * @description A text or keyword field.
         * @enum {string}
         */
        WordsField: "_org" | "objectId" | "objectType" | "planType" | "planName" | "planName.keyword" | "issuer" | "state" | "market" | "metalLevel" | "name" | "name.keyword" | "code" | "deductibleApplies" | "per" | "exclusions" | "notes" | "planCostShares._org" | "planCostShares.objectId" | "planCostShares.objectType" | "linkedPlanServices._org" | "linkedPlanServices.objectId" | "linkedPlanServices.objectType" | "linkedPlanServices.linkedService._org" | "linkedPlanServices.linkedService.objectId" | "linkedPlanServices.linkedService.objectType" | "linkedPlanServices.linkedService.name" | "linkedPlanServices.linkedService.name.keyword" | "linkedPlanServices.planserviceCostShares._org" | "linkedPlanServices.planserviceCostShares.objectId" | "linkedPlanServices.planserviceCostShares.objectType" | "benefits._org" | "benefits.objectId" | "benefits.objectType" | "benefits.code" | "benefits.name" | "benefits.name.keyword" | "benefits.per" | "benefits.deductibleApplies" | "benefits.exclusions" | "benefits.notes" | "linkedService._org" | "linkedService.objectId" | "linkedService.objectType" | "linkedService.name" | "linkedService.name.keyword" | "planserviceCostShares._org" | "planserviceCostShares.objectId" | "planserviceCostShares.objectType";
        /**
         * @description A field to group by.
         * @enum {string}
         */
        GroupField: "planId" | "relation" | "attributes" | "_org" | "objectId" | "objectType" | "planType" | "creationDate" | "planName.keyword" | "issuer" | "planYear" | "validFrom" | "validTo" | "state" | "market" | "metalLevel" | "birthCost" | "diabetesCost" | "fractureCost" | "deductible" | "copay" | "familyDeductible" | "drugDeductible" | "familyDrugDeductible" | "outOfPocketLimit" | "familyOutOfPocketLimit" | "familyDeductiblePerPerson" | "familyDrugDeductiblePerPerson" | "familyOutOfPocketLimitPerPerson" | "name.keyword" | "code" | "covered" | "coinsurance" | "deductibleApplies" | "per" | "freeVisits" | "copayVisits" | "maxCopayDays" | "maxCoinsurance" | "isExcludedFromOutOfPocketLimit" | "planCostShares.deductible" | "planCostShares.copay" | "planCostShares._org" | "planCostShares.objectId" | "planCostShares.objectType" | "planCostShares.familyDeductible" | "planCostShares.drugDeductible" | "planCostShares.familyDrugDeductible" | "planCostShares.outOfPocketLimit" | "planCostShares.familyOutOfPocketLimit" | "planCostShares.familyDeductiblePerPerson" | "planCostShares.familyDrugDeductiblePerPerson" | "planCostShares.familyOutOfPocketLimitPerPerson" | "linkedPlanServices._org" | "linkedPlanServices.objectId" | "linkedPlanServices.objectType" | "linkedPlanServices.linkedService._org" | "linkedPlanServices.linkedService.objectId" | "linkedPlanServices.linkedService.objectType" | "linkedPlanServices.linkedService.name.keyword" | "linkedPlanServices.planserviceCostShares.deductible" | "linkedPlanServices.planserviceCostShares.copay" | "linkedPlanServices.planserviceCostShares._org" | "linkedPlanServices.planserviceCostShares.objectId" | "linkedPlanServices.planserviceCostShares.objectType" | "linkedPlanServices.planserviceCostShares.familyDeductible" | "linkedPlanServices.planserviceCostShares.drugDeductible" | "linkedPlanServices.planserviceCostShares.familyDrugDeductible" | "linkedPlanServices.planserviceCostShares.outOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson" | "benefits._org" | "benefits.objectId" | "benefits.objectType" | "benefits.code" | "benefits.name.keyword" | "benefits.covered" | "benefits.copay" | "benefits.coinsurance" | "benefits.per" | "benefits.deductibleApplies" | "benefits.freeVisits" | "benefits.copayVisits" | "benefits.maxCopayDays" | "benefits.maxCoinsurance" | "benefits.isExcludedFromOutOfPocketLimit" | "linkedService._org" | "linkedService.objectId" | "linkedService.objectType" | "linkedService.name.keyword" | "planserviceCostShares.deductible" | "planserviceCostShares.copay" | "planserviceCostShares._org" | "planserviceCostShares.objectId" | "planserviceCostShares.objectType" | "planserviceCostShares.familyDeductible" | "planserviceCostShares.drugDeductible" | "planserviceCostShares.familyDrugDeductible" | "planserviceCostShares.outOfPocketLimit" | "planserviceCostShares.familyOutOfPocketLimit" | "planserviceCostShares.familyDeductiblePerPerson" | "planserviceCostShares.familyDrugDeductiblePerPerson" | "planserviceCostShares.familyOutOfPocketLimitPerPerson";
        /**
         * @description A numeric field.
         * @enum {string}
         */
        NumberField: "planYear" | "birthCost" | "diabetesCost" | "fractureCost" | "deductible" | "copay" | "familyDeductible" | "drugDeductible" | "familyDrugDeductible" | "outOfPocketLimit" | "familyOutOfPocketLimit" | "familyDeductiblePerPerson" | "familyDrugDeductiblePerPerson" | "familyOutOfPocketLimitPerPerson" | "coinsurance" | "freeVisits" | "copayVisits" | "maxCopayDays" | "maxCoinsurance" | "planCostShares.deductible" | "planCostShares.copay" | "planCostShares.familyDeductible" | "planCostShares.drugDeductible" | "planCostShares.familyDrugDeductible" | "planCostShares.outOfPocketLimit" | "planCostShares.familyOutOfPocketLimit" | "planCostShares.familyDeductiblePerPerson" | "planCostShares.familyDrugDeductiblePerPerson" | "planCostShares.familyOutOfPocketLimitPerPerson" | "linkedPlanServices.planserviceCostShares.deductible" | "linkedPlanServices.planserviceCostShares.copay" | "linkedPlanServices.planserviceCostShares.familyDeductible" | "linkedPlanServices.planserviceCostShares.drugDeductible" | "linkedPlanServices.planserviceCostShares.familyDrugDeductible" | "linkedPlanServices.planserviceCostShares.outOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimit" | "linkedPlanServices.planserviceCostShares.familyDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyDrugDeductiblePerPerson" | "linkedPlanServices.planserviceCostShares.familyOutOfPocketLimitPerPerson" | "benefits.copay" | "benefits.coinsurance" | "benefits.freeVisits" | "benefits.copayVisits" | "benefits.maxCopayDays" | "benefits.maxCoinsurance" | "planserviceCostShares.deductible" | "planserviceCostShares.copay" | "planserviceCostShares.familyDeductible" | "planserviceCostShares.drugDeductible" | "planserviceCostShares.familyDrugDeductible" | "planserviceCostShares.outOfPocketLimit" | "planserviceCostShares.familyOutOfPocketLimit" | "planserviceCostShares.familyDeductiblePerPerson" | "planserviceCostShares.familyDrugDeductiblePerPerson" | "planserviceCostShares.familyOutOfPocketLimitPerPerson";
        /**
         * @description A date field.
         * @enum {string}
         */
        DateField: "creationDate" | "validFrom" | "validTo";
        /**
         * @description The role of an object in its plan. Accepts the relation or the property that contains the object.
         * @enum {string}
         */
        Relation: "plan" | "planCostShare" | "linkedPlanService" | "linkedService" | "planserviceCostShare" | "benefit" | "planCostShares" | "linkedPlanServices" | "planserviceCostShares" | "benefits";
        /**
         * @description A relation that has children. Also accepts the property that contains the object, or its `objectType`.
         * @enum {string}
         */
        ParentRelation: "plan" | "linkedPlanService" | "linkedPlanServices" | "planservice";
        /**
         * @description A relation that has a parent. Also accepts the property that contains the object, or its `objectType`. `membercostshare` is the nearest one below the enclosing join, or else the plan's.
         * @enum {string}
         */
        ChildRelation: "planCostShare" | "linkedPlanService" | "linkedService" | "planserviceCostShare" | "benefit" | "planCostShares" | "linkedPlanServices" | "planserviceCostShares" | "benefits" | "membercostshare" | "planservice" | "service";
        /** @description Returns the matching text fragments, with tags around the matches. `pre_tags` requires `post_tags`. */
        SearchHighlight: {
            fields: components["schemas"]["HighlightFields"];
            pre_tags?: components["schemas"]["HighlightTags"];
            post_tags?: components["schemas"]["HighlightTags"];
            /**
             * @description `html` escapes the text around the tags, and `default` leaves it as it is stored. Without an encoder, only a `<` that could begin markup is escaped.
             * @enum {string}
             */
            encoder?: "default" | "html";
        };
        HighlightFields: {
            planName?: components["schemas"]["HighlightField"];
            name?: components["schemas"]["HighlightField"];
            exclusions?: components["schemas"]["HighlightField"];
            notes?: components["schemas"]["HighlightField"];
        };
        HighlightField: {
            /** @description Defaults to 100. */
            fragment_size?: number;
            /** @description Use 0 to return the whole text. Defaults to 5. */
            number_of_fragments?: number;
        };
        HighlightTags: string[];
        /** @description Aggregations, keyed by names of your choice. */
        SearchAggregations: {
            [key: string]: components["schemas"]["SearchAggregation"];
        };
        /** @description One kind of aggregation, optionally with nested `aggs`. At most two nested levels may return several buckets; the other kinds may add three more levels. With a path as its field, an aggregation counts the objects at that path. */
        SearchAggregation: {
            terms?: components["schemas"]["TermsAggregation"];
            stats?: components["schemas"]["StatsAggregation"];
            avg?: components["schemas"]["NumberAggregation"];
            min?: components["schemas"]["NumberAggregation"];
            max?: components["schemas"]["NumberAggregation"];
            sum?: components["schemas"]["NumberAggregation"];
            value_count?: components["schemas"]["CountAggregation"];
            cardinality?: components["schemas"]["CountAggregation"];
            percentiles?: components["schemas"]["PercentilesAggregation"];
            range?: components["schemas"]["RangeAggregation"];
            histogram?: components["schemas"]["HistogramAggregation"];
            date_histogram?: components["schemas"]["DateHistogramAggregation"];
            filter?: components["schemas"]["SearchQuery"];
            children?: components["schemas"]["JoinAggregation"];
            parent?: components["schemas"]["JoinAggregation"];
            aggs?: components["schemas"]["SearchAggregations"];
            nested?: components["schemas"]["NestedAggregation"];
            reverse_nested?: components["schemas"]["ReverseNestedAggregation"];
        };
        /** @description One bucket for each of the most frequent values. */
        TermsAggregation: {
            field: components["schemas"]["GroupField"] | components["schemas"]["AttributeField"];
            /** @description Defaults to 10. */
            size?: number;
            /**
             * @description The bucket for documents without the field, which are otherwise left out. Must be a value that the field could have.
             * @example none
             */
            missing?: components["schemas"]["SearchText"] | number | boolean;
            order?: {
                /** @enum {string} */
                _count?: "desc";
                /** @enum {string} */
                _key?: "asc" | "desc";
            };
        };
        /** @description Count, minimum, maximum, average, and sum. */
        StatsAggregation: {
            field: components["schemas"]["NumberField"];
        };
        /** @description The average, minimum, maximum, or sum, as `value`. */
        NumberAggregation: {
            field: components["schemas"]["NumberField"];
        };
        /** @description The number of values, or with `cardinality` of distinct values, as `value`. */
        CountAggregation: {
            field: components["schemas"]["GroupField"];
        };
        /** @description The values at the given percentiles. A median is exact for up to 2,000 values, and approximate for more. */
        PercentilesAggregation: {
            field: components["schemas"]["NumberField"];
            /**
             * @description Defaults to 1, 5, 25, 50, 75, 95 and 99.
             * @example [
             *       50,
             *       90
             *     ]
             */
            percents?: number[];
        };
        /** @description One bucket per range. `from` is inclusive, `to` exclusive. */
        RangeAggregation: {
            field: components["schemas"]["NumberField"];
            ranges: {
                key?: components["schemas"]["SearchName"];
                /**
                 * Format: double
                 * @example 0
                 */
                from?: number;
                /**
                 * Format: double
                 * @example 100
                 */
                to?: number;
            }[];
        };
        /** @description One bucket for each whole interval from that of `min` to that of `max`, at most 1,000. */
        HistogramAggregation: {
            field: components["schemas"]["NumberField"];
            /**
             * Format: double
             * @example 10
             */
            interval: number;
            /** @description Defaults to 0. */
            min_doc_count?: number;
            hard_bounds: {
                /**
                 * Format: double
                 * @example 0
                 */
                min: number;
                /**
                 * Format: double
                 * @example 1000
                 */
                max: number;
            };
        };
        /** @description One bucket for each whole calendar interval from that of `min` to that of `max`, at most 1,000. */
        DateHistogramAggregation: {
            field: components["schemas"]["DateField"];
            /** @enum {string} */
            calendar_interval: "day" | "week" | "month" | "quarter" | "year";
            /** @description Defaults to 0. */
            min_doc_count?: number;
            hard_bounds: {
                min: components["schemas"]["CalendarDate"];
                max: components["schemas"]["CalendarDate"];
            };
        };
        /** @description Moves to the child documents of this relation (`children`), or from them to their parents (`parent`). */
        JoinAggregation: {
            type: components["schemas"]["ChildRelation"];
        };
        /** @description Moves to the objects at the path. */
        NestedAggregation: {
            path: components["schemas"]["ObjectPath"];
        };
        /** @description Moves back to the plans, or to the objects at the path. */
        ReverseNestedAggregation: {
            path?: components["schemas"]["ObjectPath"];
        };
        /** @description The body of a search in Elasticsearch. The manual lists what is supported. */
        PlanSearch: {
            [key: string]: unknown;
        };
        /** @description Two lines of JSON for each search: `{"index":"plans"}` or `{}`, and then its body. Send the lines as they are, whatever the media type. A generated client that encodes them as one JSON string cannot use this operation. */
        PlanSearchLines: string;
        PlanSearchResult: {
            /**
             * Format: int64
             * @description The milliseconds that Elasticsearch took.
             */
            took: number;
            /** @description Whether the result is incomplete because the time ran out. */
            timed_out: boolean;
            /** @description Present if the result is incomplete because too many documents matched. */
            terminated_early?: boolean;
            _shards: components["schemas"]["PlanSearchShards"];
            hits: components["schemas"]["PlanSearchHits"];
            aggregations?: {
                [key: string]: unknown;
            };
            /** @description With `scroll`, the ID that leads to the next page. */
            _scroll_id?: string;
            /** @description With `pit`, the ID of the point in time. */
            pit_id?: string;
        };
        /** @description The result is incomplete if there are `failures`, or if fewer shards than `total` were `successful`. */
        PlanSearchShards: {
            /** Format: int32 */
            total: number;
            /** Format: int32 */
            successful: number;
            /** Format: int32 */
            skipped: number;
            /** Format: int32 */
            failed: number;
            failures?: components["schemas"]["PlanSearchShardFailure"][];
        };
        PlanSearchShardFailure: {
            /**
             * Format: int32
             * @description The number of the shard, or -1 if the failure is not that of one shard.
             */
            shard: number;
            index: string;
            reason: components["schemas"]["ElasticCause"];
        };
        PlanSearchHits: {
            total?: components["schemas"]["SearchTotal"];
            /**
             * Format: double
             * @description Known only on the first page of hits in the order of their scores.
             */
            max_score?: number | null;
            hits: components["schemas"]["PlanSearchHit"][];
        };
        PlanSearchHit: {
            _index: string;
            _id: components["schemas"]["ObjectId"];
            /**
             * Format: int64
             * @description The revision that matched. In quotation marks, it is the ETag.
             */
            _version: number;
            /** Format: double */
            _score?: number | null;
            /** @description The plan at that revision, or its chosen paths. */
            _source?: {
                [key: string]: unknown;
            };
            /** @description Send it as `search_after` to get the hits after this one. */
            sort?: unknown[];
            highlight?: {
                [key: string]: string[];
            };
            inner_hits?: {
                [key: string]: unknown;
            };
            /** @description With `collapse`, the field's value in a list. The group of plans without a value has no `fields`. */
            fields?: {
                [key: string]: unknown[];
            };
        };
        PlanSearchCount: {
            /** Format: int64 */
            count: number;
            /** @description Present if the count is too low because too many documents matched. */
            terminated_early?: boolean;
            _shards: components["schemas"]["PlanSearchShards"];
        };
        PlanSearchResults: {
            /**
             * Format: int64
             * @description The milliseconds that all searches took.
             */
            took: number;
            /** @description Each is a `PlanSearchResult` with the `status` 200, or an `ElasticFailure`. */
            responses: {
                [key: string]: unknown;
            }[];
        };
        PlanLookup: {
            _index: string;
            _id: string;
            found: boolean;
            /**
             * Format: int64
             * @description The current revision. In quotation marks, it is the ETag.
             */
            _version?: number;
            /** @description The plan, or its chosen paths. */
            _source?: {
                [key: string]: unknown;
            };
        };
        PlanLookups: {
            docs: components["schemas"]["PlanLookup"][];
        };
        OpenedSnapshot: {
            /** @description Send it as `pit.id` in a search. */
            id: string;
            _shards: components["schemas"]["PlanSearchShards"];
        };
        ClosedSnapshots: {
            succeeded: boolean;
            /**
             * Format: int32
             * @description How many snapshots the request named, including those that had already ended.
             */
            num_freed: number;
        };
        /** @description The body as in Elasticsearch. The operation's description names its properties. */
        ElasticOptions: {
            [key: string]: unknown;
        };
        ElasticDuration: string;
        ElasticFlag: string;
        /** @description Either `true` or `false`. If absent, custom fields are not searched. */
        CustomWords: string;
        /** @description Can have `fields`, as a list of paths or as one text with commas. */
        PlanFieldsRequest: {
            [key: string]: unknown;
        };
        PlanFields: {
            indices: string[];
            /** @description By the path of each field, and then by its only type. */
            fields: {
                [key: string]: {
                    [key: string]: components["schemas"]["FieldCapability"];
                };
            };
        };
        FieldCapability: {
            /** @example double */
            type: string;
            metadata_field: boolean;
            searchable: boolean;
            aggregatable: boolean;
        };
        /** @description Has no version, because this API is not that of any version of Elasticsearch. */
        ElasticInfo: {
            [key: string]: unknown;
        };
        ElasticCause: {
            type: string;
            reason: string;
        };
        ElasticError: {
            /** @description The last part of the `ProblemType`, such as `malformed-body`. */
            type: string;
            /** @description What went wrong, where, and what to do about it. */
            reason: string;
            root_cause: components["schemas"]["ElasticCause"][];
        };
        /** @description An error as Elasticsearch writes it, for a request whose `Accept` names Elasticsearch's media type. */
        ElasticFailure: {
            error: components["schemas"]["ElasticError"];
            status: number;
        };
        SearchResult: {
            /**
             * Format: int64
             * @description Duration of the search in milliseconds.
             */
            tookMs: number;
            /** @description Whether results may be missing; see `reasons`. */
            partial: boolean;
            /** @description Why results may be missing, such as failed shards or a timeout. */
            reasons?: string[];
            total?: components["schemas"]["SearchTotal"];
            hits: components["schemas"]["SearchHit"][];
            aggregations?: components["schemas"]["SearchBuckets"];
            /** @description The cursor of the next page. Only with `paged`, and absent on the last page. */
            cursor?: string;
        };
        /** @description Number of matching documents. Absent if hits are not counted. */
        SearchTotal: {
            /** Format: int64 */
            value: number;
            /**
             * @description `eq` if the number is exact, `gte` if there may be more.
             * @enum {string}
             */
            relation: "eq" | "gte";
        };
        /** @description An object in a plan. */
        SearchHit: {
            objectId: components["schemas"]["ObjectId"];
            relation: components["schemas"]["Relation"];
            planId: components["schemas"]["ObjectId"];
            /** @description The organization that owns the plan. Only if the token grants access to several organizations. */
            _org?: components["schemas"]["Org"];
            parentId?: components["schemas"]["ObjectId"];
            revision: components["schemas"]["RevisionNumber"];
            /** @description The `ETag` of the plan at this revision. Send it in `If-Match` to change the plan. */
            etag: components["schemas"]["EntityTag"];
            /**
             * Format: double
             * @description Relevance. Null if the hits are not sorted by score.
             */
            score: number | null;
            /** @description The values that the hit was sorted by. Dates are milliseconds since 1970. */
            sort?: (string | number | boolean | null)[];
            /** @description The object's fields, without its nested objects. For a typed client, `HitSource` has their types. */
            source?: {
                [key: string]: unknown;
            };
            /** @description Highlighted fragments by field. */
            highlight?: {
                [key: string]: string[];
            };
            /** @description Inner hits by name. */
            innerHits?: {
                [key: string]: components["schemas"]["SearchInnerResult"];
            };
        };
        SearchInnerResult: {
            total: components["schemas"]["SearchTotal"];
            hits: components["schemas"]["SearchHit"][];
        };
        /** @description Aggregation results by name. */
        SearchBuckets: {
            [key: string]: components["schemas"]["SearchAggregationResult"];
        };
        /** @description Depending on the aggregation: `buckets`, the `docCount` of a single bucket, or statistics, which are null if there are no documents. */
        SearchAggregationResult: {
            buckets?: components["schemas"]["SearchBucket"][];
            /**
             * Format: int64
             * @description Documents that are in none of the buckets.
             */
            otherDocCount?: number;
            /** Format: int64 */
            docCount?: number;
            /** Format: int64 */
            count?: number;
            /** Format: double */
            min?: number | null;
            /** Format: double */
            max?: number | null;
            /** Format: double */
            avg?: number | null;
            /** Format: double */
            sum?: number;
            /**
             * Format: double
             * @description The result of `avg`, `min`, `max`, `sum`, `value_count`, or `cardinality`.
             */
            value?: number | null;
            /** @description Present and true for a `cardinality` above 3,000, which may be off by a few percent. */
            isEstimate?: boolean;
            percentiles?: {
                /** Format: double */
                percent: number;
                /** Format: double */
                value: number | null;
            }[];
            aggregations?: components["schemas"]["SearchBuckets"];
        };
        SearchBucket: {
            /** @description The value, the name of the range, or the start of the interval. */
            key: string | number | boolean;
            /** Format: double */
            from?: number;
            /** Format: double */
            to?: number;
            /** Format: int64 */
            docCount: number;
            aggregations?: components["schemas"]["SearchBuckets"];
        };
        /** @description The type of a hit's `source`. A hit has only the fields of its relation that `_source` selects. */
        HitSource: {
            _org?: string;
            objectId?: string;
            objectType?: string;
            planType?: string;
            creationDate?: string;
            planName?: string;
            issuer?: string;
            planYear?: number;
            validFrom?: string;
            validTo?: string;
            state?: string;
            market?: string;
            metalLevel?: string;
            /** Format: double */
            birthCost?: number;
            /** Format: double */
            diabetesCost?: number;
            /** Format: double */
            fractureCost?: number;
            /** Format: double */
            deductible?: number;
            /** Format: double */
            copay?: number;
            /** Format: double */
            familyDeductible?: number;
            /** Format: double */
            drugDeductible?: number;
            /** Format: double */
            familyDrugDeductible?: number;
            /** Format: double */
            outOfPocketLimit?: number;
            /** Format: double */
            familyOutOfPocketLimit?: number;
            /** Format: double */
            familyDeductiblePerPerson?: number;
            /** Format: double */
            familyDrugDeductiblePerPerson?: number;
            /** Format: double */
            familyOutOfPocketLimitPerPerson?: number;
            name?: string;
            code?: string;
            covered?: boolean;
            /** Format: double */
            coinsurance?: number;
            /** @enum {string} */
            deductibleApplies?: "no" | "first" | "also";
            /** @enum {string} */
            per?: "visit" | "day" | "stay" | "prescription";
            freeVisits?: number;
            copayVisits?: number;
            maxCopayDays?: number;
            /** Format: double */
            maxCoinsurance?: number;
            isExcludedFromOutOfPocketLimit?: boolean;
            exclusions?: string;
            notes?: string;
        };
        /** @description A plan as you write it. A `Plan` that you have read is valid here, too. Planbase supplies what you leave out of `_org`, `objectType`, the IDs of children, `creationDate`, and an empty `linkedPlanServices`. A stored plan keeps its `creationDate`. A child keeps its ID if it has the same `code`, or else the same name. A new child's ID begins with its parent's, as in `gold:costs` and `gold:primary-care`. `Plan` describes the properties. */
        PlanInput: {
            planCostShares: components["schemas"]["MemberCostShareInput"];
            linkedPlanServices?: components["schemas"]["PlanServiceInput"][];
            _org?: components["schemas"]["Org"];
            objectId: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "plan";
            planType: string;
            creationDate?: components["schemas"]["CalendarDate"];
            planName?: string;
            issuer?: string;
            planYear?: number;
            validFrom?: components["schemas"]["Day"];
            validTo?: components["schemas"]["Day"];
            state?: components["schemas"]["State"];
            market?: components["schemas"]["Label"];
            metalLevel?: components["schemas"]["Label"];
            documents?: components["schemas"]["Documents"];
            attributes?: components["schemas"]["Attributes"];
            premiums?: components["schemas"]["Premium"][];
            /** Format: double */
            ehbShare?: number;
            /** @enum {string} */
            offeredTo?: "adults" | "children";
            birthCost?: components["schemas"]["Amount"];
            diabetesCost?: components["schemas"]["Amount"];
            fractureCost?: components["schemas"]["Amount"];
            benefits?: components["schemas"]["BenefitInput"][];
            custom?: components["schemas"]["Custom"];
        };
        /** @description A `PlanService` as you write it. */
        PlanServiceInput: {
            linkedService: components["schemas"]["ServiceInput"];
            planserviceCostShares: components["schemas"]["MemberCostShareInput"];
            _org?: components["schemas"]["Org"];
            objectId?: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "planservice";
            custom?: components["schemas"]["Custom"];
        };
        /** @description A `Service` as you write it. */
        ServiceInput: {
            _org?: components["schemas"]["Org"];
            objectId?: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "service";
            name: string;
        };
        /** @description A `MemberCostShare` as you write it. */
        MemberCostShareInput: {
            deductible: components["schemas"]["Amount"];
            copay?: components["schemas"]["Amount"];
            _org?: components["schemas"]["Org"];
            objectId?: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "membercostshare";
            familyDeductible?: components["schemas"]["Amount"];
            drugDeductible?: components["schemas"]["Amount"];
            familyDrugDeductible?: components["schemas"]["Amount"];
            outOfPocketLimit?: components["schemas"]["Amount"];
            familyOutOfPocketLimit?: components["schemas"]["Amount"];
            familyDeductiblePerPerson?: components["schemas"]["Amount"];
            familyDrugDeductiblePerPerson?: components["schemas"]["Amount"];
            familyOutOfPocketLimitPerPerson?: components["schemas"]["Amount"];
            otherTiers?: components["schemas"]["PlanTier"][];
        };
        /** @description A `Benefit` as you write it. */
        BenefitInput: {
            _org?: components["schemas"]["Org"];
            objectId?: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "benefit";
            code?: string;
            name: string;
            covered: boolean;
            copay?: components["schemas"]["Amount"];
            coinsurance?: components["schemas"]["Coinsurance"];
            per?: components["schemas"]["Per"];
            deductibleApplies?: components["schemas"]["DeductibleApplies"];
            text?: components["schemas"]["PriceText"];
            otherTiers?: components["schemas"]["BenefitTier"][];
            limit?: {
                /** Format: double */
                quantity: number;
                unit: string;
                period: string;
            };
            freeVisits?: number;
            copayVisits?: number;
            maxCopayDays?: number;
            /** Format: double */
            maxCoinsurance?: number;
            isExcludedFromOutOfPocketLimit?: boolean;
            exclusions?: string;
            notes?: string;
            custom?: components["schemas"]["Custom"];
        };
        /** @description The type of a `patchPlan` body that is sent as `application/json`. An object that the plan does not have yet needs what it needs in `PlanInput`. */
        PartialPlan: {
            planCostShares?: {
                deductible?: components["schemas"]["Amount"];
                copay?: components["schemas"]["Amount"];
                _org?: components["schemas"]["Org"];
                objectId?: components["schemas"]["ObjectId"];
                /** @constant */
                objectType?: "membercostshare";
                familyDeductible?: components["schemas"]["Amount"];
                drugDeductible?: components["schemas"]["Amount"];
                familyDrugDeductible?: components["schemas"]["Amount"];
                outOfPocketLimit?: components["schemas"]["Amount"];
                familyOutOfPocketLimit?: components["schemas"]["Amount"];
                familyDeductiblePerPerson?: components["schemas"]["Amount"];
                familyDrugDeductiblePerPerson?: components["schemas"]["Amount"];
                familyOutOfPocketLimitPerPerson?: components["schemas"]["Amount"];
                otherTiers?: components["schemas"]["PlanTier"][];
            };
            linkedPlanServices?: {
                linkedService?: {
                    _org?: components["schemas"]["Org"];
                    objectId?: components["schemas"]["ObjectId"];
                    /** @constant */
                    objectType?: "service";
                    name?: string;
                };
                planserviceCostShares?: {
                    deductible?: components["schemas"]["Amount"];
                    copay?: components["schemas"]["Amount"];
                    _org?: components["schemas"]["Org"];
                    objectId?: components["schemas"]["ObjectId"];
                    /** @constant */
                    objectType?: "membercostshare";
                    familyDeductible?: components["schemas"]["Amount"];
                    drugDeductible?: components["schemas"]["Amount"];
                    familyDrugDeductible?: components["schemas"]["Amount"];
                    outOfPocketLimit?: components["schemas"]["Amount"];
                    familyOutOfPocketLimit?: components["schemas"]["Amount"];
                    familyDeductiblePerPerson?: components["schemas"]["Amount"];
                    familyDrugDeductiblePerPerson?: components["schemas"]["Amount"];
                    familyOutOfPocketLimitPerPerson?: components["schemas"]["Amount"];
                    otherTiers?: components["schemas"]["PlanTier"][];
                };
                _org?: components["schemas"]["Org"];
                objectId?: components["schemas"]["ObjectId"];
                /** @constant */
                objectType?: "planservice";
                custom?: components["schemas"]["Custom"];
            }[];
            _org?: components["schemas"]["Org"];
            objectId?: components["schemas"]["ObjectId"];
            /** @constant */
            objectType?: "plan";
            planType?: string;
            creationDate?: components["schemas"]["CalendarDate"];
            planName?: string;
            issuer?: string;
            planYear?: number;
            validFrom?: components["schemas"]["Day"];
            validTo?: components["schemas"]["Day"];
            state?: components["schemas"]["State"];
            market?: components["schemas"]["Label"];
            metalLevel?: components["schemas"]["Label"];
            documents?: components["schemas"]["Documents"];
            attributes?: components["schemas"]["Attributes"];
            premiums?: components["schemas"]["Premium"][];
            /** Format: double */
            ehbShare?: number;
            /** @enum {string} */
            offeredTo?: "adults" | "children";
            birthCost?: components["schemas"]["Amount"];
            diabetesCost?: components["schemas"]["Amount"];
            fractureCost?: components["schemas"]["Amount"];
            benefits?: {
                _org?: components["schemas"]["Org"];
                objectId?: components["schemas"]["ObjectId"];
                /** @constant */
                objectType?: "benefit";
                code?: string;
                name?: string;
                covered?: boolean;
                copay?: components["schemas"]["Amount"];
                coinsurance?: components["schemas"]["Coinsurance"];
                per?: components["schemas"]["Per"];
                deductibleApplies?: components["schemas"]["DeductibleApplies"];
                text?: components["schemas"]["PriceText"];
                otherTiers?: components["schemas"]["BenefitTier"][];
                limit?: {
                    /** Format: double */
                    quantity?: number;
                    unit?: string;
                    period?: string;
                };
                freeVisits?: number;
                copayVisits?: number;
                maxCopayDays?: number;
                /** Format: double */
                maxCoinsurance?: number;
                isExcludedFromOutOfPocketLimit?: boolean;
                exclusions?: string;
                notes?: string;
                custom?: components["schemas"]["Custom"];
            }[];
            custom?: components["schemas"]["Custom"];
        };
        /** @description The type of a `patchPlan` body that is sent as `application/merge-patch+json`. */
        PlanMergePatch: {
            planCostShares?: {
                /** Format: double */
                deductible?: number;
                /** Format: double */
                copay?: number | null;
                _org?: string;
                objectId?: string;
                /** @constant */
                objectType?: "membercostshare";
                /** Format: double */
                familyDeductible?: number | null;
                /** Format: double */
                drugDeductible?: number | null;
                /** Format: double */
                familyDrugDeductible?: number | null;
                /** Format: double */
                outOfPocketLimit?: number | null;
                /** Format: double */
                familyOutOfPocketLimit?: number | null;
                /** Format: double */
                familyDeductiblePerPerson?: number | null;
                /** Format: double */
                familyDrugDeductiblePerPerson?: number | null;
                /** Format: double */
                familyOutOfPocketLimitPerPerson?: number | null;
                otherTiers?: components["schemas"]["PlanTier"][] | null;
            };
            linkedPlanServices?: components["schemas"]["PlanService"][];
            _org?: string;
            objectId?: string;
            /** @constant */
            objectType?: "plan";
            planType?: string;
            creationDate?: string;
            planName?: string | null;
            issuer?: string | null;
            planYear?: number | null;
            validFrom?: string | null;
            validTo?: string | null;
            state?: string | null;
            market?: string | null;
            metalLevel?: string | null;
            documents?: {
                [key: string]: string | null;
            } | null;
            attributes?: {
                [key: string]: string | null;
            } | null;
            premiums?: components["schemas"]["Premium"][] | null;
            /** Format: double */
            ehbShare?: number | null;
            /** @enum {string|null} */
            offeredTo?: "adults" | "children" | null;
            /** Format: double */
            birthCost?: number | null;
            /** Format: double */
            diabetesCost?: number | null;
            /** Format: double */
            fractureCost?: number | null;
            benefits?: components["schemas"]["Benefit"][] | null;
            custom?: {
                [key: string]: unknown;
            } | null;
        };
        Health: {
            /** @constant */
            status: "ok";
        };
        /** @description Metrics in the Prometheus text format 0.0.4. */
        Metrics: string;
        /** @description An error (RFC 9457). */
        Problem: {
            /**
             * Format: uri
             * @description Identifies the kind of error: one of `ProblemType`, or one added in a later version.
             */
            type: string;
            title: string;
            status: number;
            /** @description What went wrong, and what to do about it. */
            detail?: string;
            /**
             * Format: uri-reference
             * @description The request ID, as `urn:planbase:trace:ID`. Include it when you report a problem; the logs record the ID as `trace`.
             */
            instance?: string;
            owner?: components["schemas"]["ObjectId"];
            /** @description Up to 20 organizations to choose from, if an ID is ambiguous. */
            orgs?: components["schemas"]["Org"][];
            /** @description The counties to choose from, if the place in a quote is ambiguous. */
            counties?: {
                county: components["schemas"]["County"];
                name: string;
                state: string;
            }[];
            /** @description Everything that is wrong with the input, up to a limit. */
            errors?: components["schemas"]["Fault"][];
        };
        /**
         * @description The error types in this version.
         * @enum {string}
         */
        ProblemType: "urn:planbase:problem:malformed-body" | "urn:planbase:problem:malformed-parameter" | "urn:planbase:problem:foreign-cursor" | "urn:planbase:problem:unauthenticated" | "urn:planbase:problem:invalid-token" | "urn:planbase:problem:insufficient-scope" | "urn:planbase:problem:foreign-org" | "urn:planbase:problem:insurance-off" | "urn:planbase:problem:not-found" | "urn:planbase:problem:method-not-allowed" | "urn:planbase:problem:not-acceptable" | "urn:planbase:problem:body-timeout" | "urn:planbase:problem:stalled" | "urn:planbase:problem:already-exists" | "urn:planbase:problem:object-owned" | "urn:planbase:problem:rebuild-running" | "urn:planbase:problem:patch-test-failed" | "urn:planbase:problem:undo-conflict" | "urn:planbase:problem:ambiguous-id" | "urn:planbase:problem:too-old" | "urn:planbase:problem:cursor-expired" | "urn:planbase:problem:precondition-failed" | "urn:planbase:problem:body-too-large" | "urn:planbase:problem:too-many-plans" | "urn:planbase:problem:head-too-large" | "urn:planbase:problem:unsupported-media-type" | "urn:planbase:problem:invalid-body" | "urn:planbase:problem:invalid-result" | "urn:planbase:problem:patch-not-applicable" | "urn:planbase:problem:idempotency-key-reused" | "urn:planbase:problem:precondition-required" | "urn:planbase:problem:too-many-requests" | "urn:planbase:problem:internal" | "urn:planbase:problem:unavailable" | "urn:planbase:problem:outcome-unknown" | "urn:planbase:problem:stopping";
        Fault: {
            /** @description Where the error is: a JSON Pointer (RFC 6901) into the body, a parameter name, or, for `undo-conflict`, a path as in `ValueChange`. */
            pointer: string;
            /** @description What is wrong. */
            detail: string;
            /** @description The plan that has this objectId. Only for 409 `object-owned`, and only if the caller can access that plan. */
            owner?: components["schemas"]["ObjectId"];
            /**
             * Format: int64
             * @description The plan's current revision. Only for a transaction's write that names another, or that would create the plan.
             */
            revision?: number;
        };
    };
    responses: {
        /** @description The request is malformed: an invalid or unknown parameter, a header that is too long, or a body that is not valid JSON. `detail` says where. */
        Malformed: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The request is malformed, or the `cursor` belongs to another search or caller. */
        MalformedOrForeignCursor: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The `cursor` has expired. Start the search again without one. */
        CursorExpired: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A header is too long, or the request has query parameters, which this operation does not take. */
        MalformedHeader: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body did not arrive in time. The connection is closed; retry. */
        BodyTimeout: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The bearer token is missing, expired, or invalid. */
        Unauthenticated: {
            headers: {
                "WWW-Authenticate": components["headers"]["WWWAuthenticate"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The token lacks a required scope, has no organization, or belongs to a different organization. */
        Forbidden: {
            headers: {
                /** @description The scope that is missing (RFC 6750). */
                "WWW-Authenticate"?: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The token does not allow this request, or the request needs quotes, which are turned off or not installed. */
        ForbiddenOrOff: {
            headers: {
                /** @description The scope that is missing (RFC 6750). */
                "WWW-Authenticate"?: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Not found, or not visible to the caller. */
        NotFound: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The operation supports none of the media types in `Accept`. */
        NotAcceptable: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Several organizations have this ID, and you may see them all. Name one of `orgs` in the header `Organization`. */
        Ambiguous: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The plan already exists (`already-exists`), or an `objectId` in it is already in use (`object-owned`); `errors` lists which. Or the request needs the header `Organization` (`ambiguous-id`). */
        Conflict: {
            headers: {
                /** @description The entity tag of the stored plan, if it is identical to the one you sent. This means that an earlier attempt succeeded. */
                ETag?: components["schemas"]["EntityTag"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description An `objectId` in the plan is already in use by another plan; `errors` lists which. Or the request needs the header `Organization` (`ambiguous-id`). */
        Owned: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description An `objectId` in the plan is already in use by another plan; `errors` lists which. Or a `test` operation in the patch failed. Or the request needs the header `Organization` (`ambiguous-id`). */
        OwnedOrFailedTest: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Later revisions changed the same values, or there is no earlier state to restore (`undo-conflict`); or an `objectId` in the plan is now in use by another plan (`object-owned`). `errors` lists the conflicts. Or the request needs the header `Organization` (`ambiguous-id`). */
        OwnedOrContradicted: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A new plan already exists (`already-exists`), an `objectId` is in use by another plan (`object-owned`), or later revisions contradict an undo (`undo-conflict`). Or the request needs the header `Organization` (`ambiguous-id`). Nothing was written. */
        TransactionConflict: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A plan has changed since you read it; `errors` lists which. Nothing was written. */
        OutdatedWrite: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A write is invalid, or would make its plan invalid; `errors` lists what to fix. Or the `Idempotency-Key` was already used with a different body. */
        InvalidTransaction: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Another rebuild is running. */
        Rebuilding: {
            headers: {
                /** @description The path of the running rebuild. */
                Location: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The position is too old, so changes would be missed. Read all plans again (`exportPlans`), then continue from the export's `Change-Token`. */
        Gone: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The plan has changed since you read it: read it again and retry with its current `ETag`. Or it already exists, and `If-None-Match: *` only creates. */
        PreconditionFailed: {
            headers: {
                /** @description The current entity tag of the plan. */
                ETag?: components["schemas"]["EntityTag"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body, or the resulting plan, exceeds the size limit. */
        TooLarge: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The organization has as many plans as the operator allows. */
        TooManyPlans: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The request exceeds a size limit, or the organization would have more plans than the operator allows. */
        TooLargeOrTooMany: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The `Content-Type` is missing or not supported by this operation, or the body has a `Content-Encoding`. */
        UnsupportedMediaType: {
            headers: {
                /** @description `identity`, if the body has a `Content-Encoding`. */
                "Accept-Encoding"?: string;
                Accept: components["headers"]["Accept"];
                /** @description The media types that `POST` accepts. */
                "Accept-Post"?: string;
                /** @description The media types that `PATCH` accepts (RFC 5789). */
                "Accept-Patch"?: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body does not match the schema. `errors` lists what to fix. */
        Invalid: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The body does not match the schema; `errors` lists what to fix. Or the `Idempotency-Key` was already used with a different body. */
        InvalidOrReused: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The patch is invalid, cannot be applied, or would make the plan invalid; `detail` says why. */
        InvalidResult: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Undoing this change would make the plan invalid; `errors` says why. */
        InvalidWithoutChange: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The request needs `If-Match` with the current `ETag`. */
        PreconditionRequired: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Your organization has too many of these requests in progress, or has exceeded its per-minute rate limit. Retry after `Retry-After` seconds. */
        TooManyRequests: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                RateLimit: components["headers"]["RateLimit"];
                "RateLimit-Policy": components["headers"]["RateLimitPolicy"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The URL and headers together exceed 16 KB, even if each parameter is valid. Send fewer or shorter values. The connection is closed. Only the reverse proxy sends a problem body; without a proxy, the body is empty. */
        HeadTooLarge: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Temporarily unavailable. Retry after `Retry-After` seconds. */
        Unavailable: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description The matching plans. */
        ElasticHits: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                "Cache-Status": components["headers"]["SearchCacheStatus"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanSearchResult"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearchResult"];
            };
        };
        /** @description The searchable fields. */
        ElasticFields: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                "Cache-Status": components["headers"]["SearchCacheStatus"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanFields"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanFields"];
            };
        };
        /** @description The number of matching plans. */
        ElasticCount: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                "Cache-Status": components["headers"]["SearchCacheStatus"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanSearchCount"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearchCount"];
            };
        };
        /** @description A result or an error for each search, in order. */
        ElasticResponses: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                "Cache-Status": components["headers"]["SearchCacheStatus"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanSearchResults"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearchResults"];
            };
        };
        /** @description An empty object. */
        ElasticPing: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ElasticInfo"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticInfo"];
            };
        };
        /** @description Whether the plan was `found`, and if so, its content. */
        ElasticDocument: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanLookup"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanLookup"];
            };
        };
        /** @description One result for each ID. */
        ElasticDocuments: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                Warning: components["headers"]["ElasticWarning"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PlanLookups"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanLookups"];
            };
        };
        /** @description The point in time is open. */
        ElasticOpened: {
            headers: {
                Warning: components["headers"]["ElasticWarning"];
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["OpenedSnapshot"];
                "application/vnd.elasticsearch+json": components["schemas"]["OpenedSnapshot"];
            };
        };
        /** @description The snapshots are closed. */
        ElasticClosed: {
            headers: {
                Warning: components["headers"]["ElasticWarning"];
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ClosedSnapshots"];
                "application/vnd.elasticsearch+json": components["schemas"]["ClosedSnapshots"];
            };
        };
        /** @description An object with the property `plans`. */
        ElasticIndex: {
            headers: {
                "X-Elastic-Product": components["headers"]["ElasticProduct"];
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ElasticInfo"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticInfo"];
            };
        };
        /** @description The request is malformed, is not supported, or exceeds a limit. Every error below `/v1/elastic` also has `error`, an `ElasticError`, whose `reason` says where, and what to write. */
        ElasticMalformed: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The snapshot of a scroll or a point in time has expired, was closed, or is lost, or a scroll's first ID was repeated too often. */
        ElasticGone: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The bearer token is missing, expired, or invalid. */
        ElasticUnauthenticated: {
            headers: {
                "WWW-Authenticate": components["headers"]["WWWAuthenticate"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The token lacks a required scope, has no organization, or belongs to a different organization. */
        ElasticForbidden: {
            headers: {
                /** @description The scope that is missing (RFC 6750). */
                "WWW-Authenticate"?: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description Several organizations have an ID, and you may see them all. Name one in the header `Organization`. */
        ElasticAmbiguous: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The operation supports none of the media types in `Accept`. */
        ElasticNotAcceptable: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The body did not arrive in time. The connection is closed; retry. */
        ElasticBodyTimeout: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The body exceeds the size limit. */
        ElasticTooLarge: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description The `Content-Type` is missing or not supported by this operation, or the body has a `Content-Encoding`. */
        ElasticUnsupportedMediaType: {
            headers: {
                /** @description `identity`, if the body has a `Content-Encoding`. */
                "Accept-Encoding"?: string;
                Accept: components["headers"]["Accept"];
                /** @description The media types that `POST` accepts. */
                "Accept-Post"?: string;
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description Your organization has too many of these requests in progress, or has exceeded its per-minute rate limit. Retry after `Retry-After` seconds. */
        ElasticTooManyRequests: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                RateLimit: components["headers"]["RateLimit"];
                "RateLimit-Policy": components["headers"]["RateLimitPolicy"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description Temporarily unavailable. Retry after `Retry-After` seconds. */
        ElasticUnavailable: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticFailure"];
            };
        };
        /** @description Temporarily unavailable. With `unavailable`, nothing was changed: retry. With `outcome-unknown`, the write may have succeeded: retry with the same `Idempotency-Key`, or read the plan before you retry. */
        UnavailableOrUnknown: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Not ready. Send requests to another instance. */
        NotReady: {
            headers: {
                "Retry-After": components["headers"]["RetryAfter"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: {
        /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
        TypedKeys: components["schemas"]["ElasticFlag"];
        /** @description Has no effect, because scores never depend on other plans. */
        SearchType: "query_then_fetch" | "dfs_query_then_fetch";
        /** @description With `true` or no value, a result of up to a million characters is indented. */
        Pretty: components["schemas"]["ElasticFlag"];
        /**
         * @description The plan's `objectId`.
         * @example 12xvxc345ssdsds-508
         */
        ElasticId: string;
        /** @description A `query_string`, for a request whose body has no `query`. */
        ElasticQ: string;
        /** @description The field of those words in `q` that name none. */
        ElasticDf: string;
        /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
        ElasticDefaultOperator: string;
        /** @description Replaces `size` in the body. */
        ElasticSize: number;
        /** @description Replaces `from` in the body. */
        ElasticFrom: number;
        /** @description Criteria such as `planYear:desc,state`, which follow those in the body. */
        ElasticSort: string;
        /** @description Replaces `track_total_hits` in the body. */
        ElasticTrackTotalHits: string;
        /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
        ElasticScroll: components["schemas"]["ElasticDuration"];
        /**
         * @description How long the snapshot lasts without a search.
         * @example 1m
         */
        ElasticKeepAlive: components["schemas"]["ElasticDuration"];
        /** @description Either `true`, `false`, or the paths to return, separated by commas. */
        ElasticSource: string;
        /** @description The paths to return, separated by commas. */
        ElasticSourceIncludes: string;
        /** @description The paths to leave out, separated by commas. */
        ElasticSourceExcludes: string;
        /** @description Has no effect. */
        ElasticSourceExcludeVectors: components["schemas"]["ElasticFlag"];
        /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
        ElasticFilterPath: string;
        /** @description Has no effect. */
        ElasticBatchedReduceSize: number;
        /** @description Has no effect. */
        ElasticMaxConcurrentShardRequests: number;
        /** @description Has no effect. */
        ElasticPreFilterShardSize: number;
        /** @description Has no effect. */
        ElasticMaxConcurrentSearches: number;
        /** @description Has no effect. */
        ElasticRequestCache: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticCcsMinimizeRoundtrips: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticIgnoreUnavailable: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticIgnoreThrottled: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticAllowNoIndices: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticRealtime: components["schemas"]["ElasticFlag"];
        /** @description Has no effect. */
        ElasticExpandWildcards: string;
        /** @description Has no effect. */
        ElasticPreference: string;
        /** @description Has no effect. */
        ElasticTimeout: string;
        /**
         * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
         * @example maple-silver
         */
        PlanId: components["schemas"]["ObjectId"];
        /** @description The object's `objectId`, percent-encoded. */
        ObjectId: components["schemas"]["ObjectId"];
        /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
        Revision: components["schemas"]["RevisionNumber"];
        /**
         * @description An `id` from `createSearchKey` or `listSearchKeys`.
         * @example 2c26b46b68ffc68ff99b453c1d304134
         */
        SearchKeyId: string;
        /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
        DeadLetterId: components["schemas"]["DeadLetterId"];
        /** @description Only dead letters from this queue. */
        DeadLetterQueue: components["schemas"]["WorkQueue"];
        /**
         * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
         * @example 1511222400000000
         */
        ChangeToken: components["schemas"]["Position"];
        /**
         * @description Maximum number of items per page.
         * @example 20
         */
        Limit: number;
        /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
        Cursor: components["schemas"]["Position"];
        /** @description Up to 100 paths with commas between them, such as `planName,custom.*`. The default is all fields. */
        FieldPaths: string;
        /**
         * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
         * @example no-cache
         */
        CacheControl: string;
        /**
         * @description The position to continue after: a `Change-Token`, the `position` of a change or the ID of an event. Omit it to start with the store's very first change. If the changes after the position are no longer retained, the response is 410, so use `exportPlans` to start a full copy.
         * @example 1511222400000000
         */
        Since: components["schemas"]["Position"];
        /** @description Maximum number of changes per page. Pages with large changes are shorter. */
        ChangesLimit: number;
        /**
         * @description The ID of the last event received. Takes precedence over `since`. Only for event streams.
         * @example 1511222400000000
         */
        LastEventId: components["schemas"]["Position"];
        /**
         * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, a request with the same key and body returns the first response instead of writing again. Reusing the key with a different body returns 422. Only an organization's latest 100,000 keys are kept.
         * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
         */
        IdempotencyKey: string;
        /**
         * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, repeating the request with the same key and preconditions returns the first response and changes nothing. If you reuse the key for a different change to the plan, that change is made, and the first response is forgotten. Only an organization's latest 100,000 keys are kept.
         * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
         */
        ChangeIdempotencyKey: string;
        /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
        Organization: components["schemas"]["EncodedOrg"];
        /**
         * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
         * @example Jo%C3%ABlle Baker
         */
        OnBehalfOf: components["schemas"]["HeaderText"];
        /**
         * @description Why you are making this change. The history shows it under `statedByClient`.
         * @example The insurer corrected its rates
         */
        ChangeReason: components["schemas"]["HeaderText"];
        /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
        ChangeSet: components["schemas"]["ChangeSetId"];
        /** @description Whether `statedByClient` includes `changeSet`. */
        HasChangeSets: boolean;
        /** @description Whether revisions include `base`, `copyOf`, and `marks`. */
        HasLinks: boolean;
        /** @description Whether revisions include `sources`, if the plan had a record of sources. */
        HasSources: boolean;
        /** @description Whether to include the names of those who wrote, as `actorName` or `actorNames`. */
        HasNames: boolean;
        /** @description Only the writes whose `actorName` or `actor` is exactly this. */
        HistoryPerson: string;
        /** @description Only the writes that were made with a token for this subject (`sub`). */
        HistoryActor: string;
        /** @description Only this organization's writes. Useful with a token that sees several. */
        HistoryOrg: components["schemas"]["Org"];
        /**
         * @description Only writes at this time or later.
         * @example 2026-03-01T00:00:00Z
         */
        HistoryFrom: string;
        /**
         * @description Only writes before this time.
         * @example 2036-03-01T00:00:00Z
         */
        HistoryTo: string;
        /**
         * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
         * @example wait=5
         */
        Prefer: string;
        /**
         * @description One or more entity tags, or `*` for any. The request succeeds only if the plan's current `ETag` is among them; otherwise it returns 412. Changing an existing plan without this header returns 428.
         * @example "1511222400000000"
         */
        IfMatch: components["schemas"]["EntityTags"];
        /**
         * @description The `ETag` of the plan as you read it, a list of entity tags, or `*` for any. If the plan's current `ETag` does not match, the request returns 412. Without this header, it returns 428.
         * @example *
         */
        RequiredIfMatch: components["schemas"]["EntityTags"];
        /**
         * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
         * @example "1511222400000000"
         */
        IfNoneMatch: components["schemas"]["EntityTags"];
    };
    requestBodies: never;
    headers: {
        /** @description Names the engine that runs the searches. Elastic's clients refuse a response without it. */
        ElasticProduct: string;
        /** @description Names each `text` of a price that the write has dropped, as `299 planbase "…"`. A text is dropped if it reads as a price with an amount that the fields beside it lack, or with a term that they contradict. */
        DroppedTexts: string;
        /** @description Why the result is incomplete, or why a part of the search has no effect, each as `299 planbase "…"`. */
        ElasticWarning: string;
        /** @description Identifies the current revision of the plan. Send it in `If-Match` to change the plan, or in `If-None-Match` to check for changes. */
        ETag: components["schemas"]["EntityTag"];
        /** @description Identifies the content of the schemas. */
        SchemaETag: components["schemas"]["EntityTag"];
        /** @description Identifies the list of names, and changes only when they do. In a compressed response, it ends in `-gzip`. `If-None-Match` accepts it with or without that ending. */
        DrugNamesETag: components["schemas"]["EntityTag"];
        /** @description Includes `Accept-Encoding`. */
        VaryByEncoding: string;
        /** @description Identifies this write. Send it with a read or search to include the write, or pass it to `changes` as `since`. */
        ChangeToken: components["schemas"]["Position"];
        /** @description Present if this is the stored response to an earlier request with the same `Idempotency-Key`. */
        IdempotencyReplayed: true;
        /** @description Whether the write is searchable yet. Only with `Prefer: wait=N`. */
        IndexingState: "pending" | "searchable" | "failed";
        /** @description The preferences that were applied (RFC 7240). */
        PreferenceApplied: string;
        /** @description The plan that contains the object (RFC 8288). */
        Link: string;
        /** @description The next page, as `rel="next"` (RFC 8288), relative to the request URL. Absent on the last page. */
        NextLink: string;
        /** @description The path of the new plan. */
        Location: string;
        /** @description Clients may cache the response, but must revalidate it before use. */
        CacheControl: "private, no-cache";
        /** @description Whether the server has repeated an earlier answer (`hit`), or has searched (`fwd`, with the reason). Either way, the answer is equally current. Only requests with a token get this header. */
        SearchCacheStatus: string;
        /** @description Whether the response came from the server's cache (`hit`) or from the store (`fwd`, with the reason). A negative `ttl` means that the store is unreachable and that the plan may be that many seconds out of date. */
        CacheStatus: string;
        /** @description Seconds since the plan was last known to be current. Absent if it is current. */
        Age: number;
        /** @description Seconds to wait before retrying. */
        RetryAfter: number;
        /**
         * @description How many requests your organization has left in the current minute (`r`), and the seconds until the limit resets (`t`). Sent in every response to an authenticated request. Without a token, the limit is that of your address, and an expensive request counts as several.
         * @example "org";r=599988;t=42
         */
        RateLimit: string;
        /**
         * @description How many requests your organization may send (`q`) per window, and the window's length in seconds (`w`).
         * @example "org";q=600000;w=60
         */
        RateLimitPolicy: string;
        /** @description The authentication scheme and the error (RFC 6750). */
        WWWAuthenticate: string;
        /** @description The media types that this operation accepts. */
        Accept: string;
    };
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    listPlans: {
        parameters: {
            query?: {
                /** @description Only plans that belong to this organization. */
                org?: components["schemas"]["Org"];
                /**
                 * @description Only plans of this type, such as HMO or PPO. Like the other filters, it is case-insensitive.
                 * @example inNetwork
                 */
                planType?: string;
                /** @description Only these plans. Repeat the parameter for up to 20 plans; add `include=plan` to get them all in one request. */
                objectId?: components["schemas"]["ObjectId"][];
                /**
                 * @description Only plans for this plan year. Repeat the parameter to match any of several values; the same goes for `state`, `market`, `metalLevel`, and `issuer`. Years, states, and metal levels can also be comma-separated, as in `2025,2026`.
                 * @example [
                 *       2026
                 *     ]
                 */
                planYear?: number[];
                /**
                 * @description Only plans in this state, by postal code or name.
                 * @example [
                 *       "TX"
                 *     ]
                 */
                state?: string[];
                /** @description Only plans in this market, such as `Individual` or `Small Group`. */
                market?: components["schemas"]["Label"][];
                /** @description Only plans at this metal level. `Bronze` includes Expanded Bronze. */
                metalLevel?: components["schemas"]["Words"][];
                /** @description Only plans from this insurer, by its full name. */
                issuer?: components["schemas"]["Words"][];
                /**
                 * @description Only plans with this attribute, as `NAME:VALUE`. If you repeat the parameter, all attributes must match. The values `true` and `false` also find Yes and No.
                 * @example [
                 *       "hsaEligible:Yes"
                 *     ]
                 */
                attribute?: string[];
                /** @description Whether to list only HSA-eligible plans: those with the attribute `hsaEligible:Yes`, and from 2026 also the individual bronze and catastrophic plans on the exchange, which are eligible by law. */
                isHsaEligibleOnly?: boolean;
                /** @description With `standard`, each CMS plan is listed once, in its on-exchange variant. Without it, the list also has the off-exchange variant (`attribute=variant:00`) and the cost-sharing reduction variants: `02` and `03` for American Indians and Alaska Natives, and `04` to `06` for lower incomes. Plans without variants always match. */
                variant?: "standard";
                /**
                 * @description Only plans in effect on this date. Plans without `validFrom` do not match.
                 * @example 2026-03-01
                 */
                validOn?: components["schemas"]["Day"];
                /**
                 * @description Only plans sold in this county, by FIPS code. Plans that are sold in only part of the county, or whose rates vary within it, match only if you also send `zipCode`. Even with `plans:admin`, such a list is about one organization: the one in `org`, or else your own.
                 * @example 48201
                 */
                county?: components["schemas"]["County"];
                /** @description The ZIP code within the county. */
                zipCode?: string;
                /**
                 * @description Adds each plan's monthly premium and yearly cost for a person of this age in `county`, before tax credits. Repeat the parameter for each family member. `validOn` selects the rates in effect on that date; without it, the plan's earliest rates apply.
                 * @example [
                 *       40
                 *     ]
                 */
                age?: number[];
                /** @description Like `age`, for a person who uses tobacco. */
                tobaccoAge?: number[];
                /** @description Maximum monthly premium for one person. */
                premiumMax?: components["schemas"]["MonthlyPrice"];
                /** @description Only plans that cover the service with this `objectId`, or the benefit with this `code`. */
                service?: components["schemas"]["ObjectId"];
                /**
                 * @description Only plans that cover a service whose name contains all of these words, in any order. Case is ignored.
                 * @example yearly physical
                 */
                serviceName?: components["schemas"]["Words"];
                /** @description Search text, as typed into a search box. A plan matches if each word is in its name, insurer, type, metal level, or state, or begins its HIOS ID. Spaces between words do not matter, so `bluecross` finds Blue Cross. Insurers also match by short names such as BCBS. A plan also matches if it covers a service whose name contains the words, or if the text is its ID, including the ID in the imported file. The last word may be incomplete. Case is ignored. Adds `highlights` to each plan. */
                q?: components["schemas"]["Words"];
                /** @description Minimum copay of the plan itself, not of its services. See `copayMax` for a plan that states none. */
                copayMin?: components["schemas"]["Amount"];
                /**
                 * @description Maximum copay of the plan itself, not of its services. A plan that states none counts with the highest copay of its benefits, and does not match if none of them has a copay. To find plans with cheap visits, use `service=primary-care&serviceCopayMax=30` instead.
                 * @example 23
                 */
                copayMax?: components["schemas"]["Amount"];
                /** @description Minimum deductible of the plan itself, not of its services. */
                deductibleMin?: components["schemas"]["Amount"];
                /**
                 * @description Maximum deductible of the plan itself, not of its services.
                 * @example 2000
                 */
                deductibleMax?: components["schemas"]["Amount"];
                /** @description Lower bound for the plan's out-of-pocket maximum. */
                outOfPocketLimitMin?: components["schemas"]["Amount"];
                /** @description Upper bound for the plan's out-of-pocket maximum. */
                outOfPocketLimitMax?: components["schemas"]["Amount"];
                /** @description Minimum copay of a covered service. A single service must match all of the service filters. Benefits with coinsurance have no fixed cost, so they do not match. */
                serviceCopayMin?: components["schemas"]["Amount"];
                /** @description Maximum copay of a covered service. */
                serviceCopayMax?: components["schemas"]["Amount"];
                /** @description Minimum deductible of a covered service. For a benefit, this is 0 if `deductibleApplies` is `no`, and the plan's deductible otherwise. Drug benefits, whose `code` contains the word `drugs`, use the plan's `drugDeductible` if it has one. */
                serviceDeductibleMin?: components["schemas"]["Amount"];
                /** @description Maximum deductible of a covered service. Use 0 to find services to which the deductible does not apply. */
                serviceDeductibleMax?: components["schemas"]["Amount"];
                /**
                 * @description Earliest `creationDate`, inclusive.
                 * @example 2017-01-01
                 */
                createdFrom?: components["schemas"]["Day"];
                /** @description Latest `creationDate`, inclusive. */
                createdTo?: components["schemas"]["Day"];
                /** @description Sort order; `-` means descending. Names sort alphabetically, ignoring case and accents. Plans without the value come last, and ties are sorted by `objectId`. `serviceCopay` is the copay for the service that `service` or `serviceName` selects. `premium` (monthly), `yearWithoutCare`, `yearWithDiabetes`, and `yearAtMost` (the worst case) require `county` and `age`. `-revision` lists the most recently written or repaired plans first. Its later pages miss plans that change meanwhile, so a mirror needs `/v1/changes`. `relevance` requires `q`, and ranks a plan's ID first, then its whole name, whole words, beginnings of words, and services. */
                sort?: "objectId" | "planType" | "-planType" | "creationDate" | "-creationDate" | "planName" | "-planName" | "deductible" | "-deductible" | "outOfPocketLimit" | "-outOfPocketLimit" | "serviceCopay" | "-serviceCopay" | "premium" | "yearWithoutCare" | "yearWithDiabetes" | "yearAtMost" | "-revision" | "relevance";
                /** @description `total` adds the exact number of matching plans. `plan` adds the full plan to each item, as `getPlan` returns it, and caps `limit` at 20. The full plan may be newer than the index, and is absent if it has since been deleted. With `meant`, a `q` that finds nothing is tried with its typos corrected. With `reading`, `q` can be a phrase such as `gold hsa plans in harris county`, which is read as filters and a name. With both, `meant` corrects only that name. */
                include?: ("plan" | "total" | "meant" | "reading")[];
                /**
                 * @description Adds the 50 most frequent values of these fields among the matching plans, with their counts. Repeat the parameter for several fields. A count is the number of plans that you get by filtering on that value. So values that differ only in case are counted together, and Expanded Bronze plans also count as Bronze.
                 * @example [
                 *       "metalLevel"
                 *     ]
                 */
                facets?: ("planYear" | "state" | "market" | "metalLevel" | "issuer" | "planType")[];
                /**
                 * @description Maximum number of items per page.
                 * @example 20
                 */
                limit?: components["parameters"]["Limit"];
                /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
                cursor?: components["parameters"]["Cursor"];
                /** @description Only plans with this custom value, as `NAME:VALUE`, `NAME>=VALUE`, or `NAME<=VALUE`. A value must match as a whole, including its case. A bound is a number, a date, or a timestamp. Conditions that differ only in the value are alternatives, and all others must hold. Requires a token. */
                custom?: string[];
                /** @description Sorts by this custom field, in place of `sort`; `-` means descending. Plans without it come last, and ties are sorted by `objectId`. Requires a token. */
                customSort?: string;
                /** @description Whether `q` also finds the words in a plan's custom fields, but not the parts of timestamps. Requires a token. */
                customWords?: components["schemas"]["CustomWords"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of plans. */
            200: {
                headers: {
                    "Cache-Status": components["headers"]["SearchCacheStatus"];
                    /** @description Present if `custom` was left out of a plan, because the request has no token. */
                    "Cache-Control"?: "no-store";
                    Link: components["headers"]["NextLink"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlanPage"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    createPlan: {
        parameters: {
            query?: {
                /** @description Validates the plan without writing it, even if it already exists. A dry run does not check whether its IDs are in use. */
                isDryRun?: boolean;
            };
            header?: {
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, a request with the same key and body returns the first response instead of writing again. Reusing the key with a different body returns 422. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "objectId": "maple-silver",
                 *       "planName": "Maple Silver 2000",
                 *       "planType": "HMO",
                 *       "planCostShares": {
                 *         "deductible": 2000,
                 *         "copay": 30
                 *       },
                 *       "linkedPlanServices": [
                 *         {
                 *           "linkedService": {
                 *             "name": "Sports physical"
                 *           },
                 *           "planserviceCostShares": {
                 *             "deductible": 0,
                 *             "copay": 30
                 *           }
                 *         }
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PlanInput"];
            };
        };
        responses: {
            /** @description The plan is valid and was not written. Only with `isDryRun=true`. */
            200: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Created. Returns the plan as stored. */
            201: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    Location: components["headers"]["Location"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Created. The response has no body because you sent `Prefer: return=minimal` or the token lacks `plans:read`. */
            204: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    Location: components["headers"]["Location"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["TooLargeOrTooMany"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["InvalidOrReused"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    suggest: {
        parameters: {
            query: {
                /**
                 * @description The text typed so far.
                 * @example year
                 */
                prefix: components["schemas"]["Words"];
                /** @description Maximum number of service names, and of plan types. */
                limit?: number;
                /** @description `meant` adds `services` and `planNames`, for use in a search box. If nothing contains the text, its typos are corrected. Abbreviations such as PCP match the service they stand for. */
                include?: "meant"[];
            };
            header?: {
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Suggestions, most frequent first. */
            200: {
                headers: {
                    "Cache-Status": components["headers"]["SearchCacheStatus"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Suggestions"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    createQuote: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description At most 384 KiB. */
        requestBody: {
            content: {
                "application/json": components["schemas"]["QuoteRequest"];
            };
        };
        responses: {
            /** @description The quote. */
            200: {
                headers: {
                    /** @description Quotes contain personal information and must not be cached. */
                    "Cache-Control": "no-store";
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    createGroupQuote: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description At most 2 MiB. */
        requestBody: {
            content: {
                "application/json": components["schemas"]["GroupQuoteRequest"];
            };
        };
        responses: {
            /** @description The quote. */
            200: {
                headers: {
                    /** @description A census contains personal information, so its quote must not be cached. */
                    "Cache-Control": "no-store";
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GroupQuote"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    findPlaces: {
        parameters: {
            query: {
                /**
                 * @description A ZIP code, a county FIPS code, or the start of a city or county name, with or without the state.
                 * @example Houston, TX
                 */
                q: components["schemas"]["Words"];
                /** @description Maximum number of counties. */
                limit?: number;
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The counties, best match first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Places"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    searchPlans: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SearchRequest"];
            };
        };
        responses: {
            /** @description The matching documents. */
            200: {
                headers: {
                    "Cache-Status": components["headers"]["SearchCacheStatus"];
                    /** @description Why a part of the search can have no effect, and what to write instead. Up to three texts, each in quotation marks, separated by commas (a list of strings as in RFC 9651). Absent for a sound search. */
                    "Search-Advice"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchResult"];
                };
            };
            400: components["responses"]["MalformedOrForeignCursor"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            410: components["responses"]["CursorExpired"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    listPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Replaces `size` in the body. */
                size?: components["parameters"]["ElasticSize"];
                /** @description Replaces `from` in the body. */
                from?: components["parameters"]["ElasticFrom"];
                /** @description Criteria such as `planYear:desc,state`, which follow those in the body. */
                sort?: components["parameters"]["ElasticSort"];
                /** @description Replaces `track_total_hits` in the body. */
                track_total_hits?: components["parameters"]["ElasticTrackTotalHits"];
                /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
                scroll?: components["parameters"]["ElasticScroll"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                batched_reduce_size?: components["parameters"]["ElasticBatchedReduceSize"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                pre_filter_shard_size?: components["parameters"]["ElasticPreFilterShardSize"];
                /** @description Has no effect. */
                request_cache?: components["parameters"]["ElasticRequestCache"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
                /** @description Has no effect. */
                timeout?: components["parameters"]["ElasticTimeout"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticHits"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            410: components["responses"]["ElasticGone"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    searchPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Replaces `size` in the body. */
                size?: components["parameters"]["ElasticSize"];
                /** @description Replaces `from` in the body. */
                from?: components["parameters"]["ElasticFrom"];
                /** @description Criteria such as `planYear:desc,state`, which follow those in the body. */
                sort?: components["parameters"]["ElasticSort"];
                /** @description Replaces `track_total_hits` in the body. */
                track_total_hits?: components["parameters"]["ElasticTrackTotalHits"];
                /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
                scroll?: components["parameters"]["ElasticScroll"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                batched_reduce_size?: components["parameters"]["ElasticBatchedReduceSize"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                pre_filter_shard_size?: components["parameters"]["ElasticPreFilterShardSize"];
                /** @description Has no effect. */
                request_cache?: components["parameters"]["ElasticRequestCache"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
                /** @description Has no effect. */
                timeout?: components["parameters"]["ElasticTimeout"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["PlanSearch"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearch"];
            };
        };
        responses: {
            200: components["responses"]["ElasticHits"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            410: components["responses"]["ElasticGone"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    countWholePlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticCount"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    countPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "query": {
                 *         "range": {
                 *           "planCostShares.deductible": {
                 *             "lte": 2000
                 *           }
                 *         }
                 *       }
                 *     }
                 */
                "application/json": components["schemas"]["PlanSearch"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearch"];
            };
        };
        responses: {
            200: components["responses"]["ElasticCount"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    multiSearch: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                max_concurrent_searches?: components["parameters"]["ElasticMaxConcurrentSearches"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {"index":"plans"}
                 *     {"query":{"range":{"planCostShares.deductible":{"lte":2000}}},"size":3,"_source":["planCostShares"]}
                 *     {"index":"plans"}
                 *     {"size":0,"aggs":{"types":{"terms":{"field":"planType"}}}}
                 */
                "application/x-ndjson": components["schemas"]["PlanSearchLines"];
                "application/vnd.elasticsearch+x-ndjson": components["schemas"]["PlanSearchLines"];
                "application/json": components["schemas"]["PlanSearchLines"];
            };
        };
        responses: {
            200: components["responses"]["ElasticResponses"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            410: components["responses"]["ElasticGone"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    multiSearchPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                max_concurrent_searches?: components["parameters"]["ElasticMaxConcurrentSearches"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {}
                 *     {"query":{"range":{"planCostShares.deductible":{"lte":2000}}},"size":3,"_source":["planCostShares"]}
                 *     {}
                 *     {"size":0,"aggs":{"types":{"terms":{"field":"planType"}}}}
                 */
                "application/x-ndjson": components["schemas"]["PlanSearchLines"];
                "application/vnd.elasticsearch+x-ndjson": components["schemas"]["PlanSearchLines"];
                "application/json": components["schemas"]["PlanSearchLines"];
            };
        };
        responses: {
            200: components["responses"]["ElasticResponses"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            410: components["responses"]["ElasticGone"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    listAnyIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Replaces `size` in the body. */
                size?: components["parameters"]["ElasticSize"];
                /** @description Replaces `from` in the body. */
                from?: components["parameters"]["ElasticFrom"];
                /** @description Criteria such as `planYear:desc,state`, which follow those in the body. */
                sort?: components["parameters"]["ElasticSort"];
                /** @description Replaces `track_total_hits` in the body. */
                track_total_hits?: components["parameters"]["ElasticTrackTotalHits"];
                /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
                scroll?: components["parameters"]["ElasticScroll"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                batched_reduce_size?: components["parameters"]["ElasticBatchedReduceSize"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                pre_filter_shard_size?: components["parameters"]["ElasticPreFilterShardSize"];
                /** @description Has no effect. */
                request_cache?: components["parameters"]["ElasticRequestCache"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
                /** @description Has no effect. */
                timeout?: components["parameters"]["ElasticTimeout"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticHits"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            410: components["responses"]["ElasticGone"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    searchAnyIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, the name of each aggregation begins with its type, as in `sterms#state`. */
                typed_keys?: components["parameters"]["TypedKeys"];
                /** @description Has no effect, because scores never depend on other plans. */
                search_type?: components["parameters"]["SearchType"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Replaces `size` in the body. */
                size?: components["parameters"]["ElasticSize"];
                /** @description Replaces `from` in the body. */
                from?: components["parameters"]["ElasticFrom"];
                /** @description Criteria such as `planYear:desc,state`, which follow those in the body. */
                sort?: components["parameters"]["ElasticSort"];
                /** @description Replaces `track_total_hits` in the body. */
                track_total_hits?: components["parameters"]["ElasticTrackTotalHits"];
                /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
                scroll?: components["parameters"]["ElasticScroll"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                batched_reduce_size?: components["parameters"]["ElasticBatchedReduceSize"];
                /** @description Has no effect. */
                max_concurrent_shard_requests?: components["parameters"]["ElasticMaxConcurrentShardRequests"];
                /** @description Has no effect. */
                pre_filter_shard_size?: components["parameters"]["ElasticPreFilterShardSize"];
                /** @description Has no effect. */
                request_cache?: components["parameters"]["ElasticRequestCache"];
                /** @description Has no effect. */
                ccs_minimize_roundtrips?: components["parameters"]["ElasticCcsMinimizeRoundtrips"];
                /** @description Has no effect. */
                timeout?: components["parameters"]["ElasticTimeout"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "query": {
                 *         "range": {
                 *           "planCostShares.deductible": {
                 *             "lte": 2000
                 *           }
                 *         }
                 *       }
                 *     }
                 */
                "application/json": components["schemas"]["PlanSearch"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearch"];
            };
        };
        responses: {
            200: components["responses"]["ElasticHits"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            410: components["responses"]["ElasticGone"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    countWholeAnyIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticCount"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    countAnyIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description A `query_string`, for a request whose body has no `query`. */
                q?: components["parameters"]["ElasticQ"];
                /** @description The field of those words in `q` that name none. */
                df?: components["parameters"]["ElasticDf"];
                /** @description Whether `q` requires all of its words (`AND`), or any of them (`OR`). */
                default_operator?: components["parameters"]["ElasticDefaultOperator"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "query": {
                 *         "range": {
                 *           "planCostShares.deductible": {
                 *             "lte": 2000
                 *           }
                 *         }
                 *       }
                 *     }
                 */
                "application/json": components["schemas"]["PlanSearch"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanSearch"];
            };
        };
        responses: {
            200: components["responses"]["ElasticCount"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    getPlanDocument: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                realtime?: components["parameters"]["ElasticRealtime"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`.
                 * @example 12xvxc345ssdsds-508
                 */
                id: components["parameters"]["ElasticId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticDocument"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            404: components["responses"]["ElasticDocument"];
            406: components["responses"]["ElasticNotAcceptable"];
            409: components["responses"]["ElasticAmbiguous"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    getPlanDocuments: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                realtime?: components["parameters"]["ElasticRealtime"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "12xvxc345ssdsds-508"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticDocuments"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            409: components["responses"]["ElasticAmbiguous"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    getAnyDocuments: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Either `true`, `false`, or the paths to return, separated by commas. */
                _source?: components["parameters"]["ElasticSource"];
                /** @description The paths to return, separated by commas. */
                _source_includes?: components["parameters"]["ElasticSourceIncludes"];
                /** @description The paths to leave out, separated by commas. */
                _source_excludes?: components["parameters"]["ElasticSourceExcludes"];
                /** @description Has no effect. */
                _source_exclude_vectors?: components["parameters"]["ElasticSourceExcludeVectors"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                realtime?: components["parameters"]["ElasticRealtime"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "ids": [
                 *         "12xvxc345ssdsds-508"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticDocuments"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            409: components["responses"]["ElasticAmbiguous"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    continueScroll: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description Keeps a snapshot for this long, in which `_scroll_id` leads to the next page. */
                scroll?: components["parameters"]["ElasticScroll"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "scroll_id": "eyJvcGFxdWUiOnRydWV9"
                 *     }
                 */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticHits"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            410: components["responses"]["ElasticGone"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    closeScroll: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "scroll_id": "eyJvcGFxdWUiOnRydWV9"
                 *     }
                 */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticClosed"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    openPointInTime: {
        parameters: {
            query: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /**
                 * @description How long the snapshot lasts without a search.
                 * @example 1m
                 */
                keep_alive: components["parameters"]["ElasticKeepAlive"];
                /** @description Has no effect. */
                preference?: components["parameters"]["ElasticPreference"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /** @example {} */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticOpened"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    closePointInTime: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "id": "eyJvcGFxdWUiOnRydWV9"
                 *     }
                 */
                "application/json": components["schemas"]["ElasticOptions"];
                "application/vnd.elasticsearch+json": components["schemas"]["ElasticOptions"];
            };
        };
        responses: {
            200: components["responses"]["ElasticClosed"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    getPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
                /** @description Has no effect. */
                ignore_unavailable?: components["parameters"]["ElasticIgnoreUnavailable"];
                /** @description Has no effect. */
                ignore_throttled?: components["parameters"]["ElasticIgnoreThrottled"];
                /** @description Has no effect. */
                allow_no_indices?: components["parameters"]["ElasticAllowNoIndices"];
                /** @description Has no effect. */
                expand_wildcards?: components["parameters"]["ElasticExpandWildcards"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticIndex"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    pingPlanIndex: {
        parameters: {
            query?: {
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticPing"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    listPlanFields: {
        parameters: {
            query?: {
                /** @description Up to 100 paths with commas between them, such as `planName,custom.*`. The default is all fields. */
                fields?: components["parameters"]["FieldPaths"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["ElasticFields"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    findPlanFields: {
        parameters: {
            query?: {
                /** @description Up to 100 paths with commas between them, such as `planName,custom.*`. The default is all fields. */
                fields?: components["parameters"]["FieldPaths"];
                /** @description Returns only these parts of the response, such as `hits.total,hits.hits._id`. As an exception to its schema, the response can then lack `required` properties. It could not show that it is incomplete, so that is an error. */
                filter_path?: components["parameters"]["ElasticFilterPath"];
                /** @description With `true` or no value, a result of up to a million characters is indented. */
                pretty?: components["parameters"]["Pretty"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                /**
                 * @example {
                 *       "fields": [
                 *         "planCostShares.*",
                 *         "custom.*"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PlanFieldsRequest"];
                "application/vnd.elasticsearch+json": components["schemas"]["PlanFieldsRequest"];
            };
        };
        responses: {
            200: components["responses"]["ElasticFields"];
            400: components["responses"]["ElasticMalformed"];
            401: components["responses"]["ElasticUnauthenticated"];
            403: components["responses"]["ElasticForbidden"];
            406: components["responses"]["ElasticNotAcceptable"];
            408: components["responses"]["ElasticBodyTimeout"];
            413: components["responses"]["ElasticTooLarge"];
            415: components["responses"]["ElasticUnsupportedMediaType"];
            429: components["responses"]["ElasticTooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["ElasticUnavailable"];
        };
    };
    getPlan: {
        parameters: {
            query?: {
                /**
                 * @description Returns the plan as it was stored at this time, with the `ETag` it had then, or 404 if it did not exist. Also works for a plan that has since been deleted.
                 * @example 2026-03-01T00:00:00Z
                 */
                asOf?: string;
            };
            header?: {
                /**
                 * @description One or more entity tags, or `*` for any. The request succeeds only if the plan's current `ETag` is among them; otherwise it returns 412. Changing an existing plan without this header returns 428.
                 * @example "1511222400000000"
                 */
                "If-Match"?: components["parameters"]["IfMatch"];
                /**
                 * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
                 * @example "1511222400000000"
                 */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /**
                 * @description Send `no-cache` or `max-age=0` to bypass the server's cache. Other directives are ignored.
                 * @example no-cache
                 */
                "Cache-Control"?: components["parameters"]["CacheControl"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The plan. */
            200: {
                headers: {
                    ETag: components["headers"]["ETag"];
                    /** @description Clients may cache the response, but must revalidate it before use. It is `no-store` if `custom` was left out, because the request has no token. No `If-Match` accepts the `ETag` of such a copy. */
                    "Cache-Control": "private, no-cache" | "no-store";
                    "Cache-Status": components["headers"]["CacheStatus"];
                    Age: components["headers"]["Age"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description The plan has not changed. */
            304: {
                headers: {
                    ETag: components["headers"]["ETag"];
                    "Cache-Control": components["headers"]["CacheControl"];
                    "Cache-Status": components["headers"]["CacheStatus"];
                    Age: components["headers"]["Age"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            412: components["responses"]["PreconditionFailed"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    replacePlan: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description One or more entity tags, or `*` for any. The request succeeds only if the plan's current `ETag` is among them; otherwise it returns 412. Changing an existing plan without this header returns 428.
                 * @example "1511222400000000"
                 */
                "If-Match"?: components["parameters"]["IfMatch"];
                /**
                 * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
                 * @example "1511222400000000"
                 */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, repeating the request with the same key and preconditions returns the first response and changes nothing. If you reuse the key for a different change to the plan, that change is made, and the first response is forgotten. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["ChangeIdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "objectId": "maple-silver",
                 *       "planName": "Maple Silver 2500",
                 *       "planType": "HMO",
                 *       "planCostShares": {
                 *         "deductible": 2500,
                 *         "copay": 30
                 *       },
                 *       "linkedPlanServices": [
                 *         {
                 *           "linkedService": {
                 *             "name": "Sports physical"
                 *           },
                 *           "planserviceCostShares": {
                 *             "deductible": 0,
                 *             "copay": 30
                 *           }
                 *         }
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["PlanInput"];
            };
        };
        responses: {
            /** @description Replaced. Returns the plan as stored. */
            200: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Created. Returns the plan as stored. */
            201: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Stored. The response has no body because you sent `Prefer: return=minimal` or the token lacks `plans:read`. */
            204: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            409: components["responses"]["Owned"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["TooLargeOrTooMany"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            428: components["responses"]["PreconditionRequired"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    deletePlan: {
        parameters: {
            query?: never;
            header: {
                /**
                 * @description The `ETag` of the plan as you read it, a list of entity tags, or `*` for any. If the plan's current `ETag` does not match, the request returns 412. Without this header, it returns 428.
                 * @example *
                 */
                "If-Match": components["parameters"]["RequiredIfMatch"];
                /**
                 * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
                 * @example "1511222400000000"
                 */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, repeating the request with the same key and preconditions returns the first response and changes nothing. If you reuse the key for a different change to the plan, that change is made, and the first response is forgotten. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["ChangeIdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            204: {
                headers: {
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            412: components["responses"]["PreconditionFailed"];
            428: components["responses"]["PreconditionRequired"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    patchPlan: {
        parameters: {
            query?: never;
            header: {
                /**
                 * @description The `ETag` of the plan as you read it, a list of entity tags, or `*` for any. If the plan's current `ETag` does not match, the request returns 412. Without this header, it returns 428.
                 * @example *
                 */
                "If-Match": components["parameters"]["RequiredIfMatch"];
                /**
                 * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
                 * @example "1511222400000000"
                 */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, repeating the request with the same key and preconditions returns the first response and changes nothing. If you reuse the key for a different change to the plan, that change is made, and the first response is forgotten. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["ChangeIdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PlanMerge"];
                "application/merge-patch+json": components["schemas"]["MergePatch"];
                "application/json-patch+json": components["schemas"]["JsonPatch"];
            };
        };
        responses: {
            /** @description Updated. Returns the whole plan. */
            200: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Updated. The response has no body because you sent `Prefer: return=minimal` or the token lacks `plans:read`. */
            204: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            409: components["responses"]["OwnedOrFailedTest"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["InvalidResult"];
            428: components["responses"]["PreconditionRequired"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    listRevisions: {
        parameters: {
            query?: {
                /**
                 * @description Maximum number of items per page.
                 * @example 20
                 */
                limit?: components["parameters"]["Limit"];
                /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
                cursor?: components["parameters"]["Cursor"];
                /** @description Whether `statedByClient` includes `changeSet`. */
                hasChangeSets?: components["parameters"]["HasChangeSets"];
                /** @description Whether revisions include `base`, `copyOf`, and `marks`. */
                hasLinks?: components["parameters"]["HasLinks"];
                /** @description Whether revisions include `sources`, if the plan had a record of sources. */
                hasSources?: components["parameters"]["HasSources"];
                /** @description Whether to include the names of those who wrote, as `actorName` or `actorNames`. */
                hasNames?: components["parameters"]["HasNames"];
                /** @description Lists only this revision and those that it descends from, by `copyOf` or else `base`, and implies `hasLinks`. A revision without links is followed by the next older one. The list ends early if a revision is missing. A page may be short although another follows. */
                ancestorsOf?: components["schemas"]["RevisionNumber"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of revisions. */
            200: {
                headers: {
                    Link: components["headers"]["NextLink"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RevisionPage"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getRevision: {
        parameters: {
            query?: {
                /** @description Whether revisions include `base`, `copyOf`, and `marks`. */
                hasLinks?: components["parameters"]["HasLinks"];
                /** @description Whether revisions include `sources`, if the plan had a record of sources. */
                hasSources?: components["parameters"]["HasSources"];
                /** @description Whether to include the names of those who wrote, as `actorName` or `actorNames`. */
                hasNames?: components["parameters"]["HasNames"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The revision. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Revision"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBase: {
        parameters: {
            query?: {
                /** @description Whether revisions include `sources`, if the plan had a record of sources. */
                hasSources?: components["parameters"]["HasSources"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The earlier revision, with its links. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Revision"];
                };
            };
            /** @description There was no plan before this revision. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    undoRevision: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description One or more entity tags, or `*` for any. The request succeeds only if the plan's current `ETag` is among them; otherwise it returns 412. Changing an existing plan without this header returns 428.
                 * @example "1511222400000000"
                 */
                "If-Match"?: components["parameters"]["IfMatch"];
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, repeating the request with the same key and preconditions returns the first response and changes nothing. If you reuse the key for a different change to the plan, that change is made, and the first response is forgotten. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["ChangeIdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
                /** @description The revision number. To try it, take the first `revision` from `listRevisions`. */
                revision: components["parameters"]["Revision"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Undone. Returns the whole plan. */
            200: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description Undone. The response has no body because you sent `Prefer: return=minimal`. */
            204: {
                headers: {
                    Warning: components["headers"]["DroppedTexts"];
                    ETag: components["headers"]["ETag"];
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["OwnedOrContradicted"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["TooManyPlans"];
            422: components["responses"]["InvalidWithoutChange"];
            428: components["responses"]["PreconditionRequired"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    getDifference: {
        parameters: {
            query?: {
                /** @description The earlier revision. By default, the one before `to`. To try it, take the last `revision` from `listRevisions`. */
                from?: components["schemas"]["RevisionNumber"];
                /** @description The later revision. By default, the current one. */
                to?: components["schemas"]["RevisionNumber"];
                /** @description Compares the plan with another plan, such as last year's, instead of an earlier revision. Uses the current revision of both. */
                with?: components["schemas"]["ObjectId"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The difference. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Difference"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getFindings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The findings. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Findings"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getIndexing: {
        parameters: {
            query?: never;
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description The plan's `objectId`, percent-encoded. The example is the plan that the example of `createPlan` creates.
                 * @example maple-silver
                 */
                objectId: components["parameters"]["PlanId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The indexing status. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Indexing"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    createTransaction: {
        parameters: {
            query?: {
                /** @description Checks everything and stores nothing. Ignores `Idempotency-Key`. */
                isDryRun?: boolean;
            };
            header?: {
                /**
                 * @description A unique value, such as a UUID, that makes it safe to retry the request. For 24 hours, a request with the same key and body returns the first response instead of writing again. Reusing the key with a different body returns 422. Only an organization's latest 100,000 keys are kept.
                 * @example 8e03978e-40d5-43e8-bc93-6894a57f9324
                 */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /**
                 * @description Preferences (RFC 7240). `wait=N` waits up to N seconds (at most 30) for the write to become searchable. The write succeeds either way, and `Indexing-State` gives the outcome. The wait covers only this request's plans, which are indexed after those that your organization's running import has already stored. It ends early if the server is shutting down or too many requests are waiting. `return=minimal` omits the response body.
                 * @example wait=5
                 */
                Prefer?: components["parameters"]["Prefer"];
                /** @description The last `Change-Token` that you received. A dry run's token is then at least as new, so it still covers your writes. A value that is no token is ignored. */
                "Change-Token"?: string;
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Transaction"];
            };
        };
        responses: {
            /** @description All writes are stored or, in a dry run, would be. `Prefer: return=minimal` changes nothing here. */
            200: {
                headers: {
                    "Change-Token": components["headers"]["ChangeToken"];
                    "Idempotency-Replayed": components["headers"]["IdempotencyReplayed"];
                    "Indexing-State": components["headers"]["IndexingState"];
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TransactionResult"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            409: components["responses"]["TransactionConflict"];
            412: components["responses"]["OutdatedWrite"];
            413: components["responses"]["TooLargeOrTooMany"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["InvalidTransaction"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    listChangeSets: {
        parameters: {
            query?: {
                /** @description Only this organization's writes. Useful with a token that sees several. */
                org?: components["parameters"]["HistoryOrg"];
                /**
                 * @description Only writes at this time or later.
                 * @example 2026-03-01T00:00:00Z
                 */
                from?: components["parameters"]["HistoryFrom"];
                /**
                 * @description Only writes before this time.
                 * @example 2036-03-01T00:00:00Z
                 */
                to?: components["parameters"]["HistoryTo"];
                /** @description Only the writes that were made with a token for this subject (`sub`). */
                actor?: components["parameters"]["HistoryActor"];
                /** @description Only the writes whose `actorName` or `actor` is exactly this. */
                person?: components["parameters"]["HistoryPerson"];
                /** @description Only the change sets that wrote one of these plans. Repeat the parameter for up to 20 plans. */
                objectId?: components["schemas"]["ObjectId"][];
                /** @description Whether to list only the undos, whose IDs begin with `undo-`. */
                isUndo?: boolean;
                /** @description Whether to include the names of those who wrote, as `actorName` or `actorNames`. */
                hasNames?: components["parameters"]["HasNames"];
                /** @description Whether to include `gapAt`. */
                hasGap?: boolean;
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The change sets. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChangeSets"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAllRevisions: {
        parameters: {
            query?: {
                /** @description Only this organization's writes. Useful with a token that sees several. */
                org?: components["parameters"]["HistoryOrg"];
                /**
                 * @description Only writes at this time or later.
                 * @example 2026-03-01T00:00:00Z
                 */
                from?: components["parameters"]["HistoryFrom"];
                /**
                 * @description Only writes before this time.
                 * @example 2036-03-01T00:00:00Z
                 */
                to?: components["parameters"]["HistoryTo"];
                /** @description Only the writes of this change set. */
                changeSet?: components["schemas"]["ChangeSetId"];
                /** @description Whether to list only the writes that belong to no change set. */
                isSingle?: boolean;
                /** @description Only this kind of write. */
                operation?: components["schemas"]["RevisionOperation"];
                /** @description Only the writes of these plans. Repeat the parameter for up to 20 plans. */
                objectId?: components["schemas"]["ObjectId"][];
                /**
                 * @description Maximum number of items per page.
                 * @example 20
                 */
                limit?: components["parameters"]["Limit"];
                /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
                cursor?: components["parameters"]["Cursor"];
                /** @description Whether revisions include `base`, `copyOf`, and `marks`. */
                hasLinks?: components["parameters"]["HasLinks"];
                /** @description Whether revisions include `sources`, if the plan had a record of sources. */
                hasSources?: components["parameters"]["HasSources"];
                /** @description Whether to include the names of those who wrote, as `actorName` or `actorNames`. */
                hasNames?: components["parameters"]["HasNames"];
                /** @description Only the writes that were made with a token for this subject (`sub`). */
                actor?: components["parameters"]["HistoryActor"];
                /** @description Only the writes whose `actorName` or `actor` is exactly this. */
                person?: components["parameters"]["HistoryPerson"];
                /** @description Whether each write has the values that it changed, in `changes`, or else `changesUnknown`. A page of large plans then has fewer items than `limit`, so continue while there is a `cursor`. */
                hasChanges?: boolean;
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of revisions. */
            200: {
                headers: {
                    Link: components["headers"]["NextLink"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlanRevisionPage"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getObject: {
        parameters: {
            query?: never;
            header?: {
                /**
                 * @description One or more entity tags, or `*` for any. The request succeeds only if the plan's current `ETag` is among them; otherwise it returns 412. Changing an existing plan without this header returns 428.
                 * @example "1511222400000000"
                 */
                "If-Match"?: components["parameters"]["IfMatch"];
                /**
                 * @description One or more entity tags, or `*` for any. A read returns 304 if the plan's current `ETag` is among them. `PUT` with `*` only creates.
                 * @example "1511222400000000"
                 */
                "If-None-Match"?: components["parameters"]["IfNoneMatch"];
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The object's `objectId`, percent-encoded. */
                objectId: components["parameters"]["ObjectId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The object. */
            200: {
                headers: {
                    ETag: components["headers"]["ETag"];
                    "Cache-Control": components["headers"]["CacheControl"];
                    Link: components["headers"]["Link"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlanObject"];
                };
            };
            /** @description The plan that contains the object has not changed. */
            304: {
                headers: {
                    ETag: components["headers"]["ETag"];
                    "Cache-Control": components["headers"]["CacheControl"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Ambiguous"];
            412: components["responses"]["PreconditionFailed"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMarket: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
                /** @description Whether to include `optionalPlans`. */
                hasOptionalPlans?: boolean;
            };
            header?: {
                /** @description The last `Change-Token` that you received. The response's token is then at least as new, so it still covers your writes. A value that is no token is ignored. */
                "Change-Token"?: string;
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2026
                 */
                planYear: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The declaration. */
            200: {
                headers: {
                    /** @description Changes whenever the organization declares anything. If the request has a newer token, it is that one. It is not a position in the change feed. */
                    "Change-Token"?: components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MarketDeclaration"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    declareMarket: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2026
                 */
                planYear: number;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "sources": [
                 *         {
                 *           "source": {
                 *             "publisher": "Example Exchange",
                 *             "landscape": "unchecked"
                 *           }
                 *         }
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["MarketDeclaration"];
            };
        };
        responses: {
            /** @description Stored. */
            204: {
                headers: {
                    /** @description Identifies this write. It is not a position in the change feed. */
                    "Change-Token": components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    listPositions: {
        parameters: {
            query?: {
                /** @description The person's age, in both years. Catastrophic plans appear only below 30. */
                age?: number;
                /** @description The small-group market requires `quarter`. */
                market?: "individual" | "small-group";
                /** @description Only for the small-group market. The rates of the quarter's first day apply, in both years. */
                quarter?: number;
                /** @description With `any`, plans that are sold only off-exchange are ranked, too. */
                exchange?: "on" | "any";
                /**
                 * @description Only plans of this metal level. Bronze includes Expanded Bronze.
                 * @example Silver
                 */
                metalLevel?: components["schemas"]["Words"];
                /** @description Only this county of the state. */
                county?: components["schemas"]["County"];
                /** @description The insurer whose rates `whatIfPercent` changes. Use its name as it appears in the response's `issuer`. */
                whatIfIssuer?: components["schemas"]["Words"];
                /** @description Changes each of that insurer's rates for `planYear` by this percentage before plans are ranked and benchmarks are chosen. Nothing is saved. */
                whatIfPercent?: number;
                /** @description The organization, if it is not that of the token. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2027
                 */
                planYear: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The positions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MarketPositions"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ForbiddenOrOff"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDrugLists: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2027
                 */
                planYear: number;
                /**
                 * @description The insurer's HIOS ID, with which its plan IDs begin.
                 * @example 99901
                 */
                issuerId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The lists. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DrugLists"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    replaceDrugLists: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /** @description The state's postal code. */
                state: components["schemas"]["State"];
                /**
                 * @description The plan year.
                 * @example 2027
                 */
                planYear: number;
                /**
                 * @description The insurer's HIOS ID, with which its plan IDs begin.
                 * @example 99901
                 */
                issuerId: string;
            };
            cookie?: never;
        };
        /** @description At most 4 MiB. */
        requestBody: {
            content: {
                "application/json": components["schemas"]["DrugLists"];
            };
        };
        responses: {
            /** @description Stored. */
            204: {
                headers: {
                    /** @description Identifies this write. It is not a position in the change feed. */
                    "Change-Token": components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    getDrugNames: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description One or more entity tags, or `*` for any. Returns 304 if the current `ETag` of the names is among them. */
                "If-None-Match"?: components["schemas"]["EntityTags"];
                /**
                 * @description With `gzip`, the response is compressed. Browsers and most HTTP clients send this by themselves.
                 * @example gzip
                 */
                "Accept-Encoding"?: string;
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The names. */
            200: {
                headers: {
                    ETag: components["headers"]["DrugNamesETag"];
                    "Cache-Control": components["headers"]["CacheControl"];
                    Vary: components["headers"]["VaryByEncoding"];
                    /** @description Present if the body is compressed. */
                    "Content-Encoding"?: "gzip";
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DrugNames"];
                };
            };
            /** @description The names have not changed. */
            304: {
                headers: {
                    ETag: components["headers"]["DrugNamesETag"];
                    "Cache-Control": components["headers"]["CacheControl"];
                    Vary: components["headers"]["VaryByEncoding"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    replaceDrugNames: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description At most 4 MiB. */
        requestBody: {
            content: {
                "application/json": components["schemas"]["DrugNames"];
            };
        };
        responses: {
            /** @description Stored. */
            204: {
                headers: {
                    /** @description Identifies this write. It is not a position in the change feed. */
                    "Change-Token": components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    getSchema: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The schemas. */
            200: {
                headers: {
                    ETag: components["headers"]["SchemaETag"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CustomSchemas"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    replaceSchema: {
        parameters: {
            query?: {
                /** @description The organization. Defaults to the token's organization. */
                org?: components["schemas"]["Org"];
                /**
                 * @description Stores nothing, and lists the stored plans that would not fit.
                 * @example true
                 */
                isDryRun?: boolean;
                /** @description The `next` of the previous dry run. */
                after?: components["schemas"]["Position"];
            };
            header?: {
                /** @description The `ETag` of the current schemas, or `*`. It is required to change or remove any. A dry run ignores it. */
                "If-Match"?: components["schemas"]["EntityTags"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description At most 32 KiB. */
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomSchemas"];
            };
        };
        responses: {
            /** @description The result of a dry run. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Misfits"];
                };
            };
            /** @description Stored. */
            204: {
                headers: {
                    ETag: components["headers"]["SchemaETag"];
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            428: components["responses"]["PreconditionRequired"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    changes: {
        parameters: {
            query?: {
                /**
                 * @description The position to continue after: a `Change-Token`, the `position` of a change or the ID of an event. Omit it to start with the store's very first change. If the changes after the position are no longer retained, the response is 410, so use `exportPlans` to start a full copy.
                 * @example 1511222400000000
                 */
                since?: components["parameters"]["Since"];
                /** @description Maximum number of changes per page. Pages with large changes are shorter. */
                limit?: components["parameters"]["ChangesLimit"];
                /** @description Whether `statedByClient` includes `changeSet`. */
                hasChangeSets?: components["parameters"]["HasChangeSets"];
            };
            header?: {
                /**
                 * @description The ID of the last event received. Takes precedence over `since`. Only for event streams.
                 * @example 1511222400000000
                 */
                "Last-Event-ID"?: components["parameters"]["LastEventId"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The changes after the position. */
            200: {
                headers: {
                    /** @description Responses must not be cached. */
                    "Cache-Control": "no-store";
                    /** @description The next page, as `rel="next"` (RFC 8288). Not sent with an event stream. */
                    Link?: string;
                    /** @description The position that the page reaches. Not sent with an event stream. */
                    "Change-Token"?: components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Changes"];
                    "text/event-stream": string;
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            410: components["responses"]["Gone"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getManifest: {
        parameters: {
            query?: {
                /** @description Maximum number of plans per page. */
                limit?: number;
                /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
                cursor?: components["parameters"]["Cursor"];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of plans, least recently changed first. */
            200: {
                headers: {
                    Link: components["headers"]["NextLink"];
                    /** @description The position of the feed when this page was read. */
                    "Change-Token": components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Manifest"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPipeline: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The pipeline status. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Pipeline"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getConsumers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The latest count. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Consumers"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    listDeadLetters: {
        parameters: {
            query?: {
                /** @description Only dead letters from this queue. */
                queue?: components["parameters"]["DeadLetterQueue"];
                /**
                 * @description Maximum number of items per page.
                 * @example 20
                 */
                limit?: components["parameters"]["Limit"];
                /** @description The `cursor` from the previous page. Alternatively, follow that page's `Link` header, which holds the complete URL. */
                cursor?: components["parameters"]["Cursor"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of dead letters. */
            200: {
                headers: {
                    Link: components["headers"]["NextLink"];
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeadLetterPage"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDeadLetter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
                deadLetterId: components["parameters"]["DeadLetterId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The dead letter. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeadLetter"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropDeadLetter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
                deadLetterId: components["parameters"]["DeadLetterId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Dropped. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    redriveDeadLetter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A `deadLetterId` from `listDeadLetters`. A healthy instance has none. */
                deadLetterId: components["parameters"]["DeadLetterId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Accepted. The dead letter is no longer in the list. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeadLetterSummary"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    redriveDeadLetters: {
        parameters: {
            query?: {
                /** @description Only dead letters from this queue. */
                queue?: components["parameters"]["DeadLetterQueue"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Accepted. Returns the number of messages. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RedriveCount"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    startRebuild: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Accepted. The rebuild runs in the background. */
            202: {
                headers: {
                    /** @description The path of the rebuild. */
                    Location: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rebuild"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            409: components["responses"]["Rebuilding"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getRebuild: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The `rebuildId` from `startRebuild`. */
                rebuildId: components["schemas"]["RebuildId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The rebuild. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rebuild"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    importPlans: {
        parameters: {
            query?: {
                /** @description What to do when a plan differs from the stored one: `keep` the stored plan and return 409 for the line, or `replace` it. With `keep`, a line is `unchanged` even if the stored plan also has a benefit's `text` that a write would drop. */
                existing?: "keep" | "replace";
                /** @description Whether the response ends with an `ImportToken`, even if the import ends early. If that line is missing, the connection was lost. */
                hasToken?: boolean;
            };
            header?: {
                /**
                 * @description The person you are making this change for, such as a user of your portal. The history shows it under `statedByClient`, next to the token's subject. It does not grant any access.
                 * @example Jo%C3%ABlle Baker
                 */
                "On-Behalf-Of"?: components["parameters"]["OnBehalfOf"];
                /**
                 * @description Why you are making this change. The history shows it under `statedByClient`.
                 * @example The insurer corrected its rates
                 */
                "Change-Reason"?: components["parameters"]["ChangeReason"];
                /**
                 * @description Preferences (RFC 7240). With `read-ahead`, the import reads the whole body, or its first 1,000 lines or 2 MiB, before it writes or responds. A request within those limits then cannot stall behind nginx, which may stop sending once a response has begun. With `count-removed-custom`, the result of a line that removes custom fields has `removedCustom`.
                 * @example read-ahead
                 */
                Prefer?: string;
                /** @description A unique ID, such as a UUID, for all the writes of one change, so that they can be listed and undone together. `Change-Reason` is its name. A transaction without this header gets a new ID. If a transaction's ID marks it as an undo, as `listChangeSets` describes, a `put` in it keeps each benefit's `text`, even one that other writes drop. */
                "Change-Set"?: components["parameters"]["ChangeSet"];
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-ndjson": string | components["schemas"]["PlanInput"] | components["schemas"]["PlanInputAtRevision"] | components["schemas"]["PlanDeletion"];
            };
        };
        responses: {
            /** @description One result per line. */
            200: {
                headers: {
                    "Preference-Applied": components["headers"]["PreferenceApplied"];
                    [name: string]: unknown;
                };
                content: {
                    "application/x-ndjson": components["schemas"]["ImportLine"] | components["schemas"]["ImportToken"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            415: components["responses"]["UnsupportedMediaType"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportPlans: {
        parameters: {
            query?: {
                /** @description Whether to add progress marks between the plans and at the end. */
                hasMarks?: boolean;
                /** @description Whether each line includes the plan's revision. If you edit such a line and import it, it cannot overwrite someone else's change. */
                hasRevisions?: boolean;
                /** @description Whether each line includes the plan's revision, and its `sources` if it has a record of sources. */
                hasSources?: boolean;
                /**
                 * @description Resumes an export after the mark with this token.
                 * @example 1511222400000000.1511222300000000
                 */
                from?: components["schemas"]["Position"];
                /** @description Only plans in this state. Repeat the parameter for several states. To resume an export, send the same `state` and `planYear` again. */
                state?: components["schemas"]["State"][];
                /** @description Only plans for this plan year. Repeat the parameter for several years. */
                planYear?: number[];
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The plans, least recently changed first. */
            200: {
                headers: {
                    /** @description The position to continue from with `changes`. */
                    "Change-Token": components["schemas"]["Position"];
                    [name: string]: unknown;
                };
                content: {
                    "application/x-ndjson": components["schemas"]["ExportLine"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMe: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The caller. */
            200: {
                headers: {
                    /** @description Always `no-store`. */
                    "Cache-Control": string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            401: components["responses"]["Unauthenticated"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    listSearchKeys: {
        parameters: {
            query?: never;
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The keys. */
            200: {
                headers: {
                    /** @description Always `no-store`. */
                    "Cache-Control": string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchKeys"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    createSearchKey: {
        parameters: {
            query?: {
                /** @description Creates nothing, and reports what the key would show. */
                isDryRun?: boolean;
            };
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
                /**
                 * @description The `Change-Token` of an earlier write. The response then includes that write, or is 503 if that takes too long.
                 * @example 1511222400000000
                 */
                "Change-Token"?: components["parameters"]["ChangeToken"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description At most 16 KiB. */
        requestBody: {
            content: {
                /**
                 * @example {
                 *       "name": "Website",
                 *       "plans": {
                 *         "term": {
                 *           "planType": "PPO"
                 *         }
                 *       },
                 *       "fields": [
                 *         "planName",
                 *         "planType",
                 *         "planCostShares",
                 *         "benefits"
                 *       ]
                 *     }
                 */
                "application/json": components["schemas"]["SearchKeyRequest"];
            };
        };
        responses: {
            /** @description The result of a dry run. */
            200: {
                headers: {
                    /** @description Always `no-store`. */
                    "Cache-Control": string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchKeyPreview"];
                };
            };
            /** @description The key, with its secret, which is shown only now. */
            201: {
                headers: {
                    /** @description Always `no-store`. */
                    "Cache-Control": string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CreatedSearchKey"];
                };
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            406: components["responses"]["NotAcceptable"];
            408: components["responses"]["BodyTimeout"];
            413: components["responses"]["TooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Invalid"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    resumeSearchKey: {
        parameters: {
            query?: never;
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description An `id` from `createSearchKey` or `listSearchKeys`.
                 * @example 2c26b46b68ffc68ff99b453c1d304134
                 */
                keyId: components["parameters"]["SearchKeyId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The key is not suspended. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    revokeSearchKey: {
        parameters: {
            query?: never;
            header?: {
                /** @description Answers the request as for a member of this organization. An ID is unique only in its organization, so with `plans:admin`, send this header to say whose plan you mean. Other callers may name only their own organization. Percent-encode `%` and all characters outside ASCII, as UTF-8. */
                Organization?: components["parameters"]["Organization"];
            };
            path: {
                /**
                 * @description An `id` from `createSearchKey` or `listSearchKeys`.
                 * @example 2c26b46b68ffc68ff99b453c1d304134
                 */
                keyId: components["parameters"]["SearchKeyId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Revoked. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["Malformed"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            429: components["responses"]["TooManyRequests"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["UnavailableOrUnknown"];
        };
    };
    getSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The sign-in settings. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignInSettings"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            404: components["responses"]["NotFound"];
            406: components["responses"]["NotAcceptable"];
            431: components["responses"]["HeadTooLarge"];
        };
    };
    getLiveness: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The process is running. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            406: components["responses"]["NotAcceptable"];
            431: components["responses"]["HeadTooLarge"];
        };
    };
    getReadiness: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Ready. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            406: components["responses"]["NotAcceptable"];
            431: components["responses"]["HeadTooLarge"];
            503: components["responses"]["NotReady"];
        };
    };
    getMetrics: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The metrics. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain; version=0.0.4": components["schemas"]["Metrics"];
                };
            };
            400: components["responses"]["MalformedHeader"];
            406: components["responses"]["NotAcceptable"];
            431: components["responses"]["HeadTooLarge"];
        };
    };
}
