/**
 * The trace of a request. Every request has a `traceparent` (W3C Trace Context, level 1). OpenTelemetry spans of it, and of
 * the work that a write causes, are off until `otlp.ts` calls `startTracing`; until then they cost only a comparison.
 *
 * A change carries the `traceparent` of its request until it is marked as searchable. Each process records its steps as
 * children of the request's span, when they have ended, so no context is passed between functions.
 */

/** Exports spans. Times are on the clock of `performance.now()`. */
interface Tracer {
  /** Begins the span of a request, as a child of the caller's span if the caller has sent one. */
  beginRequest(parent: string | undefined, startedMs: number): RequestSpan;
  /** Records a child of the span `parent`, which is sampled. */
  record(name: string, parent: string, startedMs: number, endedMs: number): void;
}

export interface RequestSpan {
  /** Identifies this span in the work that it causes. */
  readonly traceparent: string;
  end(name: string, attributes: Readonly<Record<string, string | number>>, isError: boolean): void;
}

let tracer: Tracer | undefined;

/** Turns tracing on. */
export function startTracing(to: Tracer): void {
  tracer = to;
}

/**
 * Returns the span of a request. While tracing is off, it records nothing, and has the caller's `traceparent` or a new one.
 *
 * @param header the caller's `traceparent`
 */
export function beginRequest(header: string | null, startedMs: number): RequestSpan {
  const parent = parseTraceparent(header);
  return tracer?.beginRequest(parent, startedMs) ?? { traceparent: parent ?? createTraceparent(), end() {} };
}

/** Returns whether tracing is on. */
export function isTracing(): boolean {
  return tracer !== undefined;
}

/** Records a step of the processing of some changes, as a child of the request of each that is sampled. */
export function recordSpans(
  name: string,
  changes: readonly { readonly trace: string | undefined }[],
  startedMs: number,
  endedMs = performance.now(),
): void {
  if (tracer === undefined) return;
  for (const { trace } of changes) {
    if (trace !== undefined && isSampled(trace)) tracer.record(name, trace, startedMs, endedMs);
  }
}

/** Reads the flags of a traceparent. */
function isSampled(traceparent: string): boolean {
  return (Number.parseInt(traceparent.slice(-2), 16) & 1) === 1;
}

const form = /^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(?:-.*)?$/;
const allZero = /^[0-9a-f]{2}-(?:0{32}-|[0-9a-f]{32}-0{16}-)/;
const length = '00-'.length + 32 + 1 + 16 + 1 + 2;
/** The longest `traceparent` that is accepted. Later versions of the header may be longer than version 00. */
const maxLength = 512;

/** Random bytes for many traces are generated at once, because a system call costs more than everything else. */
const bytesPerTrace = 24;
const pool = Buffer.allocUnsafe(bytesPerTrace * 256);
let usedBytes = pool.length;

/** Returns a caller's `traceparent` in the form of version 00; undefined if it is invalid (§3.2). */
function parseTraceparent(traceparent: string | null): string | undefined {
  if (traceparent === null || traceparent.length > maxLength) return undefined;
  if (!form.test(traceparent) || allZero.test(traceparent)) return undefined;
  const version = traceparent.slice(0, 2);
  // A later version may have more parts (§4.3). Version 00 may not, and ff is invalid.
  if (version === 'ff' || (version === '00' && traceparent.length > length)) return undefined;
  return `00${traceparent.slice(2, length)}`;
}

/** Returns a new `traceparent` that is not sampled. */
function createTraceparent(): string {
  if (usedBytes === pool.length) {
    crypto.getRandomValues(pool);
    usedBytes = 0;
  }
  const hex = pool.toString('hex', usedBytes, usedBytes + bytesPerTrace);
  usedBytes += bytesPerTrace;
  return `00-${hex.slice(0, 32)}-${hex.slice(32)}-00`;
}

/** Returns the trace id of a W3C traceparent, which identifies a request in all logs. Undefined if there is none. */
export function readTraceId(traceparent: string): string | undefined {
  return traceparent.length < 35 ? undefined : traceparent.slice(3, 35);
}
