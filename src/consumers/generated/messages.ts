// Generated from the contract by openapi-elysia. Change the contract instead.
interface components {
    schemas: {
        /**
         * @description The object's ID, unique across the store and at most 128 characters (512 bytes of UTF-8). A write gets 409 `object-owned` if another plan uses the ID, or if another organization removed it within the past hour. IDs of the form `ORG:ID:YEAR` or `ORG:ID:YEAR:CODE`, which imports create, are reserved if they begin with a domain name or contain a HIOS plan ID. To add a reserved ID, `ORG` must be your organization, or you need `plans:admin`. A server with `REQUIRE_ORG_PREFIX` requires every new ID to begin with `ORG:`.
         * @example 12xvxc345ssdsds-508
         */
        ObjectId: string;
        /** @description Tells the consumers that a plan has changed. Contains no document: a consumer reads the current plan from the store. Without `plan`, it refers to the revision alone. */
        Announcement: {
            plan?: components["schemas"]["ObjectId"];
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
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}

export type Announcement = components['schemas']['Announcement'];

export type AnnouncementBatch = components['schemas']['AnnouncementBatch'];
