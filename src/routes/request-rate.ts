import type { Principal } from '../auth/principal.ts';
import { ownerOf } from '../limits/shared-limit.ts';
import { HttpProblemError } from './answer.ts';

const windowMs = 60_000;

/** Beyond this many callers in a minute, new anonymous addresses share one count, so that memory stays bounded. */
const maxCallers = 100_000;

/** Limits the requests of each organization and anonymous address in a minute, and tells clients how many are left. */
export class RequestRate {
  readonly #perOrg: Quota;
  readonly #perAddress: Quota;
  /** Requests of this minute, by caller. */
  readonly #counts = new Map<string, number>();
  #endsMs = 0;

  constructor(maxPerOrg: number, maxPerAddress = maxPerOrg) {
    this.#perOrg = toQuota('org', 'Your organization', maxPerOrg);
    this.#perAddress = toQuota('address', 'Your address', maxPerAddress);
  }

  /**
   * Counts a request, and adds the headers of draft-ietf-httpapi-ratelimit-headers to its answer. Returns the principal,
   * with `surcharge` if it is anonymous.
   *
   * @throws {HttpProblemError} 429 if there were too many
   */
  charge(principal: Principal, headers: Record<string, string | number>): Principal {
    this.#count(principal, headers, 1, 1);
    if (!principal.isAnonymous) return principal;
    return { ...principal, surcharge: this.openSurcharge(principal, headers) };
  }

  /** Returns a function that charges an already counted request as several more. That function throws like `charge`. */
  openSurcharge(principal: Principal, headers: Record<string, string | number>): (requests: number) => void {
    const { max } = principal.isAnonymous ? this.#perAddress : this.#perOrg;
    let paid = 1;
    return (requests: number) => {
      // A request never counts as more than the whole limit, so even the costliest one can succeed in a new minute.
      const due = Math.min(requests, max - paid);
      if (due <= 0) return;
      this.#count(principal, headers, due, paid + due);
      paid += due;
    };
  }

  /**
   * @param due the number of requests to add to the caller's count now
   * @param weight what the whole request counts as, including `due`
   */
  #count(principal: Principal, headers: Record<string, string | number>, due: number, weight: number): void {
    const nowMs = Math.floor(performance.now());
    if (nowMs >= this.#endsMs) {
      this.#counts.clear();
      this.#endsMs = nowMs + windowMs;
    }
    const { name, who, max, policy } = principal.isAnonymous ? this.#perAddress : this.#perOrg;
    let owner = ownerOf(principal);
    if (principal.isAnonymous && this.#counts.size >= maxCallers && !this.#counts.has(owner)) {
      owner = ownerOf({ ...principal, subject: 'others' });
    }
    const before = this.#counts.get(owner) ?? 0;
    const count = before + due;
    const resetS = Math.ceil((this.#endsMs - nowMs) / 1_000);
    headers['ratelimit-policy'] = policy;
    headers['ratelimit'] = `"${name}";r=${max - (count > max ? before : count)};t=${resetS}`;
    if (count > max) {
      const cause =
        weight === 1
          ? `${who} has reached its limit of ${max} requests per minute.`
          : `${who} has too little left of its ${max} requests per minute, because this one counts as ${weight}.`;
      throw new HttpProblemError('too-many-requests', {
        detail: `${cause} Retry after ${resetS} s.`,
        headers: { 'retry-after': resetS },
      });
    }
    this.#counts.set(owner, count);
  }
}

interface Quota {
  readonly name: string;
  /** The subject of the error message, such as "Your organization". */
  readonly who: string;
  readonly max: number;
  readonly policy: string;
}

function toQuota(name: string, who: string, max: number): Quota {
  return { name, who, max, policy: `"${name}";q=${max};w=${windowMs / 1_000}` };
}
