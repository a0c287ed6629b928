/**
 * Reads markets through the in-memory cache. A market is the plans of a state and year. Its "declaration" is further
 * data that the organization has uploaded about it, such as ZIP codes.
 */
import { inTurns } from '../../src/lib/in-turns.ts';
import { loadZipCodes } from '../places/load-zip-codes.ts';
import type { Markets, Variants } from '../quoting/markets.ts';
import { CountyCards } from './county-cards.ts';
import { CountyYears } from './county-years.ts';
import { OrgDrugNames, StateDrugLists } from './drug-entries.ts';
import type { Entry } from './entry.ts';
import type { Holding, Lane } from './holding.ts';
import { stillLoading } from './load-queue.ts';
import { noYear } from './sale.ts';
import type { StoredRateCard } from './shared-cards.ts';
import { StateCrosswalk } from './state-crosswalk.ts';
import { StateDeclaration } from './state-declaration.ts';
import { StatePlans } from './state-plans.ts';
import { StateZipCodes } from './state-zip-codes.ts';

const maxAttempts = 3;

/** The request that reads markets. */
export interface Asker {
  readonly principal: { readonly isAnonymous?: boolean };
  /** Aborted when the connection ends. */
  readonly signal: AbortSignal;
}

interface ReaderDeps {
  readonly holding: Holding;
  /** The sequence number of the organization's latest market declaration, which versions the cache keys. */
  readonly declarations: number;
  readonly asker: Asker;
  readonly acquireSlot?: ((isLoad: boolean) => Disposable) | undefined;
}

/** Reads one organization's markets for one request. Every method throws `Failure`. */
export class MarketReader {
  readonly #deps: ReaderDeps;

  constructor(deps: ReaderDeps) {
    this.#deps = deps;
  }

  /** Returns the years of the plans that are sold in a county, newest first. Those without a year have `noYear`. */
  async years(county: string): Promise<number[]> {
    return (await this.#get(`years ${county}`, 'counties', () => new CountyYears(county))).list();
  }

  /** Returns the plan years of a county that are in the cache, and whether the list is complete. Loads nothing. */
  knownYears(county: string): { readonly years: number[]; readonly areAll: boolean } {
    const entries = this.#deps.holding.listIn(county);
    const kept = entries.find((entry) => entry instanceof CountyYears);
    if (kept !== undefined) return { years: kept.list(), areAll: true };
    const quoted = entries.filter((entry) => entry instanceof CountyCards);
    const years = quoted.flatMap(({ bytes, planYear }) => (bytes > 0 ? [planYear] : []));
    return { years: years.sort((a, b) => b - a), areAll: false };
  }

  async cards(
    county: string,
    planYear: number,
    variants: Variants = 'all',
  ): Promise<readonly StoredRateCard[]> {
    const { holding, acquireSlot } = this.#deps;
    const key = `cards ${county} ${planYear}`;
    const create = (isReview: boolean) =>
      new CountyCards(holding.cards, county, planYear, isReview ? 'all' : variants);
    // A partial cache entry lacks rarely quoted plans, so a caller that needs all waits for the complete entry. This is
    // a loop, because that entry may be evicted at once, and another request may load a partial one again.
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const entry = await this.#get(key, 'counties', create);
      if (variants === 'common' || !entry.isPartial) return entry.list();
      using _slot = acquireSlot?.(false);
      await holding.untilComplete(key);
    }
    throw stillLoading();
  }

  /** Returns the markets of the organization that this reader was opened for, as the quoting operations read them. */
  toMarkets(org: string): Markets {
    // A new declaration changes the cache keys, so outdated entries are no longer used, and are evicted in time.
    const { declarations, asker } = this.#deps;
    return {
      years: async (county) => (await this.years(county)).filter((year) => year !== noYear),
      cards: (county, planYear, variants) => this.cards(county, planYear, variants),
      statePlans: async (choice) => {
        const key = `plans ${choice.state} ${choice.planYear} ${choice.variant}`;
        return (await this.#get(key, 'states', () => new StatePlans(choice))).list();
      },
      declaration: async (state, planYear) => {
        const key = `declaration ${state} ${planYear}`;
        return (
          await this.#getDeclared(key, () => new StateDeclaration({ org, state, planYear }, declarations))
        ).toMarket;
      },
      crosswalk: async (state, planYear) => {
        const key = `crosswalk ${state} ${planYear}`;
        return (await this.#getDeclared(key, () => new StateCrosswalk({ org, state, planYear }))).rows;
      },
      drugs: async ({ state }, planYear) => {
        const key = `drug-lists ${state} ${planYear}`;
        const { byPlan } = await this.#getDeclared(key, () => new StateDrugLists({ org, state, planYear }));
        return { lists: byPlan, catalog: (await this.drugNames(org)).catalog };
      },
      zipCodes: loadZipCodes,
      countiesOf: async (state, zipCode) => {
        const key = `zip-codes ${state}`;
        return (
          (await this.#getDeclared(key, () => new StateZipCodes(org, state))).counties.get(zipCode) ?? []
        );
      },
      inTurns: (steps) => inTurns(steps, asker.signal),
    };
  }

  drugNames(org: string): Promise<OrgDrugNames> {
    return this.#getDeclared('drug-names', () => new OrgDrugNames(org));
  }

  /** Gets an entry of declared data. Its key includes `declarations`, so that any new declaration invalidates it. */
  #getDeclared<Kind extends Entry>(key: string, create: () => Kind): Promise<Kind> {
    return this.#get(`${key} ${this.#deps.declarations}`, 'declarations', create);
  }

  async #get<Kind extends Entry>(
    key: string,
    lane: Lane,
    create: (isReview: boolean) => Kind,
  ): Promise<Kind> {
    const { holding, asker, acquireSlot } = this.#deps;
    const { isAnonymous = false } = asker.principal;
    // The casts below are safe, because the first word of a key determines the class of its entry.
    const kept = holding.find(key, isAnonymous);
    if (kept !== undefined) return kept as Kind;
    using _slot = acquireSlot?.(true);
    return (await holding.load({ key, lane, create }, { signal: asker.signal, isAnonymous })) as Kind;
  }
}
