import type { Declaration, Market } from '../plan/market.ts';
import type { RateCard } from '../plan/rate-card.ts';
import { type Declaration as Declared, type MarketName, readDeclaration } from '../store/markets.ts';
import type { Change } from './change.ts';
import type { Entry, Source } from './entry.ts';
import { readPlans } from './find-plans.ts';
import { isSoldIn, Sales, toSale } from './sale.ts';

/** What an organization has declared about one state and year. */
export class StateDeclaration implements Entry {
  readonly #name: MarketName;
  #groups: NonNullable<Declared['benchmarkPlans']> = [];
  #objectIds: ReadonlySet<string> = new Set();
  #declaredBytes = 0;
  /** The plans that are declared without counties. Each may be sold in only a part of the state. */
  readonly plans = new Sales();
  readonly places = [];
  #markets = new WeakMap<readonly RateCard[], Market>();

  constructor(name: MarketName) {
    this.#name = name;
  }

  get bytes(): number {
    return this.#declaredBytes + this.plans.bytes;
  }

  toMarket(county: string, cards: readonly RateCard[]): Market {
    const market = this.#markets.get(cards) ?? {
      county,
      planYear: this.#name.planYear,
      cards,
      declared: this.#compare(county, cards),
    };
    this.#markets.set(cards, market);
    return market;
  }

  async load(source: Source): Promise<void> {
    const declared = await readDeclaration(source.store, this.#name, ['benchmarkPlans']);
    const { benchmarkPlans = [] } = declared;
    this.#groups = benchmarkPlans;
    this.#objectIds = new Set(benchmarkPlans.flatMap(({ objectIds }) => objectIds));
    this.#declaredBytes = Object.keys(declared).length === 0 ? 0 : 4 * JSON.stringify(declared).length;

    const statewide = new Set(benchmarkPlans.flatMap((group) => (group.counties ? [] : group.objectIds)));
    for (const id of statewide) this.plans.set(id, undefined);
    // The changes so far were ignored, because it was not known yet which plans matter.
    source.changed.clear();
    await readPlans(source, [...statewide], (id, plan) => this.plans.set(id, toSale(plan)));
  }

  apply({ id, sale }: Change): void {
    if (!this.plans.has(id)) return;
    this.plans.set(id, sale);
    this.#markets = new WeakMap();
  }

  #compare(county: string, cards: readonly RateCard[]): Declaration | undefined {
    const groups = this.#groups.filter(({ counties }) => counties?.includes(county) ?? true);
    if (groups.length === 0) return undefined;
    const present = new Set(cards.map(({ plan }) => plan.objectId));
    const missing = { silver: [] as string[], dental: [] as string[] };
    for (const { kind, counties, objectIds } of groups) {
      for (const id of objectIds) {
        if (present.has(id) || (counties === undefined && this.#isSoldElsewhere(id, county))) continue;
        missing[kind].push(id);
      }
    }
    return { objectIds: this.#objectIds, missing };
  }

  #isSoldElsewhere(id: string, county: string): boolean {
    const sale = this.plans.get(id);
    return sale?.planYear === this.#name.planYear && !isSoldIn(sale, county);
  }
}
