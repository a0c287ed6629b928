import type { Principal } from '../auth/principal.ts';
import { ownerOf } from '../limits/shared-limit.ts';
import { HttpProblemError } from './answer.ts';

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
