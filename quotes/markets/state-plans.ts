import { Failure } from '../../src/lib/failure.ts';
import { variantLabels } from '../../src/plan/id.ts';
import { findKind } from '../../src/plan/kind.ts';
import type { PlanCard } from '../../src/plan/rating/rate-card.ts';
import { readUnindexed } from '../../src/store/markets.ts';
import type { StateChoice } from '../quoting/markets.ts';
import type { Change } from './change.ts';
import type { Entry, Source } from './entry.ts';
import { maxCardBytes, maxCountyPlans, readPlans, toBounds } from './find-plans.ts';
import { findStatePlans } from './queries/state-plans.ts';
import { isSoldInState, type Sale, toSale } from './sale.ts';
import { type PlanVersion, SharedCards } from './shared-cards.ts';

const tooManyPlans = (): Failure =>
  new Failure(
    'malformed-parameter',
    'This state has more than 9,999 plans or 128 MiB of rate cards in one year, which is too much to compare.',
  );

/**
 * A cache entry with the plans of one state and year, including those without rates. It has one variant (version) of
 * each plan, such as 01, the standard on-exchange one. It has its own `SharedCards`, because sharing plan data with the
 * counties' entries would make their loads wait for this one.
 */
export class StatePlans implements Entry {
  readonly #choice: StateChoice;
  readonly plans = new Map<string, PlanCard>();
  readonly #cards = new SharedCards();
  readonly places: readonly string[];

  constructor(choice: StateChoice) {
    this.#choice = choice;
    this.places = [choice.fips, choice.state];
  }

  get bytes(): number {
    return this.#cards.bytes;
  }

  list(): PlanCard[] {
    this.#checkSize();
    return [...this.plans.values()];
  }

  /** Asks Redis for the unindexed plans before it searches, so that a plan that is indexed in between is not missed. */
  async load(source: Source): Promise<void> {
    const { store, search, org, unindexed } = source;
    const unindexedIds = await readUnindexed(store, org);
    const unwantedVariants = Object.keys(variantLabels).filter((each) => each !== this.#choice.variant);
    const indexed = await findStatePlans(
      search,
      { ...this.#choice, org, unwantedVariants },
      toBounds(source),
    );
    if (indexed.more) throw tooManyPlans();

    const candidates = [...unindexedIds].filter((id) => this.#mayInclude(unindexed.get(id)));
    await readPlans(source, [...new Set([...indexed.items, ...candidates])], (id, version) => {
      const sale = toSale(version?.plan);
      if (unindexedIds.has(id)) unindexed.set(id, sale);
      this.#set(id, version, sale);
      this.#checkSize();
    });
  }

  /**
   * Always returns false, which makes the cache reload this entry. Comparing plan counts with the search index would
   * not work, because the index also finds plans that `load` leaves out.
   */
  async agreesWithIndex(): Promise<boolean> {
    return false;
  }

  apply(change: Change): void {
    this.#set(change.id, change.version, change.sale);
  }

  #mayInclude(sale: Sale | undefined): boolean {
    const { planYear, fips } = this.#choice;
    return sale === undefined || (sale.planYear === planYear && isSoldInState(sale, fips));
  }

  #set(id: string, version: PlanVersion | undefined, sale: Sale | undefined): void {
    const { state, planYear, variant } = this.#choice;
    if (this.plans.delete(id)) this.#cards.release(id);
    if (version === undefined || !this.#mayInclude(sale)) return;
    const { plan } = version;
    if (plan.planYear !== planYear || (findKind(plan).variant ?? '01') !== variant) return;
    if (sale !== undefined || plan.state === state) this.plans.set(id, this.#cards.use(version));
  }

  #checkSize(): void {
    if (this.plans.size > maxCountyPlans || this.bytes > maxCardBytes) throw tooManyPlans();
  }
}
