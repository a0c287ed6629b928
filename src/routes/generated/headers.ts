// Generated from the contract by openapi-elysia. Change the contract instead.

/** All methods of the contract, and HEAD if there is GET. */
export const methods: readonly string[] = ['DELETE', 'GET', 'HEAD', 'PATCH', 'POST', 'PUT'];

/** All request headers of the contract. */
export const requestHeaders: readonly string[] = [
  'accept-encoding',
  'cache-control',
  'change-reason',
  'change-set',
  'change-token',
  'idempotency-key',
  'if-match',
  'if-none-match',
  'last-event-id',
  'on-behalf-of',
  'organization',
  'prefer',
];

/** All response headers of the contract. */
export const responseHeaders: readonly string[] = [
  'accept',
  'accept-encoding',
  'accept-patch',
  'accept-post',
  'age',
  'cache-control',
  'cache-status',
  'change-token',
  'content-encoding',
  'etag',
  'idempotency-replayed',
  'indexing-state',
  'link',
  'location',
  'preference-applied',
  'ratelimit',
  'ratelimit-policy',
  'retry-after',
  'search-advice',
  'vary',
  'warning',
  'www-authenticate',
  'x-elastic-product',
];
