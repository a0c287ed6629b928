/**
 * Returns the URL of a received request with a host that `URL` accepts. Bun copies an invalid Host header such as
 * `a:99999` into `request.url`, and has only the path there if the header is missing or empty (seen: 1.5.0).
 */
export const withValidHost = (url: string): string =>
  url.replace(/^(?:https?:\/\/[^/?]*)?\/?/, 'http://localhost/');
