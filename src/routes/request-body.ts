import { type JsonMessages, parseJson } from '../json/parse.ts';
import { nextTurn } from '../lib/in-turns.ts';
import { ownerOf, type Reservation } from '../limits/shared-limit.ts';
import { HttpProblemError } from './answer.ts';
import type { RequestLimits } from './body-limits.ts';
import type { Call } from './call.ts';
import type { Deadlines } from './deadlines.ts';
import type { Check, Fault } from './generated/validators.js';

/** The body of a request, as its route declares it. */
export interface RequestBody {
  /** Media type (lower case) → check of the value; undefined if it is not JSON, but read as a stream. */
  readonly content: Readonly<Record<string, Check | undefined>>;
  /** Replaces `BODY_BYTES`. */
  readonly maxBytes?: number;
  /** A hint for a client that sends several values: method and path of the operation that takes them. */
  readonly bulk?: string;
}

/**
 * Returns the faults that no schema can describe, for a body that its schema rejects.
 *
 * @param params of the path
 */
export type FurtherFaults = (body: unknown, params: Readonly<Record<string, unknown>>) => readonly Fault[];

/** Other requests get a turn before a larger body is parsed, and before it is validated. */
const maxBytesInOneTurn = 256 * 1024;

/** Callers that are not authenticated yet share the budget of one organisation. */
const unknownOwner = '';

/**
 * Awaits the authentication with bytes reserved for the body, because Bun continues to read it, up to about 1 MiB per
 * connection.
 */
export async function awaitReserved<T>(
  authentication: Promise<T>,
  headers: Headers,
  limits: RequestLimits,
): Promise<T> {
  const reservation = limits.bodies.open(unknownOwner);
  try {
    const bytes = announcedBytes(headers) ?? (headers.has('transfer-encoding') ? limits.bodyBytes : 0);
    reserve(reservation, Math.min(bytes, limits.bodyBytes));
    return await authentication;
  } finally {
    reservation.release();
  }
}

/**
 * Reads the body into the call: the valid value, or the stream if it is not JSON, with the media type if the operation
 * accepts several. The reservation is kept until the request is answered, like the value.
 *
 * @throws {HttpProblemError} 413, 400, 408, 422, or 503 if too many bytes are in flight
 */
export async function readRequestBody(
  call: Call,
  { content, maxBytes, bulk }: RequestBody,
  request: Request,
  limits: RequestLimits,
  furtherFaults: FurtherFaults = () => [],
): Promise<void> {
  const { mediaType = '', principal } = call;
  const reservation = limits.bodies.open(principal === undefined ? unknownOwner : ownerOf(principal));
  const check = content[mediaType];
  let value: unknown;
  if (check === undefined) value = request.body ?? new Blob().stream();
  else {
    try {
      const hint = bulk && `To send more than one, use ${bulk} with one per line (application/x-ndjson).`;
      const bytes = await readBytes(request, maxBytes ?? limits.bodyBytes, limits.bodyDeadlines, reservation);
      const isLarge = bytes.length > maxBytesInOneTurn;
      if (isLarge) await nextTurn();
      const parsed = parseJson(bytes, jsonMessages(hint));
      if ('detail' in parsed) throw malformed(parsed.detail);
      value = parsed.value;
      if (isLarge) await nextTurn();
      const faults = check(value);
      if (faults.length > 0) throw invalid(value, faults, furtherFaults(value, call.params), hint);
    } catch (error) {
      reservation.release();
      throw error;
    }
  }
  call.reservation = reservation;
  call.body = Object.keys(content).length === 1 ? value : { type: mediaType, value };
}

function invalid(
  value: unknown,
  faults: readonly Fault[],
  further: readonly Fault[],
  hint: string | undefined,
): HttpProblemError {
  const [first, ...others] = faults;
  const isList =
    Array.isArray(value) &&
    others.length === 0 &&
    first?.pointer === '' &&
    first.detail.startsWith('must be ');
  const list = hint === undefined ? 'The body is a list.' : `The body is a list. ${hint}`;
  const detail = isList ? list : 'Fix the problems listed in `errors`.';
  return new HttpProblemError('invalid-body', { detail, errors: [...faults, ...further] });
}

/**
 * Returns the whole body, chunked or not. After a rejection Bun reads and drops the rest, so the client gets its answer
 * and can reuse the connection; after a 408 the connection is closed.
 *
 * @param reservation grows by the announced length, or else by the bytes that arrive
 * @throws {HttpProblemError} 413 as soon as it is, or is announced to be, longer than `bodyBytes`; 503 if too many
 * bytes are in flight; 408 if it does not arrive in time; 400 if the client disconnects
 */
async function readBytes(
  request: Request,
  bodyBytes: number,
  bodyDeadlines: Deadlines,
  reservation: Reservation,
): Promise<Uint8Array> {
  const announced = announcedBytes(request.headers);
  if (announced !== undefined && announced > bodyBytes) throw tooLarge(bodyBytes);
  if (announced !== undefined) reserve(reservation, announced);
  else if (request.body === null) return new Uint8Array();
  try {
    if (announced !== undefined) return new Uint8Array(await inTime(request.arrayBuffer(), bodyDeadlines));
    return await inTime(readCounted(request.body, bodyBytes, reservation), bodyDeadlines);
  } catch (error) {
    if (error instanceof HttpProblemError || !request.signal.aborted) throw error;
    // The client is gone. This problem only keeps the disconnect from being logged as an unexpected error.
    throw malformed('The body is incomplete.');
  }
}

/** Returns the announced length of a body. Undefined for a chunked one, whose chunks override it (RFC 9112 §6.3). */
function announcedBytes(headers: Headers): number | undefined {
  const announced = headers.get('content-length');
  return announced === null || headers.has('transfer-encoding') ? undefined : Number(announced);
}

async function readCounted(
  body: ReadableStream<Uint8Array> | null,
  maxBytes: number,
  reservation: Reservation,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of body ?? []) {
    length += chunk.length;
    if (length > maxBytes) throw tooLarge(maxBytes);
    reserve(reservation, chunk.length);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** @throws {HttpProblemError} 503 if too many bytes are in flight */
function reserve(reservation: Reservation, bytes: number): void {
  if (reservation.grow(bytes)) return;
  throw new HttpProblemError('unavailable', {
    detail: 'The server is processing too many large requests. Retry later.',
    headers: { 'retry-after': 1 },
  });
}

/** Resolves like `reading`, but rejects with 408 if the deadline comes first. */
function inTime<T>(reading: Promise<T>, deadlines: Deadlines): Promise<T> {
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const deadline = deadlines.start(() =>
    reject(new HttpProblemError('body-timeout', { detail: 'The body did not arrive in time. Retry.' })),
  );
  reading.then(resolve, reject).then(() => deadlines.end(deadline));
  return promise;
}

function tooLarge(maxBytes: number): HttpProblemError {
  return new HttpProblemError('body-too-large', { detail: `The body exceeds ${maxBytes} bytes.` });
}

function malformed(detail: string): HttpProblemError {
  return new HttpProblemError('malformed-body', { detail });
}

/** @param hint for a client that sends several values; undefined for none */
function jsonMessages(hint: string | undefined): JsonMessages {
  return {
    notUtf8: 'The body is not valid UTF-8 (RFC 8259 §8.1).',
    invalid(fault, text) {
      if (text === '') return 'The body is empty. Send JSON (RFC 8259).';
      if (fault === undefined) return 'The body is not valid JSON (RFC 8259).';
      const { line, column, problem, isAfterValue } = fault;
      const more = isAfterValue && hint !== undefined ? ` ${hint}` : '';
      return `The body is not valid JSON (RFC 8259): at line ${line}, column ${column}, ${problem}.${more}`;
    },
    ambiguous: ({ line, column, problem }) =>
      `The body is ambiguous: at line ${line}, column ${column}, ${problem}. Remove one of them.`,
  };
}
