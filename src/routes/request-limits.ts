import type { Principal } from '../auth/principal.ts';
import type { Config } from '../config.ts';
import { ownerOf, SharedLimit } from '../limits/shared-limit.ts';
import { HttpProblemError } from './answer.ts';

/**
 * Maximum length of a header that is read, in characters. Bun only limits all headers together, to 16 KiB; a single one
 * of that length should not reach a parser.
 */
const maxHeaderLength = 4_096;

/** Access tokens are signed JWTs: with many scopes they take some KiB. */
export const maxAuthorizationLength = 8_192;

/**
 * Returns the value of a header; null if it is absent.
 *
 * @throws {HttpProblemError} 400 if it is longer than `maxLength`
 */
export function readHeader(headers: Headers, name: string, maxLength = maxHeaderLength): string | null {
  const value = headers.get(name);
  if (value === null || value.length <= maxLength) return value;
  throw new HttpProblemError('malformed-parameter', {
    detail: 'A header is too long.',
    errors: [{ pointer: name, detail: `must have at most ${maxLength} characters` }],
  });
}

/** Limits for the bodies of requests. */
export interface RequestLimits {
  /** Maximum size of a request body, in bytes. */
  readonly bodyBytes: number;
  /** The budget for bodies in memory. */
  readonly bodies: SharedLimit;
  /** How long a body may take to arrive. */
  readonly bodyDeadlines: Deadlines;
}

export function createRequestLimits({
  bodyBytes,
  bodiesBytes,
  orgBodiesBytes,
  bodyTimeoutMs,
}: Pick<Config, 'bodyBytes' | 'bodiesBytes' | 'orgBodiesBytes' | 'bodyTimeoutMs'>): RequestLimits {
  return {
    bodyBytes,
    bodies: new SharedLimit({ maxTotal: bodiesBytes, maxPerCaller: orgBodiesBytes }),
    bodyDeadlines: new Deadlines(bodyTimeoutMs),
  };
}

/** A running deadline. */
interface Deadline {
  /** On the clock of `performance.now()`. */
  readonly atMs: number;
  readonly expire: () => void;
}

/** If a timer is later than this, the process was frozen or blocked. */
const stalledMs = 1_000;

/**
 * Deadlines of equal duration that share one timer: a timer for each request would cost more than the rest of its
 * bookkeeping. After the process was frozen or blocked, they expire a little later, so that it can first read what has
 * arrived meanwhile.
 */
export class Deadlines {
  readonly #durationMs: number;
  /** In the order of insertion, which is also that of the times. */
  readonly #started = new Set<Deadline>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** When the timer should fire. */
  #dueMs = 0;

  constructor(durationMs: number) {
    this.#durationMs = durationMs;
  }

  /** @param expire called once, unless the deadline is ended before */
  start(expire: () => void): Deadline {
    const deadline = { atMs: performance.now() + this.#durationMs, expire };
    this.#started.add(deadline);
    this.#timer ??= this.#arm(this.#durationMs);
    return deadline;
  }

  end(deadline: Deadline): void {
    this.#started.delete(deadline);
  }

  #arm(ms: number): ReturnType<typeof setTimeout> {
    this.#dueMs = performance.now() + ms;
    const timer = setTimeout(this.#expire, ms);
    // A deadline must not keep the process alive.
    timer.unref();
    return timer;
  }

  readonly #expire = () => {
    this.#timer = undefined;
    const nowMs = performance.now();
    if (nowMs - this.#dueMs > stalledMs) {
      this.#timer = this.#arm(stalledMs);
      return;
    }
    for (const deadline of this.#started) {
      if (deadline.atMs > nowMs) {
        this.#timer = this.#arm(deadline.atMs - nowMs);
        return;
      }
      this.#started.delete(deadline);
      deadline.expire();
    }
  };
}

const windowMs = 60_000;

/** Limits the requests of each organisation in a minute, and tells clients how many they have left. */
export class RequestRate {
  readonly #max: number;
  readonly #policy: string;
  /** Requests of this minute, by caller. */
  readonly #counts = new Map<string, number>();
  #endsMs = 0;

  constructor(max: number) {
    this.#max = max;
    this.#policy = `"org";q=${max};w=${windowMs / 1_000}`;
  }

  /**
   * Counts a request, and adds the headers of draft-ietf-httpapi-ratelimit-headers to its answer.
   *
   * @throws {HttpProblemError} 429 if there were too many
   */
  charge(principal: Principal, headers: Record<string, string | number>): void {
    const nowMs = Math.floor(performance.now());
    if (nowMs >= this.#endsMs) {
      this.#counts.clear();
      this.#endsMs = nowMs + windowMs;
    }
    const owner = ownerOf(principal);
    const count = (this.#counts.get(owner) ?? 0) + 1;
    const resetS = Math.ceil((this.#endsMs - nowMs) / 1_000);
    headers['ratelimit-policy'] = this.#policy;
    headers['ratelimit'] = `"org";r=${Math.max(this.#max - count, 0)};t=${resetS}`;
    if (count > this.#max) {
      throw new HttpProblemError('too-many-requests', {
        detail: `Your organisation has sent ${this.#max} requests in this minute. Retry after ${resetS} s.`,
        headers: { 'retry-after': resetS },
      });
    }
    this.#counts.set(owner, count);
  }
}
