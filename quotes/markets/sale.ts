import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { Plan } from '../../src/plan/types.ts';

/** Stands for the year of a plan that states none. */
export const noYear = 0;

/** When and where a plan is sold. */
export interface Sale {
  readonly planYear: number;
  /** Comma-separated, because one string takes far less memory than a list of them. */
  readonly counties: string;
}

/** Returns undefined if the plan is deleted, or has rates for no county. */
export function toSale(plan: Plan | undefined, counties = listSoldCounties(plan ?? {})): Sale | undefined {
  if (counties.length === 0) return undefined;
  return { planYear: plan?.planYear ?? noYear, counties: counties.join(',') };
}

export const isSoldIn = (sale: Sale | undefined, county: string): sale is Sale =>
  sale?.counties.includes(county) === true;

/** @param fips the first two digits of the state's counties */
export const isSoldInState = ({ counties }: Sale, fips: string): boolean =>
  counties.startsWith(fips) || counties.includes(`,${fips}`);

/**
 * "Unindexed" plans are those whose latest write may not be in the search index yet. Reading 20,000 of their IDs takes
 * a quarter of a second, so a list of at least this length is cached.
 */
const minKeptIds = 1_000;
/** The cached list expires soon, because an index repair marks plans as unindexed without reaching `noteChange`. */
const keepIdsMs = 10_000;

/** A map from plan IDs to `Sale` that estimates its memory. It can also cache the IDs of the unindexed plans. */
export class Sales {
  readonly #sales = new Map<string, Sale | undefined>();
  #kept: { readonly ids: Set<string>; readonly untilMs: number } | undefined;
  #saleBytes = 0;

  get bytes(): number {
    return this.#saleBytes + 32 * (this.#kept?.ids.size ?? 0);
  }

  has(id: string): boolean {
    return this.#sales.has(id);
  }

  keys(): MapIterator<string> {
    return this.#sales.keys();
  }

  get(id: string): Sale | undefined {
    return this.#sales.get(id);
  }

  set(id: string, sale: Sale | undefined): void {
    this.delete(id);
    this.#sales.set(id, sale);
    this.#saleBytes += measure(id, sale);
  }

  delete(id: string): void {
    if (this.#sales.has(id)) this.#saleBytes -= measure(id, this.#sales.get(id));
    this.#sales.delete(id);
  }

  noteChange(id: string): void {
    this.delete(id);
    this.#listKept()?.add(id);
  }

  /**
   * Returns ids that include every plan whose changes the index may lack. A long list is kept for a few seconds, and
   * grows with `noteChange`.
   *
   * @param changed the plans that the change stream delivers while `read` runs
   */
  async listIds(
    read: () => Promise<Set<string>>,
    changed: ReadonlySet<string>,
  ): Promise<ReadonlySet<string>> {
    const kept = this.#listKept();
    if (kept !== undefined) return kept;
    const ids = await read();
    for (const id of this.#sales.keys()) if (!ids.has(id)) this.delete(id);
    if (ids.size >= minKeptIds)
      this.#kept = { ids: ids.union(changed), untilMs: performance.now() + keepIdsMs };
    return ids;
  }

  #listKept(): Set<string> | undefined {
    if (this.#kept !== undefined && performance.now() > this.#kept.untilMs) this.#kept = undefined;
    return this.#kept?.ids;
  }
}

const measure = (id: string, sale: Sale | undefined): number =>
  160 + id.length + (sale?.counties.length ?? 0);
