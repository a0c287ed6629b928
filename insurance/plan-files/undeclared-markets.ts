import { type Decision, isWritten, type StoredPlans } from './decision.ts';
import { listQuotingMarkets, toMarketPath } from './declarations.ts';

/** Marks the writes to markets that were not declared whole, so that their undo leaves no part of a market as a whole. */
export class UndeclaredMarkets {
  readonly #stored: StoredPlans | undefined;
  /** By the market's path. */
  readonly #wasDeclared = new Map<string, boolean>();

  constructor(stored: StoredPlans | undefined) {
    this.#stored = stored;
  }

  /** Must be called before the import withdraws the market's declaration. One that cannot be read counts as none. */
  async mark(decision: Decision): Promise<Decision> {
    if (this.#stored === undefined || !isWritten(decision)) return decision;
    let isMarked = false;
    for (const market of listQuotingMarkets([decision.plan, decision.former])) {
      const path = toMarketPath(market);
      if (!this.#wasDeclared.has(path))
        this.#wasDeclared.set(
          path,
          Boolean((await this.#stored.readDeclaration(market))?.benchmarkPlans?.length),
        );
      isMarked ||= !this.#wasDeclared.get(path);
    }
    return isMarked ? { ...decision, marks: [...(decision.marks ?? []), 'undeclared-market'] } : decision;
  }
}
