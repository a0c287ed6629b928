/** Names the mistakes in a setup that would otherwise look like an outage, a bad token, or a missing plan. */
import type { PlanbaseError } from './error.ts';

/**
 * OpenSSL's reasons for refusing a server's certificate, as Node.js and Bun report them. `ERR_SSL_…` is the server's
 * complaint about the client, and Bun's `UNKNOWN_…` names no reason.
 */
const certificateCodes = /^(?!ERR_SSL|UNKNOWN).*(CERT|LEAF_SIGNATURE)/;

/** Returns undefined unless the error, or one of its causes, is an untrusted certificate. No request was sent then. */
export function explainCertificate(server: string, error: unknown): string | undefined {
  const { code, cause } = Object(error);
  if (certificateCodes.test(code))
    return `${server} has a certificate that is not trusted (${code}). Replace it, or set NODE_EXTRA_CA_CERTS to its authority's file.`;
  return cause ? explainCertificate(server, cause) : undefined;
}

/** Explains a missing response. It may mention CORS, which a browser does not distinguish from a network failure. */
export function explainSilence(origin: string): string {
  const page = Object(globalThis).location?.origin ?? origin;
  const advice = page === origin ? '' : ` If it is running, check that its CORS_ORIGINS has ${page}.`;
  return `${origin} is not responding.${advice}`;
}

/**
 * Returns a message if a redirect explains an error response. `fetch` does not forward a token to another origin, and
 * turns a POST into a GET after most redirects.
 *
 * @param response as `fetch` returned it
 */
export function explainRedirect(url: string, hasToken: boolean, response: Response): string | undefined {
  if (!response.redirected) return undefined;
  const { status } = response;
  const target = new URL(response.url).origin;
  const losesToken = hasToken && target !== new URL(url).origin && [401, 403, 404].includes(status);
  if (!losesToken && status !== 405) return undefined;
  return `A redirect to ${target} lost the request's ${losesToken ? 'token' : 'method'}. Use the new URL of the API.`;
}

/** Whether a 404 is about the path, rather than about a plan. */
export const isUnknownPath = ({ status, code, problem }: PlanbaseError): boolean =>
  status === 404 && (code === 'unexpected-response' || /^There is no operation/.test(problem.detail ?? ''));

export const versionAdvice = 'Remove /v1 from the end of the URL of the API.';
