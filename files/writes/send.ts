import { toOrgHeaders } from '../../packages/planbase-client/organization.ts';
import { readReason } from '../../src/lib/describe-problem.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';

/** Sends a request with `body` as JSON, and retries during short outages. Other error responses are returned. */
export type Send = (
  method: 'GET' | 'POST' | 'PATCH',
  path: string,
  body?: unknown,
  headers?: Readonly<Record<string, string>>,
) => Promise<Response>;

/** Returns a `Send` that acts in one organization, so that an ID cannot mean another organization's plan. */
export const inOrg =
  (send: Send, org: string | undefined): Send =>
  (method, path, body, headers) =>
    send(method, path, body, { ...headers, ...toOrgHeaders(org) });

export const toPlanPath = (objectId: string): string => `/v1/plans/${encodeURIComponent(objectId)}`;

/** The API has answered with an error. */
export class ResponseError extends ExplainedError {
  readonly status: number;

  constructor(status: number, reason: string) {
    super(reason);
    this.status = status;
  }
}

export async function toFailure(response: Response): Promise<ResponseError> {
  const { status } = response;
  return new ResponseError(status, await readReason(response, `Planbase responded ${status}.`));
}
