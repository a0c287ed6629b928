// Generated from the contract by openapi-elysia. Change the contract instead.
interface components {
    schemas: {
        /**
         * @description The object's ID, unique across the store and at most 128 characters (512 bytes of UTF-8). An ID that another plan uses is rejected with 409 `object-owned`, as is an ID that another organization removed within the past hour. So is a new ID of the form `ORG:ID:YEAR` or `ORG:ID:YEAR:CODE`, which imports make, if it begins with a domain name or contains a HIOS plan ID, unless `ORG` is your organization or you have `plans:admin`.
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
            /** @description The cell that contains the change. Absent if the store is not divided into cells. */
            cell?: string;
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
