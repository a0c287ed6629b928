import type { Change } from './change.ts';
import type { Entry, IndexSource, Source } from './entry.ts';
import { countPlans, findPlans } from './find-plans.ts';

/**
 * To know that a year still has plans, `CountyYears` tracks up to this many of their IDs. If all tracked plans are
 * removed from a year that had more, it cannot tell whether any remain, and must be reloaded.
 */
const maxPlansOfYear = 16;

/** A cache entry with the years for which plans are sold in a county. */
export class CountyYears implements Entry {
  readonly #county: string;
  /** The year of each tracked plan, by ID. */
  readonly plans = new Map<string, number>();
  readonly #years = new Map<number, { known: number; hasOthers: boolean }>();
  readonly places: readonly string[];
  bytes = 0;

  constructor(county: string) {
    this.#county = county;
    this.places = [county];
  }

  get isStale(): boolean {
    return this.#years.values().some(({ known }) => known === 0);
  }

  /** Newest first. */
  list(): number[] {
    return [...this.#years.keys()].sort((a, b) => b - a);
  }

  async load(source: Source): Promise<void> {
    await findPlans(source, this.#county, undefined, (id, year) => this.#add(id, year));
  }

  async agreesWithIndex(source: IndexSource): Promise<boolean> {
    const counts = await countPlans(source, this.#county);
    return counts?.keys().every((year) => this.#years.has(year)) ?? false;
  }

  apply({ id, sale, places }: Change): void {
    this.#remove(id);
    if (sale !== undefined && places.has(this.#county)) this.#add(id, sale.planYear);
  }

  #add(id: string, year: number): void {
    const counts = this.#years.get(year) ?? { known: 0, hasOthers: false };
    this.#years.set(year, counts);
    if (counts.known >= maxPlansOfYear) {
      counts.hasOthers = true;
      return;
    }
    counts.known += 1;
    this.plans.set(id, year);
    this.bytes += measure(id);
  }

  #remove(id: string): void {
    const year = this.plans.get(id);
    const counts = year === undefined ? undefined : this.#years.get(year);
    if (year === undefined || counts === undefined) return;
    this.plans.delete(id);
    this.bytes -= measure(id);
    counts.known -= 1;
    if (counts.known === 0 && !counts.hasOthers) this.#years.delete(year);
  }
}

const measure = (id: string): number => 160 + id.length;
