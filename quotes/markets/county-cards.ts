import { withoutVariant } from '../../src/plan/id.ts';
import type { Rates } from '../../src/plan/rating/premium.ts';
import { listRatesIn } from '../../src/plan/rating/rate-card.ts';
import type { Variants } from '../quoting/markets.ts';
import type { Change } from './change.ts';
import type { Entry, IndexSource, Source } from './entry.ts';
import {
  countPlans,
  findPlans,
  maxCardBytes,
  maxCountyPlans,
  readPlans,
  TooManyPlans,
} from './find-plans.ts';
import { gatherRates, prefetch } from './locality.ts';
import { noYear } from './sale.ts';
import { measureRateCard, type SharedCards, type StoredCard, type StoredRateCard } from './shared-cards.ts';

/**
 * A cache entry with the rate cards of one county and year. A rate card has what is needed to quote one plan there.
 * Each variant of a plan has its own card: 01 is the standard one, and the others have reduced cost sharing or are sold
 * off the exchange.
 *
 * The entry need not watch single plans through `Entry.plans`. When a plan changes, its old card in `SharedCards`
 * already names the counties to update.
 */
export class CountyCards implements Entry {
  readonly #shared: SharedCards;
  readonly #county: string;
  readonly planYear: number;
  readonly #variants: Variants;
  readonly places: readonly string[];
  /** Sorted by plan ID, for binary search. For the whole country, maps would take several times the cards' memory. */
  #cards: StoredRateCard[] = [];
  /** Whether a request may hold `#cards`, which then must not change. */
  #isListed = false;
  /**
   * The cards of variant 01, which `list` collects and loads into the CPU cache. Most quotes price these cards, and the
   * other variants share their rates.
   */
  #standard: readonly StoredRateCard[] = [];
  #cardBytes = 0;
  /** The IDs of the standard variants (01) of the plans whose rarely quoted variants are not loaded yet. */
  readonly #standIns = new Set<string>();
  isStale = false;
  bytes = 0;

  constructor(shared: SharedCards, county: string, planYear: number, variants: Variants = 'all') {
    this.#variants = variants;
    this.#shared = shared;
    this.#county = county;
    this.places = [county];
    this.planYear = planYear;
  }

  get isPartial(): boolean {
    return this.#standIns.size > 0;
  }

  /** Returns the same list until a plan changes. */
  list(): readonly StoredRateCard[] {
    this.#checkSize();
    if (!this.#isListed) {
      gatherRates(this.#cards);
      this.#standard = this.#listStandard();
    }
    this.#isListed = true;
    prefetch(this.#standard);
    return this.#cards;
  }

  async load(source: Source): Promise<void> {
    const unread: string[] = [];
    const rare: string[] = [];
    await findPlans(source, this.#county, this.planYear, (id, _year, isRare) => {
      const card = this.#shared.get(id);
      if (card === undefined) (isRare && this.#variants === 'common' ? rare : unread).push(id);
      else this.#put(this.#shared.useAgain(card), listRatesIn(card.rates, this.#county));
    });
    await this.#read(source, unread);
    await this.#read(source, this.#leaveForLater(rare));
    // Copying the array frees its spare capacity.
    this.#cards = this.#cards.slice();
  }

  async agreesWithIndex(source: IndexSource): Promise<boolean> {
    const counts = await countPlans(source, this.#county);
    return counts !== undefined && (counts.get(this.planYear) ?? 0) <= this.#cards.length;
  }

  apply(change: Change): void {
    this.#remove(change.id);
    const isSold = change.sale?.planYear === this.planYear && change.places.has(this.#county);
    this.isStale ||= !isSold && this.#standIns.has(change.id);
    if (change.version === undefined || !isSold) return;
    const card = this.#shared.use(change.version);
    this.#put(card, change.pickRatesIn(card.rates, this.#county));
  }

  release(): void {
    for (const { plan } of this.#cards) this.#shared.release(plan.objectId);
  }

  #read(source: Source, ids: readonly string[]): Promise<void> {
    return readPlans(source, ids, (_id, version) => {
      if (version === undefined) return;
      const card = this.#shared.use(version);
      this.#put(card, listRatesIn(card.rates, this.#county));
      this.#checkSize();
    });
  }

  /**
   * Postpones loading the rarely quoted variants of plans whose standard variant is loaded. Returns the remaining IDs,
   * whose plans have no standard variant here. They must be loaded now, so that a quote can report them as left out.
   */
  #leaveForLater(rare: readonly string[]): string[] {
    const ids = new Map(
      this.#listStandard().map(({ plan: { objectId } }) => [withoutVariant(objectId), objectId]),
    );
    return rare.filter((id) => {
      const standIn = ids.get(withoutVariant(id));
      if (standIn !== undefined) this.#standIns.add(standIn);
      return standIn === undefined;
    });
  }

  #listStandard(): StoredRateCard[] {
    return this.#cards.filter(({ plan }) => plan.kind.variant === '01');
  }

  /** Adds a plan that the county lacks. Takes over the caller's reference to the card, and releases it if unneeded. */
  #put(plan: StoredCard, rates: readonly Rates[]): void {
    if (rates.length === 0 || (plan.planYear ?? noYear) !== this.planYear) {
      this.#shared.release(plan.objectId);
      return;
    }
    const card = this.#shared.toRateCard(plan, rates);
    this.#open().splice(this.#findPosition(plan.objectId), 0, card);
    this.#count(card, 1);
  }

  #remove(id: string): void {
    const at = this.#findPosition(id);
    const card = this.#cards[at];
    if (card?.plan.objectId !== id) return;
    this.#open().splice(at, 1);
    this.#shared.release(id);
    this.#count(card, -1);
  }

  /** Returns `#cards` for modification, after copying it if a request may hold it (copy on write). */
  #open(): StoredRateCard[] {
    if (this.#isListed) this.#cards = this.#cards.slice();
    this.#isListed = false;
    this.#standard = [];
    return this.#cards;
  }

  /** Returns where a plan is, or would be. */
  #findPosition(id: string): number {
    let [low, high] = [0, this.#cards.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#cards[middle]?.plan.objectId ?? id) < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #count(card: StoredRateCard, sign: 1 | -1): void {
    this.bytes += sign * measureRateCard(card);
    this.#cardBytes += sign * card.plan.bytes;
  }

  #checkSize(): void {
    if (this.#cards.length > maxCountyPlans || this.#cardBytes > maxCardBytes) throw new TooManyPlans();
  }
}
