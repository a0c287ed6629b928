// Generated from the contract by openapi-elysia. Change the contract instead.
interface components {
    schemas: {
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
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}

export type Announcement = components['schemas']['Announcement'];

export type AnnouncementBatch = components['schemas']['AnnouncementBatch'];
