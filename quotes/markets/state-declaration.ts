import {
  checkAgainst,
  type DeclaredPlans,
  listStatewidePlans,
  type ToMarket,
} from '../../src/plan/rating/declaration.ts';
import type { PlanCard } from '../../src/plan/rating/rate-card.ts';
import { type MarketName, readDeclaration } from '../../src/store/markets.ts';
import { confirmSource } from '../rules/rating/fingerprint.ts';
import type { Change } from './change.ts';
import type { Entry, Source } from './entry.ts';
import { readPlans } from './find-plans.ts';
import { isSoldIn, Sales, toSale } from './sale.ts';
import type { StoredCard } from './shared-cards.ts';

/**
 * A cache entry with an organization's declaration about one state and year. The declaration lists the plans from which
 * the benchmark for tax credits is chosen, and says where the data came from.
 */
export class StateDeclaration implements Entry {
  readonly #name: MarketName;
  readonly #number: number;
  #declared: DeclaredPlans = {};
  #declaredBytes = 0;
  /** For each plan that the declaration lists without counties, where and when it is actually sold. */
  readonly plans = new Sales();
  readonly places = [];
  #toMarket: ToMarket | undefined;

  /**
   * @param number the sequence number of the organization's latest declaration for any state; 0 after a restore. A plan
   *   with a higher revision was written after this declaration
   */
  constructor(name: MarketName, number: number) {
    this.#number = number;
    this.#name = name;
  }

  get bytes(): number {
    return this.#declaredBytes + this.plans.bytes;
  }

  get toMarket(): ToMarket {
    const { planYear } = this.#name;
    const isSoldElsewhere = (id: string, county: string) => {
      const sale = this.plans.get(id);
      return sale?.planYear === planYear && !isSoldIn(sale, county);
    };
    // The cast is safe, because these plans come from `CountyCards`, which holds only `StoredCard`s.
    const isNewer = (plan: PlanCard) => this.#number > 0 && (plan as StoredCard).revision > this.#number;
    this.#toMarket ??= checkAgainst(this.#declared, planYear, isSoldElsewhere, (declared, county, cards) =>
      confirmSource(declared, county, cards, isNewer),
    );
    return this.#toMarket;
  }

  async load(source: Source): Promise<void> {
    const declared = await readDeclaration(source.store, this.#name, [
      'benchmarkPlans',
      'optionalPlans',
      'sources',
    ]);
    this.#declared = declared;
    this.#declaredBytes = Object.keys(declared).length === 0 ? 0 : 4 * JSON.stringify(declared).length;

    const statewide = listStatewidePlans(declared.benchmarkPlans ?? []);
    for (const id of statewide) this.plans.set(id, undefined);
    // `apply` has ignored all changes so far, because `plans` was empty. So `readPlans` must not skip those plans.
    source.changed.clear();
    await readPlans(source, [...statewide], (id, version) => this.plans.set(id, toSale(version?.plan)));
  }

  apply({ id, sale }: Change): void {
    if (!this.plans.has(id)) return;
    this.plans.set(id, sale);
    this.#toMarket = undefined;
  }
}
