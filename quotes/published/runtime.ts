/**
 * Whether one caller can wait for a download that another has begun. Cloudflare Workers cancel a request's downloads when
 * it ends, and their promises then never settle.
 */
export const canShareDownloads =
  (globalThis as { navigator?: { userAgent?: string } }).navigator?.userAgent !== 'Cloudflare-Workers';
