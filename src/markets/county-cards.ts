import { measureRateCard, type RateCard, toPlanCard, toRateCard } from '../plan/rating/rate-card.ts';
import type { Change } from './change.ts';
import type { Entry, Source } from './entry.ts';
import { findPlans, maxCardBytes, maxCountyPlans, readPlans, TooManyPlans } from './find-plans.ts';
import { noYear } from './sale.ts';
import type { SharedCards } from './shared-cards.ts';

/** The rate cards of one county and year. */
export class CountyCards implements Entry {
  readonly #shared: SharedCards;
  readonly #county: string;
  readonly #planYear: number;
  readonly plans = new Map<string, RateCard>();
  readonly places: readonly string[];
  #list: readonly RateCard[] | undefined;
  #cardBytes = 0;
  bytes = 0;

  constructor(shared: SharedCards, county: string, planYear: number) {
    this.#shared = shared;
    this.#county = county;
    this.places = [county];
    this.#planYear = planYear;
  }

  /** Returns the same list until a plan changes. */
  list(): readonly RateCard[] {
    this.#checkSize();
    this.#list ??= [...this.plans.values()];
    return this.#list;
  }

  async load(source: Source): Promise<void> {
    const unread: string[] = [];
    await findPlans(source, this.#county, this.#planYear, (id) => {
      const card = this.#shared.get(id);
      if (card === undefined) unread.push(id);
      else this.#set(id, toRateCard(card, this.#county));
    });
    await readPlans(source, unread, (id, plan) => {
      this.#set(id, plan && toRateCard(toPlanCard(plan), this.#county));
      this.#checkSize();
    });
  }

  apply(change: Change): void {
    this.#set(change.id, change.rateCardIn(this.#county));
  }

  release(): void {
    for (const id of this.plans.keys()) this.#shared.release(id);
  }

  #set(id: string, card: RateCard | undefined): void {
    const before = this.plans.get(id);
    if (before !== undefined) {
      this.plans.delete(id);
      this.#shared.release(id);
      this.#count(before, -1);
    }
    if (card === undefined || (card.plan.planYear ?? noYear) !== this.#planYear) return;
    this.plans.set(id, card);
    this.#shared.use(card.plan);
    this.#count(card, 1);
  }

  #count(card: RateCard, sign: 1 | -1): void {
    this.bytes += sign * (64 + measureRateCard(card));
    this.#cardBytes += sign * card.plan.bytes;
    this.#list = undefined;
  }

  #checkSize(): void {
    if (this.plans.size > maxCountyPlans || this.#cardBytes > maxCardBytes) throw new TooManyPlans();
  }
}
