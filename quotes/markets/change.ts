import { listCounties } from '../../src/plan/rates/stated-rates.ts';
import type { Rates } from '../../src/plan/rating/premium.ts';
import type { Premium } from '../../src/plan/types.ts';
import { type Sale, toSale } from './sale.ts';
import type { PlanVersion } from './shared-cards.ts';

/** A write or deletion of a plan, as read from the change stream (the log of all plan writes in Redis). */
export class Change {
  readonly id: string;
  /** Undefined if the plan is deleted. */
  readonly version: PlanVersion | undefined;
  /** Undefined if the plan is sold nowhere. */
  readonly sale: Sale | undefined;
  /**
   * The plan's county FIPS codes, their state prefixes, and its state's postal code, such as `48201`, `48`, and `TX`.
   */
  readonly places: ReadonlySet<string>;
  /** For each county, the indexes of the plan's `premiums` that apply there. */
  readonly #positions: ReadonlyMap<string, readonly number[]>;

  constructor(id: string, version: PlanVersion | undefined) {
    this.id = id;
    this.version = version;
    this.#positions = findPositions(version?.plan.premiums);
    this.sale = toSale(version?.plan, [...this.#positions.keys()].sort());
    const places = new Set<string>();
    for (const county of this.#positions.keys()) places.add(county).add(county.slice(0, 2));
    if (version?.plan.state !== undefined) places.add(version.plan.state);
    this.places = places;
  }

  /**
   * Returns those of this plan's `rates` that apply in a county. Unlike `listRatesIn`, it uses precomputed positions
   * instead of scanning the rates for each county.
   */
  pickRatesIn(rates: readonly Rates[], county: string): Rates[] {
    return this.#positions.get(county)?.flatMap((at) => rates[at] ?? []) ?? [];
  }
}

function findPositions(premiums: readonly Premium[] = []): Map<string, number[]> {
  const positions = new Map<string, number[]>();
  for (const [at, each] of premiums.entries()) {
    for (const county of listCounties(each)) {
      const known = positions.get(county);
      if (known === undefined) positions.set(county, [at]);
      else if (known[known.length - 1] !== at) known.push(at);
    }
  }
  return positions;
}
