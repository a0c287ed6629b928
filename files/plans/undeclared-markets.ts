import { type Decision, isWritten, type StoredPlans } from './decision.ts';
import { listQuotingMarkets, toMarketPath } from './declarations.ts';

/**
 * Labels the writes to markets that were not declared complete before the import. A market (one state and year) is
 * declared complete once somebody confirms that all its plans are stored, which tax credits require. Without the label,
 * an undo would remove the imported plans, and leave the remaining ones declared complete.
 */
export class UndeclaredMarkets {
  readonly #stored: StoredPlans | undefined;
  /** Whether each market was declared complete before the import, keyed by `toMarketPath`. */
  readonly #wasDeclared = new Map<string, boolean>();

  constructor(stored: StoredPlans | undefined) {
    this.#stored = stored;
  }

  /** Must be called before the import clears the market's declaration. An unreadable declaration counts as absent. */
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
