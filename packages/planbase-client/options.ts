/**
 * The options that a single call of the client can take, such as `timeoutMs`. `pickOptions` keeps the known options,
 * and ignores other properties. A write throws if it gets an option that only `transact` supports, such as `isDryRun`.
 */
import { type ChangeOptions, toAuthorHeaders } from './change.ts';
import type { RequestKind } from './retries.ts';
import type { Settings } from './transport.ts';

export interface CallOptions extends Settings, Omit<ChangeOptions, 'id'> {
  /**
   * The API applies a write to a plan, or a transaction, only once if it is repeated with the same key. Default: a new
   * key for each such write. Give your own to repeat a write safely after an error or a restart.
   */
  readonly idempotencyKey?: string | undefined;
}

/** Adds the options of `transact`, because untyped callers can pass them to any call. */
export interface KnownOptions extends CallOptions {
  readonly isDryRun?: boolean | undefined;
  readonly updatesBenchmark?: boolean | undefined;
}

const ofTransactions = ['isDryRun', 'updatesBenchmark'] as const;

export const optionNames: readonly string[] = [
  'retries',
  'retryStatuses',
  'timeoutMs',
  'deadlineMs',
  'signal',
  'org',
  'headers',
  'reason',
  'onBehalfOf',
  'idempotencyKey',
  ...ofTransactions,
] satisfies (keyof KnownOptions)[];

/** Returns the known options that have a value. */
export const pickOptions = (options: object | undefined): KnownOptions & { readonly signal?: AbortSignal } =>
  Object.fromEntries(
    Object.entries(options ?? {}).filter(
      ([name, value]) => optionNames.includes(name) && value !== undefined,
    ),
  );

/** A later header replaces an earlier one, however their names are capitalized. */
export const mergeHeaders = (...all: Settings['headers'][]): Record<string, string> =>
  Object.fromEntries(
    all
      .flatMap((headers) => Object.entries(headers ?? {}))
      .map(([name, value]) => [name.toLowerCase(), value]),
  );

/** Returns the headers for a request's options. Throws if a write has an option that only `transact` supports. */
export function toOptionHeaders(options: KnownOptions, kind: RequestKind): Record<string, string> {
  if (kind === 'read') return {};
  const refused = ofTransactions.find((name) => options[name]);
  if (refused) throw new TypeError(`This call has no option ${refused}. Use transact instead.`);
  const { idempotencyKey } = options;
  return {
    ...toAuthorHeaders(options),
    // Treat null as no key, because callers may take their options from a database row.
    ...(idempotencyKey !== undefined && idempotencyKey !== null && { 'idempotency-key': idempotencyKey }),
  };
}
