import { count } from '../../../src/lib/count.ts';
import { hasAmount } from '../../../src/plan/care/cost-sharing.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Decision, isWritten } from '../decision.ts';
import type { Finding } from '../layout.ts';

const listWithoutTerms = (plan: Plan | undefined): string[] =>
  (plan?.benefits ?? [])
    .filter((benefit) => hasAmount(benefit) && benefit.deductibleApplies === undefined)
    .map(({ objectId }) => objectId);

/** Collects a summary note about the prices that do not say if the deductible applies. */
export class PriceNotes {
  #pricesWithoutTerms = 0;
  #firstWithoutTerms: string | undefined;

  add(decision: Decision): void {
    const { plan, former } = decision;
    if (plan === undefined || !isWritten(decision)) return;
    const earlier = new Set(listWithoutTerms(former));
    const added = listWithoutTerms(plan).filter((objectId) => !earlier.has(objectId));
    this.#pricesWithoutTerms += added.length;
    this.#firstWithoutTerms ??= added[0];
  }

  *list(): Generator<Finding> {
    if (this.#pricesWithoutTerms > 0) {
      const text = `${count(this.#pricesWithoutTerms, 'price does', 'prices do')} not say whether the deductible applies, and quotes cannot use such prices. The first is ${this.#firstWithoutTerms}, and those that were already stored are not counted. To say it for a whole column, choose "no deductible" or "after deductible" for that column.`;
      const commandHint =
        "Add --column 'HEADER=benefit CODE (no deductible)' or --column 'HEADER=benefit CODE (after deductible)'.";
      yield { kind: 'note', text, commandHint };
    }
  }
}
