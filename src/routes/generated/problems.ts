// Generated from the contract by openapi-elysia. Change the contract instead.
import type { components } from './types.ts';

/** All problems of the contract: code → its members (RFC 9457). */
export const problems = {
  'malformed-body': {
    type: 'urn:planbase:problem:malformed-body',
    status: 400,
    title: 'Malformed request body',
    detail: 'Send valid UTF-8 JSON with no duplicate property names.',
  },
  'malformed-parameter': {
    type: 'urn:planbase:problem:malformed-parameter',
    status: 400,
    title: 'Invalid parameter',
    detail: 'Fix the parameter or the search that the response names.',
  },
  'foreign-cursor': {
    type: 'urn:planbase:problem:foreign-cursor',
    status: 400,
    title: 'Cursor belongs to another search',
    detail: 'Send the cursor with the same search that returned it, or start over without one.',
  },
  unauthenticated: {
    type: 'urn:planbase:problem:unauthenticated',
    status: 401,
    title: 'Authentication required',
    detail: 'Send a token from your identity provider as `Authorization: Bearer TOKEN`.',
  },
  'invalid-token': {
    type: 'urn:planbase:problem:invalid-token',
    status: 401,
    title: 'Invalid bearer token',
    detail: 'Get a new token from your identity provider.',
  },
  'insufficient-scope': {
    type: 'urn:planbase:problem:insufficient-scope',
    status: 403,
    title: 'Insufficient scope',
    detail: 'Use a token with the scope listed in `WWW-Authenticate`.',
  },
  'foreign-org': {
    type: 'urn:planbase:problem:foreign-org',
    status: 403,
    title: 'Token belongs to another organization',
    detail: 'Use a token for the organization in `_org`.',
  },
  'insurance-off': {
    type: 'urn:planbase:problem:insurance-off',
    status: 403,
    title: 'Quoting is turned off',
    detail: 'Ask the operator to run Planbase with quotes.',
  },
  'not-found': {
    type: 'urn:planbase:problem:not-found',
    status: 404,
    title: 'Not found',
    detail: 'Check the path and the ID, and that the token belongs to the right organization.',
  },
  'method-not-allowed': {
    type: 'urn:planbase:problem:method-not-allowed',
    status: 405,
    title: 'Method not allowed',
    detail: 'Use one of the methods in `Allow`.',
  },
  'not-acceptable': {
    type: 'urn:planbase:problem:not-acceptable',
    status: 406,
    title: 'Not acceptable',
    detail: 'Set `Accept` to a media type that the operation returns.',
  },
  'body-timeout': {
    type: 'urn:planbase:problem:body-timeout',
    status: 408,
    title: 'Request body timed out',
    detail: 'Retry, and send the body without long pauses.',
  },
  stalled: {
    type: 'urn:planbase:problem:stalled',
    status: 408,
    title: 'Client inactive for too long',
    detail: 'Continue the import from this line, and send lines without long pauses.',
  },
  'already-exists': {
    type: 'urn:planbase:problem:already-exists',
    status: 409,
    title: 'Plan already exists',
    detail: 'Update the existing plan with its ETag in `If-Match`, or give the new plan different objectIds.',
  },
  'object-owned': {
    type: 'urn:planbase:problem:object-owned',
    status: 409,
    title: 'objectId already in use',
    detail: 'Give the objects in `errors` different objectIds, for example by prefixing them with the plan\'s ID.',
  },
  'ambiguous-id': {
    type: 'urn:planbase:problem:ambiguous-id',
    status: 409,
    title: 'Several organizations have this ID',
    detail: 'Name the organization that you mean in the header `Organization`.',
  },
  'rebuild-running': {
    type: 'urn:planbase:problem:rebuild-running',
    status: 409,
    title: 'Rebuild already running',
    detail: 'Wait for the rebuild in `Location` to finish.',
  },
  'patch-test-failed': {
    type: 'urn:planbase:problem:patch-test-failed',
    status: 409,
    title: 'Patch test failed',
    detail: 'Read the plan again and create a new patch.',
  },
  'undo-conflict': {
    type: 'urn:planbase:problem:undo-conflict',
    status: 409,
    title: 'Change cannot be undone',
    detail: 'Change the values listed in `errors` manually.',
  },
  'too-old': {
    type: 'urn:planbase:problem:too-old',
    status: 410,
    title: 'Position too old',
    detail: 'Export all plans again, then continue from the export\'s `Change-Token`.',
  },
  'cursor-expired': {
    type: 'urn:planbase:problem:cursor-expired',
    status: 410,
    title: 'Cursor expired',
    detail: 'Start the search again without a cursor.',
  },
  'precondition-failed': {
    type: 'urn:planbase:problem:precondition-failed',
    status: 412,
    title: 'Precondition failed',
    detail: 'Read the plan again and retry your change with its current ETag.',
  },
  'body-too-large': {
    type: 'urn:planbase:problem:body-too-large',
    status: 413,
    title: 'Request body too large',
    detail: 'Send a smaller body.',
  },
  'too-many-plans': {
    type: 'urn:planbase:problem:too-many-plans',
    status: 413,
    title: 'Organization has too many plans',
    detail: 'Delete plans that you no longer need, or ask the operator to raise `PLANS_PER_ORG`.',
  },
  'unsupported-media-type': {
    type: 'urn:planbase:problem:unsupported-media-type',
    status: 415,
    title: 'Unsupported media type',
    detail: 'Send a `Content-Type` that the operation accepts, and no `Content-Encoding`.',
  },
  'invalid-body': {
    type: 'urn:planbase:problem:invalid-body',
    status: 422,
    title: 'Invalid request body',
    detail: 'Fix the problems listed in `errors`.',
  },
  'invalid-result': {
    type: 'urn:planbase:problem:invalid-result',
    status: 422,
    title: 'Patch would make the plan invalid',
    detail: 'Change the patch to fix the problems listed in `errors`.',
  },
  'patch-not-applicable': {
    type: 'urn:planbase:problem:patch-not-applicable',
    status: 422,
    title: 'Patch cannot be applied',
    detail: 'Read the plan again and use only paths that exist in it. For rates, name one of the stored entries in `errors`.',
  },
  'idempotency-key-reused': {
    type: 'urn:planbase:problem:idempotency-key-reused',
    status: 422,
    title: 'Idempotency key already used',
    detail: 'Use a new `Idempotency-Key` for a new request.',
  },
  'precondition-required': {
    type: 'urn:planbase:problem:precondition-required',
    status: 428,
    title: 'Precondition required',
    detail: 'Read the plan, then send its ETag in `If-Match`.',
  },
  'too-many-requests': {
    type: 'urn:planbase:problem:too-many-requests',
    status: 429,
    title: 'Too many concurrent requests',
    detail: 'Wait for one of your requests to finish, or retry after `Retry-After` seconds.',
  },
  'head-too-large': {
    type: 'urn:planbase:problem:head-too-large',
    status: 431,
    title: 'Request Header Fields Too Large',
    detail: 'Send a shorter URL or fewer headers. Without the reverse proxy, this response has no body.',
  },
  internal: {
    type: 'urn:planbase:problem:internal',
    status: 500,
    title: 'Internal server error',
    detail: 'Report the error with its `instance`.',
  },
  unavailable: {
    type: 'urn:planbase:problem:unavailable',
    status: 503,
    title: 'Service unavailable',
    detail: 'Retry after `Retry-After` seconds.',
  },
  'outcome-unknown': {
    type: 'urn:planbase:problem:outcome-unknown',
    status: 503,
    title: 'Write may have succeeded',
    detail: 'Retry with the same `Idempotency-Key`, or read the plan to see whether it was written.',
  },
  stopping: {
    type: 'urn:planbase:problem:stopping',
    status: 503,
    title: 'Server is shutting down',
    detail: 'Send requests to another instance.',
  },
} as const;

export type ProblemCode = keyof typeof problems;

/** The body of a problem. */
export type ProblemDocument = components['schemas']['Problem'];
