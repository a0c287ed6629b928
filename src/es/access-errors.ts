import { errors } from '@elastic/elasticsearch';

/** The type of the errors with which Elasticsearch refuses credentials or an action. */
export const securityError = 'security_exception';

/** Returns whether Elasticsearch has answered 403. */
export function isForbidden(error: unknown): boolean {
  return error instanceof errors.ResponseError && error.statusCode === 403;
}

/**
 * Explains an error with which Elasticsearch, or a proxy in front of it, has denied access. Returns undefined for other
 * errors, such as the 403 of a read-only index.
 */
export function explainDenial(error: unknown): string | undefined {
  if (!(error instanceof errors.ResponseError)) return undefined;
  // Answers to HEAD requests have no body.
  const { type = securityError, reason } = error.body?.error ?? {};
  return type === securityError ? describeDenial(error.statusCode, reason) : undefined;
}

/**
 * Says what to do about a 401 or 403; undefined for another status.
 *
 * @param reason Elasticsearch's own words, which name the user and the action, but no secret
 */
export function describeDenial(status: number | undefined, reason: string | undefined): string | undefined {
  const quoted = reason === undefined ? '' : ` (${reason})`;
  if (status === 401)
    return `Elasticsearch rejected the credentials${quoted}. Check ELASTICSEARCH_API_KEY, or the user and password in ELASTICSEARCH_URLS`;
  if (status === 403)
    return `Planbase lacks an Elasticsearch privilege${quoted}. Grant the role in docs/operate/systemd.md#elasticsearch-privileges`;
  return undefined;
}
