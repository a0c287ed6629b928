import { toPlanPath } from '../../files/writes/send.ts';
import { type Answer, type Api, call, type Request } from '../../local/api.ts';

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

type Target = Pick<Write, 'plan' | 'operation' | 'base'>;

/** Returns the method, path, and precondition of a write. A creation can also be a PUT. */
export function toRoute({ plan, operation, base }: Target, method: string = methods[operation]) {
  if (method === 'POST') return { method, path: '/v1/plans', condition: {} };
  const condition: Record<string, string> =
    base === null ? { 'if-none-match': '*' } : { 'if-match': base === undefined ? '*' : `"${base}"` };
  return { method, path: toPlanPath(plan), condition };
}

/** Sends a write once. */
export function sendWrite(api: Api, write: Target, request: Request = {}): Promise<Answer> {
  const { method, path, condition } = toRoute(write);
  return call(api, method, path, { ...request, headers: { ...condition, ...request.headers } });
}
