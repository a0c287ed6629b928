import { listSoldCounties } from '../plan/stated-rates.ts';
import type { Plan } from '../plan/types.ts';

/** Stands for the year of a plan that states none. */
export const noYear = 0;

/** When and where a plan is sold. */
export interface Sale {
  readonly planYear: number;
  /** Comma-separated, because one string takes far less memory than a list of them. */
  readonly counties: string;
}

/** Returns undefined if the plan is deleted, or has rates for no county. */
export function toSale(plan: Plan | undefined): Sale | undefined {
  const counties = listSoldCounties(plan ?? {});
  if (counties.length === 0) return undefined;
  return { planYear: plan?.planYear ?? noYear, counties: counties.join(',') };
}

export const isSoldIn = (sale: Sale | undefined, county: string): sale is Sale =>
  sale?.counties.includes(county) === true;

/** @param fips the first two digits of the state's counties */
export const isSoldInState = ({ counties }: Sale, fips: string): boolean =>
  counties.startsWith(fips) || counties.includes(`,${fips}`);

/** Sales by plan id, with an estimate of their memory. */
export class Sales {
  readonly #sales = new Map<string, Sale | undefined>();
  bytes = 0;

  has(id: string): boolean {
    return this.#sales.has(id);
  }

  get(id: string): Sale | undefined {
    return this.#sales.get(id);
  }

  set(id: string, sale: Sale | undefined): void {
    this.delete(id);
    this.#sales.set(id, sale);
    this.bytes += measure(id, sale);
  }

  delete(id: string): void {
    if (this.#sales.has(id)) this.bytes -= measure(id, this.#sales.get(id));
    this.#sales.delete(id);
  }

  keepOnly(ids: ReadonlySet<string>): void {
    for (const id of this.#sales.keys()) if (!ids.has(id)) this.delete(id);
  }
}

const measure = (id: string, sale: Sale | undefined): number =>
  160 + id.length + (sale?.counties.length ?? 0);
