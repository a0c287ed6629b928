import type { Change } from './change.ts';
import type { Entry, Source } from './entry.ts';
import { findPlans } from './find-plans.ts';

/** The years for which plans are sold in a county. */
export class CountyYears implements Entry {
  readonly #county: string;
  readonly plans = new Map<string, number>();
  readonly places: readonly string[];
  bytes = 0;

  constructor(county: string) {
    this.#county = county;
    this.places = [county];
  }

  /** Newest first. */
  list(): number[] {
    return [...new Set(this.plans.values())].sort((a, b) => b - a);
  }

  async load(source: Source): Promise<void> {
    await findPlans(source, this.#county, undefined, (id, year) => this.#set(id, year));
  }

  apply({ id, sale, places }: Change): void {
    this.#set(id, places.has(this.#county) ? sale?.planYear : undefined);
  }

  #set(id: string, year: number | undefined): void {
    const bytes = 80 + id.length;
    if (this.plans.delete(id)) this.bytes -= bytes;
    if (year === undefined) return;
    this.plans.set(id, year);
    this.bytes += bytes;
  }
}
