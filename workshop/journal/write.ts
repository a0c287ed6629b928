import { type Answer, type Api, call, type Request } from '../../local/api.ts';
import { toPlanPath } from '../../src/insurance/plan-files/revisions.ts';

/** An operation, as named in the history. */
export type Operation = 'create' | 'replace' | 'patch' | 'delete';

/** A write as its client knows it. */
export interface Write {
  /** The id of the plan. */
  readonly plan: string;
  readonly operation: Operation;
  /** The exact text of the plan; null for a deletion. */
  readonly text: string | null;
  /** The revision that the write is based on: null if there must be no plan, undefined if any will do. */
  readonly base?: number | null;
  /** From the response or a later read. Once it is known, the write must not be lost. */
  revision?: number | undefined;
  /** Number of attempts without an answer, each of which may have happened. */
  unanswered?: number;
  /** Has an idempotency key: happens at most once, however often it is sent. */
  readonly once?: boolean;
}

const methods = { create: 'POST', replace: 'PUT', patch: 'PATCH', delete: 'DELETE' } as const;

/** Sends a write once. A creation can also be a PUT. */
export function sendWrite(
  api: Api,
  { plan, operation, base }: Pick<Write, 'plan' | 'operation' | 'base'>,
  request: Request = {},
  method: string = methods[operation],
): Promise<Answer> {
  if (method === 'POST') return call(api, method, '/v1/plans', request);
  const condition =
    base === null ? { 'if-none-match': '*' } : { 'if-match': base === undefined ? '*' : `"${base}"` };
  const headers = { ...condition, ...request.headers };
  return call(api, method, toPlanPath(plan), { ...request, headers });
}
