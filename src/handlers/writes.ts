import type { Principal } from '../auth/principal.ts';
import { Failure } from '../lib/failure.ts';
import { encodeFacts } from '../revision-facts.ts';
import type { Idempotency } from '../store/commit.ts';
import { type Client, type Context, toCaller } from './context.ts';
import { type Preferences, willWait } from './preferences.ts';
import { readTags } from './revision-names.ts';

/** What all requests that write have. */
type WriteRequest = Client & {
  readonly trace: string;
  readonly headers: {
    readonly 'on-behalf-of'?: string;
    readonly 'change-reason'?: string;
    readonly 'change-set'?: string;
  };
};

/**
 * Returns the part of a commit that describes the request: its caller, what the client states, its trace, and whether the
 * client waits. Throws like `requireOwnStore`.
 */
export function toWrite(context: Context, request: WriteRequest, preferences: Preferences) {
  requireOwnStore(context);
  return { ...toAuthor(context, request), waits: willWait(context, request, preferences) };
}

/** Returns the part of a commit that says who makes it, and why. */
export function toAuthor(context: Context, { principal, trace, headers }: WriteRequest) {
  // The contract accepts only valid percent-encoding. An empty header says nothing.
  const onBehalfOf = decodeURIComponent(headers['on-behalf-of'] ?? '');
  const reason = decodeURIComponent(headers['change-reason'] ?? '');
  const changeSet = headers['change-set'];
  const statedByClient = {
    ...(onBehalfOf && { onBehalfOf }),
    ...(reason && { reason }),
    ...(changeSet && { changeSet }),
  };
  return {
    caller: toCaller(context, principal),
    actor: principal.subject,
    ...(principal.name !== undefined && { facts: encodeFacts({ actorName: principal.name }) }),
    statedByClient: onBehalfOf || reason || changeSet ? statedByClient : undefined,
    trace,
  };
}

/** Throws `Failure('unavailable')` while this process is connected to the Redis or Elasticsearch of another store. */
export function requireOwnStore({ identity }: Context): void {
  if (identity.refusal === undefined) return;
  const detail = 'The server cannot write until an operator corrects its configuration.';
  throw new Failure('unavailable', detail, { retryAfterS: 30, reason: identity.refusal });
}

/** What all requests that change a plan have. */
export type ChangeRequest = WriteRequest & {
  readonly params: { readonly objectId: string };
  readonly headers: {
    readonly 'if-match'?: string;
    readonly 'if-none-match'?: string;
    readonly 'idempotency-key'?: string;
    readonly prefer?: string;
  };
};

/**
 * Returns the part of a commit that all changes of a plan have: that of `toWrite`, the preconditions (RFC 9110 §13.1),
 * and how to recognise the request when it is repeated. Throws like `toWrite`.
 *
 * @param content what the request changes
 */
export function toChange(
  context: Context,
  request: ChangeRequest,
  preferences: Preferences,
  content: object,
) {
  const { headers, principal, params } = request;
  const write = toWrite(context, request, preferences);
  const conditions = {
    ifMatch: readTags(headers['if-match']),
    ifNoneMatch: readTags(headers['if-none-match']),
  };
  const key = headers['idempotency-key'];
  // The key belongs to the plan, because programs may send one with all their requests. A caller that may no longer
  // change the plans of all organizations has other keys.
  const scope = [params.objectId, write.caller.all];
  // Programs that lack a key may send an empty header.
  const idempotency = key
    ? toIdempotency(key, principal, scope, JSON.stringify({ ...conditions, ...content }))
    : undefined;
  return { ...write, ...conditions, idempotency };
}

/**
 * Returns how a request is recognised when it is repeated with its `Idempotency-Key`. Keys of different callers never
 * collide, and the stored values reveal nothing of the plans. Stored keys must be found by later versions, so what is
 * hashed never changes.
 *
 * @param scope what else distinguishes this use of the key
 * @param content all that distinguishes the request from others with this key
 */
export function toIdempotency(
  key: string,
  { issuer, subject, org }: Principal,
  scope: readonly unknown[],
  content: string,
): Idempotency {
  return {
    key: hash(JSON.stringify([issuer, subject, org ?? null, key, ...scope])),
    fingerprint: hash(content),
    owner: org ?? `${issuer} ${subject}`,
  };
}

function hash(text: string): string {
  return new Bun.CryptoHasher('sha256').update(text).digest('hex');
}
