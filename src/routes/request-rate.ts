import type { Principal } from '../auth/principal.ts';
import { ownerOf } from '../limits/shared-limit.ts';
import { HttpProblemError } from './answer.ts';

const windowMs = 60_000;

/** Further addresses in one minute count as one, so that the counts take bounded memory. */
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

  /** Returns a function that counts a request, which has been charged once, as further ones. It throws like `charge`. */
  openSurcharge(principal: Principal, headers: Record<string, string | number>): (requests: number) => void {
    const { max } = principal.isAnonymous ? this.#perAddress : this.#perOrg;
    let paid = 1;
    return (requests: number) => {
      // However low the limit is, any request can be the first of a minute.
      const due = Math.min(requests, max - paid);
      if (due <= 0) return;
      this.#count(principal, headers, due, paid + due);
      paid += due;
    };
  }

  /** @param weight what the whole request counts as, including `due` */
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
  /** Begins a sentence. */
  readonly who: string;
  readonly max: number;
  readonly policy: string;
}

function toQuota(name: string, who: string, max: number): Quota {
  return { name, who, max, policy: `"${name}";q=${max};w=${windowMs / 1_000}` };
}
