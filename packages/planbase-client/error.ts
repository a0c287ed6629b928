import type { Schemas } from './contract.ts';

const prefix = 'urn:planbase:problem:';

type Kind<Type> = Type extends `${typeof prefix}${infer Name}` ? Name : never;

/** The API's error codes, followed by the client's own. A newer server may send codes that are not listed. */
export type ErrorCode =
  | Kind<Schemas['ProblemType']>
  | 'no-response'
  | 'unexpected-response'
  | 'no-token'
  | 'aborted'
  | 'incomplete-export'
  | 'server-too-old';

type Problem = Partial<Schemas['Problem']>;

export class PlanbaseError extends Error {
  override readonly name = 'PlanbaseError';
  readonly code: ErrorCode;
  /** 0 if there was no response. */
  readonly status: number;
  /** The body of the response (RFC 9457); empty if that is not from Planbase. */
  readonly problem: Problem;
  readonly errors: readonly Schemas['Fault'][];
  /** Whether the write may have been stored in spite of this error. */
  mayBeStored = false;
  /** Set with `mayBeStored`. The same write with this key applies at most once. */
  idempotencyKey: string | undefined;

  constructor(
    code: ErrorCode,
    message: string,
    details: { readonly status?: number; readonly problem?: Problem; readonly cause?: unknown } = {},
  ) {
    super(message, details);
    this.code = code;
    this.status = details.status ?? 0;
    this.problem = details.problem ?? {};
    this.errors = this.problem.errors ?? [];
  }
}

/** @param body of an error response, which a proxy may have replaced with anything */
export function toError(status: number, body: unknown): PlanbaseError {
  const problem: Problem = body ?? {};
  if (typeof problem.type !== 'string' || !problem.type.startsWith(prefix)) {
    const advice = status < 400 || status === 404 ? ' Check the URL of the API.' : '';
    // In a browser, a redirect that is not followed has the status 0.
    const redirect = [0, 301, 302, 303, 307, 308].includes(status)
      ? ' A write does not follow this redirect.'
      : '';
    return new PlanbaseError('unexpected-response', `The server responded ${status}.${advice}${redirect}`, {
      status,
    });
  }
  const { type, title, detail = `${title}.`, errors = [] } = problem;
  const faults = errors
    .filter((fault) => fault.detail !== detail)
    .slice(0, 3)
    .map((fault) => `\n  ${fault.pointer} ${fault.detail}`);
  // The cast holds because `ErrorCode` includes the contract's problem types.
  const code = type.slice(prefix.length) as ErrorCode;
  return new PlanbaseError(code, detail + faults.join(''), { status, problem });
}

/**
 * Returns a copy of an error with `mayBeStored` set. It copies because concurrent calls can share one error object,
 * from a failed token renewal.
 * @param otherCode the code to use if `cause` is not a PlanbaseError
 */
export function toDoubt(cause: unknown, otherCode: ErrorCode, write?: Request): PlanbaseError {
  const known = cause instanceof PlanbaseError ? cause : new PlanbaseError(otherCode, String(cause));
  if (known.mayBeStored) return known;
  const { code, message, status, problem } = known;
  const error = new PlanbaseError(code, `The write may have been stored. ${message}`, {
    status,
    problem,
    cause,
  });
  error.mayBeStored = true;
  error.idempotencyKey = write?.headers.get('idempotency-key') ?? undefined;
  return error;
}

/** Errors that say more than the body of their response: that the write may be stored, or that the URL is wrong. */
export const knownErrors = new WeakMap<Response, PlanbaseError | undefined>();

/** Returns undefined unless the body is JSON. Leaves it for others to read. */
export function readJson(response: Response): Promise<unknown> {
  const copy = response.clone();
  return copy.json().catch(() => undefined);
}

/** Returns the error for a failed response, without consuming its body. */
export async function readError(response: Response): Promise<PlanbaseError> {
  return knownErrors.get(response) ?? toError(response.status, await readJson(response));
}

export interface Result<Body> {
  readonly data?: Body;
  readonly error?: unknown;
  readonly response: Response;
}

/** Returns the body of a result of `http`. Throws a PlanbaseError if the request was refused. */
export async function take<Body>(result: Result<Body> | Promise<Result<Body>>): Promise<Body> {
  const { data, error, response } = await result;
  if (!response.ok) throw knownErrors.get(response) ?? toError(response.status, error);
  // `data` is missing only if there is no body, as with a 204 or a HEAD request.
  return data as Body;
}
