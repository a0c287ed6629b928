import type { Search } from '../client.ts';
import { joinField } from '../generated/mapping.ts';
import { tree } from '../generated/tree.ts';
import { countEach } from '../pages.ts';
import { hasObject } from './translation.ts';

const checkEveryMs = 5_000;

/**
 * Knows whether every plan in the live generation has its tokens. The mapping alone does not tell: while 1.2.0 or an
 * earlier version rebuilds the index, it also writes plans without tokens to the live generation. If that rebuild is
 * abandoned, they stay there until an audit repairs them.
 */
export class TokenCheck {
  readonly #search: Search;
  readonly #readEpoch: () => string | undefined;
  /** The epoch of the last check, if that found all tokens. */
  #completeEpoch: string | undefined;
  #nextCheckAtMs = 0;

  /** @param readEpoch returns `RefillGuard.settledEpoch` */
  constructor(search: Search, readEpoch: () => string | undefined) {
    this.#search = search;
    this.#readEpoch = readEpoch;
  }

  /** Answers from the last check, and starts another if one is due. No search waits for it, because joins always work. */
  isComplete(): boolean {
    const epoch = this.#readEpoch();
    if (epoch === undefined) return false;
    if (performance.now() >= this.#nextCheckAtMs) void this.#check(epoch);
    return epoch === this.#completeEpoch;
  }

  async #check(epoch: string): Promise<void> {
    this.#nextCheckAtMs = performance.now() + checkEveryMs;
    const isPlan = { term: { [joinField]: tree.relation } };
    const clauses = [isPlan, hasObject({ relation: tree.relation })];
    const bounds = { timeoutMs: checkEveryMs, signal: AbortSignal.timeout(checkEveryMs) };
    try {
      const [plans, withTokens] = await countEach(this.#search, isPlan, clauses, bounds);
      // An empty index proves nothing, because a version that writes no tokens may be about to fill it.
      this.#completeEpoch = plans !== 0 && withTokens === plans ? epoch : undefined;
    } catch {
      // The last result still applies. Going back to joins would only add to the load of a struggling cluster.
    }
  }
}
