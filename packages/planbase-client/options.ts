/** The options of single calls. Wherever one is given, it is honored or refused. Other properties are ignored. */
import { type ChangeOptions, toAuthorHeaders } from './change.ts';
import type { RequestKind } from './retries.ts';
import type { Settings } from './transport.ts';

export interface CallOptions extends Settings, Omit<ChangeOptions, 'id'> {
  /** Default: a new one. Give your own to repeat a write after an error or a restart. */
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
    // A record from a database may have null for no key.
    ...(idempotencyKey !== undefined && idempotencyKey !== null && { 'idempotency-key': idempotencyKey }),
  };
}
