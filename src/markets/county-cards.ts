import { measureRateCard, type PlanCard, type RateCard, toPlanCard, toRateCard } from '../plan/rate-card.ts';
import type { Change, Entry, Source } from './entry.ts';
import { findPlans, maxCardBytes, maxCountyPlans, readPlans, tooManyPlans } from './find-plans.ts';
import { isSoldIn, noYear } from './sale.ts';
import type { SharedCards } from './shared-cards.ts';

/** The rate cards of one county and year. */
export class CountyCards implements Entry {
  readonly #shared: SharedCards;
  readonly #county: string;
  readonly #planYear: number;
  readonly #cards = new Map<string, RateCard>();
  #list: readonly RateCard[] | undefined;
  #cardBytes = 0;
  bytes = 0;

  constructor(shared: SharedCards, county: string, planYear: number) {
    this.#shared = shared;
    this.#county = county;
    this.#planYear = planYear;
  }

  /** Returns the same list until a plan changes. */
  list(): readonly RateCard[] {
    this.#checkSize();
    this.#list ??= [...this.#cards.values()];
    return this.#list;
  }

  async load(source: Source): Promise<void> {
    const unread: string[] = [];
    await findPlans(source, this.#county, this.#planYear, (id) => {
      const card = this.#shared.get(id);
      if (card === undefined) unread.push(id);
      else this.#set(id, card);
    });
    await readPlans(source, unread, (id, plan) => {
      this.#set(id, plan && toPlanCard(plan));
      this.#checkSize();
    });
  }

  apply(change: Change): void {
    this.#set(change.id, isSoldIn(change.sale, this.#county) ? change.card : undefined);
  }

  release(): void {
    for (const id of this.#cards.keys()) this.#shared.release(id);
  }

  #set(id: string, plan: PlanCard | undefined): void {
    const before = this.#cards.get(id);
    if (before !== undefined) {
      this.#cards.delete(id);
      this.#shared.release(id);
      this.#count(before, -1);
    }
    if (plan === undefined || (plan.planYear ?? noYear) !== this.#planYear) return;
    const card = toRateCard(plan, this.#county);
    if (card === undefined) return;
    this.#cards.set(id, card);
    this.#shared.use(plan);
    this.#count(card, 1);
  }

  #count(card: RateCard, sign: 1 | -1): void {
    this.bytes += sign * (64 + measureRateCard(card));
    this.#cardBytes += sign * card.plan.bytes;
    this.#list = undefined;
  }

  #checkSize(): void {
    if (this.#cards.size > maxCountyPlans || this.#cardBytes > maxCardBytes) throw tooManyPlans();
  }
}
