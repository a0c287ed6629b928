import { Failure } from '../../lib/failure.ts';
import type { Reservation, SharedLimit } from '../../limits/shared-limit.ts';

const mebibyte = 2 ** 20;

/**
 * Size limits for the plans that a response reads, and for its text. The limit for plans leaves room for twenty plans
 * of 1 MiB, as many as a page of `GET /v1/plans?include=plan` can have. The text may be longer, because inner hits and
 * highlights repeat parts of the plans.
 */
const maxBytes = { plans: 20 * mebibyte, text: 30 * mebibyte };

const subjects = { plans: 'The plans of these hits exceed', text: 'The response exceeds' };

const remedies = {
  plans:
    "Lower size, use a scroll, or name only the plan's own fields and planCostShares in _source, without inner_hits.",
  text: 'Lower size, use a scroll, or ask for fewer inner_hits, buckets, or searches.',
};

/**
 * How many times each byte is held in memory: once while it waits, and again as it is sent. A plan has a third copy in
 * the network buffers in which it arrived.
 */
const copies = { plans: 3, text: 2 };

/** The part of the organization's memory budget that is set aside for the request's own body. */
const requestBytes = mebibyte;

/**
 * Limits the size of one response, with all of its searches, and charges it to the process's memory budget for HTTP
 * bodies.
 */
export class ResponseBudget {
  readonly #reservation: Reservation;
  /** The most that could ever be reserved. A larger response is refused as too large, since a retry cannot help. */
  readonly #affordableBytes: number;
  #used = { plans: 0, text: 0 };
  #reservedBytes = 0;

  constructor(bodies: SharedLimit, owner: string) {
    this.#reservation = bodies.open(owner);
    this.#affordableBytes = Math.min(bodies.maxOf(owner), bodies.bounds.maxTotal) - requestBytes;
  }

  limitOf(kind: 'plans' | 'text'): number {
    return Math.min(maxBytes[kind], this.#affordableBytes / copies[kind]);
  }

  usedOf(kind: 'plans' | 'text'): number {
    return this.#used[kind];
  }

  /** @throws {Failure} `malformed-parameter` if the response is too large, and `unavailable` if the budget is in use */
  add(kind: 'plans' | 'text', bytes: number, remedy = remedies[kind]): void {
    const wanted = this.#used[kind] + bytes;
    const limit = this.limitOf(kind);
    if (wanted > limit)
      throw new Failure(
        'malformed-parameter',
        `${subjects[kind]} ${Number((limit / mebibyte).toFixed(1))} MiB. ${remedy}`,
      );
    // The memory reserved for the plans also covers the text made from them. If the text needed its own reservation,
    // several responses could each begin, and none finish.
    const unpaid = copies[kind] * wanted - this.#reservedBytes;
    if (unpaid > 0 && !this.#reservation.grow(unpaid)) {
      throw new Failure(
        'unavailable',
        'The server is sending too many large responses. Retry later, or lower size.',
        {
          reason: 'budget for bodies',
        },
      );
    }
    this.#reservedBytes += Math.max(unpaid, 0);
    this.#used[kind] = wanted;
  }

  /** Returns a function that takes back all that is added from now on, so that a repeated search counts only once. */
  mark(): () => void {
    const used = { ...this.#used };
    return () => {
      this.#used = { ...used };
    };
  }

  release(): void {
    this.#reservation.release();
  }
}
