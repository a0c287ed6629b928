import type { Change, Entry, Source } from './entry.ts';
import { findPlans } from './find-plans.ts';
import { isSoldIn } from './sale.ts';

/** The years for which plans are sold in a county. */
export class CountyYears implements Entry {
  readonly #county: string;
  readonly #byPlan = new Map<string, number>();
  bytes = 0;

  constructor(county: string) {
    this.#county = county;
  }

  /** Newest first. */
  list(): number[] {
    return [...new Set(this.#byPlan.values())].sort((a, b) => b - a);
  }

  async load(source: Source): Promise<void> {
    await findPlans(source, this.#county, undefined, (id, year) => this.#set(id, year));
  }

  apply({ id, sale }: Change): void {
    this.#set(id, isSoldIn(sale, this.#county) ? sale.planYear : undefined);
  }

  #set(id: string, year: number | undefined): void {
    const bytes = 80 + id.length;
    if (this.#byPlan.delete(id)) this.bytes -= bytes;
    if (year === undefined) return;
    this.#byPlan.set(id, year);
    this.bytes += bytes;
  }
}
